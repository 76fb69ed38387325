// Watches for outages of the event log. It logs one line when one begins, with its cause, and one when it ends. Meanwhile
// it knows since when reads may be out of date.
import type { EventLog, LogStatus } from '#event-log';
import type { Logger } from '#engine/http/opening';
import type { Staleness } from '#http';
import { instantOf, systemClock, type Clock, type Instant } from '#kernel';

const LOOK_EVERY_MS = 500;
/** An outage is over once the log has worked for this long, so that a flapping log counts as one outage. */
const STEADY_MS = 10_000;

interface Outage {
  readonly since: number;
  /** When the log began to work again, if it has worked ever since. */
  workingSince: number | undefined;
}

export class OutageWatch implements Staleness {
  private readonly log: Pick<EventLog, 'status' | 'onOutcome'>;
  private readonly logger: Pick<Logger, 'error' | 'warn'>;
  private readonly clock: Pick<Clock, 'monotonic'>;
  /** The service's own time, which may be simulated. */
  private readonly now: () => number;
  private stale: Instant | undefined;
  private timer: NodeJS.Timeout | undefined;
  private outage: Outage | undefined;
  /**
   * Whether the log's status has ever been ok. Before then, "catching-up" is a normal part of startup. Afterwards it
   * counts as an outage.
   */
  private hasBeenOk = false;
  /** True if an append failed although the log's status is ok, as when a nearly full disk accepts only small writes. */
  private failsUnnoticed = false;
  private hasDiverged = false;

  constructor(
    log: OutageWatch['log'],
    logger: OutageWatch['logger'],
    now: () => number,
    clock: OutageWatch['clock'] = systemClock,
  ) {
    this.log = log;
    this.logger = logger;
    this.now = now;
    this.clock = clock;
  }

  start(): void {
    this.timer = setInterval(() => this.checkLogStatus(), LOOK_EVERY_MS).unref();
    this.log.onOutcome((failure) => {
      this.failsUnnoticed = failure !== undefined;
      if (failure && this.timer) this.noteFailure(failure.message);
    });
  }

  /** If the log is working again, reports the recovery now instead of waiting for it to be steady. */
  stop(): void {
    if (this.timer) this.checkLogStatus(0);
    clearInterval(this.timer);
    this.timer = undefined;
  }

  staleSince(): Instant | undefined {
    this.readStatus();
    return this.stale;
  }

  checkLogStatus(steadyMs = STEADY_MS): void {
    const { state, reason = state } = this.readStatus();
    if (state === 'diverged') {
      // This usually follows an outage, and it never ends, so it gets a line of its own.
      if (!this.hasDiverged) this.logger.error({ reason }, 'the event log is diverged');
      this.hasDiverged = true;
    } else if (state === 'ok') {
      this.hasBeenOk = true;
      if (!this.failsUnnoticed) this.noteSuccess(steadyMs);
    } else if (state !== 'catching-up' || this.hasBeenOk) {
      // The log's status now reports the failure, so we can rely on the status to report the recovery too.
      this.failsUnnoticed = false;
      this.noteFailure(reason);
    }
  }

  private readStatus(): LogStatus {
    const status = this.log.status();
    if (status.state === 'ok') this.stale = undefined;
    else this.stale ??= instantOf(this.now() - status.lag);
    return status;
  }

  private noteFailure(reason: string): void {
    if (!this.outage) this.logger.error({ reason }, 'the event log is unavailable');
    this.outage = { since: this.outage?.since ?? this.clock.monotonic(), workingSince: undefined };
  }

  private noteSuccess(steadyMs: number): void {
    const { outage } = this;
    if (!outage) return;
    const now = this.clock.monotonic();
    outage.workingSince ??= now;
    if (now - outage.workingSince < steadyMs) return;
    this.outage = undefined;
    const seconds = Math.ceil((outage.workingSince - outage.since) / 1000);
    // Logged as a warning, so that an operator who hides info lines still sees the recovery.
    this.logger.warn({ seconds }, 'the event log is available again');
  }
}
