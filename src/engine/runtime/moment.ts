// What one decision rests on: the streams it was folded from, each with its revision, which the append is guarded on.
import { brokenGuard, type Guard, type LogReader } from '#event-log';
import { msOf, type Event, type Fold, type Instant } from '#kernel';
import type { Load } from './command-binding.ts';
import type { Inquire } from './inquiries/index.ts';
import type { KeyPurpose, Secrets } from './secrets.ts';
import type { Folded, StreamCache } from './stream-cache.ts';
import type { Views } from './view.ts';

/** Two looks at one stream differ: decide again. */
export class StreamMoved extends Error {}

interface Means {
  readonly log: Pick<LogReader, 'positionAt'>;
  readonly cache: StreamCache;
  readonly views: Views;
  readonly secrets: Pick<Secrets, 'key'>;
  readonly inquire: Inquire;
}

type Marks = Pick<Folded<unknown>, 'revision' | 'inEffect' | 'touchedAt'>;

const guardOn = (stream: string, { inEffect: revision, touchedAt }: Marks): Guard =>
  touchedAt === 0 ? { stream, revision } : { stream, revision, touchedAt };

export class Moment {
  /** The other streams that were loaded, by name. */
  private readonly loaded = new Map<string, Guard>();
  readonly load: Load;
  private readonly cache: StreamCache;
  private readonly stream: string;
  private readonly fresh: boolean;
  private own: Marks = { revision: 'none', inEffect: 'none', touchedAt: 0 };

  /** `fresh`: read the log even for streams that are cached. */
  constructor({ log, cache, views, secrets, inquire }: Means, stream: string, fresh: boolean) {
    this.cache = cache;
    this.stream = stream;
    this.fresh = fresh;
    const load = <E extends Event, S>(fold: Fold<E, S>, of: string): S => this.context(fold, of);
    this.load = Object.assign(load, {
      closedSet: (async (view, position, read) =>
        read((await views.read(view, { asOf: position, waitFor: position })).tables)) satisfies Load['closedSet'],
      inquire,
      positionAt: (instant: Instant) => log.positionAt(msOf(instant)),
      key: (purpose: KeyPurpose) => secrets.key(purpose),
    });
  }

  /** The stream that the command is decided on. */
  target<E extends Event, S>(fold: Fold<E, S>): Folded<S> {
    const folded = this.cache.load(fold, this.stream, this.fresh);
    this.own = folded;
    return folded;
  }

  /** Revision that the append expects of the command's stream. */
  get expected(): number | 'none' {
    return this.own.revision;
  }

  get guards(): readonly Guard[] {
    return this.own.touchedAt === 0 ? [...this.loaded.values()] : this.guardsOfRecord;
  }

  /** What a record on another stream rests on: the command's own stream, too. */
  get guardsOfRecord(): readonly Guard[] {
    return [...this.loaded.values(), guardOn(this.stream, this.own)];
  }

  /** Nothing of what was loaded has changed in the log. */
  stands(log: Pick<LogReader, 'streamHead' | 'touchedAt'>): boolean {
    if ((log.streamHead(this.stream)?.revision ?? 'none') !== this.own.revision) return false;
    return brokenGuard(log, { stream: this.stream, guards: this.guards }) === undefined;
  }

  private context<E extends Event, S>(fold: Fold<E, S>, stream: string): S {
    // Nothing is on it for another fold either: so it is with each first ballot.
    if (stream === this.stream && this.own.revision === 'none' && this.own.touchedAt === 0) return fold.initial;
    // That a member is not also a party, say, is asked again and again.
    const folded = this.cache.load(fold, stream, this.fresh, 'keep');
    if (stream === this.stream) {
      if (folded.revision !== this.own.revision || folded.touchedAt !== this.own.touchedAt)
        throw new StreamMoved(stream);
      return folded.state;
    }
    const guard = guardOn(stream, folded);
    const before = this.loaded.get(stream);
    if (before === undefined) this.loaded.set(stream, guard);
    else if (before.revision !== guard.revision || before.touchedAt !== guard.touchedAt) throw new StreamMoved(stream);
    return folded.state;
  }
}
