// The application: the service, and the web app above it. `startService` adds the engine.
import { Module } from '@nestjs/common';
import { ServiceModule } from '#service.module.ts';
import { WebModule } from '#web/web.module.ts';

@Module({ imports: [ServiceModule, WebModule] })
export class AppModule {}
