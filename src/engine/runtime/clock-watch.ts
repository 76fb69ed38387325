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

export interface LastRun {
  readonly at: number;
  /** Set if `at` is only the time of the last event. A quiet town may have run for months after that. */
  readonly mayBeLater?: boolean;
}

/** A time that the service does not believe, however steadily the clock runs. */
export type ClockDoubt = { readonly now: Instant; readonly lastRan: Instant };

export const isBelievable = (now: number, { at, mayBeLater = false }: LastRun): boolean =>
  now >= at - MAX_BACK && (mayBeLater || now <= at + MAX_AHEAD);

/**
 * Tracks whether the wall clock can be trusted. It cannot after it jumps, forwards or backwards, by more than two
 * seconds compared with the monotonic clock.
 * If the jump is undone, the clock is trusted again at once. Otherwise the new time is accepted after a minute of
 * steady running, on the assumption that the machine slept or its clock was corrected.
 * Once the watch has been told of a last run, it never accepts a time that is not believable.
 */
export class ClockWatch {
  private readonly clock: Clock;
  private readonly onJump: (byMs: number) => void;
  private wall: number;
  private monotonic: number;
  private bounds: 'none' | 'back' | 'both' = 'none';
  /** The size of the latest jump, and the monotonic time at which it was noticed. */
  private jump: { readonly drift: number; readonly noticed: number } | undefined;

  constructor(clock: Clock, onJump: (byMs: number) => void = () => {}) {
    this.clock = clock;
    this.onJump = onJump;
    this.wall = clock.now();
    this.monotonic = clock.monotonic();
  }

  /** Trusts the clock at once if it is believable. Otherwise the time of the last run is the one to come back to. */
  resumeFrom(lastRun: LastRun): void {
    const now = this.clock.now();
    const isBelieved = isBelievable(now, lastRun);
    this.wall = isBelieved ? now : lastRun.at;
    this.monotonic = this.clock.monotonic();
    this.bounds = lastRun.mayBeLater && !isBelieved ? 'back' : 'both';
    this.jump = isBelieved ? undefined : { drift: now - lastRun.at, noticed: this.monotonic };
  }

  /** How many ms the wall clock is ahead of the expected time. Negative if it is behind. */
  drift(): number {
    return this.clock.now() - this.wall - (this.clock.monotonic() - this.monotonic);
  }

  trusted(): boolean {
    const wall = this.clock.now();
    const monotonic = this.clock.monotonic();
    const elapsed = monotonic - this.monotonic;
    const drift = wall - this.wall - elapsed;
    const step = drift - (this.jump?.drift ?? 0);
    const hasJumped = Math.abs(drift) > TOLERANCE;
    if (Math.abs(step) > TOLERANCE) {
      this.jump = { drift, noticed: monotonic };
      this.onJump(Math.round(step));
    }
    if (hasJumped && (this.trustedIn() > 0 || !this.believes(drift))) return false;
    this.jump = undefined;
    if (this.bounds === 'back') this.bounds = 'both';
    if (hasJumped || elapsed > REANCHOR) {
      this.wall = wall;
      this.monotonic = monotonic;
    }
    return true;
  }

  /** Set while waiting will not help: somebody must correct the clock, or confirm its date. */
  doubt(): ClockDoubt | undefined {
    if (this.trusted() || this.believes(this.drift())) return undefined;
    return { now: instantOf(this.clock.now()), lastRan: instantOf(this.wall) };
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

  private believes(drift: number): boolean {
    return this.bounds === 'none' || isBelievable(drift, { at: 0, mayBeLater: this.bounds === 'back' });
  }
}
