// The test server's storage: records in $all order, their streams, and EventStoreDB's rules for appends.
import { closeSync, existsSync, openSync, writeFileSync, writeSync } from 'node:fs';
import { encodeAppend, recoverRecords } from './record-file.ts';

/** Revision of the record that a tombstone leaves. */
export const TOMBSTONE = Number.POSITIVE_INFINITY;
/** The largest total size of one append: the default of MaxAppendSize. */
export const MAX_APPEND_SIZE = 1024 * 1024;

export interface Proposed {
  readonly id: string;
  readonly type: string;
  readonly contentType: string;
  readonly data: Uint8Array;
  readonly metadata: Uint8Array;
}

export interface StoreRecord extends Proposed {
  /** Commit = prepare position. */
  readonly position: number;
  readonly stream: string;
  readonly revision: number;
  /** .NET ticks (100 ns since 1970), as the wire has them. */
  readonly created: string;
  /** The serialised record, cached on the first read. */
  wire?: Buffer;
}

export type Expected = number | 'no_stream' | 'stream_exists' | 'any';

export type AppendOutcome =
  | { readonly kind: 'ok'; readonly revision: number; readonly position: number; readonly again: boolean }
  | { readonly kind: 'wrong-expected-version'; readonly actual: number | 'no_stream' }
  | { readonly kind: 'stream-deleted' }
  | { readonly kind: 'too-large' };

export type Acl = Partial<Record<'$r' | '$w' | '$d' | '$mr' | '$mw', string | readonly string[]>>;

interface StreamMetadata {
  readonly $tb?: number;
  readonly $maxCount?: number;
  readonly $maxAge?: number;
  readonly $acl?: Acl;
}

interface StreamState {
  /** By revision; scavenged ones are holes. */
  readonly events: (StoreRecord | undefined)[];
  tombstoned: boolean;
  /** The store never saw an event of it (only its metadata). */
  metadata: StreamMetadata;
}

const SOFT_DELETED = Number.MAX_SAFE_INTEGER;
/** Far longer than on a real server, so that a client which does not allow for it fails every time. */
const REOPENING_MS = 100;
const EMPTY = new Uint8Array(0);
const encoder = new TextEncoder();

export class Store {
  records: StoreRecord[] = [];
  private readonly streams = new Map<string, StreamState>();
  /** The last record with each event id. It detects repeated appends that expect no exact revision. */
  private readonly byId = new Map<string, StoreRecord>();
  private readonly reopening = new Map<string, number>();
  private readonly listeners = new Set<(appended: readonly StoreRecord[]) => void>();
  private readonly file: string | undefined;
  private descriptor: number | undefined;
  private readonly now: () => number;
  private next = 0;
  private lastTicks = 0n;

  /**
   * @param file where records outlive the process; without it they live as long as this object
   * @param now what records are stamped with, ms
   */
  constructor(file?: string, now = Date.now) {
    this.file = file;
    this.now = now;
    if (file !== undefined && existsSync(file)) for (const record of recoverRecords(file)) this.take(record);
    if (file !== undefined) this.descriptor = openSync(file, 'a');
    if (this.records.length === 0) this.writeSystemEvents();
  }

  /** Another store in memory, with the same records. */
  copy(): Store {
    const copy = new Store(undefined, this.now);
    copy.rollBackTo(0);
    for (const record of this.records) copy.take(record);
    return copy;
  }

  close(): void {
    if (this.descriptor !== undefined) closeSync(this.descriptor);
    this.descriptor = undefined;
  }

  /** Position right behind the last record. */
  get end(): number {
    return this.next;
  }

