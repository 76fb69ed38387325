// A decider holds one kind of stream's rules as pure functions: decisions that turn commands into events, and a fold
// that turns events into state.
import type { Event, Recorded } from './event.ts';
import type { Rejection } from './rejection.ts';

/** A command given by class name and body, so that a process can request it without importing the class. */
export interface NamedCommand {
  readonly command: string;
  readonly body: object;
}

/** Builds a `NamedCommand`, type-checked against its class: `commandToRun<ClosePolls>('ClosePolls', { proposal })`. */
export const commandToRun = <C extends object>(command: string, body: C): NamedCommand => ({ command, body });

/** A command that the service must run on another stream before a decision's events can be appended. */
export interface Prerequisite {
  readonly command: NamedCommand;
  /** The rejection to give if that command is refused. */
  readonly orElse: Rejection;
}

/** The outcome of a decision: events to append, or a refusal, optionally with events that record it. */
export type Decision<E extends Event> =
  /** Append `events`. If `first` is set, the service runs that command instead, and then decides this one again. */
  | { readonly accepted: true; readonly events: readonly E[]; readonly first?: Prerequisite }
  | { readonly accepted: false; readonly rejection: Rejection; readonly record: readonly Event[] };

export function accept<E extends Event>(...events: readonly E[]): Decision<E> {
  return { accepted: true, events };
}

/**
 * Refuses the command. The `record` events, if any, record the refusal (a siphon attempt, for example). They are
 * appended to their own stream before the response is sent.
 */
export function refuse(rejection: Rejection, ...record: readonly Event[]): Decision<never> {
  return { accepted: false, rejection, record };
}

/**
 * Accepts only after another command, such as a reservation, has succeeded. The service runs that command, then decides
 * again on the new state.
 */
export function acceptAfter<E extends Event>(first: Prerequisite, ...events: readonly E[]): Decision<E> {
  return { accepted: true, events, first };
}

/** The context that every decision gets: who is acting, the current time, and the command's id. */
export interface Act {
  /** The id of the acting person, or `SYSTEM_ACTOR`. */
  readonly actor: string;
  readonly onBehalfOf?: string;
  readonly commandId: string;
  /** The current time from the injected clock, as an RFC 3339 instant in UTC. */
  readonly now: string;
  /**
   * Set in a dry run. Decisions should ignore it, except to refuse a dry run that would reveal something that nobody
   * may know in advance.
   */
  readonly rehearsed?: true;
  /** A new entity id, derived from the command id: the same for every attempt of the same command. */
  readonly newId: (label?: string) => string;
}

/**
 * Decides one validated command. `state` is the folded state of the command's stream. `context` holds the `Act` and
 * whatever the command's binding loaded from other streams or views.
 */
export type Decide<C, E extends Event, S, X> = (command: C, state: S, context: X & Act) => Decision<E>;

export interface Decider<E extends Event, S, D extends Record<string, Decide<never, E, S, never>>> {
  /** Identifies this decider's state in caches and metrics. It must be unique in the service. */
  readonly name: string;
  readonly initial: S;
  /** Decisions by the name of the command class. */
  readonly decide: D;
  /** Applies one event to the state. Must be pure, and ignore other event types. See `ignoreUnknown`. */
  readonly evolve: Evolve<E, S>;
}

export type Evolve<E extends Event, S> = (state: S, event: Recorded<E>) => S;

/**
 * A fold's last case. Pass the event, or its `type`: the call compiles only if the cases before it cover every event of
 * the fold. At run time, it skips the events that other features write to the same stream.
 */
export const ignoreUnknown = <S>(state: S, _event: 'This fold needs a case for that event'): S => state;

/** A decider's fold without its decisions. Commands on other streams load it as context. */
export interface Fold<E extends Event, S> {
  readonly name: string;
  readonly initial: S;
  readonly evolve: Evolve<E, S>;
}

/** Defines a decider: `decider<BallotEvent, Ballot>()({ name, initial, decide: { CastBallot(…) {…} }, evolve })`. */
export function decider<E extends Event, S>() {
  return <const D extends Record<string, Decide<never, E, S, never>>>(definition: Decider<E, S, D>): Decider<E, S, D> =>
    definition;
}
