// Rate limit: a token bucket per person or address, in memory, without timers.
import { LRUCache } from 'lru-cache';

/** A burst may use this many seconds' worth of requests at once. */
const BURST_SECONDS = 10;

/** The most buckets kept. Beyond that, the one idle for longest is dropped, which resets its limit. */
const MAX_BUCKETS = 65_536;

interface Bucket {
  left: number;
  /** The monotonic time at which `left` was last updated, in ms. */
  at: number;
}

export class RateLimit {
  /** With `max`, every limit would reserve the room for all its buckets at once. */
  private readonly buckets = new LRUCache<string, Bucket>({ maxSize: MAX_BUCKETS, sizeCalculation: () => 1 });
  private readonly perMs: number;
  private readonly most: number;

  /** A rate of 0 turns the limit off. `most` is the burst size. */
  constructor(perSecond: number, most = perSecond * BURST_SECONDS) {
    this.perMs = perSecond / 1000;
    this.most = most;
  }

  get isOff(): boolean {
    return this.most === 0;
  }

  /** Uses up one request for this key, or returns false if none is left. `now` is monotonic time in ms. */
  take(who: string, now: number = performance.now()): boolean {
    if (this.isOff) return true;
    const bucket = this.buckets.get(who);
    if (bucket === undefined) {
      this.buckets.set(who, { left: this.most - 1, at: now });
      return true;
    }
    const left = this.requestsLeftIn(bucket, now);
    bucket.at = now;
    bucket.left = left >= 1 ? left - 1 : left;
    return left >= 1;
  }

  /** Whether a request is left, without taking it. */
  hasRequestLeft(who: string, now: number = performance.now()): boolean {
    if (this.isOff) return true;
    const bucket = this.buckets.get(who);
    return bucket === undefined || this.requestsLeftIn(bucket, now) >= 1;
  }

  private requestsLeftIn(bucket: Bucket, now: number): number {
    return Math.min(this.most, bucket.left + (now - bucket.at) * this.perMs);
  }
}
