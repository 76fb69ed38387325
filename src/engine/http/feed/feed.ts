// The live feed. One subscription to the log serves any number of readers, each at its own pace.
import { followWithRetry, type EventLog, type Following, type StoredEvent } from '#event-log';
import { type Audience, type EventCatalogue, type Recorded, type Viewer } from '#kernel';
import { createTurns, currentAudienceOf, redactEvent, toPublishedEvent, toRecordedEvent, type Folds } from '#runtime';

export interface FeedEntry {
  readonly position: number;
  readonly type: string;
  /** Ask it when sending: the event may have been withdrawn since it was buffered. */
  readonly audience: () => readonly Audience[];
  /** Whose ballot, check-in or joining it is, if it is one. */
  readonly routineOf: string | undefined;
  /** The published event as one line of JSON. */
  readonly json: string;
  /** Without the words that have been withdrawn and, for a non-member, without what is internal. */
  readonly jsonFor: (viewer: Viewer) => string;
}

/** The events up to position `upTo`, without void events and unknown types. */
export interface FeedBatch {
  readonly entries: readonly FeedEntry[];
  readonly upTo: number;
}

/**
 * The most events to keep in the buffer of recent events. Readers that fall further behind read from the log instead.
 */
const RECENT = 2_048;
const RECENT_LENGTH = 4 * 1024 * 1024;
/** Events read from the log at a time. */
const PAGE = 256;

type LogOfFeed = Pick<EventLog, 'head' | 'readAll' | 'readStream' | 'subscribe'>;

/** @param after the position that the batch follows */
type FeedListener = (batch: FeedBatch, after: number) => void;

export class Feed {
  /** Increases whenever an event may have changed what somebody is allowed to see. */
  standingChanges = 0;
  /** Readers that are catching up take turns, so that other requests wait for one page however many there are. */
  readonly awaitTurnAtLog = createTurns();
  private readonly log: LogOfFeed;
  readonly catalogue: EventCatalogue;
  private readonly folds: Folds;
  private readonly onFailure: (error: Error) => void;
  private readonly listeners = new Set<FeedListener>();
  /** The log subscription, which exists only while there are listeners. */
  private following: Following | undefined;
  private recent: FeedEntry[] = [];
  private length = 0;
  /** `recent` holds every published event after this position, up to `head`. */
  private from: number;
  /** The last position received from the log. */
  private head: number;
  private closed = false;

  constructor(log: LogOfFeed, catalogue: EventCatalogue, folds: Folds, onFailure: (error: Error) => void) {
    this.log = log;
    this.catalogue = catalogue;
    this.folds = folds;
    this.onFailure = onFailure;
    this.head = log.head().position;
    this.from = this.head;
  }

  get position(): number {
    return this.following ? this.head : this.log.head().position;
  }

  get listenerCount(): number {
    return this.listeners.size;
  }

  /** Whether the events after a position can be sent without reading the log. */
  hasInBuffer(position: number): boolean {
    return this.following !== undefined && position >= this.from;
  }

  /** The next events after a position. If there are none, `upTo` equals that position. */
  readBatchAfter(position: number): FeedBatch {
    if (this.hasInBuffer(position)) {
      if (position >= this.head) return { entries: [], upTo: position };
      return { entries: this.recent.slice(this.indexOfFirstAfter(position)), upTo: this.head };
    }
    const events = this.log.readAll(position, PAGE);
    return { entries: this.toFeedEntries(events), upTo: events.at(-1)?.position ?? position };
  }

  /** Calls `arrived` whenever new events arrive. Returns a function that unsubscribes. */
  listen(arrived: FeedListener): () => void {
    this.listeners.add(arrived);
    if (!this.following && !this.closed) this.subscribeToLog();
    return () => {
      if (this.listeners.delete(arrived) && this.listeners.size === 0) this.unsubscribeFromLog();
    };
  }

  close(): void {
    this.closed = true;
    this.listeners.clear();
    this.unsubscribeFromLog();
  }

  toFeedEntries(events: readonly StoredEvent[]): FeedEntry[] {
    const entries: FeedEntry[] = [];
    for (const stored of events) {
      const event = toRecordedEvent(this.catalogue, stored);
      if (event) entries.push(this.toFeedEntry(event));
    }
    return entries;
  }

  private toFeedEntry(event: Recorded): FeedEntry {
    const published = toPublishedEvent(this.catalogue, event);
    const json = JSON.stringify(published);
    const fixed = this.catalogue.describe(event.type).isWithdrawnBy ? undefined : this.catalogue.audienceOf(event);
    return {
      position: event.position,
      type: published.type,
      audience: () => fixed ?? currentAudienceOf(this.catalogue, this.log, event),
      routineOf: this.catalogue.routineOf(event),
      json,
      jsonFor: (viewer) => {
        const shown = redactEvent(this.catalogue, this.folds, event, viewer);
        return shown === event && this.catalogue.internalNamesOf(event, viewer).length === 0
          ? json
          : JSON.stringify(toPublishedEvent(this.catalogue, shown, viewer));
      },
    };
  }

  /** Subscribes at the log's current head. Earlier events are read from the log on demand. */
  private subscribeToLog(): void {
    this.head = this.log.head().position;
    this.from = this.head;
    this.recent = [];
    this.length = 0;
    // Roles may have changed while nobody was listening.
    this.standingChanges += 1;
    this.following = followWithRetry(this.log, this.head, (events) => this.handleNewEvents(events), this.onFailure);
  }

  private unsubscribeFromLog(): void {
    this.following?.close();
    this.following = undefined;
    this.recent = [];
    this.length = 0;
  }

  private handleNewEvents(events: readonly StoredEvent[]): void {
    const last = events.at(-1);
    if (!last) return;
    const entries = this.toFeedEntries(events);
    this.recent.push(...entries);
    for (const { json } of entries) this.length += json.length;
    if (this.recent.length > RECENT || this.length > RECENT_LENGTH) this.trimRecent();
    const after = this.head;
    this.head = last.position;
    if (events.some(({ stream }) => affectsAccess(stream))) this.standingChanges += 1;
    const batch = { entries, upTo: this.head };
    for (const arrived of this.listeners) arrived(batch, after);
  }

  /** Trims the buffer to half of its limit, keeping the newest events. */
  private trimRecent(): void {
    let kept = 0;
    let first = this.recent.length;
    while (first > 0 && this.recent.length - first < RECENT / 2) {
      const { length } = (this.recent[first - 1] as FeedEntry).json;
      if (kept + length > RECENT_LENGTH / 2) break;
      kept += length;
      first -= 1;
    }
    const dropped = this.recent.splice(0, first);
    this.from = dropped.at(-1)?.position ?? this.from;
    this.length = kept;
  }

  private indexOfFirstAfter(position: number): number {
    let low = 0;
    let high = this.recent.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.recent[middle] as FeedEntry).position > position) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

/** Whether a stream affects access: people, sign-ins, memberships, parties and the charter. */
const affectsAccess = (stream: string): boolean => /^(person|signins|member|party|charter)-/.test(stream);
