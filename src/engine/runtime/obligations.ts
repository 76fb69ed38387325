// Runs obligations (commands that a process has scheduled) when they fall due, earliest first, once each.
import { followWithRetry, type EventLog, type Following, type StoredEvent } from '#event-log';
import {
  instantOf,
  msOf,
  patience,
  Rejection,
  SimulatedClock,
  SYSTEM_ACTOR,
  type Clock,
  type EventCatalogue,
  type Instant,
} from '#kernel';
import type { Acknowledgement } from './acknowledgement.ts';
import type { ClockWatch } from './clock-watch.ts';
import type { CommandExecutor, Submission } from './command-executor.ts';
import { obligationChangesOf, type Process } from './process.ts';
import { toRecordedEvent } from './recorded.ts';
import { Settlement } from './settlement.ts';
import { ToDoList, type OpenObligation, type ToDo } from './to-do-list.ts';

/** Reads the open obligations from their view, as of position `atLeast` or later. */
export type ReadOpenObligations = (
  atLeast: number,
) => Promise<{ readonly position: number; readonly owed: Iterable<OpenObligation> }>;

export interface ObligationsObserver {
  /** An obligation was completed, `lateMs` after it fell due. */
  discharged?(process: string, lateMs: number): void;
  /** An obligation's command was refused or hit a bug. The obligation stays open and is retried later. */
  refused?(obligation: OpenObligation, error: Error): void;
  /** The runner has paused briefly, because the log or the clock is unreliable. */
  paused?(error: Error): void;
}

export interface ObligationsStatus {
  readonly ready: boolean;
  /** The last log position that the runner has processed. */
  readonly followed: number;
  readonly open: number;
  /** The number of overdue obligations, by process. */
  readonly overdue: Readonly<Record<string, number>>;
  /** Up to 100 stuck obligations: their command was refused, or it succeeded without discharging them. */
  readonly aside: readonly (OpenObligation & {
    readonly why: 'refused' | 'acknowledged';
    readonly refusals: number;
    readonly reason: string;
  })[];
}

export interface ObligationsParts {
  readonly log: EventLog;
  readonly catalogue: EventCatalogue;
  readonly processes: readonly Process[];
  readonly owed: ReadOpenObligations;
  /** Which obligations this runner takes, if it shares a process with another runner. Default: all. */
  readonly takes?: (obligation: Pick<OpenObligation, 'data'>) => boolean;
  /** These run before all others and in the order of the log, even while they wait for a retry. */
  readonly goesFirst?: (obligation: Pick<OpenObligation, 'data'>) => boolean;
  /** These run even while the clock is not trusted, and before `startsAfter`. */
  readonly isUrgent?: (obligation: OpenObligation) => boolean;
  readonly startsAfter?: Promise<void>;
  /** The command executor, or a wrapper that does some work first, such as sending a letter. */
  readonly executor: Pick<CommandExecutor, 'commandNamed'> & {
    execute(submission: Submission): Promise<Pick<Acknowledgement, 'position'>>;
  };
  readonly clock: Clock;
  readonly clockWatch: ClockWatch;
  readonly observer?: ObligationsObserver;
}

/** The delay before retrying a refused obligation, in ms. It doubles after each refusal, up to LAST_RETRY. */
const FIRST_RETRY = 1_000;
const LAST_RETRY = 300_000;
/** How long the runner pauses when the log or the clock fails, in ms. The pause doubles each time, up to LAST_PAUSE. */
const FIRST_PAUSE = 100;
const LAST_PAUSE = 10_000;
/** How often to try an obligation that gets a 503 before moving on to the next one. */
const MAX_TRIES_WHEN_BUSY = 5;
/**
 * How often to check the clock, in ms, even when nothing is due. Recovery from a clock jump starts only once it is
 * noticed.
 */
const CLOCK_CHECK_MS = 10_000;
const UNTRUSTED_CLOCK_CHECK_MS = 1_000;
const SETTLE_WITHIN = 5_000;
const ASIDE_SHOWN = 100;
/** Rejections that mean a general outage, not a problem with one obligation. */
const OUTAGES: readonly string[] = ['LogUnavailable', 'OutcomeUnknown', 'ClockUntrusted'];

/**
 * Loads the open obligations from their view, then keeps its own list up to date by following the log. Obligations run
 * one at a time, so any that one of them opens are known before the next is chosen. Several runners can share a log,
 * because they all derive the same command id for an obligation.
 */