  onAppended(listener: (appended: readonly StoreRecord[]) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  append(stream: string, expected: Expected, proposed: readonly Proposed[]): AppendOutcome {
    this.finishReopening(stream);
    const size = proposed.reduce((sum, e) => sum + e.data.length + e.metadata.length + 2 * e.type.length, 0);
    if (size > MAX_APPEND_SIZE) return { kind: 'too-large' };
    const state = this.streams.get(stream);
    if (state?.tombstoned) return { kind: 'stream-deleted' };
    const current = state && state.events.length > 0 ? state.events.length - 1 : -1;
    const wrong: AppendOutcome = { kind: 'wrong-expected-version', actual: current < 0 ? 'no_stream' : current };
    if (expected === 'stream_exists' && current < 0) return wrong;

    const again = this.idempotent(state, current, expected, proposed);
    if (again === 'wrong') return wrong;
    if (again !== 'write') return again;
    if (proposed.length === 0) return { kind: 'ok', revision: Math.max(current, 0), position: 0, again: false };
    if (state && isSoftDeleted(state)) this.reopenSoon(stream, current + 1);
    const described = stream.startsWith('$$') ? this.streams.get(stream.slice(2)) : undefined;
    // Writing a deleted stream's metadata reopens it, without its events.
    if (described && isSoftDeleted(described)) this.reopenSoon(stream.slice(2), described.events.length);
    return this.write(stream, current + 1, proposed);
  }

  /** The server writes `$tb` in a later record. Until then, readers still miss the stream, or see its deleted events. */
  private reopenSoon(stream: string, $tb: number): void {
    this.reopening.set(stream, $tb);
    setTimeout(() => this.finishReopening(stream), REOPENING_MS).unref();
  }

  /** Also comes before the next write to the stream or its metadata, since the server has one writer. */
  private finishReopening(written: string): void {
    const stream = written.replace(/^\$\$/, '');
    const $tb = this.reopening.get(stream);
    this.reopening.delete(stream);
    if ($tb !== undefined) this.writeMetadata(stream, { ...this.stateOf(stream).metadata, $tb });
  }

  /** Soft delete: the stream reads as missing and loses its other metadata, and later appends continue its revisions. */
  delete(stream: string, expected: Expected): AppendOutcome {
    const refused = this.refuseDelete(stream, expected);
    if (refused) return refused;
    return this.writeMetadata(stream, { $tb: SOFT_DELETED });
  }

  /** Hard delete: nothing can be appended to the stream any more. */
  tombstone(stream: string, expected: Expected): AppendOutcome {
    const refused = this.refuseDelete(stream, expected);
    if (refused) return refused;
    const id = crypto.randomUUID();
    return this.write(stream, TOMBSTONE, [
      { id, type: '$streamDeleted', contentType: 'application/octet-stream', data: EMPTY, metadata: EMPTY },
    ]);
  }

  /** 'deleted' tombstoned, 'missing' never written or softly deleted; else the first and last readable revision. */
  readable(stream: string): 'deleted' | 'missing' | { readonly first: number; readonly last: number } {
    const state = this.streams.get(stream);
    if (state?.tombstoned) return 'deleted';
    if (!state || state.events.length === 0 || isSoftDeleted(state)) return 'missing';
    const last = state.events.length - 1;
    const { $tb = 0, $maxCount = Number.MAX_SAFE_INTEGER } = state.metadata;
    return { first: Math.max($tb, last - $maxCount + 1, 0), last };
  }

  eventAt(stream: string, revision: number): StoreRecord | undefined {
    return this.streams.get(stream)?.events[revision];
  }

  /** What a link points to, if it is still there. Its data is `REVISION@STREAM`. */
  targetOf(link: StoreRecord): StoreRecord | undefined {
    const [, revision, stream = ''] = /^(\d+)@(.+)$/s.exec(Buffer.from(link.data).toString()) ?? [];
    return this.eventAt(stream, Number(revision));
  }

  aclOf(stream: string): Acl | undefined {
    return this.streams.get(stream)?.metadata.$acl;
  }

  /** The cluster's default ACLs. */
  settings(): { readonly $userStreamAcl?: Acl; readonly $systemStreamAcl?: Acl } {
    const last = this.streams.get('$settings')?.events.at(-1);
    return last ? JSON.parse(Buffer.from(last.data).toString()) : {};
  }

  /** Index in $all of the first record at or after a position. */
  indexOf(position: number): number {
    let low = 0;
    let high = this.records.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.records[middle]!.position < position) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Neither a record's position nor beyond the end. */
  isMidRecord(position: number): boolean {
    return position > 0 && position < this.next && this.records[this.indexOf(position)]?.position !== position;
  }

  /** Removes for good what deletions, truncations and retention have hidden, except a stream's last event. */
  scavenge(): void {
    const gone = (record: StoreRecord): boolean => {
      const state = this.streams.get(record.stream)!;
      if (record.revision === TOMBSTONE || record.stream.startsWith('$')) return false;
      const { $tb = 0, $maxCount = Number.MAX_SAFE_INTEGER } = state.metadata;
      const { length } = state.events;
      return state.tombstoned || record.revision < Math.min(Math.max($tb, length - $maxCount), length - 1);
    };
    const removed = this.records.filter(gone);
    for (const record of removed) this.streams.get(record.stream)!.events[record.revision] = undefined;
    this.rewrite(this.records.filter((record) => !removed.includes(record)));
  }

  /** As after a restore from an older backup: everything from `position` on never happened. */
  rollBackTo(position: number): void {
    const kept = this.records.slice(0, this.indexOf(position));
    this.streams.clear();
    this.byId.clear();
    this.next = 0;
    this.records = [];
    for (const record of kept) this.take(record);
    this.rewrite(kept);
  }

  private idempotent(
    state: StreamState | undefined,
    current: number,
    expected: Expected,
    proposed: readonly Proposed[],
  ): 'write' | 'wrong' | AppendOutcome {
    if (expected === 'any' || expected === 'stream_exists') {
      const first = proposed[0] && this.byId.get(proposed[0].id);
      return first && this.eventAt(first.stream, first.revision) && state === this.streams.get(first.stream)
        ? this.repeated(state!, first.revision, proposed)
        : 'write';
    }
    const number = expected === 'no_stream' ? -1 : expected;
    if (number === current) return 'write';
    if (number > current || proposed.length === 0) return 'wrong';
    // An append behind the head counts as a retry only if it has the same event ids at the same revisions. Data is not
    // compared.
    if (state!.events[number + 1]?.id === proposed[0]!.id) return this.repeated(state!, number + 1, proposed);
    return expected === 'no_stream' && isSoftDeleted(state!) ? 'write' : 'wrong';
  }

  private repeated(state: StreamState, first: number, proposed: readonly Proposed[]): 'wrong' | AppendOutcome {
    if (proposed.some((event, index) => state.events[first + index]?.id !== event.id)) return 'wrong';
    const revision = first + proposed.length - 1;
    return { kind: 'ok', revision, position: state.events[revision]!.position, again: true };
  }

  private refuseDelete(stream: string, expected: Expected): AppendOutcome | undefined {
    this.finishReopening(stream);
    const state = this.streams.get(stream);
    if (state?.tombstoned) return { kind: 'stream-deleted' };
    const current = state && state.events.length > 0 ? state.events.length - 1 : -1;
    const holds =
      expected === 'any' ||
      (expected === 'stream_exists' && current >= 0) ||
      (expected === 'no_stream' ? current < 0 : expected === current);
    return holds ? undefined : { kind: 'wrong-expected-version', actual: current < 0 ? 'no_stream' : current };
  }

  writeMetadata(stream: string, metadata: StreamMetadata): AppendOutcome {
    const metastream = `$$${stream}`;
    // The wire has .NET's largest long there, which no JavaScript number can hold.
    const text = JSON.stringify(metadata).replace(String(SOFT_DELETED), '9223372036854775807');
    const proposed = { id: crypto.randomUUID(), type: '$metadata', contentType: 'application/json' };
    return this.write(metastream, this.streams.get(metastream)?.events.length ?? 0, [
      { ...proposed, data: encoder.encode(text), metadata: EMPTY },
    ]);
  }

  private writeSystemEvents(): void {
    const event = { contentType: 'application/json', data: encoder.encode('{}'), metadata: EMPTY };
    this.write('$users', 0, [{ ...event, id: crypto.randomUUID(), type: '$User' }]);
    this.write('$user-admin', 0, [{ ...event, id: crypto.randomUUID(), type: '$UserCreated' }]);
  }

  private write(stream: string, first: number, proposed: readonly Proposed[]): AppendOutcome {
    const created = this.ticks();
    const written: StoreRecord[] = [];
    let position = this.next;
    for (const [index, event] of proposed.entries()) {
      const record: StoreRecord = {
        position,
        stream,
        revision: first + index,
        created,
        id: event.id,
        type: event.type,
        contentType: event.contentType,
        data: event.data,
        metadata: event.metadata,
      };
      written.push(record);
      position += lengthOf(record);
    }
    if (this.descriptor !== undefined) writeSync(this.descriptor, encodeAppend(written));
    for (const record of written) this.take(record);
    const last = written.at(-1)!;
    for (const listener of this.listeners) listener(written);
    return { kind: 'ok', revision: last.revision, position: last.position, again: false };
  }

  private take(record: StoreRecord): void {
    this.records.push(record);
    this.byId.set(record.id, record);
    this.next = record.position + lengthOf(record);
    const state = this.stateOf(record.stream);
    if (record.revision === TOMBSTONE) state.tombstoned = true;
    else state.events[record.revision] = record;
    if (record.stream.startsWith('$$')) {
      this.stateOf(record.stream.slice(2)).metadata = JSON.parse(
        Buffer.from(record.data).toString('utf8'),
      ) as StreamMetadata;
    }
  }

  private stateOf(stream: string): StreamState {
    let state = this.streams.get(stream);
    if (!state) this.streams.set(stream, (state = { events: [], tombstoned: false, metadata: {} }));
    return state;
  }

  private rewrite(kept: StoreRecord[]): void {
    this.records = kept;
    if (this.file === undefined) return;
    this.close();
    writeFileSync(this.file, encodeAppend(kept));
    this.descriptor = openSync(this.file, 'a');
  }

  /** Never goes backwards, even if the server's clock does. */
  private ticks(): string {
    const now = BigInt(this.now()) * 10_000n;
    this.lastTicks = now > this.lastTicks ? now : this.lastTicks + 1n;
    return this.lastTicks.toString();
  }
}

const isSoftDeleted = (state: StreamState): boolean => (state.metadata.$tb ?? 0) >= SOFT_DELETED;

/** A record's length decides the next one's position, as in the server's transaction file. */
const lengthOf = (record: StoreRecord): number =>
  120 + record.stream.length + record.type.length + record.data.length + record.metadata.length;
