// The Nest module for live pages.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LiveController } from './live.controller.ts';
import {
  ChangeLivePageHandler,
  EndLivePageHandler,
  OpenLivePageHandler,
  PostLiveLineHandler,
  TakeDownLiveLineHandler,
} from './live.handlers.ts';
import { liveRegistry } from './live.registry.ts';
import { LiveReports } from './live.service.ts';

@Global()
@Module({
  ...featureModule({
    ...liveRegistry,
    controllers: [LiveController],
    handlers: [
      OpenLivePageHandler,
      ChangeLivePageHandler,
      EndLivePageHandler,
      PostLiveLineHandler,
      TakeDownLiveLineHandler,
    ],
    providers: [LiveReports],
  }),
  exports: [LiveReports],
})
export class LiveModule {}
