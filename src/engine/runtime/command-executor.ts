// The command executor: takes a command, seals what is personal in it, and has it decided in the queue of its stream.
import type { EventLog } from '#event-log';
import {
  derivedId,
  keyedHash,
  Rejection,
  SYSTEM_ACTOR,
  type Act,
  type Clock,
  type EventCatalogue,
  type OwedCommand,
} from '#kernel';
import type { Acknowledgement } from './acknowledgement.ts';
import { ClockWatch } from './clock-watch.ts';
import { DecisionLoop, type Execution } from './decision-loop.ts';
import type { ExecutionOutcome, ExecutorObserver } from './executor-observer.ts';
import type { CommandBinding } from './command-binding.ts';
import type { Inquire } from './inquiries/index.ts';
import { instantsInRow } from './instants-in-row.ts';
import { keyHolderOf, personalFieldsOf, withPersonalFields } from './personal.ts';
import type { Rehearsal } from './rehearsal.ts';
import { runtimeRejections } from './rejections.ts';
import type { Secrets } from './secrets.ts';
import { StreamCache } from './stream-cache.ts';
import { StreamQueues } from './stream-queues.ts';
import type { Views } from './view.ts';

export interface Submission {
  /** An instance of a bound command class, validated. */
  readonly command: object;
  /** PersonId, or `SYSTEM_ACTOR`. */
  readonly actor: string;
  readonly onBehalfOf?: string;
  /** `commandIdOfRequest` or `commandIdOfObligation`: the same for every resend. */
  readonly commandId: string;
  /** Refuse with `StreamChanged` when the command's stream has an event after this position. */
  readonly ifPosition?: number;
}

export interface CommandExecutorParts {
  readonly log: EventLog;
  readonly catalogue: EventCatalogue;
  readonly bindings: readonly CommandBinding[];
  readonly views: Views;
  readonly secrets: Secrets;
  /** What decisions ask the whole log. */
  readonly inquire: Inquire;
  readonly clock: Clock;
  /** Shared with the obligations' runner; default: one of its own. */
  readonly clockWatch?: ClockWatch;
  readonly observer?: ExecutorObserver;
  /** Bytes that cached streams may take; default 64 MiB. */
  readonly cacheBytes?: number;
}

interface Bound {
  readonly name: string;
  readonly make: () => object;
  readonly binding: CommandBinding;
  readonly personal: readonly string[];
}

/** Waiting commands of one stream beyond which new ones are turned away. */
const MAX_QUEUE = 1_024;

export class CommandExecutor {
  private readonly secrets: Secrets;
  private readonly clock: Clock;
  private readonly clockWatch: ClockWatch;
  private readonly observer: ExecutorObserver;
  /** Folds of streams, kept up to date: for whoever else asks what stands in the log now. */
  readonly folds: StreamCache;
  private readonly loop: DecisionLoop;
  private readonly queues = new StreamQueues();
  private readonly byClass = new Map<unknown, Bound>();
  private readonly byName = new Map<string, Bound>();
  private bodyKey: Uint8Array | undefined;
  private closing = false;
  private readonly nowText = instantsInRow();

  /** @throws Error when two command classes share a name, or a decider has no decision for a command bound to it. */
  constructor(parts: CommandExecutorParts) {
    this.secrets = parts.secrets;
    this.clock = parts.clock;
    this.clockWatch = parts.clockWatch ?? new ClockWatch(parts.clock);
    this.observer = parts.observer ?? {};
    this.folds = new StreamCache(parts.log, parts.catalogue, parts.cacheBytes ?? 64 * 1024 * 1024);
    const carryOut = ({ command, body }: OwedCommand, commandId: string) =>
      this.execute({ command: this.commandNamed(command, body), actor: SYSTEM_ACTOR, commandId });
    this.loop = new DecisionLoop({ ...parts, cache: this.folds, observer: this.observer, carryOut });
    for (const binding of parts.bindings) for (const commandClass of binding.commands) this.bind(binding, commandClass);
  }

