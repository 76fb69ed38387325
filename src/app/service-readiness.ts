// Works out whether the service is ready, from its log, views, obligations and clock.
import type { EventLog } from '#event-log';
import type { Readiness, ReadinessCheck, ReadinessReport } from '#engine/http/opening';
import { VERSION } from '#kernel';
import type { ClockWatch, ObligationsRunner } from '#runtime';
import type { LiveViews } from '#engine/runtime/views';
import { type ClockKeeper } from './clock/clock-keeper.ts';

interface Watched {
  readonly log: Pick<EventLog, 'status' | 'head'>;
  readonly views: Pick<LiveViews, 'status'>;
  readonly obligations: Pick<ObligationsRunner, 'status'>;
  readonly clockWatch: Pick<ClockWatch, 'trusted' | 'trustedIn' | 'drift'>;
  readonly clockKeeper?: Pick<ClockKeeper, 'describeDoubt' | 'describeHold'> | undefined;
  /** How far the log and the views may lag, in ms. */
  readonly maxLag: number;
}

export class ServiceReadiness implements Readiness {
  closing = false;
  /** Whether the example's year is being played. */
  isPlaying = false;
  private readonly watched: Watched;
  /** For each lagging view: when it fell behind (monotonic ms), and the log's head at that time. */
  private readonly behind = new Map<string, { since: number; head: number }>();

  constructor(watched: Watched) {
    this.watched = watched;
  }

  report(): ReadinessReport {
    const checks = {
      log: this.checkLog(),
      views: this.checkViews(),
      obligations: this.checkObligations(),
      clock: this.checkClock(),
      accepting: this.checkAcceptingRequests(),
    };
    return { ready: Object.values(checks).every(({ ok }) => ok), version: VERSION, checks };
  }

  /** How many events each view is behind. */
  viewLag(): Record<string, number> {
    return Object.fromEntries(this.watched.views.status().map(({ name, lag }) => [name, lag]));
  }

  private checkLog(): ReadinessCheck {
    const { state, reason, lag } = this.watched.log.status();
    const { position } = this.watched.log.head();
    const ok = state === 'ok' && lag <= this.watched.maxLag;
    return { ok, state, lag, position, ...(ok ? {} : { reason: reason ?? `the local copy is ${lag} ms behind` }) };
  }

  private checkViews(): ReadinessCheck {
    const head = this.watched.log.head().position;
    const now = performance.now();
    const reasons: string[] = [];
    const views = this.watched.views.status().map(({ name, version, position, lag, state, reason, progress }) => {
      if (position >= (this.behind.get(name)?.head ?? 0)) this.behind.delete(name);
      if (lag > 0 && !this.behind.has(name)) this.behind.set(name, { since: now, head });
      const lagMs = now - (this.behind.get(name)?.since ?? now);
      if (state !== 'live') reasons.push(`${name} is ${state}${reason === undefined ? '' : `: ${reason}`}`);
      else if (lagMs > this.watched.maxLag)
        reasons.push(`${name} has been ${lag} events behind for ${Math.round(lagMs)} ms`);
      return { name, version, position, lag, state, ...(progress ? { progress } : {}) };
    });
    return { ok: reasons.length === 0, ...(reasons.length > 0 ? { reason: reasons.join('; ') } : {}), views };
  }

  private checkObligations(): ReadinessCheck {
    const { ready, open, overdue, aside } = this.watched.obligations.status();
    const late = Object.values(overdue).reduce((sum, n) => sum + n, 0);
    const ok = ready || this.watched.clockKeeper?.describeHold() !== undefined;
    return {
      ok,
      open,
      overdue: late,
      refused: aside.length,
      ...(ok ? {} : { reason: 'what fell due before the start is being carried out' }),
    };
  }

  private checkClock(): ReadinessCheck {
    const { clockWatch, clockKeeper } = this.watched;
    if (clockWatch.trusted()) return { ok: true };
    const hold = clockKeeper?.describeHold();
    if (hold !== undefined) return { ok: true, reason: hold };
    const driftMs = Math.round(clockWatch.drift());
    const seconds = Math.ceil(clockWatch.trustedIn() / 1000);
    const jumped = `the clock has jumped by ${driftMs} ms; if it runs steadily, the service resumes in ${seconds} s`;
    return { ok: false, reason: clockKeeper?.describeDoubt() ?? jumped, driftMs };
  }

  private checkAcceptingRequests(): ReadinessCheck {
    if (this.isPlaying) return { ok: false, reason: 'the example’s year is being played' };
    return this.closing ? { ok: false, reason: 'the service is closing' } : { ok: true };
  }
}
