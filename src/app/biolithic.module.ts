// Biolithic as a Nest module: the engine and the service. The web app is a second import.
import {
  ConfigurableModuleBuilder,
  Global,
  Module,
  type DynamicModule,
  type NestModule,
  type Provider,
} from '@nestjs/common';
import { Metrics, provide } from '#engine/http/opening';
import { createProjectionController } from '#engine/http/operations/projection.controller.ts';
import { ownControllers } from '#http';
import { ServiceModule } from '#service.module.ts';
import { Biolithic } from './biolithic.service.ts';
import { CallHandler, ReadHandler, RouteCaller } from './buses/call.handlers.ts';
import { EventRelay } from './buses/event-relay.ts';
import { Subscribers } from './buses/subscribers.ts';
import { AppServer } from './engine/app-server.ts';
import { Engine } from './engine/engine.ts';
import { Gauges } from './engine/gauges.ts';
import { HostListening } from './engine/host-listening.ts';
import { httpProviders } from './engine/http.providers.ts';
import { runtimeProviders } from './engine/runtime.providers.ts';
import { Settings } from './engine/settings.ts';
import { Site } from './engine/site.ts';
import { Startup } from './engine/startup.ts';
import { storeProviders } from './engine/store.providers.ts';
import { toSettings, type BiolithicOptions } from './module-options.ts';

/** Override it to give a test other options. */
export const BIOLITHIC_OPTIONS = 'BIOLITHIC_OPTIONS';

const settingsFromOptions: Provider = { provide: Settings, inject: [BIOLITHIC_OPTIONS], useFactory: toSettings };

/** `forRoot` and `forRootAsync` replace it. */
const missingSettings = provide(Settings, [], () => {
  throw new Error("Import BiolithicModule once, with its options: BiolithicModule.forRoot({ data: './data' })");
});

const { ConfigurableModuleClass } = new ConfigurableModuleBuilder<BiolithicOptions>({
  optionsInjectionToken: BIOLITHIC_OPTIONS,
})
  .setClassMethodName('forRoot')
  .setExtras({}, (module) => ({ ...module, providers: [...(module.providers ?? []), settingsFromOptions] }))
  .build();

const parts = [Metrics, ...storeProviders, ...runtimeProviders, ...httpProviders];

/** Global, because every feature injects the engine's parts. */
@Global()
@Module({
  imports: [ServiceModule],
  providers: [
    missingSettings,
    ...parts,
    Startup,
    AppServer,
    Site,
    Gauges,
    Engine,
    HostListening,
    Subscribers,
    EventRelay,
    RouteCaller,
    CallHandler,
    ReadHandler,
    Biolithic,
  ],
  exports: [...parts, Biolithic],
})
export class BiolithicModule extends ConfigurableModuleClass implements NestModule {
  constructor(private readonly startup: Startup) {
    super();
  }

  /** For the command line, which has checked its options already, and can add projections. */
  static forSettings(settings: Settings): DynamicModule {
    const loaded = (settings.projections ?? []).flatMap(({ file }) => (file instanceof Error ? [] : [file]));
    return {
      module: BiolithicModule,
      controllers: ownControllers(loaded.map(createProjectionController)),
      providers: [{ provide: Settings, useValue: settings }],
    };
  }

  /** Nest calls this before any startup hook. */
  configure(): void {
    this.startup.watchHooks();
  }
}
