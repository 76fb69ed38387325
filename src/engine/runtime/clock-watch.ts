// Decides whether the wall clock can be trusted, by comparing it with the monotonic clock and with the service's last run.
import { instantOf, msOfDuration, type Clock, type Instant } from '#kernel';
import { runtimeRejections } from './rejections.ts';

/** How far the two clocks may drift apart since the reference reading, in ms. */
const TOLERANCE = 2_000;
/** How often the reference reading is renewed, in ms, so that small clock corrections do not add up. */
const REANCHOR = 60_000;
/** How long the clock must run steadily after a jump, in ms, so that a brief error cannot close a vote. */
const PROBATION = 60_000;
/** How far the clock may go back or ahead, in ms, and still be believed without a confirmation. */
const MAX_BACK = msOfDuration({ days: 1 });
const MAX_AHEAD = msOfDuration({ days: 30 });
/** A longer step ahead is a gap, which is held until `accept` is called. */
const MAX_STEP = msOfDuration({ days: 1 });
/** How long the service's time does not go back after an alarm, in ms. */
const ALARM_LASTS = msOfDuration({ hours: 1 });

export interface LastRun {
  readonly at: number;
  /** Set if `at` is only the time of the last event. A quiet town may have run for months after that. */
  readonly mayBeLater?: boolean;
}

/** What the wall clock says, and when the service last trusted it. */
export type ClockDoubt = { readonly now: Instant; readonly lastRan: Instant };

export const isBelievable = (now: number, { at, mayBeLater = false }: LastRun): boolean =>
  now >= at - MAX_BACK && (mayBeLater || now <= at + MAX_AHEAD);

/**
 * Tracks whether the wall clock can be trusted. It cannot after it jumps, forwards or backwards, by more than two
 * seconds compared with the monotonic clock.
 * If the jump is undone, the clock is trusted again at once. Otherwise the new time is accepted after a minute of
 * steady running, on the assumption that the machine slept or its clock was corrected.
 * Once the watch has been told of a last run, it accepts by itself neither a gap nor a time that is not believable.
 *
 * It is also the service's clock. While the wall clock is not trusted, it counts on from the last trusted time. So an
 * alarm can be recorded and timed meanwhile, and no wrong date gets into the log.
 */
export class ClockWatch implements Clock {
  readonly kind: Clock['kind'];
  private readonly clock: Clock;
  private readonly onJump: (byMs: number) => void;
  /** A trusted time, and the monotonic time that it belongs to. */
  private reference: { readonly wall: number; readonly monotonic: number };
  private bounds: 'none' | 'back' | 'both' = 'none';
  /** The size of the latest jump, and the monotonic time at which it was noticed. */
  private jump: { readonly drift: number; readonly noticed: number } | undefined;
  /** Added to the time that is counted on from the reference. */
  private correction = 0;
  /** How far the service's time is kept ahead for an alarm, and until which monotonic time. */
  private lead = { ms: 0, until: -Infinity };

  constructor(clock: Clock, onJump: (byMs: number) => void = () => {}) {
    this.kind = clock.kind;
    this.clock = clock;
    this.onJump = onJump;
    this.reference = { wall: clock.now(), monotonic: clock.monotonic() };
  }

  now(): number {
    return this.trusted() ? this.clock.now() + this.leadMs() : this.countedTime();
  }

  monotonic(): number {
    return this.clock.monotonic();
  }

  latest(): number {
    return Math.max(this.now(), this.clock.now());
  }

  /**
   * Trusts the clock at once if it is close to the last run. Otherwise the time of that run is the one to come back to.
   * @param presumed the time to count on from meanwhile
   */
  resumeFrom(lastRun: LastRun, presumed = lastRun.at): void {
    const now = this.clock.now();
    const monotonic = this.clock.monotonic();
    const drift = now - lastRun.at;
    const isBelieved = isBelievable(now, lastRun);
    this.bounds = lastRun.mayBeLater && !isBelieved ? 'back' : 'both';
    if (isBelieved && (lastRun.mayBeLater || drift <= MAX_STEP)) return this.accept();
    this.reference = { wall: lastRun.at, monotonic };
    this.correction = presumed - lastRun.at;
    this.jump = { drift, noticed: isBelieved ? -Infinity : monotonic };
  }

