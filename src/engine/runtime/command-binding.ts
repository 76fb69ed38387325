// Binds a command class to its decider, the stream it appends to, and the other state its decision needs.
import type { Act, Decide, Decider, Event, Fold, Instant } from '#kernel';
import type { Inquire } from './inquiries/index.ts';
import type { KeyPurpose } from './secrets.ts';
import type { ReaderOf, Tables, View } from './view.ts';

/** Loads context while a command is decided. Everything loaded is guarded. */
export interface Load {
  /** Folds another stream as it stands in the log; the append is guarded on it. */
  <E extends Event, S>(fold: Fold<E, S>, stream: string): S;
  /** Reads a closed set from a view as of an exact position, after waiting for it. */
  closedSet<T extends Tables, R>(view: View<T>, position: number, read: (tables: ReaderOf<T>) => R): Promise<R>;
  /** Answers from the log as of an exact position, off the thread that serves. */
  inquire: Inquire;
  /** Last position whose log time is not later than an instant that an event of the command's stream or context has passed. */
  positionAt(instant: Instant): number;
  /** A service-wide key by purpose, for what only the service may derive: codes, salts. */
  key(purpose: KeyPurpose): Uint8Array;
}

// Command classes are Nest's edge: constructors without arguments, properties with class-validator decorators.
export type CommandClass<C extends object = object> = new () => C;

export interface CommandBinding {
  readonly commands: readonly CommandClass[];
  readonly decider: Decider<Event, unknown, Record<string, Decide<never, Event, unknown, never>>>;
  readonly stream: (command: never, act: Act) => string;
  readonly context: (command: never, load: Load, act: Act, state: never) => object | Promise<object>;
}

/** Commands that a decider's decisions take. */
export type CommandOf<D> = {
  [K in keyof D]: D[K] extends Decide<infer C, infer _E, infer _S, infer _X> ? C : never;
}[keyof D];
type UnionToIntersection<U> = (U extends unknown ? (u: U) => void : never) extends (i: infer I) => void ? I : never;
/** What a decider's decisions ask for beyond the act itself. */
export type ContextOf<D> = UnionToIntersection<
  {
    [K in keyof D]: D[K] extends (command: never, state: never, context: infer X) => unknown
      ? Omit<X, keyof Act>
      : never;
  }[keyof D]
>;

export interface CommandStreams<C, S, D> {
  /** The stream whose state the decision gets, and to which its events are appended. */
  readonly stream: (command: C, act: Act) => string;
  /** Loads whatever else the decision needs. If any of it changes before the append, the command is decided again. */
  readonly context?: (command: C, load: Load, act: Act, state: S) => ContextOf<D> | Promise<ContextOf<D>>;
}

/** Binds several command classes to one decider. */
export function handles<E extends Event, S, D extends Record<string, Decide<never, E, S, never>>>(
  decider: Decider<E, S, D>,
  commands: readonly CommandClass<CommandOf<D> & object>[],
  { stream, context }: CommandStreams<CommandOf<D>, S, D>,
): CommandBinding {
  return { commands, decider, stream, context: context ?? (() => ({})) } as unknown as CommandBinding;
}
