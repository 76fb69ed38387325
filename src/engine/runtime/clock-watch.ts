// Whether the wall clock may be believed: it is held against the monotonic clock, which never jumps.
import type { Clock } from '#kernel';
import { runtimeRejections } from './rejections.ts';

/** Wall and monotonic clock may part by this much, in ms, since the reading they are compared with. */
const TOLERANCE = 2_000;
/** A trusted reading becomes the one to compare with after this long, in ms: small corrections do not add up. */
const REANCHOR = 60_000;
/** After a jump the clock must run steadily for this long, in ms, so that a brief error closes no vote. */
const PROBATION = 60_000;

/**
 * Trust is lost when the wall clock jumps, forward or back, by more than two seconds against the monotonic clock.
 * It returns at once if the clock is set back to where it should be. Otherwise the new time is accepted once the clock has run
 * steadily for a minute: the machine has slept, or its clock was corrected.
 */
export class ClockWatch {
  private readonly clock: Clock;
  private wall: number;
  private monotonic: number;
  /** The latest jump, and when it was noticed by the monotonic clock. */
  private jump: { readonly drift: number; readonly noticed: number } | undefined;

  constructor(clock: Clock) {
    this.clock = clock;
    this.wall = clock.now();
    this.monotonic = clock.monotonic();
  }

  /** By how many ms the wall clock is ahead of (or, negative, behind) where it should be. */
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

  /** In how many ms the new time is accepted, unless the clock jumps again. */
  trustedIn(): number {
    return this.jump ? Math.max(0, this.jump.noticed + PROBATION - this.clock.monotonic()) : 0;
  }

  /** @throws Rejection ClockUntrusted, with the drift in ms */
  assertTrusted(): void {
    if (!this.trusted()) throw runtimeRejections.ClockUntrusted({ driftMs: Math.round(this.drift()), retryAfter: 10 });
  }
}
