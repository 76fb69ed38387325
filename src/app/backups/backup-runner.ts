// Starts the nightly backup when it is due, and tells stewards how the backups stand.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { CHARTER_STREAM } from '#community';
import type { Backups, BackupStatus } from '#http';
import { after, dayOf, errorMessageOf, instantOf, msOf, msOfDuration, type Instant } from '#kernel';
import { erasuresView } from '#personal/erasure';
import type { SendingParts } from '../mail-runner.ts';
import { listBackups } from './backup-files.ts';
import { readLastBackupTime } from './last-backup.ts';
import type { NightlyJob } from './nightly-backup.ts';

const WORKER = fileURLToPath(
  new URL(`./backup-worker.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url),
);
const LOOK_EVERY_MS = 60_000;
const AFTER_MIDNIGHT_MS = msOfDuration({ hours: 3 });
const RETRY_AFTER_MS = msOfDuration({ hours: 1 });
const MAX_REASON_LENGTH = 2_000;

type Parts = Pick<SendingParts, 'config' | 'log' | 'views' | 'clock' | 'logger'>;

export class BackupRunner implements Backups {
  private readonly parts: Parts;
  private readonly readTimeZone: () => string;
  private readonly stopping = new AbortController();
  private timer: NodeJS.Timeout | undefined;
  private running: Promise<void> | undefined;
  /** When the latest attempt failed, in monotonic ms. Undefined if it went well. */
  private failedAt: number | undefined;

  constructor(parts: Parts, readTimeZone: () => string) {
    this.parts = parts;
    this.readTimeZone = readTimeZone;
  }

  start(): void {
    this.timer = setInterval(() => void this.backUpIfDue(), LOOK_EVERY_MS).unref();
  }

  /** A backup that is under way is broken off, and made after the next start. */
  async stop(): Promise<void> {
    clearInterval(this.timer);
    this.stopping.abort();
    await this.running;
  }

  /** Never rejects: a failure is logged, and shown to stewards. */
  backUpIfDue(): Promise<void> {
    this.running ??= this.attempt().finally(() => (this.running = undefined));
    return this.running;
  }

  async status(): Promise<BackupStatus> {
    const { data, keepBackups } = this.parts.config;
    const [last, overdueErasure] = await Promise.all([readLastBackupTime(data), this.findOverdueErasure()]);
    return { last, isNightly: keepBackups > 0, hasFailed: this.failedAt !== undefined, overdueErasure };
  }

  private async attempt(): Promise<void> {
    const { config, clock, logger } = this.parts;
    const { data, secrets, evidence, backups, keepBackups } = config;
    if (keepBackups === 0 || clock.monotonic() < (this.failedAt ?? -Infinity) + RETRY_AFTER_MS) return;
    try {
      const at = instantOf(clock.now());
      if (!(await this.isDue(at))) return;
      const job: NightlyJob = { data, secrets, evidence, backups, keepBackups, at };
      const options = { signal: this.stopping.signal, maxBuffer: Infinity };
      await promisify(execFile)(process.execPath, [...process.execArgv, WORKER, JSON.stringify(job)], options);
      this.failedAt = undefined;
      logger.info({ backups }, 'the nightly backup was made');
    } catch (error) {
      if (this.stopping.signal.aborted) return;
      this.failedAt = clock.monotonic();
      const { stderr, signal } = error as { readonly stderr?: string; readonly signal?: string };
      const reason = signal ? `it was ended by ${signal}` : stderr || errorMessageOf(error);
      logger.error({ reason: reason.slice(0, MAX_REASON_LENGTH) }, 'the nightly backup failed');
    }
  }

  /** Whether 3 a.m. has passed since the last backup, or the founding. So a night without the service is made up for. */
  private async isDue(now: Instant): Promise<boolean> {
    const { config, log } = this.parts;
    const [founding] = log.readStream(CHARTER_STREAM, { limit: 1 });
    if (!founding) return false;
    // A backup from the future, made under a wrong clock, must not hold up the others.
    const last = (await listBackups(config.backups)).findLast(({ at, isFinished }) => isFinished && at <= now);
    const nightOf = (ms: number): string => dayOf(ms - AFTER_MIDNIGHT_MS, this.readTimeZone());
    return nightOf(msOf(now)) > nightOf(last ? msOf(last.at) : founding.time);
  }

  /** The latest erasure that should have left the backups by now, if one of them is still older. */
  private async findOverdueErasure(): Promise<Instant | undefined> {
    const { config, clock, views } = this.parts;
    const now = instantOf(clock.now());
    const isOverdue = (at: Instant): boolean => after(at, { days: config.keepBackups + 1 }) < now;
    // A directory that cannot be read makes the nightly backup fail, which stewards are told.
    const [oldest] = await listBackups(config.backups).catch(() => []);
    if (!oldest || !isOverdue(oldest.at)) return undefined;
    const { tables } = await views.read(erasuresView, {});
    const erasures = [...tables.erasure.scan({ state: 'erased' })].map(({ at }) => at);
    return erasures
      .filter((at) => at >= oldest.at && isOverdue(at))
      .toSorted()
      .at(-1);
  }
}
