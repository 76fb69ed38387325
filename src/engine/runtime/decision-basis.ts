// Tracks the streams that one decision has read, and their revisions, so that the append fails if any of them has
// changed.
import { findBrokenGuard, type Guard, type LogReader } from '#event-log';
import { msOf, type Event, type Fold, type Instant } from '#kernel';
import type { Load } from './command-binding.ts';
import type { Inquire } from './inquiries/index.ts';
import type { KeyPurpose, Secrets } from './secrets.ts';
import type { Folded, StreamCache } from './stream-cache.ts';
import type { Views } from './view.ts';

/** A stream changed between two reads within one decision, so the command must be decided again. */
export class StreamMoved extends Error {}

interface DecisionBasisParts {
  readonly log: Pick<LogReader, 'positionAt'>;
  readonly cache: StreamCache;
  readonly views: Views;
  readonly secrets: Pick<Secrets, 'key' | 'open'>;
  readonly inquire: Inquire;
}

type StreamVersion = Pick<Folded<unknown>, 'revision' | 'inEffect' | 'touchedAt'>;

const toGuard = (stream: string, { inEffect: revision, touchedAt }: StreamVersion): Guard =>
  touchedAt === 0 ? { stream, revision } : { stream, revision, touchedAt };

export class DecisionBasis {
  /** A guard for each other stream that was loaded, by stream name. */
  private readonly loaded = new Map<string, Guard>();
  readonly load: Load;
  private readonly cache: StreamCache;
  private readonly stream: string;
  private readonly fresh: boolean;
  private own: StreamVersion = { revision: 'none', inEffect: 'none', touchedAt: 0 };

  /** With `fresh`, even cached streams are checked against the log for new events. */
  constructor({ log, cache, views, secrets, inquire }: DecisionBasisParts, stream: string, fresh: boolean) {
    this.cache = cache;
    this.stream = stream;
    this.fresh = fresh;
    const load = <E extends Event, S>(fold: Fold<E, S>, of: string): S => this.loadContext(fold, of);
    this.load = Object.assign(load, {
      closedSet: (async (view, position, read) =>
        read((await views.read(view, { asOf: position, waitFor: position })).tables)) satisfies Load['closedSet'],
      inquire,
      positionAt: (instant: Instant) => log.positionAt(msOf(instant)),
      key: (purpose: KeyPurpose) => secrets.key(purpose),
      open: (sealed: string) => secrets.open(sealed),
    });
  }

  /** Loads the command's own stream. */
  loadTarget<E extends Event, S>(fold: Fold<E, S>): Folded<S> {
    const folded = this.cache.load(fold, this.stream, this.fresh);
    this.own = folded;
    return folded;
  }

  /** The revision that the command's stream must still have when the events are appended. */
  get expected(): number | 'none' {
    return this.own.revision;
  }

  get guards(): readonly Guard[] {
    return this.own.touchedAt === 0 ? [...this.loaded.values()] : this.guardsForRefusal;
  }

  /**
   * The guards to use when a refusal is recorded. The refusal is appended to a separate stream, so the command's own
   * stream needs a guard too.
   */
  get guardsForRefusal(): readonly Guard[] {
    return [...this.loaded.values(), toGuard(this.stream, this.own)];
  }

  /** Whether every stream that was loaded is still unchanged in the log. */
  isCurrent(log: Pick<LogReader, 'streamHead' | 'touchedAt'>): boolean {
    if ((log.streamHead(this.stream)?.revision ?? 'none') !== this.own.revision) return false;
    return findBrokenGuard(log, { stream: this.stream, guards: this.guards }) === undefined;
  }

  private loadContext<E extends Event, S>(fold: Fold<E, S>, stream: string): S {
    // The command's own stream is empty, so any fold of it is in its initial state and the read can be skipped. This
    // happens with each voter's first ballot.
    if (stream === this.stream && this.own.revision === 'none' && this.own.touchedAt === 0) return fold.initial;
    // Cache empty streams too: checks such as "this member is not also a party" are repeated often.
    const folded = this.cache.load(fold, stream, this.fresh, 'keep');
    if (stream === this.stream) {
      if (folded.revision !== this.own.revision || folded.touchedAt !== this.own.touchedAt)
        throw new StreamMoved(stream);
      return folded.state;
    }
    const guard = toGuard(stream, folded);
    const before = this.loaded.get(stream);
    if (before === undefined) this.loaded.set(stream, guard);
    else if (before.revision !== guard.revision || before.touchedAt !== guard.touchedAt) throw new StreamMoved(stream);
    return folded.state;
  }
}
