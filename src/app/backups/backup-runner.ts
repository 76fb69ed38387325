// Starts the nightly backup when it is due, and tells stewards the state of the backups.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { CHARTER_STREAM } from '#community';
import type { Backups, BackupStatus } from '#http';
import { after, dayOf, errorMessageOf, instantOf, msOf, msOfDuration, type Instant, moduleUrlOf } from '#kernel';
import { erasuresView } from '#personal/erasure';
import { nightlyTargetOf } from '../config.ts';
import type { SendingParts } from '../mail-runner.ts';
import { listBackups } from './backup-files.ts';
import {
  areBackupsGone,
  readLastBackupTime,
  readLastCopy,
  readLastNightly,
  recordNightly,
  type NightlyRecord,
} from './last-backup.ts';
import type { NightlyJob } from './nightly-backup.ts';

const WORKER = fileURLToPath(moduleUrlOf('./backup-worker', import.meta.url));
const LOOK_EVERY_MS = 60_000;
const AFTER_MIDNIGHT_MS = msOfDuration({ hours: 3 });
const RETRY_AFTER_MS = msOfDuration({ hours: 1 });
const MAX_REASON_LENGTH = 2_000;

type Parts = Pick<SendingParts, 'config' | 'log' | 'views' | 'clock' | 'clockWatch' | 'logger'>;

/** Resolves with what is wrong although the backup was made, if anything. */
const runWorker = (job: NightlyJob, signal: AbortSignal): Promise<string> =>
  new Promise((resolve, reject) => {
    const args = [...process.execArgv, WORKER, JSON.stringify(job)];
    execFile(process.execPath, args, { signal, maxBuffer: Infinity }, (error, problem, reason) =>
      error ? reject(new Error(reason || `its process ended with ${error.signal ?? error.code}`)) : resolve(problem),
    );
  });

export class BackupRunner implements Backups {
  private readonly parts: Parts;
  private readonly readTimeZone: () => string;
  private readonly stopping = new AbortController();
  private timer: NodeJS.Timeout | undefined;
  private running: Promise<void> | undefined;
  /** Also held here, so that a data directory that cannot be written does not cause one backup after another. */
  private last: NightlyRecord | undefined;
  /** When the latest attempt made no backup, in monotonic ms. */
  private failedAt: number | undefined;

  constructor(parts: Parts, readTimeZone: () => string) {
    this.parts = parts;
    this.readTimeZone = readTimeZone;
  }

  start(): void {
    const { config, logger } = this.parts;
    if (config.keepBackups > 0 && config.backups === undefined)
      logger.warn('no nightly backups are made: they hold the keys, so name a place for them with --backups');
    void this.findLoss().then((reason) => reason && logger.error({ reason }, 'the nightly backups are gone'));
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
    const { config } = this.parts;
    const isNightly = nightlyTargetOf(config) !== undefined;
    return {
      last: await readLastBackupTime(config.data),
      isNightly,
      hasFailed: isNightly && (this.failedAt !== undefined || (await this.readLast())?.hasProblem === true),
      areGone: (await this.findLoss()) !== undefined,
      lastCopy: config.backups === undefined ? undefined : await readLastCopy(config.backups),
      overdueErasure: await this.findOverdueErasure(),
    };
  }

  /** The age of the last full backup, or Infinity if there is none. */
  async ageInSeconds(): Promise<number> {
    const last = await readLastBackupTime(this.parts.config.data);
    return last === undefined ? Infinity : (this.parts.clock.now() - msOf(last)) / 1000;
  }

  /** What to tell the operator if the earlier backups are gone. A new one would land on the wrong disk, and hide that. */
  private async findLoss(): Promise<string | undefined> {
    const { data } = this.parts.config;
    const target = nightlyTargetOf(this.parts.config);
    if (target === undefined || !(await areBackupsGone(data, target))) return undefined;
    return `all earlier backups are gone from ${target}. Mount their disk, or start anew with: biolithic backup ${target} --data ${data}`;
  }

  private async readLast(): Promise<NightlyRecord | undefined> {
    return this.last ?? readLastNightly(this.parts.config.data);
  }

  private async attempt(): Promise<void> {
    const { config, clock, clockWatch, logger } = this.parts;
    if (!clockWatch.trusted()) return;
    const { data, secrets, evidence, keepBackups: keep } = config;
    const target = nightlyTargetOf(config);
    if (target === undefined || clock.monotonic() < (this.failedAt ?? -Infinity) + RETRY_AFTER_MS) return;
    try {
      const at = instantOf(clock.now());
      if (!(await this.isDue(at))) return;
      const loss = await this.findLoss();
      if (loss !== undefined) throw new Error(loss);

      const problem = await runWorker({ data, secrets, evidence, target, keep, at }, this.stopping.signal);
      this.failedAt = undefined;
      this.last = { at, hasProblem: problem !== '', target };
      await recordNightly(data, this.last);
      if (problem === '') logger.info({ target }, 'the nightly backup was made');
      else logger.error({ reason: problem.slice(0, MAX_REASON_LENGTH) }, 'the nightly backup has a problem');
    } catch (error) {
      if (this.stopping.signal.aborted) return;
      this.failedAt = clock.monotonic();
      logger.error({ reason: errorMessageOf(error).slice(0, MAX_REASON_LENGTH) }, 'the nightly backup failed');
    }
  }

  /** Whether 3 a.m. lies between now and the last nightly backup, or the founding. So a missed night is made up for. */
  private async isDue(now: Instant): Promise<boolean> {
    const [founding] = this.parts.log.readStream(CHARTER_STREAM, { limit: 1 });
    if (!founding) return false;
    const last = await this.readLast();
    const nightOf = (ms: number): string => dayOf(ms - AFTER_MIDNIGHT_MS, this.readTimeZone());
    return nightOf(msOf(now)) !== nightOf(last ? msOf(last.at) : founding.time);
  }

  /** The latest erasure that should have left the backups by now, if one of them is still older. */
  private async findOverdueErasure(): Promise<Instant | undefined> {
    const { config, clock, views } = this.parts;
    const now = instantOf(clock.now());
    const isOverdue = (at: Instant): boolean => after(at, { days: config.keepBackups + 1 }) < now;
    // A directory that cannot be read makes the nightly backup fail, which stewards are told.
    const [oldest] = config.backups === undefined ? [] : await listBackups(config.backups).catch(() => []);
    if (!oldest || !isOverdue(oldest.at)) return undefined;
    const { tables } = await views.readUnlessBuilding(erasuresView);
    const erasures = [...tables.erasure.scan({ state: 'erased' })].map(({ at }) => at);
    return erasures
      .filter((at) => at >= oldest.at && isOverdue(at))
      .toSorted()
      .at(-1);
  }
}
