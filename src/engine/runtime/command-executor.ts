// Runs commands: encrypts their personal fields, queues them by stream, and passes them to the decision loop.
import type { EventLog } from '#event-log';
import {
  derivedId,
  keyedHash,
  Rejection,
  SYSTEM_ACTOR,
  type Act,
  type Clock,
  type EventCatalogue,
  type NamedCommand,
  instantOf,
} from '#kernel';
import type { Acknowledgement } from './acknowledgement.ts';
import { ClockWatch } from './clock-watch.ts';
import { DecisionLoop, type Execution } from './decision-loop.ts';
import type { ExecutionOutcome, ExecutorObserver } from './executor-observer.ts';
import type { CommandBinding } from './command-binding.ts';
import type { Inquire } from './inquiries/index.ts';
import { keyHolderOf, personalFieldsOf, mapPersonalFields } from './personal.ts';
import type { Rehearsal } from './rehearsal.ts';
import { runtimeRejections } from './rejections.ts';
import type { Secrets } from './secrets.ts';
import { StreamCache } from './stream-cache.ts';
import { StreamQueues } from './stream-queues.ts';
import type { Views } from './view.ts';

export interface Submission {
  /** A validated instance of a command class that is bound to a decider. */
  readonly command: object;
  /** A person's id, or `SYSTEM_ACTOR`. */
  readonly actor: string;
  readonly onBehalfOf?: string;
  /** Stays the same when the command is resent. Comes from `commandIdOfRequest` or `commandIdOfObligation`. */
  readonly commandId: string;
  /** Refuse with `StreamChanged` when the command's stream has an event after this position. */
  readonly ifPosition?: number;
  /** The position of the event that this command follows from, if a process sends it. */
  readonly causedAt?: number;
}

/** The names of the commands that are taken although the clock is not trusted. */
export interface UrgentCommands {
  /** Those that start a timer. */
  readonly timed: readonly string[];
  readonly others: readonly string[];
}

export interface CommandExecutorParts {
  readonly log: EventLog;
  readonly catalogue: EventCatalogue;
  readonly bindings: readonly CommandBinding[];
  readonly views: Views;
  readonly secrets: Secrets;
  /** Lets a decision run an inquiry over the whole log. */
  readonly inquire: Inquire;
  readonly clock: Clock;
  /** Shared with the obligations runner. By default the executor creates its own. */
  readonly clockWatch?: ClockWatch;
  readonly urgent?: UrgentCommands;
  readonly observer?: ExecutorObserver;
  /** Size limit of the stream cache, in bytes. Defaults to 64 MiB. */
  readonly cacheBytes?: number;
}

interface BoundCommand {
  readonly name: string;
  readonly make: () => object;
  readonly binding: CommandBinding;
  readonly personal: readonly string[];
}

/** The most commands that may queue for one stream. Further commands are rejected. */
const MAX_QUEUE = 1_024;

export class CommandExecutor {
  private readonly secrets: Secrets;
  private readonly clock: Clock;
  private readonly clockWatch: ClockWatch;
  private readonly log: EventLog;
  private readonly urgent: UrgentCommands;
  private readonly observer: ExecutorObserver;
  /** The cache of folded streams. Public, so that other code can read a stream's current state. */
  readonly folds: StreamCache;
  private readonly loop: DecisionLoop;
  private readonly queues = new StreamQueues();
  private readonly byClass = new Map<unknown, BoundCommand>();
  private readonly byName = new Map<string, BoundCommand>();
  private bodyKey: Uint8Array | undefined;
  private closing = false;

  /** @throws Error when two command classes share a name, or a decider has no decision for a command bound to it. */
  constructor(parts: CommandExecutorParts) {
    this.secrets = parts.secrets;
    this.clock = parts.clock;
    this.clockWatch = parts.clockWatch ?? new ClockWatch(parts.clock);
    this.log = parts.log;
    this.urgent = parts.urgent ?? { timed: [], others: [] };
    this.observer = parts.observer ?? {};
    this.folds = new StreamCache(parts.log, parts.catalogue, parts.cacheBytes ?? 64 * 1024 * 1024);
    const executeAsSystem = ({ command, body }: NamedCommand, commandId: string) =>
      this.execute({ command: this.commandNamed(command, body), actor: SYSTEM_ACTOR, commandId });
    this.loop = new DecisionLoop({ ...parts, cache: this.folds, observer: this.observer, carryOut: executeAsSystem });
    for (const binding of parts.bindings)
      for (const commandClass of binding.commands) this.registerCommandClass(binding, commandClass);
  }

