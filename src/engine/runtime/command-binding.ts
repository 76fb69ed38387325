// Binds a command class to its decider, the stream it appends to, and the other state its decision needs.
import type { Act, Decide, Decider, Event, Fold, Instant } from '#kernel';
import type { Inquire } from './inquiries/index.ts';
import type { Encrypted, KeyPurpose } from './secrets.ts';
import type { ReaderOf, Tables, View } from './view.ts';

/** Loads other state that a decision needs. The append succeeds only if the loaded state is still current. */
export interface Load {
  /** Folds another stream to its current state, and guards the append against changes to that stream. */
  <E extends Event, S>(fold: Fold<E, S>, stream: string): S;
  /** Reads a view as of an exact position, so the result cannot change. Waits for the view to reach that position. */
  closedSet<T extends Tables, R>(view: View<T>, position: number, read: (tables: ReaderOf<T>) => R): Promise<R>;
  /** Runs an inquiry over the log as of an exact position, in a worker thread. */
  inquire: Inquire;
  /**
   * The last log position at or before `instant`. Use it only if the command's stream or a loaded stream already has an
   * event after `instant`. Otherwise a later append could still change the result.
   */
  positionAt(instant: Instant): number;
  /** The service's secret key for a purpose, used to derive codes and salts. */
  key(purpose: KeyPurpose): Uint8Array;
  /** Decrypts a personal text. Undefined if it was erased. */
  open(sealed: Encrypted): string | undefined;
}

// A command class has a constructor without arguments, and properties with class-validator decorators.
export type CommandClass<C extends object = object> = new () => C;

export interface CommandBinding {
  readonly commands: readonly CommandClass[];
  readonly decider: Decider<Event, unknown, Record<string, Decide<never, Event, unknown, never>>>;
  readonly stream: (command: never, act: Act) => string;
  readonly context: (command: never, load: Load, act: Act, state: never) => object | Promise<object>;
}

/** The union of the commands that a decider accepts. */
export type CommandOf<D> = {
  [K in keyof D]: D[K] extends Decide<infer C, infer _E, infer _S, infer _X> ? C : never;
}[keyof D];
type UnionToIntersection<U> = (U extends unknown ? (u: U) => void : never) extends (i: infer I) => void ? I : never;
/** The context that a decider's decisions need in addition to the `Act`. */
export type ContextOf<D> = UnionToIntersection<
  {
    [K in keyof D]: D[K] extends (command: never, state: never, context: infer X) => unknown
      ? Omit<X, keyof Act>
      : never;
  }[keyof D]
>;

export interface CommandStreams<C, S, D> {
  /** The stream that the command is decided on and appends to. */
  readonly stream: (command: C, act: Act) => string;
  /** Loads whatever else the decision needs. If any of it changes before the append, the command is decided again. */
  readonly context?: (command: C, load: Load, act: Act, state: S) => ContextOf<D> | Promise<ContextOf<D>>;
}

/** The `CommandStreams` that all of a decider's commands can share. */
export type StreamsOf<T> = T extends Decider<infer _E, infer S, infer D> ? CommandStreams<CommandOf<D>, S, D> : never;

/** Binds several command classes to one decider. */
export function handles<E extends Event, S, D extends Record<string, Decide<never, E, S, never>>>(
  decider: Decider<E, S, D>,
  commands: readonly CommandClass<CommandOf<D> & object>[],
  { stream, context }: CommandStreams<CommandOf<D>, S, D>,
): CommandBinding {
  return { commands, decider, stream, context: context ?? (() => ({})) } as unknown as CommandBinding;
}
