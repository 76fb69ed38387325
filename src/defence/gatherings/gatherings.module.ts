// The Nest module for gatherings.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import {
  CancelGatheringHandler,
  ChangeGatheringHandler,
  PlanGatheringHandler,
  PostAnnouncementHandler,
  TakeDownAnnouncementHandler,
} from './gathering.handlers.ts';
import { GatheringsController } from './gatherings.controller.ts';
import { gatheringsRegistry } from './gatherings.registry.ts';
import { MaterialReports } from './material.service.ts';

@Global()
@Module({
  ...featureModule({
    ...gatheringsRegistry,
    controllers: [GatheringsController],
    handlers: [
      PlanGatheringHandler,
      ChangeGatheringHandler,
      CancelGatheringHandler,
      PostAnnouncementHandler,
      TakeDownAnnouncementHandler,
    ],
    providers: [MaterialReports],
  }),
  exports: [MaterialReports],
})
export class GatheringsModule {}
