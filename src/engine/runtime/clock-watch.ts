// Detects jumps of the wall clock by comparing it with the monotonic clock.
import type { Clock } from '#kernel';
import { runtimeRejections } from './rejections.ts';

/** How far the two clocks may drift apart since the reference reading, in ms. */
const TOLERANCE = 2_000;
/** How often the reference reading is renewed, in ms, so that small clock corrections do not add up. */
const REANCHOR = 60_000;
/** How long the clock must run steadily after a jump, in ms, so that a brief error cannot close a vote. */
const PROBATION = 60_000;

/**
 * Tracks whether the wall clock can be trusted. It cannot after it jumps, forwards or backwards, by more than two
 * seconds compared with the monotonic clock.
 * If the jump is undone, the clock is trusted again at once. Otherwise the new time is accepted after a minute of
 * steady running, on the assumption that the machine slept or its clock was corrected.
 */
export class ClockWatch {
  private readonly clock: Clock;
  private wall: number;
  private monotonic: number;
  /** The size of the latest jump, and the monotonic time at which it was noticed. */
  private jump: { readonly drift: number; readonly noticed: number } | undefined;

  constructor(clock: Clock) {
    this.clock = clock;
    this.wall = clock.now();
    this.monotonic = clock.monotonic();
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
    const hasJumped = Math.abs(drift) > TOLERANCE;
    if (hasJumped) {
      if (!this.jump || Math.abs(drift - this.jump.drift) > TOLERANCE) this.jump = { drift, noticed: monotonic };
      if (this.trustedIn() > 0) return false;
    }
    this.jump = undefined;
    if (hasJumped || elapsed > REANCHOR) {
      this.wall = wall;
      this.monotonic = monotonic;
    }
    return true;
  }

  /** Milliseconds until the new time is accepted, unless the clock jumps again. */
  trustedIn(): number {
    return this.jump ? Math.max(0, this.jump.noticed + PROBATION - this.clock.monotonic()) : 0;
  }

  /** @throws Rejection ClockUntrusted, with the drift in ms */
  assertTrusted(): void {
    if (!this.trusted()) throw runtimeRejections.ClockUntrusted({ driftMs: Math.round(this.drift()), retryAfter: 10 });
  }
}
