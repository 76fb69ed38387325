// Holds a single service's clock to its last run: notes the time every hour, and picks up a confirmation of the date.
import { CHARTER_STREAM } from '#community';
import type { Logger } from '#engine/http/opening';
import type { LogReader } from '#event-log';
import type { ClockConfirmation } from '#http';
import { msOfDuration, type Clock } from '#kernel';
import type { ClockDoubt, ClockWatch } from '#runtime';
import type { Config } from '../config.ts';
import { describeClockDoubt, readLastRun, readRunNote, writeRunNote } from './last-run.ts';

const LOOK_EVERY_MS = 1_000;
const NOTE_EVERY_MS = msOfDuration({ hours: 1 });

interface Parts {
  readonly config: Pick<Config, 'data'>;
  readonly log: Pick<LogReader, 'head' | 'readAll' | 'streamHead'>;
  readonly clock: Clock;
  readonly clockWatch: ClockWatch;
  readonly logger: Logger;
}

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

  constructor(parts: Parts, readTimeZone: () => string) {
    this.parts = parts;
    this.readTimeZone = readTimeZone;
    this.known = readRunNote(parts.config.data);
    this.isGuarding = parts.log.streamHead(CHARTER_STREAM) !== undefined;
    if (this.isGuarding) parts.clockWatch.resumeFrom(readLastRun(parts.config.data, parts.log));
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

  /** Undefined unless the clock is in doubt. */
  describeDoubt(): string | undefined {
    const doubt = this.doubt();
    return doubt && describeClockDoubt(doubt, this.readTimeZone());
  }

  confirm(): void {
    const { clock, clockWatch, logger } = this.parts;
    logger.warn('a steward confirmed the date');
    clockWatch.resumeFrom({ at: clock.now() });
    this.look();
  }

  look(): void {
    const { clock, clockWatch, log, logger } = this.parts;
    if (!this.isGuarding) {
      // Resuming would accept a jump that came since the founding.
      if (log.streamHead(CHARTER_STREAM) === undefined || !clockWatch.trusted()) return;
      this.isGuarding = true;
      clockWatch.resumeFrom({ at: clock.now() });
    }
    if (!clockWatch.trusted()) this.adoptNewNote();
    const reason = this.describeDoubt();
    if (reason !== undefined && reason !== this.reason)
      logger.error({ reason }, 'the service does not believe its clock');
    if (reason === undefined && this.reason !== undefined) logger.warn('the service believes its clock again');
    this.reason = reason;
    if (clockWatch.trusted() && Math.abs(clock.now() - this.notedAt) >= NOTE_EVERY_MS) this.writeNote();
  }

  /** `confirm-date` tells a running service through the note. */
  private adoptNewNote(): void {
    const noted = readRunNote(this.parts.config.data);
    if (noted === undefined || noted === this.known) return;
    this.known = noted;
    this.parts.clockWatch.resumeFrom({ at: noted });
  }

  private writeNote(): void {
    const { config, clock, logger } = this.parts;
    this.notedAt = clock.now();
    try {
      writeRunNote(config.data, this.notedAt);
      this.known = readRunNote(config.data);
    } catch (error) {
      logger.warn({ err: error }, 'the time of this run cannot be noted');
    }
  }
}