export class ObligationsRunner {
  /** Resolves once every obligation that was overdue at startup has been run or refused. */
  readonly ready: Promise<void>;
  private readonly parts: ObligationsParts;
  private readonly byWire = new Map<string, Process[]>();
  private readonly processes: ReadonlyMap<string, Process>;
  private readonly list = new ToDoList();
  private readonly settlements = new Set<Settlement>();
  private readonly timers = new Set<NodeJS.Timeout>();
  private readonly retries = new Map<ToDo, NodeJS.Timeout>();
  private readonly becomeReady: () => void;
  private readonly waiting: { readonly position: number; readonly reached: () => void }[] = [];
  private following: Following | undefined;
  private glance: NodeJS.Timeout | undefined;
  private followed = 0;
  /** How many obligations have been opened since start. */
  private opened = 0;
  private started = false;
  private isReady = false;
  private isAwaitingStart: boolean;
  /** The log's position when this runner was made. */
  private readonly startedAt: number;
  private stopped = false;
  private pauses = 0;
  private paused = false;
  private working: Promise<void> | undefined;

  /** @throws Error if two processes share a name, or one uses an event type that is not in the catalogue */
  constructor(parts: ObligationsParts) {
    this.parts = parts;
    this.processes = new Map(parts.processes.map((process) => [process.name, process]));
    if (this.processes.size !== parts.processes.length) throw new Error('two processes have one name');
    for (const process of parts.processes) {
      for (const type of new Set([...Object.keys(process.opens), ...Object.keys(process.discharges)])) {
        for (const wire of parts.catalogue.wireNamesOf(type))
          this.byWire.set(wire, [...(this.byWire.get(wire) ?? []), process]);
      }
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    this.ready = promise;
    this.becomeReady = resolve;
    this.startedAt = parts.log.head().position;
    this.isAwaitingStart = parts.startsAfter !== undefined;
    void parts.startsAfter?.then(() => {
      this.isAwaitingStart = false;
      this.startWork();
    });
  }

  /**
   * Waits for the view to catch up, loads the open obligations and starts running them. To wait for the backlog, use
   * `ready`.
   */
  async start(): Promise<void> {
    const { log, owed, takes = () => true } = this.parts;
    const list = await owed(log.head().position);
    for (const obligation of list.owed)
      if (this.processes.has(obligation.process) && takes(obligation)) this.list.open(obligation, '');
    this.followed = list.position;
    if (this.stopped) return;
    this.following = followWithRetry(
      log,
      this.followed,
      (events) => this.applyEvents(events),
      (error) => this.parts.observer?.paused?.(error),
    );
    await this.waitForPosition(log.head().position);
    this.started = true;
    this.startWork();
  }

  /**
   * Waits for the due obligations opened at or before `position`, and for any that they open in turn. Does not wait for
   * refused ones, and gives up after `within` ms.
   * @returns the obligations that are still open
   */
  async settled(position: number, within = patience(SETTLE_WITHIN)): Promise<readonly OpenObligation[]> {
    const settlement = new Settlement(position);
    for (const todo of this.list.runnable(this.parts.clock.now())) settlement.noteOpened(todo);
    this.settlements.add(settlement);
    const { promise: timeout, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, within);
    this.checkSettlements();
    this.startWork();
    await Promise.race([settlement.done, timeout]);
    clearTimeout(timer);
    this.settlements.delete(settlement);
    const now = this.parts.clock.now();
    return [...this.list.all()]
      .filter((todo) => todo.dueMs <= now && todo.aside !== 'acknowledged' && settlement.isWaitingFor(todo))
      .map(toOpenObligation);
  }

  /**
   * Call this after moving a simulated clock. Runs the obligations that are now due, retries refused ones, and waits
   * for them.
   */
  async clockMoved(): Promise<void> {
    for (const todo of this.list.all()) if (todo.aside === 'refused') this.list.resume(todo);
    const { log, clock } = this.parts;
    const isDue = (): boolean => this.started && (this.findNext()?.dueMs ?? Infinity) <= clock.now();
    do {
      await this.waitForPosition(log.head().position);
      this.startWork();
      await this.working;
    } while (!this.stopped && !this.paused && (this.followed < log.head().position || isDue()));
  }

  /** The due time of the next obligation. Stuck obligations (see `ObligationsStatus.aside`) are ignored. */
  nextDue(): Instant | undefined {
    return this.list.next()?.due;
  }

  status(): ObligationsStatus {
    const now = this.parts.clock.now();
    const overdue = Object.fromEntries([...this.processes.keys()].map((name) => [name, 0]));
    const aside: ObligationsStatus['aside'][number][] = [];
    for (const todo of this.list.all()) {
      const { process, aside: why, refusals, reason } = todo;
      if (todo.dueMs <= now && !todo.isWaiting) overdue[process] = (overdue[process] ?? 0) + 1;
      if (why && aside.length < ASIDE_SHOWN) aside.push({ ...toOpenObligation(todo), why, refusals, reason });
    }
    return { ready: this.isReady, followed: this.followed, open: this.list.size, overdue, aside };
  }

  /** Stops the runner once the current obligation has finished. */
  async stop(): Promise<void> {
    this.stopped = true;
    this.following?.close();
    clearTimeout(this.glance);
    for (const timer of this.timers) clearTimeout(timer);
    for (const { reached } of this.waiting.splice(0)) reached();
    await this.working;
  }

  private applyEvents(events: readonly StoredEvent[]): void {
    const open = this.opened;
    for (const stored of events) {
      // A batch may be delivered again if processing failed partway through.
      if (stored.position <= this.followed) continue;
      const interested = this.byWire.get(stored.type);
      const event = interested && toRecordedEvent(this.parts.catalogue, stored);
      if (event) for (const process of interested) this.applyEventToProcess(process, event);
      this.followed = stored.position;
    }
    while (this.waiting[0] && this.waiting[0].position <= this.followed) this.waiting.shift()?.reached();
    this.checkSettlements();
    if (this.opened > open) this.startWork();
  }

  private applyEventToProcess(process: Process, event: Parameters<typeof obligationChangesOf>[1]): void {
    const { discharged, opened } = obligationChangesOf(process, event);
    const lastPosition = (): number =>
      this.parts.log.findCommand(event.commandId)?.events.at(-1)?.position ?? event.position;
    for (const key of discharged) {
      const todo = this.list.discharge(process.name, key);
      if (!todo) continue;
      this.parts.observer?.discharged?.(process.name, event.time - todo.dueMs);
      for (const settlement of this.settlements) settlement.noteDischarged(todo, event.commandId, lastPosition);
    }
    for (const { key, due = instantOf(event.time), data } of opened) {
      if (this.parts.takes?.({ data }) === false) continue;
      this.opened += 1;
      // An immediate obligation is due now, even if the log's clock is slightly ahead of this machine's.
      const at = msOf(due);
      const dueMs = at <= event.time ? Math.min(at, this.parts.clock.now()) : at;
      const todo = this.list.open(
        { process: process.name, key, openedAt: event.position, due, data },
        event.commandId,
        dueMs,
      );
      for (const settlement of this.settlements) settlement.noteOpened(todo);
    }
  }

  private checkSettlements(): void {
    const now = this.parts.clock.now();
    for (const settlement of this.settlements) settlement.resolveIfDone(this.followed, this.list.runnable(now));
  }

  private waitForPosition(position: number): Promise<void> {
    if (this.followed >= position || this.stopped) return Promise.resolve();
    return new Promise((reached) => {
      const at = this.waiting.findIndex((other) => other.position > position);
      this.waiting.splice(at < 0 ? this.waiting.length : at, 0, { position, reached });
    });
  }

  /** Starts running the due obligations, unless they are already being run. */
  private startWork(): void {
    if (!this.started || this.stopped || this.paused || this.working) return;
    this.working = this.runDueObligations()
      .catch((error: Error) => this.pauseFor(FIRST_RETRY, error))
      .finally(() => {
        this.working = undefined;
        this.checkSettlements();
        this.scheduleWakeUp();
      });
  }

  private mayRunAll(): boolean {
    return this.parts.clockWatch.trusted() && !this.isAwaitingStart;
  }

  /** The earliest obligation that may run. It need not be due yet. */
  private findNext(): ToDo | undefined {
    if (this.mayRunAll()) return this.list.next();
    // Before a gap is settled, the time counts on from the last run. What was urgent then would look fresh.
    const since = this.parts.clockWatch.gap() ? this.startedAt : 0;
    const urgent = [...this.list.all()].filter(
      (todo) => !todo.aside && todo.openedAt > since && this.parts.isUrgent?.(todo),
    );
    return urgent.toSorted((a, b) => a.dueMs - b.dueMs)[0];
  }

  private async runDueObligations(): Promise<void> {
    const { clock } = this.parts;
    while (!this.stopped && !this.paused) {
      const todo = this.findNext();
      if (!todo || todo.dueMs > clock.now()) {
        if (this.isReady || !this.mayRunAll()) return;
        this.isReady = true;
        this.becomeReady();
        return;
      }
      for (const first of this.listGoingBefore(todo)) {
        if (first.open && !this.stopped) await this.runObligation(first);
        // While the first fails, each of the others would only wait for the same failure.
        if (first.aside === 'refused' && first.open) break;
      }
      if (todo.open && !this.stopped && !this.paused) await this.runObligation(todo);
    }
  }

  private listGoingBefore(todo: ToDo): ToDo[] {
    const { goesFirst, clock } = this.parts;
    if (!goesFirst) return [];
    const isAhead = (one: ToDo) => goesFirst(one) && (!goesFirst(todo) || one.openedAt < todo.openedAt);
    return [...this.list.all()]
      .filter((one) => one.aside !== 'acknowledged' && one.dueMs <= clock.now() && isAhead(one))
      .toSorted((a, b) => a.openedAt - b.openedAt);
  }

  private async runObligation(todo: ToDo): Promise<void> {
    const { executor, log } = this.parts;
    try {
      const { command, body } = (this.processes.get(todo.process) as Process).run(toOpenObligation(todo));
      const { position } = await executor.execute({
        command: executor.commandNamed(command, body),
        actor: SYSTEM_ACTOR,
        commandId: todo.commandId,
        causedAt: todo.openedAt,
      });
      this.pauses = 0;
      await this.waitForPosition(position);
      if (todo.open) this.list.putAside(todo, 'acknowledged');
    } catch (error) {
      // The command may have been refused because the work was already done, so catch up with the log before counting a
      // failure.
      await this.waitForPosition(log.head().position);
      if (todo.open && !this.stopped) this.handleFailure(todo, error as Error);
    }
    this.checkSettlements();
  }

  private handleFailure(todo: ToDo, error: Error): void {
    const outage = error instanceof Rejection && OUTAGES.includes(error.name);
    const unavailable = error instanceof Rejection && error.status === 503;
    todo.reason = `${error.name}: ${error.message}`;
    todo.isWaiting = error.name === this.processes.get(todo.process)?.waitsAfter;
    todo.refusals += 1;
    if (outage || (unavailable && todo.refusals < MAX_TRIES_WHEN_BUSY)) {
      todo.refusals = outage ? 0 : todo.refusals;
      this.pauseFor(Math.min(FIRST_PAUSE * 2 ** this.pauses++, LAST_PAUSE), error);
      return;
    }
    this.pauses = 0;
    this.list.putAside(todo, 'refused');
    if (!todo.isWaiting) this.parts.observer?.refused?.(toOpenObligation(todo), error);
    this.cancelTimer(this.retries.get(todo));
    const retry = this.startTimer(Math.min(FIRST_RETRY * 2 ** (todo.refusals - 1), LAST_RETRY), () => {
      this.retries.delete(todo);
      this.list.resume(todo);
      this.startWork();
    });
    if (retry) this.retries.set(todo, retry);
  }

  /** Pauses the runner, for example while the log cannot be read. */
  private pauseFor(ms: number, error: Error): void {
    this.paused = true;
    this.parts.observer?.paused?.(error);
    this.startTimer(ms, () => {
      this.paused = false;
      this.startWork();
    });
  }

  private startTimer(ms: number, then: () => void): NodeJS.Timeout | undefined {
    if (this.stopped) return undefined;
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      then();
    }, ms).unref();
    this.timers.add(timer);
    return timer;
  }

  private cancelTimer(timer: NodeJS.Timeout | undefined): void {
    clearTimeout(timer);
    if (timer) this.timers.delete(timer);
  }

  /**
   * Sets a timer for the next deadline. A simulated clock that stands still needs no timer, because whoever moves it
   * calls `clockMoved`.
   */
  private scheduleWakeUp(): void {
    clearTimeout(this.glance);
    const { clock } = this.parts;
    if (this.stopped || this.paused) return;
    const wait = (this.findNext()?.dueMs ?? Infinity) - clock.now();
    if (clock instanceof SimulatedClock && clock.stands && wait > 0) return;
    const ms = Math.min(Math.max(wait, 0), this.mayRunAll() ? CLOCK_CHECK_MS : UNTRUSTED_CLOCK_CHECK_MS);
    this.glance = setTimeout(() => this.startWork(), ms).unref();
  }
}

const toOpenObligation = ({ process, key, openedAt, due, data }: ToDo): OpenObligation => ({
  process,
  key,
  openedAt,
  due,
  data,
});
