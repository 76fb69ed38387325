// Decides a command on its stream's current state and appends the events. Retries if that state changes before the
// append.
import {
  AppendTooLarge,
  assertValidAppend,
  CommandAlreadyAppended,
  LogDiverged,
  LogUnavailable,
  RevisionConflict,
  type Appended,
  type AppendRequest,
  type EventLog,
  type EventMetadata,
} from '#event-log';
import {
  derivedId,
  refuse,
  Rejection,
  type Act,
  type Decision,
  type Event,
  type EventCatalogue,
  type NamedCommand,
  instantOf,
} from '#kernel';
import { replayAcknowledgement, priorOutcomeOf, type Acknowledgement, type PriorOutcome } from './acknowledgement.ts';
import { appendWithRetry, pause, pollUntil } from './append-with-retry.ts';
import type { ExecutorObserver } from './executor-observer.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { CommandBinding } from './command-binding.ts';
import type { Inquire } from './inquiries/index.ts';
import { DecisionBasis, StreamMoved } from './decision-basis.ts';
import { runtimeRejections } from './rejections.ts';
import type { Secrets } from './secrets.ts';
import type { StreamCache } from './stream-cache.ts';
import type { Views } from './view.ts';

/** A command that is ready to run. It stays the same across retries. */
export interface Execution {
  /** Name of the command's class. */
  readonly name: string;
  readonly binding: CommandBinding;
  /** The command, with its personal texts encrypted. */
  readonly command: object;
  /** Builds the `Act` with the current time, so that each retry gets a fresh timestamp. */
  readonly act: () => Act;
  readonly commandId: string;
  /** Whether a fingerprint from the log matches this command's body. */
  readonly isBody: (recorded: unknown) => boolean;
  /** Refuse with `StreamChanged` when the command's stream has an event after this position. */
  readonly ifPosition: number | undefined;
  readonly causedAt: number | undefined;
  readonly stream: string;
  readonly metadata: EventMetadata;
}

/** The dependencies of the decision loop. */
export interface DecisionLoopParts {
  readonly log: EventLog;
  readonly catalogue: EventCatalogue;
  readonly views: Views;
  readonly secrets: Pick<Secrets, 'key' | 'open'>;
  readonly inquire: Inquire;
  readonly cache: StreamCache;
  readonly observer: ExecutorObserver;
  /** Runs another command, with the service itself as the actor. */
  readonly carryOut: (command: NamedCommand, commandId: string) => Promise<unknown>;
}

/** The most times that one command is decided, including retries after conflicts. */
const MAX_DECISIONS = 16;

const toTooLargeRejection = ({ bytes, limit }: AppendTooLarge): Rejection =>
  runtimeRejections.CommandTooLarge({ bytes, limit });

export class DecisionLoop {
  private readonly log: EventLog;
  private readonly catalogue: EventCatalogue;
  private readonly means: DecisionLoopParts;
  private readonly observer: ExecutorObserver;

  constructor(means: DecisionLoopParts) {
    this.means = means;
    this.log = means.log;
    this.catalogue = means.catalogue;
    this.observer = means.observer;
  }

  /**
   * Resolves once the events are durable, numbered and in effect. Calls `onResend` if the command is already in the
   * log.
   * @throws Rejection from the decider or from `runtimeRejections`
   */
  async run(execution: Execution, onResend: () => void): Promise<Acknowledgement> {
    const { commandId } = execution;
    let fresh = false;
    let attempt = 0;
    let prerequisiteRefused = false;
    for (let decisions = 0; decisions < MAX_DECISIONS; decisions += 1) {
      const past = this.findPriorOutcome(execution);
      if (past.inEffect) {
        onResend();
        // Another replica may have run the command, so this replica's cached state may be stale.
        this.means.cache.invalidate(execution.stream);
        return replayAcknowledgement(this.catalogue, past.events);
      }
      if (past.attempt > attempt) this.observer.voided?.();
      attempt = past.attempt;
      const basis = new DecisionBasis(this.means, execution.stream, fresh);
      try {
        const decided = await this.decide(execution, basis);
        const prerequisite = decided.accepted ? decided.first : undefined;
        if (prerequisite && !prerequisiteRefused) {
          prerequisiteRefused = !(await this.runPrerequisite(prerequisite.command, commandId));
          fresh = true;
          continue;
        }
        const decision = prerequisite ? refuse(prerequisite.orElse) : decided;
        if (decision.accepted && decision.events.length > 0)
          return await this.appendAccepted(execution, basis, attempt, decision.events);
        // Refuse only if the state behind the decision is still current, and no resend of this command has been
        // accepted meanwhile. If the refusal is recorded, the guards on its append check that. If it is not, there is
        // no append, so catch up with the other replicas before checking.
        if (decision.accepted || decision.record.length === 0) await this.catchUpWithLog();
        if (basis.isCurrent(this.log) && !this.findPriorOutcome(execution).inEffect) {
          if (decision.accepted) throw runtimeRejections.NothingToDo();
          throw decision.record.length > 0
            ? await this.appendRefusal(execution, basis, attempt, decision)
            : decision.rejection;
        }
      } catch (error) {
        if (error instanceof CommandAlreadyAppended)
          await pollUntil(() => priorOutcomeOf(this.log.findCommand(commandId)).inEffect);
        else if (error instanceof RevisionConflict) await this.waitAfterConflict(error, decisions);
        else if (!(error instanceof StreamMoved)) throw error;
      }
      fresh = true;
    }
    throw runtimeRejections.TooMuchContention({ retryAfter: 1 });
  }