  /** Trusts what the wall clock says now. */
  accept(): void {
    const wall = this.clock.now();
    if (this.jump) this.lead.ms = leadFor(this.countedTime() - wall);
    this.reference = { wall, monotonic: this.clock.monotonic() };
    this.correction = 0;
    this.jump = undefined;
  }

  /**
   * An alarm's timers count from log time, which is ahead of a clock that was set back. So the service's time goes on
   * from there while the alarm lasts.
   */
  keepTimeForAlarm(logTime: number): void {
    const behind = this.trusted() ? leadFor(logTime - this.clock.now()) : 0;
    this.lead = { ms: Math.max(this.leadMs(), behind), until: this.clock.monotonic() + ALARM_LASTS };
  }

  /** How many ms the wall clock is ahead of the expected time. Negative if it is behind. */
  drift(): number {
    return this.clock.now() - this.expectedTime();
  }

  trusted(): boolean {
    const monotonic = this.clock.monotonic();
    const drift = this.drift();
    const step = drift - (this.jump?.drift ?? 0);
    const hasJumped = Math.abs(drift) > TOLERANCE;
    if (Math.abs(step) > TOLERANCE) {
      this.jump = { drift, noticed: monotonic };
      this.onJump(Math.round(step));
    }
    if (hasJumped && (this.trustedIn() > 0 || !this.believes(drift) || this.isGap(drift))) return false;
    if (this.bounds === 'back') this.bounds = 'both';
    if (this.jump || monotonic - this.reference.monotonic > REANCHOR) this.accept();
    return true;
  }

  /** Set while waiting will not help: somebody must correct the clock, or confirm its date. */
  doubt(): ClockDoubt | undefined {
    return this.trusted() || this.believes(this.drift()) ? undefined : this.describe();
  }

  /** Set while the clock runs steadily at a believable time, over a day after the last one that was trusted. */
  gap(): ClockDoubt | undefined {
    return this.trusted() || this.trustedIn() > 0 || !this.believes(this.drift()) ? undefined : this.describe();
  }

  /** Milliseconds until a believable new time is accepted, unless the clock jumps again. */
  trustedIn(): number {
    return this.jump ? Math.max(0, this.jump.noticed + PROBATION - this.clock.monotonic()) : 0;
  }

  /** @throws Rejection ClockUntrusted, with the drift in ms, and both dates if the clock is in doubt */
  assertTrusted(): void {
    if (this.trusted()) return;
    throw runtimeRejections.ClockUntrusted({ driftMs: Math.round(this.drift()), retryAfter: 10, ...this.doubt() });
  }

  private describe(): ClockDoubt {
    return { now: instantOf(this.clock.now()), lastRan: instantOf(this.reference.wall) };
  }

  private expectedTime(): number {
    return this.reference.wall + this.clock.monotonic() - this.reference.monotonic;
  }

  private countedTime(): number {
    return Math.floor(this.expectedTime() + this.correction + this.leadMs());
  }

  private leadMs(): number {
    return this.clock.monotonic() < this.lead.until ? this.lead.ms : 0;
  }

  private isGap(drift: number): boolean {
    return this.bounds === 'both' && drift > MAX_STEP;
  }

  private believes(drift: number): boolean {
    return this.bounds === 'none' || isBelievable(drift, { at: 0, mayBeLater: this.bounds === 'back' });
  }
}

/** A longer lead would bring forward deadlines that were set by the corrected clock. */
const leadFor = (behindMs: number): number => (behindMs > TOLERANCE && behindMs <= MAX_BACK ? behindMs : 0);