  /**
   * Decides and appends; settles when the events are durable, numbered and in effect. A resend is answered equal.
   * @throws Rejection the decider's, or one of `runtimeRejections`; 503 ones carry `details.retryAfter` in seconds
   */
  async execute(submission: Submission): Promise<Acknowledgement> {
    const began = performance.now();
    const bound = this.boundTo(submission.command);
    let outcome: ExecutionOutcome = 'failed';
    try {
      if (this.closing) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
      this.clockWatch.assertTrusted();
      const execution = this.begin(bound, submission);
      if (this.queues.depth(execution.stream) >= MAX_QUEUE)
        throw runtimeRejections.TooMuchContention({ retryAfter: 1 });
      const remember = (): void => void (outcome = 'answered-again');
      const answer = await this.queues.run(execution.stream, () => this.loop.run(execution, remember));
      if (outcome === 'failed') outcome = 'accepted';
      return answer;
    } catch (error) {
      if (error instanceof Rejection && outcome === 'failed') outcome = 'refused';
      throw error;
    } finally {
      this.observer.executed?.(bound.name, outcome, performance.now() - began);
    }
  }

  /**
   * What `execute` would come to now, with nothing appended, queued or counted: others are not held up by who only asks.
   * @throws Rejection one of `runtimeRejections`, where nothing can be decided
   */
  async rehearse(submission: Submission): Promise<Rehearsal> {
    if (this.closing) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
    this.clockWatch.assertTrusted();
    const execution = this.begin(this.boundTo(submission.command), submission);
    return this.loop.rehearse({ ...execution, act: () => ({ ...execution.act(), rehearsed: true }) });
  }

  /** A command by class name and body, for processes, which know no classes. Not validated. @throws Error for an unknown name */
  commandNamed(name: string, body: object): object {
    const bound = this.byName.get(name);
    if (!bound) throw new Error(`no command is named ${name}`);
    return Object.assign(bound.make(), body);
  }

  /** Takes no more commands, and settles when those taken are answered. */
  async close(): Promise<void> {
    this.closing = true;
    await this.queues.whenIdle();
  }

  private bind(binding: CommandBinding, commandClass: new () => object): void {
    const { name } = commandClass;
    if (this.byName.has(name)) throw new Error(`two command classes are named ${name}`);
    if (!Object.hasOwn(binding.decider.decide, name))
      throw new Error(`${binding.decider.name} has no decision for ${name}`);
    const bound = { name, make: () => new commandClass(), binding, personal: personalFieldsOf(commandClass) };
    this.byName.set(name, bound);
    this.byClass.set(commandClass, bound);
  }

  private boundTo({ constructor }: object): Bound {
    const bound = this.byClass.get(constructor);
    if (!bound) throw new Error(`no decider is bound to ${constructor.name}`);
    return bound;
  }

  private begin(bound: Bound, submission: Submission): Execution {
    const { command: given, actor, onBehalfOf, commandId, ifPosition } = submission;
    const { secrets } = this;
    this.bodyKey ??= secrets.key('body-hash');
    const { name, personal, binding } = bound;
    const holder = keyHolderOf(given, actor);
    // Personal texts count under their person's own key: with it, what could be guessed from the hash is gone as well.
    const told =
      personal.length === 0 ? given : withPersonalFields(given, personal, (text) => secrets.mark(holder, text));
    // Over the command's id as well: bodies that are alike, as ballots are, do not look alike in the log.
    const fingerprint = (of: readonly unknown[]): string => keyedHash(this.bodyKey as Uint8Array, of);
    const body = fingerprint([name, told, commandId]);
    const metadata = onBehalfOf === undefined ? { actor, body } : { actor, onBehalfOf, body };
    // Logs have fingerprints from before that.
    const isBody = (recorded: unknown): boolean => recorded === body || recorded === fingerprint([name, told]);
    const command =
      personal.length === 0 ? given : withPersonalFields(given, personal, (text) => secrets.seal(holder, text));
    const act = (): Act => this.actOf(submission);
    return {
      name,
      binding,
      command,
      act,
      isBody,
      commandId,
      ifPosition,
      stream: binding.stream(command as never, act()),
      metadata,
    };
  }

  private actOf({ actor, onBehalfOf, commandId }: Submission): Act {
    const now = this.nowText(this.clock.now());
    const newId = (label?: string): string => derivedId(commandId, label);
    return onBehalfOf === undefined ? { actor, commandId, now, newId } : { actor, onBehalfOf, commandId, now, newId };
  }
}
