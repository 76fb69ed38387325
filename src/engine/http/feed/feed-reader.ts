// One client of the live feed, over Server-Sent Events. A slow client is paused by its socket, so nothing piles up in
// memory.
import type { ServerResponse } from 'node:http';
import { type Audience, type Viewer } from '#kernel';
import type { Feed, FeedBatch, FeedEntry } from './feed.ts';

export interface FeedAccess {
  readonly viewer: Viewer;
  readonly maySee: (audience: readonly Audience[]) => boolean;
  /** False if the reader can see confidential events and that access has not been recorded today. */
  readonly isOnRecord: () => boolean;
  /** Whether one of the reader's roles or mandates has expired since this `FeedAccess` was computed. */
  readonly isOver: () => boolean;
}

export interface FeedReaderOptions {
  readonly after: number;
  /** The event types to send, by their stored names, or undefined for all. */
  readonly types: ReadonlySet<string> | undefined;
  /** Send only log positions, and no events. */
  readonly positions?: boolean;
  /** Also say whether the log is unavailable. */
  readonly staleness?: boolean;
  /** Send a position only for news: an event that the reader may see, and that is not somebody else's routine. */
  readonly quiet?: { readonly person: string | undefined } | undefined;
  /**
   * Computes what the reader may see now. It is called again when anybody's roles change, or when one of the reader's
   * roles expires.
   */
  readonly sight: () => FeedAccess;
  /** Whether the reader's token or sign-in is still valid. */
  readonly isEntitled: () => boolean;
  readonly onEnd: () => void;
}

/** A client that stops reading for this long is disconnected, in ms. */
const STALL_TIMEOUT_MS = 30_000;
/** Roughly how many bytes are written to the socket at a time. */
const CHUNK = 64 * 1024;
/** The longest that a reader of positions lets events gather, in ms. */
const GATHERING_MS = 500;

export class FeedReader {
  private readonly feed: Feed;
  private readonly response: ServerResponse;
  private readonly options: FeedReaderOptions;
  private readonly unlisten: () => void;
  private sight: FeedAccess;
  private standingSeen: number;
  private cursor: number;
  /** The last position sent to the client, as the id of an event or a heartbeat. */
  private told: number;
  private state: 'idle' | 'scheduled' | 'blocked' | 'ended' = 'idle';
  private isBehind = false;
  private toldStaleness: string | undefined;
  private impatience: NodeJS.Timeout | undefined;

  constructor(feed: Feed, response: ServerResponse, options: FeedReaderOptions) {
    this.feed = feed;
    this.response = response;
    this.options = options;
    this.cursor = options.after;
    this.told = options.after;
    this.sight = options.sight();
    this.standingSeen = feed.standingChanges;
    this.unlisten = feed.listen((batch, after) => this.handleArrival(batch, after));
    response.on('close', () => this.end());
    response.on('error', () => this.end());
    response.on('drain', () => this.handleDrain());
    // The first write opens the stream at once, and tells the client to reconnect quickly, and from which position.
    this.write(`retry: 1000\nid: ${options.after}\n\n`);
    this.schedule();
  }

  /** Keeps the connection alive, and sends the current position even if the reader could see none of the events. */
  heartbeat(): void {
    if (this.state === 'ended' || this.endUnlessEntitled() || this.state === 'blocked') return;
    this.write(this.told === this.cursor ? ': \n\n' : `: \nid: ${this.cursor}\n\n`);
    this.told = this.cursor;
  }

  /** Says since when events may be missing, if the client has asked for that and does not know yet. */
  tellStaleness(since = 'none'): void {
    if (!this.options.staleness || since === this.toldStaleness || this.state === 'blocked') return;
    this.toldStaleness = since;
    this.write(`event: staleness\ndata: ${since}\n\n`);
  }

  /** Ends the stream, sending the reason as a comment and the position to resume from. */
  end(why?: string): void {
    if (this.state === 'ended') return;
    const blocked = this.state === 'blocked';
    this.state = 'ended';
    clearTimeout(this.impatience);
    this.unlisten();
    if (blocked || this.response.destroyed) this.response.destroy();
    else this.response.end(why === undefined ? undefined : `id: ${this.cursor}\n: ${why}\n\n`);
    this.options.onEnd();
  }

