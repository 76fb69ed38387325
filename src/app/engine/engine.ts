// Starts the engine's background work, and stops it in order, through Nest's lifecycle hooks.
import {
  Injectable,
  Optional,
  type BeforeApplicationShutdown,
  type OnApplicationShutdown,
  type OnModuleInit,
} from '@nestjs/common';
import { Standing } from '#community/people/standing.service.ts';
import { Feed, FeedReaders, OpenIdIssuer } from '#engine/http/opening';
import { rejectionOf } from '#http';
import { errorMessageOf } from '#kernel';
import { Outbound } from '#outbound';
import { ObligationsRunner } from '#runtime';
import { AlertRunner } from '../alert-runner.ts';
import { BackupRunner } from '../backups/backup-runner.ts';
import { readRestoreMarker, recordRestore } from '../backups/restore-marker.ts';
import { RevocationsKeeper } from '../backups/revocations-keeper.ts';
import { ClockKeeper } from '../clock/clock-keeper.ts';
import { ErasureRunner } from '../erasure-runner.ts';
import { FileDeleter } from '../file-deleter.ts';
import { MailRunner, SendingParts } from '../mail-runner.ts';
import { OutageWatch } from '../outage-watch.ts';
import { ServiceReadiness } from '../service-readiness.ts';
import { Stores } from '../stores.ts';
import { AppServer } from './app-server.ts';
import { scheduleLeaversKeyEnds } from './leavers-keys.ts';
import { Startup } from './startup.ts';
import { finishUpgrades } from './upgrades.ts';

@Injectable()
export class Engine implements OnModuleInit, BeforeApplicationShutdown, OnApplicationShutdown {
  /** Settles when all overdue obligations have been carried out and the service is ready. */
  readonly ready: Promise<void>;
  /** Set if the data was just restored. Settles when that is on record. */
  readonly restoreRecorded: Promise<void> | undefined;
  private readonly reached = Promise.withResolvers<void>();
  private readonly revocations: RevocationsKeeper;
  private readonly files: FileDeleter;
  private sendersStopped: Promise<unknown> | undefined;
  private stopped: Promise<void> | undefined;

  constructor(
    private readonly server: AppServer,
    private readonly stores: Stores,
    private readonly parts: SendingParts,
    private readonly obligations: ObligationsRunner,
    private readonly alerts: AlertRunner,
    private readonly mail: MailRunner,
    private readonly erasures: ErasureRunner,
    private readonly outages: OutageWatch,
    private readonly readiness: ServiceReadiness,
    private readonly feed: Feed,
    private readonly readers: FeedReaders,
    private readonly outbound: Outbound,
    standing: Standing,
    startup: Startup,
    @Optional() private readonly backups?: BackupRunner,
    @Optional() private readonly clockKeeper?: ClockKeeper,
    @Optional() private readonly openIdIssuer?: OpenIdIssuer,
  ) {
    this.revocations = new RevocationsKeeper(parts);
    this.files = new FileDeleter(parts);
    const restore = readRestoreMarker(parts.config.data);
    startup.closeOnFailure(() => this.stop());
    const watching = this.reached.promise.then(() => this.startWatching());
    this.restoreRecorded = restore && watching.then(() => recordRestore({ ...parts, standing }, restore));
    this.ready = watching.then(() => this.startRunners());
    // If a restore cannot be recorded, or the obligations view cannot be read, the service stays up but not ready, and logs why.
    this.ready.catch((error: unknown) => parts.logger.error({ err: error }, 'deadlines cannot fire'));
  }

  /** Nothing falls due until people can reach the service. Otherwise a start that finds its port taken could close a vote. */
  onModuleInit(): void {
    const root = this.server.fastify;
    root.server.once('listening', () => this.start());
    if (!this.server.belongsToHost) return;
    // A host need not listen: its tests and its own code inject requests.
    root.addHook('onRequest', (_request, _reply, done) => {
      this.start();
      done();
    });
  }

  /** Idempotent. */
  start(): void {
    if (!this.readiness.closing) this.reached.resolve();
  }

  /** Nest then finishes the accepted requests. */
  async beforeApplicationShutdown(): Promise<void> {
    if (this.readiness.closing) return;
    this.readiness.closing = true;
    this.outbound.close();
    this.erasures.stop();
    this.files.stop();
    // Let mail and alerts record their progress while the rest shuts down.
    this.sendersStopped = Promise.all([this.mail.stop(), this.alerts.stop(), this.backups?.stop()]);
    this.readers.close();
    this.feed.close();
    await this.stores.inquiries.close();
  }

  onApplicationShutdown(): Promise<void> {
    return this.stop();
  }

  /** Stops everything and closes the stores. Idempotent. */
  private stop(): Promise<void> {
    return (this.stopped ??= this.shutDown());
  }

  private async shutDown(): Promise<void> {
    await this.beforeApplicationShutdown();
    await Promise.all([this.obligations.stop(), this.sendersStopped]);
    await this.parts.executor.close();
    this.outages.stop();
    this.clockKeeper?.stop();
    await this.revocations.stop();
    await this.stores.close();
  }

  private startWatching(): void {
    const { logger } = this.parts;
    this.clockKeeper?.start();
    this.outages.start();
    this.erasures.start();
    this.files.start();
    this.backups?.start();
    this.revocations.start();
    // If the OpenID provider does not work, keep serving.
    this.openIdIssuer?.check().catch((error: unknown) => {
      const reason = rejectionOf(error)?.details['why'] ?? String(error);
      logger.warn({ reason }, 'nobody can sign in with their account');
    });
  }

  /** Alerts start at once. Deadlines and mail wait until a restore is on record. */
  private async startRunners(): Promise<void> {
    const restored = Promise.resolve(this.restoreRecorded);
    const others = [this.obligations, this.mail].map((runner) => restored.then(() => runner.start()));
    await Promise.all([...others, this.alerts.start(), this.upgrade(restored)]);
    await this.obligations.ready;
  }

  /** If a view has failed or the log cannot be written, the next write or start finishes the upgrade. */
  private async upgrade(restored: Promise<void>): Promise<void> {
    const isClosing = () => this.readiness.closing;
    await Promise.all([
      finishUpgrades(this.parts, isClosing),
      restored.then(() => scheduleLeaversKeyEnds(this.parts, isClosing)),
    ]).catch((error: unknown) => {
      if (!isClosing()) this.parts.logger.error({ reason: errorMessageOf(error) }, 'the upgrade is unfinished');
    });
  }
}
