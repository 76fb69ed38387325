// Tracks all clients of the live feed: limits their number, sends heartbeats, and disconnects them at shutdown.
import type { FeedReader } from './feed-reader.ts';
import { edgeRejections } from '../problems/rejections.ts';
import type { Staleness } from '../responses/staleness.ts';

/**
 * The most feed connections in total. Anonymous clients share a lower limit (below), because they might all be one
 * person.
 */
const MAX_READERS = 4_096;
const MAX_ANONYMOUS = 512;
const MAX_OF_ONE_PERSON = 32;
const MAX_OF_ONE_ADDRESS = 64;
const HEARTBEAT = 15_000;
const STALENESS_CHECK = 1_000;

export class FeedReaders {
  private readonly readers = new Map<FeedReader, string>();
  private readonly counts = new Map<string, number>();
  private anonymous = 0;
  private readonly heartbeat = setInterval(() => this.sendHeartbeats(), HEARTBEAT).unref();
  private readonly stalenessCheck = setInterval(() => this.tellStaleness(), STALENESS_CHECK).unref();
  private readonly staleness: Staleness;
  private closed = false;

  constructor(staleness: Staleness) {
    this.staleness = staleness;
  }

  get count(): number {
    return this.readers.size;
  }

  /**
   * @param person undefined for an anonymous client, which is counted by its address
   * @throws Rejection TooManyListeners (503)
   */
  assertBelowConnectionLimits(person: string | undefined, address: string): void {
    const most = person === undefined ? MAX_OF_ONE_ADDRESS : MAX_OF_ONE_PERSON;
    if ((this.counts.get(person ?? address) ?? 0) >= most) throw edgeRejections.TooManyListeners({ most });
    if (person === undefined && this.anonymous >= MAX_ANONYMOUS)
      throw edgeRejections.TooManyListeners({ most: MAX_ANONYMOUS });
    if (this.closed || this.readers.size >= MAX_READERS) throw edgeRejections.TooManyListeners({ most: MAX_READERS });
  }

  add(person: string | undefined, address: string, start: (onEnd: () => void) => FeedReader): void {
    const who = person ?? address;
    const reader: FeedReader = start(() => {
      if (!this.readers.delete(reader)) return;
      const left = (this.counts.get(who) ?? 0) - 1;
      if (left > 0) this.counts.set(who, left);
      else this.counts.delete(who);
      if (person === undefined) this.anonymous -= 1;
    });
    this.readers.set(reader, who);
    this.counts.set(who, (this.counts.get(who) ?? 0) + 1);
    if (person === undefined) this.anonymous += 1;
    reader.tellStaleness(this.staleness.staleSince());
  }

  close(): void {
    this.closed = true;
    clearInterval(this.heartbeat);
    clearInterval(this.stalenessCheck);
    for (const reader of this.readers.keys()) reader.end('closing');
  }

  private tellStaleness(): void {
    const since = this.staleness.staleSince();
    for (const reader of this.readers.keys()) reader.tellStaleness(since);
  }

  private sendHeartbeats(): void {
    for (const reader of this.readers.keys()) reader.heartbeat();
  }
}