  /**
   * Decides a command and appends its events. Resolves once they are durable, numbered and in effect. A resent command
   * gets the same response, unless it is a secret ballot.
   * @throws Rejection from the decider or from `runtimeRejections`. A 503 has `details.retryAfter`, in seconds.
   */
  async execute(submission: Submission): Promise<Acknowledgement> {
    const began = performance.now();
    const bound = this.findBinding(submission.command);
    let outcome: ExecutionOutcome = 'failed';
    let stream: string | undefined;
    try {
      if (this.closing) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
      this.checkClock(bound.name);
      const execution = this.prepareExecution(bound, submission);
      stream = execution.stream;
      if (this.queues.depth(stream) >= MAX_QUEUE) throw runtimeRejections.TooMuchContention({ retryAfter: 1 });
      const markAsResent = (): void => void (outcome = 'answered-again');
      const answer = await this.queues.run(stream, () => this.loop.run(execution, markAsResent));
      if (outcome === 'failed') outcome = 'accepted';
      return answer;
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      if (outcome === 'failed') outcome = 'refused';
      if (stream !== undefined) error.stream = stream;
      throw error;
    } finally {
      this.observer.executed?.(bound.name, outcome, performance.now() - began);
    }
  }

  /**
   * A dry run of `execute`. It appends nothing, is left out of the metrics, and skips the queue so that it delays no
   * real command.
   * @throws Rejection one of `runtimeRejections`, if the command cannot be decided right now
   */
  async rehearse(submission: Submission): Promise<Rehearsal> {
    if (this.closing) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
    const execution = this.prepareExecution(this.findBinding(submission.command), submission);
    return this.loop.rehearse({ ...execution, act: () => ({ ...execution.act(), rehearsed: true }) });
  }

  /**
   * Builds a command from its class name and body, without validating it. Processes need this because they do not
   * import command classes.
   * @throws Error for an unknown name
   */
  commandNamed(name: string, body: object): object {
    const bound = this.byName.get(name);
    if (!bound) throw new Error(`no command is named ${name}`);
    return Object.assign(bound.make(), body);
  }

  /** Stops accepting commands, and waits for the queued ones to finish. */
  async close(): Promise<void> {
    this.closing = true;
    await this.queues.whenIdle();
  }

  /** During a gap, the runners and the routes hold back what must wait. The rest is bookkeeping, such as a note of a read. */
  private checkClock(command: string): void {
    const { urgent, clockWatch } = this;
    if (urgent.timed.includes(command)) clockWatch.keepTimeForAlarm(this.log.head().time);
    else if (!urgent.others.includes(command) && !clockWatch.gap()) clockWatch.assertTrusted();
  }

  private registerCommandClass(binding: CommandBinding, commandClass: new () => object): void {
    const { name } = commandClass;
    if (this.byName.has(name)) throw new Error(`two command classes are named ${name}`);
    if (!Object.hasOwn(binding.decider.decide, name))
      throw new Error(`${binding.decider.name} has no decision for ${name}`);
    const bound = { name, make: () => new commandClass(), binding, personal: personalFieldsOf(commandClass) };
    this.byName.set(name, bound);
    this.byClass.set(commandClass, bound);
  }

  private findBinding({ constructor }: object): BoundCommand {
    const bound = this.byClass.get(constructor);
    if (!bound) throw new Error(`no decider is bound to ${constructor.name}`);
    return bound;
  }

  private prepareExecution(bound: BoundCommand, submission: Submission): Execution {
    const { command: given, actor, onBehalfOf, commandId, ifPosition, causedAt } = submission;
    const { secrets } = this;
    this.bodyKey ??= secrets.key('body-hash');
    const { name, personal, binding } = bound;
    const holder = keyHolderOf(given, actor, secrets);
    // Hash personal texts with the person's own key first. Once that key is erased, nobody can test guesses at the
    // texts against the fingerprint in the log.
    const commandToHash =
      personal.length === 0 ? given : mapPersonalFields(given, personal, (text) => secrets.mark(holder, text));
    // The fingerprint includes the command id, so that identical bodies, such as ballots, look different in the log.
    const computeFingerprint = (parts: readonly unknown[]): string => keyedHash(this.bodyKey as Uint8Array, parts);
    const body = computeFingerprint([name, commandToHash, commandId]);
    const metadata = onBehalfOf === undefined ? { actor, body } : { actor, onBehalfOf, body };
    // Older logs hold fingerprints made without the command id, so accept those too.
    const matchesFingerprint = (recorded: unknown): boolean =>
      recorded === body || recorded === computeFingerprint([name, commandToHash]);
    const command =
      personal.length === 0 ? given : mapPersonalFields(given, personal, (text) => secrets.seal(holder, text));
    const createAct = (): Act => this.buildAct(submission);
    return {
      name,
      binding,
      command,
      act: createAct,
      isBody: matchesFingerprint,
      commandId,
      ifPosition,
      causedAt,
      stream: binding.stream(command as never, createAct()),
      metadata,
    };
  }

  private buildAct({ actor, onBehalfOf, commandId }: Submission): Act {
    const now = instantOf(this.clock.now());
    const newId = (label?: string): string => derivedId(commandId, label);
    return onBehalfOf === undefined ? { actor, commandId, now, newId } : { actor, onBehalfOf, commandId, now, newId };
  }
}
