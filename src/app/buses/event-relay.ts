// Follows the log for Nest's `EventBus`: committed events, in order, and at least once.
import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { EVERY_MEMBER } from '#engine/runtime/views';
import { followWithRetry, type Checkpoint, type Following, type StoredEvent } from '#event-log';
import { maySee } from '#kernel';
import { catalogue } from '#registry.ts';
import { toPublishedEvent, toRecordedEvent } from '#runtime';
import { AppServer } from '../engine/app-server.ts';
import { Settings } from '../engine/settings.ts';
import { Startup } from '../engine/startup.ts';
import { Stores } from '../stores.ts';
import type { BusEvent } from './delivery.ts';
import { eventClassOf } from './event-classes.ts';
import { readRelayPosition, writeRelayPosition } from './relay-position.ts';
import { Subscribers } from './subscribers.ts';

/** A crash repeats the events of at most this time, in ms. */
const SAVE_EVERY = 1_000;
const RETRY_AFTER = 1_000;

/** Undefined if the event is void, unknown or not for every member. */
function toBusEvent(stored: StoredEvent): BusEvent | undefined {
  const event = toRecordedEvent(catalogue, stored);
  if (!event || !maySee(EVERY_MEMBER, catalogue.audienceOf(event))) return undefined;
  // A copy, because the engine's own subscribers share the parsed event.
  const copy: BusEvent = JSON.parse(JSON.stringify(toPublishedEvent(catalogue, event)));
  return Object.assign(new (eventClassOf(event.type))(), copy);
}

@Injectable()
export class EventRelay implements OnModuleInit {
  private readonly stored: Checkpoint | undefined;
  /** The last event that subscribers are done with. Undefined until the relay has begun. */
  private position: number | undefined;
  private savedPosition: number | undefined;
  private following: Following | undefined;
  private delivering: Promise<void> | undefined;
  private saving: NodeJS.Timeout | undefined;
  private readonly stopping = new AbortController();

  constructor(
    private readonly server: AppServer,
    private readonly settings: Settings,
    private readonly stores: Stores,
    private readonly subscribers: Subscribers,
    private readonly startup: Startup,
  ) {
    if (!settings.publishesEvents) this.stopping.abort();
    this.stored = settings.publishesEvents ? readRelayPosition(settings.config.data) : undefined;
  }

  private get isStopped(): boolean {
    return this.stopping.signal.aborted;
  }

  onModuleInit(): void {
    if (this.isStopped) return;
    this.startup.closeOnFailure(() => this.stop());
    const { adapter, fastify } = this.server;
    // A handler may send a command, which needs the routes.
    fastify.addHook('onReady', async () => void this.begin());
    // Nest's first shutdown hook would be too late: the host's modules get it before ours, and close what handlers use.
    const beforeClose = adapter.beforeClose.bind(adapter);
    Object.assign(adapter, { beforeClose: () => this.stop().then(beforeClose) });
  }

  /** Lets the current event finish. The rest arrive at the next start. */
  async stop(): Promise<void> {
    if (this.isStopped) return;
    this.stopping.abort();
    this.following?.close();
    clearInterval(this.saving);
    await this.delivering?.catch(() => undefined);
    this.save();
  }

  async caughtUp(): Promise<void> {
    await this.server.fastify.ready();
    while (!this.isStopped && (this.position ?? -1) < this.stores.log.head().position) await sleep(5);
  }

  private async begin(): Promise<void> {
    const { log } = this.stores;
    // A replica that lags would take old events for new ones, or its stored position for another log's.
    while (!this.isStopped && log.status().state !== 'ok')
      await log.catchUp().then(
        () => sleep(0),
        () => sleep(RETRY_AFTER, undefined, { ref: false }),
      );
    const head = log.head().position;
    // A host's hook that sends a command gets the server ready early, before all handlers are.
    await this.startup.whenHooksAreDone();
    if (this.isStopped) return;
    this.position = this.findStoredPosition() ?? head;
    this.save();
    this.saving = setInterval(() => this.save(), SAVE_EVERY).unref();
    this.following = followWithRetry(
      log,
      this.position,
      (events) => (this.delivering = this.deliver(events)),
      (error) => this.settings.logger.error({ err: error }, 'events cannot be published'),
    );
  }

  private findStoredPosition(): number | undefined {
    const { stored, stores, settings } = this;
    if (!stored || !this.subscribers.exist) return undefined;
    if (stores.log.chainAt(stored.position) === stored.chain) return stored.position;
    settings.logger.warn(
      'the saved position belongs to another log, as after a restore: handlers get the events from now on',
    );
    return undefined;
  }

  private async deliver(events: readonly StoredEvent[]): Promise<void> {
    for (const stored of events) {
      if (this.isStopped) return;
      // After a failure, the whole batch comes again.
      if (stored.position <= (this.position ?? 0)) continue;
      const event = this.subscribers.exist ? toBusEvent(stored) : undefined;
      if (event && !(await this.subscribers.publish(event, this.stopping.signal))) return;
      this.position = stored.position;
    }
  }

  private save(): void {
    const { position, settings } = this;
    if (position === undefined || position === this.savedPosition || !this.subscribers.exist) return;
    try {
      writeRelayPosition(settings.config.data, { position, chain: this.stores.log.chainAt(position) ?? '' });
      this.savedPosition = position;
    } catch (error) {
      settings.logger.warn({ err: error }, 'events may be published again after a restart');
    }
  }
}