  /**
   * A dry run of `run`: decides on the current state in the same way, but appends nothing.
   * @throws Rejection one of `runtimeRejections`, if the command cannot be decided right now
   */
  async rehearse(execution: Execution): Promise<Rehearsal> {
    for (let decisions = 0; decisions < MAX_DECISIONS; decisions += 1) {
      const past = this.findPriorOutcome(execution);
      if (past.inEffect) return this.toRehearsalOfResend(past.events);
      const basis = new DecisionBasis(this.means, execution.stream, decisions > 0);
      try {
        const decision = await this.decide(execution, basis);
        await this.catchUpWithLog();
        if (basis.isCurrent(this.log) && !this.findPriorOutcome(execution).inEffect)
          return this.toRehearsal(execution, basis, decision);
      } catch (error) {
        if (!(error instanceof StreamMoved)) throw error;
      }
    }
    throw runtimeRejections.TooMuchContention({ retryAfter: 1 });
  }

  private toRehearsal(execution: Execution, basis: DecisionBasis, decision: Decision<Event>): Rehearsal {
    const { position } = this.log.head();
    const withAudiences = (events: readonly Event[]) =>
      events.map((event) => ({ ...event, audience: this.catalogue.audienceOf(event) }));
    if (!decision.accepted) return { position, rejection: decision.rejection, events: withAudiences(decision.record) };
    if (decision.events.length === 0) return { position, rejection: runtimeRejections.NothingToDo(), events: [] };
    try {
      assertValidAppend(this.buildAppendRequest(execution, basis, 0, decision.events));
    } catch (error) {
      if (!(error instanceof AppendTooLarge)) throw error;
      return { position, rejection: toTooLargeRejection(error), events: [] };
    }
    return { position, events: withAudiences(decision.events) };
  }

  /** The dry-run result for a command whose events, or recorded refusal, are already in the log. */
  private toRehearsalOfResend(past: Parameters<typeof replayAcknowledgement>[1]): Rehearsal {
    const { position } = this.log.head();
    try {
      const { events, position: doneAt } = replayAcknowledgement(this.catalogue, past);
      return {
        position,
        doneAt,
        events: events.map(({ type, data }) => ({ type, data, audience: this.catalogue.audienceOf({ type, data }) })),
      };
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      return { position, rejection: error, events: [] };
    }
  }

  /**
   * Looks the command up in the log by its id.
   * @throws Rejection BallotAlreadyReceived if that id was used for a secret ballot, whatever the body is now
   * @throws Rejection IdempotencyKeyReused if it was used for a different command or body
   */
  private findPriorOutcome({ commandId, stream, metadata, isBody }: Execution): PriorOutcome {
    const past = priorOutcomeOf(this.log.findCommand(commandId));
    if (!past.inEffect) return past;
    const [first] = past.events;
    const event = this.catalogue.decode(first.type, first.data);
    if (first.stream === stream && event && this.catalogue.isSecret(event))
      throw runtimeRejections.BallotAlreadyReceived({ position: first.position });
    const { body, onBehalfOf } = first.metadata;
    if (!isBody(body) || onBehalfOf !== metadata.onBehalfOf) throw runtimeRejections.IdempotencyKeyReused();
    return past;
  }

