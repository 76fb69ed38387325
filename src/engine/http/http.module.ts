// The HTTP layer: its own routes, and the services that any controller can inject. Another global module must provide
// the ports, and `RouteSettings`.
import { Global, Module, type NestModule, type OnModuleInit } from '@nestjs/common';
import { APP_GUARD, HttpAdapterHost, ModuleRef, ModulesContainer } from '@nestjs/core';
import { CqrsModule } from '@nestjs/cqrs';
import type { FastifyInstance } from 'fastify';
import { BrowserSessions } from './auth/browser-sessions.ts';
import { AccessGuard } from './auth/guard.ts';
import { HourlyLimits } from './auth/hourly-limits.ts';
import { PendingSignIns } from './auth/pending-sign-ins.ts';
import { CallerStanding } from './auth/standing.ts';
import { Commands } from './commands/commands.ts';
import { OwnAdapter } from './edge.ts';
import { EventsController } from './feed/events.controller.ts';
import { findOptional, installHooks, RouteSettings } from './hooks.ts';
import { openHostScope, type HostScope } from './host-scope.ts';
import { ClockController, ClockDial } from './operations/clock.controller.ts';
import { StatusController } from './operations/status.controller.ts';
import { ViewsController } from './operations/views.controller.ts';
import { ownControllers } from './own-routes.ts';
import { Secrets, ServiceClock } from './ports.ts';
import { provide } from './provide.ts';
import { UploadQueue } from './requests/upload-queue.ts';
import { requireFastify } from './require-fastify.ts';
import { Downloads } from './responses/downloads.ts';

const services = [
  AccessGuard,
  Commands,
  Downloads,
  HourlyLimits,
  UploadQueue,
  provide(BrowserSessions, [Secrets, CallerStanding, ServiceClock], (...parts) => new BrowserSessions(...parts)),
  provide(PendingSignIns, [Secrets], (secrets) => new PendingSignIns(secrets)),
];

@Global()
@Module({
  imports: [CqrsModule.forRoot()],
  controllers: ownControllers([EventsController, StatusController, ViewsController, ClockController]),
  providers: [...services, { provide: APP_GUARD, useExisting: AccessGuard }],
  exports: services,
})
export class HttpModule implements NestModule, OnModuleInit {
  private scope: HostScope | undefined;

  constructor(
    private readonly host: HttpAdapterHost,
    private readonly app: ModuleRef,
    private readonly modules: ModulesContainer,
    private readonly settings: RouteSettings,
  ) {}

  /** This is the only hook that runs after the server is created and before its routes are. */
  async configure(): Promise<void> {
    const { app, settings } = this;
    await requireFastify(this.host, settings.onFailedStart);
    const server = this.host.httpAdapter.getInstance<FastifyInstance>();
    // Nest takes controllers before it has the options, which say whether the clock is simulated.
    if (!findOptional(app, ClockDial))
      for (const { controllers } of this.modules.values()) controllers.delete(ClockController);
    if (this.host.httpAdapter instanceof OwnAdapter) await installHooks(server, app, settings);
    else this.scope = await openHostScope(server, app, settings);
  }

  onModuleInit(): void {
    this.scope?.finish();
  }
}
