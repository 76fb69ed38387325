// Caches the folded state of streams, up to a size limit. A cached state is updated by reading only the new events.
import { LRUCache } from 'lru-cache';
import { readStreamHistory, type EventLog } from '#event-log';
import type { Event, EventCatalogue, Fold } from '#kernel';
import { toRecordedEvent } from './recorded.ts';

/** A stream as folded up to a revision. */
export interface Folded<S> {
  readonly state: S;
  /** Revision of the last event, even a void one. An append expects this revision. */
  readonly revision: number | 'none';
  /** Revision of the last event that is not void. A guard compares against this revision. */
  readonly inEffect: number | 'none';
  /** Position of the last event of another stream that touched this one; 0 when there is none. */
  readonly touchedAt: number;
  /** Position of the last non-void event in this stream or touching it; 0 when there is none. */
  readonly position: number;
}

interface CachedFold {
  readonly fold: Fold<Event, unknown>;
  readonly folded: Folded<unknown>;
  /** Whether the stream may have new events, which the next load must read. */
  stale: boolean;
  /** The state's size in bytes when it was last measured. `since` adds up the sizes of the events folded after that. */
  measured: number;
  since: number;
}

/** An entry's overhead in addition to its states: map slots, strings and objects. */
const ENTRY_BYTES = 400;
/** A state is measured again once its new events exceed both its last size and this many bytes. */
const MEASURE_AFTER = 4096;

export class StreamCache {
  private readonly log: Pick<EventLog, 'readStream'>;
  private readonly catalogue: EventCatalogue;
  private readonly entries: LRUCache<string, readonly CachedFold[]>;

  /** `limit` is the cache's estimated maximum size, in bytes. */
  constructor(log: Pick<EventLog, 'readStream' | 'onChange'>, catalogue: EventCatalogue, limit: number) {
    this.log = log;
    this.catalogue = catalogue;
    this.entries = new LRUCache({
      maxSize: limit,
      sizeCalculation: (folds) => folds.reduce((sum, { measured, since }) => sum + measured + since, ENTRY_BYTES),
    });
    log.onChange((stream) => this.invalidate(stream));
  }

  /**
   * Returns a stream's folded state, including every event that this process has appended or been notified of.
   * @param fresh check the log even on a cache hit, because an event can be readable just before its notification
   * arrives
   * @param ifEmpty whether to cache an empty stream; by default not, since most are about to get their first event
   */
  load<E extends Event, S>(
    fold: Fold<E, S>,
    stream: string,
    fresh = false,
    ifEmpty: 'keep' | 'forget' = 'forget',
  ): Folded<S> {
    const held = this.entries.get(stream)?.find((one) => one.fold.name === fold.name);
    if (held && held.fold !== (fold as Fold<Event, unknown>) && held.fold.evolve !== (fold.evolve as unknown)) {
      throw new Error(`two folds are named ${fold.name}`);
    }
    if (held && !fresh && !held.stale) return held.folded as Folded<S>;
    const before = held?.folded as Folded<S> | undefined;
    const { folded, bytes } = this.foldNewEvents(fold, stream, before);
    if (ifEmpty === 'keep' || folded.position > 0 || folded.revision !== 'none')
      this.store(stream, fold as unknown as Fold<Event, unknown>, folded, bytes);
    return folded;
  }

  /** The cache's estimated size, in bytes. */
  get size(): number {
    return this.entries.calculatedSize;
  }

  /** Marks a stream as stale. Without an argument, clears the whole cache. */
  invalidate(stream?: string): void {
    if (stream === undefined) this.entries.clear();
    else for (const held of this.entries.peek(stream) ?? []) held.stale = true;
  }

  private foldNewEvents<E extends Event, S>(
    fold: Fold<E, S>,
    stream: string,
    before?: Folded<S>,
  ): { folded: Folded<S>; bytes: number } {
    const start: Folded<S> = before ?? {
      state: fold.initial,
      revision: 'none',
      inEffect: 'none',
      touchedAt: 0,
      position: 0,
    };
    let { state, revision, inEffect, touchedAt, position } = start;
    let bytes = 0;
    for (const stored of readStreamHistory(this.log, stream, {
      from: revision === 'none' ? 0 : revision + 1,
      touchedAfter: touchedAt,
    })) {
      const isOwn = stored.stream === stream;
      if (isOwn) revision = stored.revision;
      if (stored.void) continue;
      const event = toRecordedEvent(this.catalogue, stored);
      // Failing is safer than deciding on an incomplete history.
      if (!event)
        throw new Error(`event type ${stored.type} at position ${stored.position} is not known to this version`);
      state = fold.evolve(state, event as never);
      if (isOwn) inEffect = stored.revision;
      else touchedAt = stored.position;
      position = stored.position;
      bytes += estimateBytes(stored.data);
    }
    return { folded: { state, revision, inEffect, touchedAt, position }, bytes };
  }

  private store(stream: string, fold: Fold<Event, unknown>, folded: Folded<unknown>, bytes: number): void {
    const folds = this.entries.peek(stream) ?? [];
    const before = folds.find((one) => one.fold.name === fold.name);
    const held = { fold, folded, stale: false, measured: before?.measured ?? 0, since: (before?.since ?? 0) + bytes };
    if (held.since > Math.max(MEASURE_AFTER, held.measured)) {
      held.measured = estimateBytes(folded.state);
      held.since = 0;
    }
    this.entries.set(stream, [held, ...folds.filter((one) => one !== before)]);
  }
}

/** Estimates the memory that plain data, maps and sets use, in bytes. */
function estimateBytes(data: unknown): number {
  if (typeof data === 'string') return 24 + data.length * 2;
  if (typeof data !== 'object' || data === null) return 16;
  let bytes = 64;
  if (data instanceof Map) for (const [key, value] of data) bytes += 16 + estimateBytes(key) + estimateBytes(value);
  else if (data instanceof Set) for (const value of data) bytes += 16 + estimateBytes(value);
  else for (const value of Object.values(data)) bytes += 16 + estimateBytes(value);
  return bytes;
}
