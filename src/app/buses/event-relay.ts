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
import { Stores } from '../stores.ts';
import { eventClassOf } from './event-classes.ts';
import { readRelayPosition, writeRelayPosition } from './relay-position.ts';
import { Subscribers, type BusEvent } from './subscribers.ts';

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
  private isStopped: boolean;

  constructor(
    private readonly server: AppServer,
    private readonly settings: Settings,
    private readonly stores: Stores,
    private readonly subscribers: Subscribers,
  ) {
    this.isStopped = !settings.publishesEvents;
    this.stored = settings.publishesEvents ? readRelayPosition(settings.config.data) : undefined;
  }

  onModuleInit(): void {
    if (this.isStopped) return;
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
    this.isStopped = true;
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
    if (this.isStopped) return;
    this.position = this.findStart();
    this.save();
    this.saving = setInterval(() => this.save(), SAVE_EVERY).unref();
    this.following = followWithRetry(
      log,
      this.position,
      (events) => (this.delivering = this.deliver(events)),
      (error) => this.settings.logger.error({ err: error }, 'events cannot be published'),
    );
  }

  private findStart(): number {
    const { stored, stores } = this;
    if (!stored || !this.subscribers.areAny) return stores.log.head().position;
    if (stores.log.chainAt(stored.position) === stored.chain) return stored.position;
    this.settings.logger.warn(
      'handlers were following another log, as before a restore: they get the events from now on',
    );
    return stores.log.head().position;
  }

  private async deliver(events: readonly StoredEvent[]): Promise<void> {
    for (const stored of events) {
      if (this.isStopped) return;
      // After a failure, the whole batch comes again.
      if (stored.position <= (this.position ?? 0)) continue;
      const event = this.subscribers.areAny ? toBusEvent(stored) : undefined;
      if (event) await this.subscribers.publish(event);
      this.position = stored.position;
    }
  }

  private save(): void {
    const { position, settings } = this;
    if (position === undefined || position === this.savedPosition || !this.subscribers.areAny) return;
    try {
      writeRelayPosition(settings.config.data, { position, chain: this.stores.log.chainAt(position) ?? '' });
      this.savedPosition = position;
    } catch (error) {
      settings.logger.warn({ err: error }, 'events may be published again after a restart');
    }
  }
}