  private async decide(
    { name, binding, command, act: actNow, ifPosition }: Execution,
    basis: DecisionBasis,
  ): Promise<Decision<Event>> {
    const { decider, context: contextOf } = binding;
    const act = actNow();
    try {
      const target = basis.loadTarget(decider);
      if (ifPosition !== undefined && target.position > ifPosition) {
        throw runtimeRejections.StreamChanged({ changedAt: target.position, ifPosition });
      }
      const loading = contextOf(command as never, basis.load, act, target.state as never);
      const context = loading instanceof Promise ? await loading : loading;
      const decide = decider.decide[name] as (command: object, state: unknown, context: object) => Decision<Event>;
      return decide(command, target.state, { ...context, ...act });
    } catch (error) {
      if (error instanceof Rejection) return { accepted: false, rejection: error, record: [] };
      throw error;
    }
  }

  /**
   * Runs a command that must succeed on another stream before this one can be accepted.
   * The prerequisite's id includes the log's current position. So it can run again later if its effect was undone, but
   * never twice on the same state.
   * @returns false if it was refused
   */
  private async runPrerequisite(prerequisite: NamedCommand, commandId: string): Promise<boolean> {
    try {
      await this.means.carryOut(prerequisite, derivedId(commandId, `first at ${this.log.head().position}`));
      return true;
    } catch (error) {
      if (error instanceof Rejection && error.status < 500) return false;
      throw error;
    }
  }

  private buildAppendRequest(
    { commandId, stream, metadata, causedAt }: Execution,
    { expected, guards }: DecisionBasis,
    attempt: number,
    accepted: readonly Event[],
  ): AppendRequest {
    const events = accepted.map((event) => {
      const touches = this.catalogue.touchedBy(event).filter((other) => other !== stream);
      return touches.length === 0 ? this.catalogue.encode(event) : { ...this.catalogue.encode(event), touches };
    });
    return { stream, expected, events, guards, commandId, attempt, metadata, causedAt };
  }

  private async appendAccepted(
    execution: Execution,
    basis: DecisionBasis,
    attempt: number,
    accepted: readonly Event[],
  ): Promise<Acknowledgement> {
    const { commandId, stream } = execution;
    const { firstPosition, lastPosition, revision, time } = await this.append(
      this.buildAppendRequest(execution, basis, attempt, accepted),
    );
    return {
      commandId,
      stream,
      revision,
      position: lastPosition,
      time: instantOf(time),
      events: accepted.map(({ type, data }, index) => ({ type, data, position: firstPosition + index })),
    };
  }

  /**
   * Records a refusal in a stream of its own, so that refusals never compete for a busy stream and none is lost. The
   * append has the same guards as an accepted command, so nobody is recorded as breaking a rule that is no longer in
   * force.
   */
  private async appendRefusal(
    { commandId, metadata, causedAt }: Execution,
    basis: DecisionBasis,
    attempt: number,
    { rejection, record }: { readonly rejection: Rejection; readonly record: readonly Event[] },
  ): Promise<Rejection> {
    const stream = `attempt-${commandId}`;
    const { lastPosition } = await this.append({
      stream,
      // The stream can only hold void attempts of this same command.
      expected: this.log.streamHead(stream)?.revision ?? 'none',
      events: record.map((event) => this.catalogue.encode(event)),
      guards: basis.guardsForRefusal,
      commandId,
      attempt,
      metadata: { ...metadata, refusal: rejection.toJSON() },
      causedAt,
    });
    return rejection.withRecordedPosition(lastPosition);
  }

  private async append(request: AppendRequest): Promise<Appended> {
    const began = performance.now();
    try {
      const appended = await appendWithRetry(this.log, request);
      this.observer.appended?.(performance.now() - began);
      return appended;
    } catch (error) {
      if (error instanceof AppendTooLarge) throw toTooLargeRejection(error);
      if (error instanceof LogDiverged) throw runtimeRejections.LogUnavailable({ retryAfter: 60 });
      throw error;
    }
  }

  /** @throws Rejection LogUnavailable */
  private async catchUpWithLog(): Promise<void> {
    try {
      await this.log.catchUp();
    } catch (error) {
      if (error instanceof LogUnavailable) throw runtimeRejections.LogUnavailable({ retryAfter: 5 });
      throw error;
    }
  }

  /**
   * After a conflict, waits for the local copy of the log to show the conflicting event. Repeated conflicts add a
   * random backoff.
   */
  private async waitAfterConflict(conflict: RevisionConflict, decisions: number): Promise<void> {
    this.observer.conflicted?.(conflict.kind);
    const { stream, expected, kind } = conflict;
    await pollUntil(() => {
      if (kind === 'touch') return this.log.touchedAt(stream) !== expected;
      const head = this.log.streamHead(stream);
      return (kind === 'guard' ? (head?.inEffect ?? 'none') : (head?.revision ?? 'none')) !== expected;
    });
    if (decisions > 0) await pause(Math.random() * Math.min(2 ** decisions, 100));
  }
}