  /** Returns true if it has ended the stream. */
  private endUnlessEntitled(): boolean {
    try {
      if (this.options.isEntitled()) return false;
      this.end('token expired');
    } catch {
      this.end('log unavailable');
    }
    return true;
  }

  private refreshAccess(): void {
    this.standingSeen = this.feed.standingChanges;
    this.sight = this.options.sight();
  }

  /** A quiet reader passes over other people's ballots at once. Waking a whole hall for them would slow its vote. */
  private handleArrival({ entries, upTo }: FeedBatch, after: number): void {
    const { quiet, positions } = this.options;
    const isWaiting = quiet && positions && this.state === 'idle' && this.cursor === after;
    if (isWaiting && !entries.some((entry) => this.mayBeNews(entry))) this.cursor = upTo;
    else this.schedule();
  }

  private schedule(): void {
    if (this.state !== 'idle') return;
    this.state = 'scheduled';
    if (!this.feed.hasInBuffer(this.cursor)) void this.feed.awaitTurnAtLog().then(() => this.sendNextBatch());
    else if (!this.options.positions || this.isBehind) setImmediate(() => this.sendNextBatch());
    else setTimeout(() => this.sendNextBatch(), this.gatheringTime()).unref();
  }

  /**
   * The more readers there are, the less often each is told, or a hall's work would grow with the square of its size. A
   * quiet reader always waits, so that the few events that open or close a vote arrive as one piece of news.
   */
  private gatheringTime(): number {
    return this.options.quiet ? GATHERING_MS : Math.min(GATHERING_MS, this.feed.listenerCount);
  }

  private sendNextBatch(): void {
    if (this.state !== 'scheduled') return;
    this.state = 'idle';
    if (this.endUnlessEntitled()) return;
    let batch: FeedBatch;
    try {
      if (this.standingSeen !== this.feed.standingChanges || this.sight.isOver()) this.refreshAccess();
      batch = this.feed.readBatchAfter(this.cursor);
    } catch {
      // The log cannot be read now. The client will reconnect with its last id.
      return this.end('log unavailable');
    }
    if (batch.upTo === this.cursor) return;
    // The reader's access to confidential events has not been recorded today. That is only recorded when a connection
    // opens, so end this one and let the client reconnect.
    if (!this.options.positions && !this.sight.isOnRecord()) return this.end('to be put on record');
    this.send(batch);
    this.isBehind = this.cursor < this.feed.position;
    if (this.isBehind) this.schedule();
  }

  private mayBeNews({ routineOf }: FeedEntry): boolean {
    return routineOf === undefined || routineOf === this.options.quiet?.person;
  }

  private isNews(entry: FeedEntry): boolean {
    return this.mayBeNews(entry) && this.sight.maySee(entry.audience());
  }

  private send({ entries, upTo }: FeedBatch): void {
    const { types, positions, quiet } = this.options;
    if (positions) {
      this.cursor = upTo;
      // Not the batch's end: a page that shows the news already would be fetched again for the ballots after it.
      const position = quiet ? entries.findLast((entry) => this.isNews(entry))?.position : upTo;
      if (position === undefined) return;
      this.told = position;
      return this.write(`id: ${position}\ndata: ${position}\n\n`);
    }
    let text = '';
    for (const { position, type, audience, jsonFor } of entries) {
      if ((types === undefined || types.has(type)) && this.sight.maySee(audience())) {
        text += `id: ${position}\nevent: ${type}\ndata: ${jsonFor(this.sight.viewer)}\n\n`;
        this.told = position;
      }
      this.cursor = position;
      // The rest is read again when the socket has room.
      if (text.length >= CHUNK) return this.write(text);
    }
    this.cursor = upTo;
    if (text !== '') this.write(text);
  }

  private write(text: string): void {
    if (this.response.write(text)) return;
    this.state = 'blocked';
    this.impatience = setTimeout(() => this.end(), STALL_TIMEOUT_MS);
    this.impatience.unref();
  }

  private handleDrain(): void {
    if (this.state !== 'blocked') return;
    clearTimeout(this.impatience);
    this.state = 'idle';
    this.schedule();
  }
}
