// Follows the log, and notes what shuts somebody out: in the data directory, and beside the backups.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { openLogReader, type StoredEvent, type Subscription } from '#event-log';
import { errorMessageOf, instantOf } from '#kernel';
import type { SendingParts } from '../mail-runner.ts';
import { listBackups } from './backup-files.ts';
import { readBackupPlaces } from './last-backup.ts';
import { addRevocations, communityOf, readRevocations, sizeOfRevocations } from './revocations-file.ts';
import { REVOKING_EVENTS, toRevocations } from './revoking-events.ts';

const RETRY_EVERY_MS = 60_000;
/** How many events are searched before other work gets a turn. */
const BATCH = 20_000;

export class RevocationsKeeper {
  private subscription: Subscription | undefined;
  private timer: NodeJS.Timeout | undefined;
  private work: Promise<void> = Promise.resolve();
  /** The position up to which the data directory's file is complete. */
  private noted: number | undefined;
  /** For each place of backups, the sizes of both files when the one there was last complete. */
  private readonly copiedSizes = new Map<string, string>();
  /** The places whose failure has been reported, and has not ended. */
  private readonly failing = new Set<string>();

  constructor(private readonly parts: Pick<SendingParts, 'config' | 'log' | 'logger'>) {}

  start(): void {
    const { log } = this.parts;
    const isRevoking = ({ type }: StoredEvent): boolean => REVOKING_EVENTS.includes(type);
    this.subscription = log.subscribe(log.head().position, (events) =>
      events.some(isRevoking) ? this.catchUp() : undefined,
    );
    this.timer = setInterval(() => void this.catchUp(), RETRY_EVERY_MS).unref();
    void this.catchUp();
  }

  /** Call it once nothing more can be appended. */
  async stop(): Promise<void> {
    if (!this.subscription) return;
    this.subscription.close();
    clearInterval(this.timer);
    await this.catchUp();
  }

  /** A full disk must not stop the service, so a failure is only reported, and tried again. */
  private catchUp(): Promise<void> {
    this.work = this.work
      .then(() => this.noteNewEvents())
      .then(() => this.copyBesideBackups())
      .catch((error: unknown) => this.parts.logger.error({ err: error }, 'a restore would let somebody back in'));
    return this.work;
  }

  private async noteNewEvents(): Promise<void> {
    const { config, log } = this.parts;
    const { position: head } = log.head();
    this.noted ??= this.findLastNoted();
    if (this.noted >= head) return;
    const found: StoredEvent[][] = [];
    const reader = openLogReader(log.location.file);
    try {
      for (let from = this.noted; from < head; from += BATCH) {
        if (found.length > 0) await nextTurn();
        found.push(reader.readOf(REVOKING_EVENTS, from, Math.min(from + BATCH, head)));
      }
    } finally {
      reader.close();
    }
    const community = communityOf(log);
    const revocations = found.flat().flatMap((event) => toRevocations(event, log));
    addRevocations(
      config.data,
      revocations.map((one) => ({ community, ...one })),
    );
    this.noted = head;
  }

  /** Zero after an upgrade or a restore, so that the whole log is searched. */
  private findLastNoted(): number {
    const { config, log } = this.parts;
    const last = readRevocations(config.data).at(-1);
    if (last?.position === undefined) return 0;
    const [event] = log.readAll(last.position - 1, 1);
    // One event can give several lines, of which a crash may have left only the first.
    return event && instantOf(event.time) === last.at ? last.position - 1 : 0;
  }

  private async copyBesideBackups(): Promise<void> {
    const { config, logger } = this.parts;
    if (sizeOfRevocations(config.data) === 0) return;
    for (const place of [config.backups ?? [], await readBackupPlaces(config.data)].flat()) {
      try {
        await this.copyTo(place);
        this.failing.delete(place);
      } catch (error) {
        if (!this.failing.has(place))
          logger.error({ place, reason: errorMessageOf(error) }, 'a restore from there would let somebody back in');
        this.failing.add(place);
      }
    }
  }

  private async copyTo(place: string): Promise<void> {
    const { data } = this.parts.config;
    const measure = (): string => [data, place].map(sizeOfRevocations).join();
    // A directory without backups may be the mount point of a disk that is not mounted.
    if (measure() === this.copiedSizes.get(place) || (await listBackups(place)).length === 0) return;
    addRevocations(place, readRevocations(data));
    this.copiedSizes.set(place, measure());
  }
}
