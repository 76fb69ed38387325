// Holds a single service's clock to its last run: notes the time every hour, and picks up a confirmation of the date.
// After a gap, it lets the service go on unless that would end something for good.
import { CHARTER_STREAM } from '#community';
import type { ClockConfirmation } from '#http';
import { msOfDuration } from '#kernel';
import type { ClockDoubt } from '#runtime';
import type { SendingParts } from '../mail-runner.ts';
import { describeClockDoubt, describeClockHold, readLastRun, readRunNote, writeRunNote } from './last-run.ts';
import { resendAlarms } from './resend-alarms.ts';

const LOOK_EVERY_MS = 1_000;
const NOTE_EVERY_MS = msOfDuration({ hours: 1 });
/** After a shorter leap, an alarm's timers are only a little early. */
const MIN_LEAP_MS = msOfDuration({ minutes: 5 });

/** The processes that end a protocol, a barrier and a term of office. */
export const ENDING_PROCESSES = ['sunsetting', 'barriers-ending', 'term-ending'];

type Parts = Pick<SendingParts, 'config' | 'log' | 'views' | 'executor' | 'clockWatch' | 'logger'>;

export class ClockKeeper implements ClockConfirmation {
  private readonly parts: Parts;
  private readonly readTimeZone: () => string;
  private timer: NodeJS.Timeout | undefined;
  /** What the note said when this process last read or wrote it. */
  private known: number | undefined;
  /** When this process last tried to write it. */
  private notedAt = -Infinity;
  /** Why the service waits, as last logged. */
  private reason: string | undefined;
  /** Until a community is founded, there is nothing to protect. */
  private isGuarding: boolean;
  /** What has become of the current gap, if there is one. */
  private gapCheck: { isHeld: boolean } | undefined;
  /** The service's time less the monotonic time, at the last look. */
  private offset: number;
  /** The log's position at the start, or at the last leap. */
  private leaptAt: number;

  constructor(parts: Parts, readTimeZone: () => string) {
    this.parts = parts;
    this.readTimeZone = readTimeZone;
    this.known = readRunNote(parts.config.data);
    this.isGuarding = parts.log.streamHead(CHARTER_STREAM) !== undefined;
    if (this.isGuarding) this.resumeFromLastRun();
    this.offset = parts.clockWatch.now() - parts.clockWatch.monotonic();
    this.leaptAt = parts.log.head().position;
  }

  start(): void {
    this.look();
    this.timer = setInterval(() => this.look(), LOOK_EVERY_MS).unref();
  }

  stop(): void {
    clearInterval(this.timer);
  }

  doubt(): ClockDoubt | undefined {
    return this.parts.clockWatch.doubt();
  }

  gap(): ClockDoubt | undefined {
    return this.parts.clockWatch.gap();
  }

  /** Undefined unless the clock is in doubt. */
  describeDoubt(): string | undefined {
    const doubt = this.doubt();
    return doubt && describeClockDoubt(doubt, this.readTimeZone());
  }

  /** Undefined unless a gap would end something. */
  describeHold(): string | undefined {
    const gap = this.gapCheck?.isHeld ? this.gap() : undefined;
    return gap && describeClockHold(gap, this.readTimeZone());
  }

  confirm(): void {
    const { clockWatch, logger } = this.parts;
    if (this.doubt()) logger.warn('a steward confirmed the date');
    clockWatch.accept();
    this.look();
  }

  look(): void {
    const { clockWatch, log } = this.parts;
    if (!this.isGuarding) {
      // Resuming would accept a jump that came since the founding.
      if (log.streamHead(CHARTER_STREAM) === undefined || !clockWatch.trusted()) return;
      this.isGuarding = true;
      clockWatch.resumeFrom({ at: clockWatch.now() });
    }
    if (!clockWatch.trusted()) this.adoptNewNote();
    const gap = this.gap();
    if (!gap) this.gapCheck = undefined;
    else if (!this.gapCheck) void this.checkGap(gap);
    this.logChange();
    this.resendAfterLeap();
    if (clockWatch.trusted() && Math.abs(clockWatch.now() - this.notedAt) >= NOTE_EVERY_MS) this.writeNote();
  }

  /** A clock between the log's time and the note may be the right one, so alarms are not dated after it. */
  private resumeFromLastRun(): void {
    const { config, log, clockWatch } = this.parts;
    const lastRun = readLastRun(config.data, log);
    const { time } = log.head();
    const now = clockWatch.now();
    clockWatch.resumeFrom(lastRun, now < time ? Math.max(time, lastRun.at) : Math.max(time, Math.min(now, lastRun.at)));
  }

  private async checkGap({ now }: ClockDoubt): Promise<void> {
    const { views, log, clockWatch, logger } = this.parts;
    const check = { isHeld: false };
    this.gapCheck = check;
    try {
      const { owed } = await views.readOpenObligations(log.head().position);
      check.isHeld = Iterator.from(owed).some(({ process, due }) => ENDING_PROCESSES.includes(process) && due <= now);
    } catch (error) {
      logger.warn({ err: error }, 'what has fallen due cannot be read');
      check.isHeld = true;
    }
    if (!check.isHeld && this.gapCheck === check && this.gap()) clockWatch.accept();
  }

  private logChange(): void {
    const { clockWatch, logger } = this.parts;
    const doubt = this.describeDoubt();
    const reason = doubt ?? this.describeHold();
    if (reason === this.reason) return;
    if (doubt !== undefined) logger.error({ reason }, 'the service does not believe its clock');
    else if (reason !== undefined) logger.warn({ reason }, 'deadlines wait until the date is confirmed');
    else if (clockWatch.trusted()) logger.warn('the service believes its clock again');
    else return;
    this.reason = reason;
  }

  private resendAfterLeap(): void {
    const { clockWatch, log, executor, logger } = this.parts;
    const now = clockWatch.now();
    const byMs = Math.round(now - clockWatch.monotonic() - this.offset);
    this.offset += byMs;
    if (byMs < MIN_LEAP_MS) return;
    const leap = { from: now - byMs, byMs, after: this.leaptAt, upTo: log.positionAt(now - byMs + LOOK_EVERY_MS) };
    this.leaptAt = leap.upTo;
    resendAlarms(log, executor, leap).catch((error: unknown) =>
      logger.error({ err: error }, 'an alarm could not be sent again'),
    );
  }

  /** `confirm-date` tells a running service through the note. */
  private adoptNewNote(): void {
    const noted = readRunNote(this.parts.config.data);
    if (noted === undefined || noted === this.known) return;
    this.known = noted;
    this.parts.clockWatch.resumeFrom({ at: noted });
  }

  private writeNote(): void {
    const { config, clockWatch, logger } = this.parts;
    this.notedAt = clockWatch.now();
    try {
      writeRunNote(config.data, this.notedAt);
      this.known = readRunNote(config.data);
    } catch (error) {
      logger.warn({ err: error }, 'the time of this run cannot be noted');
    }
  }
}
