// Publishes an event to a host's handlers and sagas, and tracks what they do with it. Nest's `EventBus` waits for
// nothing, and has no hook for that, so their methods are wrapped.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { CommandBus, EventBus } from '@nestjs/cqrs';
import { defer, retry, Subject, type Observable } from 'rxjs';
import { HttpModule } from '#engine/http/http.module.ts';
import { Settings } from '../engine/settings.ts';
import { Delivery, hostLogger, type BusEvent } from './delivery.ts';

/** The metadata keys of `@EventsHandler` and `@Saga`, which @nestjs/cqrs does not export. */
const EVENTS_HANDLER = '__eventsHandler__';
const SAGAS = '__saga__';

type Saga = (events: EventBus) => Observable<unknown>;

@Injectable()
export class Subscribers implements OnModuleInit {
  private readonly beforeEvent = new Subject<void>();
  private bus: EventBus | undefined;
  /** Set while an event is being published, which is synchronous. */
  private current: Delivery | undefined;

  constructor(
    private readonly modules: ModulesContainer,
    private readonly settings: Settings,
  ) {}

  /** A saga that waits to start again counts too. */
  get exist(): boolean {
    return this.bus?.subject$.observed === true || this.beforeEvent.observed;
  }

  /** @nestjs/cqrs subscribes them later, at bootstrap. */
  onModuleInit(): void {
    if (!this.settings.publishesEvents) return;
    const { eventBus, commandBus } = this.findBuses();
    this.bus = eventBus;
    const execute = commandBus.execute.bind(commandBus);
    commandBus.execute = (...args: [object]) => this.watch(args[0].constructor.name, () => execute(...args));
    const providers = [...this.modules.values()].flatMap((module) => [...module.providers.values()]);
    for (const instance of new Set(providers.map((one) => one.instance))) {
      const type: unknown = Object(instance).constructor;
      if (typeof type !== 'function') continue;
      if (Reflect.hasMetadata(EVENTS_HANDLER, type)) this.watchHandler(type.name, Object(instance));
      for (const name of Reflect.getMetadata(SAGAS, type) ?? []) this.keepAlive(Object(instance), name);
    }
  }

  /**
   * Resolves when the handlers, and the commands that sagas have sent, are done or have failed.
   * @returns false if the event must come again at the next start
   */
  publish(event: BusEvent, stopping: AbortSignal): Promise<boolean> {
    const delivery = new Delivery(event, stopping);
    this.beforeEvent.next();
    this.current = delivery;
    try {
      // A host's own publisher may be asynchronous.
      const published = this.bus?.publish(event);
      if (published) void delivery.run('The publisher', () => published);
    } finally {
      this.current = undefined;
    }
    return delivery.finish();
  }

  /** A host that imports `CqrsModule` itself has buses of its own, and listens on those. Either has every handler. */
  private findBuses(): { eventBus: EventBus; commandBus: CommandBus } {
    const modules = [...this.modules.values()];
    const ours = modules.find(({ metatype }) => metatype === HttpModule)?.imports;
    const [chosen] = modules
      .filter((module) => module.hasProvider(EventBus))
      .toSorted((a, b) => Number(ours?.has(a)) - Number(ours?.has(b)));
    if (!chosen) throw new Error('no module provides the EventBus');
    return {
      eventBus: chosen.getProviderByKey<EventBus>(EventBus).instance,
      commandBus: chosen.getProviderByKey<CommandBus>(CommandBus).instance,
    };
  }

  private watchHandler(name: string, handler: { handle(event: unknown): unknown }): void {
    const handle = handler.handle.bind(handler);
    handler.handle = (event) => this.watch(name, () => handle(event));
  }

  /** A saga's stream ends with its first error, and it would miss every later event. So it starts again with the next. */
  private keepAlive(sagas: Record<string, Saga>, name: string): void {
    const saga = sagas[name]?.bind(sagas);
    const restart = (error: unknown): Observable<void> => {
      this.current?.report(`The saga ${name}`, error);
      hostLogger.error(`The saga ${name} has thrown, and starts again.`, Object(error).stack);
      return this.beforeEvent;
    };
    if (saga) sagas[name] = (events) => defer(() => saga(events)).pipe(retry({ delay: restart }));
  }

  /** If the event that is being published has caused this call, the next one waits for it. */
  private watch<T>(name: string, call: () => T): T | Promise<Awaited<T>> {
    const { current } = this;
    if (!current) return call();
    // Nested calls are not tracked.
    this.current = undefined;
    try {
      return current.run(name, call);
    } finally {
      this.current = current;
    }
  }
}
