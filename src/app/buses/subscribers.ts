// Publishes one event to a host's handlers and sagas, and waits for what they do with it. Nest's `EventBus` waits for
// nothing, and has no hook for that, so their methods are wrapped.
import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { CommandBus, EventBus } from '@nestjs/cqrs';
import { defer, retry, Subject, type Observable } from 'rxjs';
import { HttpModule } from '#engine/http/http.module.ts';
import { errorMessageOf } from '#kernel';
import { Settings } from '../engine/settings.ts';

/** The metadata keys of `@EventsHandler` and `@Saga`, which @nestjs/cqrs does not export. */
const EVENTS_HANDLER = '__eventsHandler__';
const SAGAS = '__saga__';

/** How long the next event waits for a handler, in ms. */
const MAX_WAIT = 30_000;

export interface BusEvent {
  readonly position: number;
}

type Saga = (events: EventBus) => Observable<unknown>;

@Injectable()
export class Subscribers implements OnModuleInit {
  private readonly logger = new Logger('Biolithic');
  private readonly beforeEvent = new Subject<void>();
  private bus: EventBus | undefined;
  private latest: BusEvent | undefined;
  /** Set while an event is being published, which is synchronous. */
  private work: Promise<unknown>[] | undefined;

  constructor(
    private readonly modules: ModulesContainer,
    private readonly settings: Settings,
  ) {}

  /** A saga that waits to start again counts too. */
  get areAny(): boolean {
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

  /** Resolves when the handlers, and the commands that sagas have sent, are done or have failed. */
  async publish(event: BusEvent): Promise<void> {
    const work: Promise<unknown>[] = [];
    this.beforeEvent.next();
    this.latest = event;
    this.work = work;
    try {
      // A host's own publisher may be asynchronous.
      const published = this.bus?.publish(event);
      if (published) this.watch('The publisher', () => published);
    } finally {
      this.work = undefined;
    }
    if (work.length > 0) await this.waitFor(work, event);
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
      this.report(`The saga ${name}`, this.latest, error);
      return this.beforeEvent;
    };
    if (saga) sagas[name] = (events) => defer(() => saga(events)).pipe(retry({ delay: restart }));
  }

  /** If the event that is being published has caused this call, the next one waits for it. */
  private watch<T>(name: string, call: () => T): T {
    const { work, latest } = this;
    if (!work) return call();
    // What the call does in turn is its own affair.
    this.work = undefined;
    try {
      const result = call();
      work.push(Promise.resolve(result).catch((error: unknown) => this.report(name, latest, error)));
      return result;
    } catch (error) {
      this.report(name, latest, error);
      throw error;
    } finally {
      this.work = work;
    }
  }

  private async waitFor(work: readonly Promise<unknown>[], event: BusEvent): Promise<void> {
    const { promise: isLate, resolve } = Promise.withResolvers<true>();
    const timer = setTimeout(resolve, MAX_WAIT, true);
    if ((await Promise.race([Promise.all(work), isLate])) === true)
      this.logger.warn(
        `A handler of ${describe(event)} has not finished in ${MAX_WAIT / 1000} s. The next event goes ahead.`,
      );
    clearTimeout(timer);
  }

  /** Nest logs the error too, with its stack, but does not say which event caused it. */
  private report(name: string, event: BusEvent | undefined, error: unknown): void {
    this.logger.error(`${name} has failed${event ? ` on ${describe(event)}` : ''}: ${errorMessageOf(error)}`);
  }
}

const describe = (event: BusEvent): string => `${event.constructor.name} at position ${event.position}`;
