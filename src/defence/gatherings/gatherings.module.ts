import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './gathering.handlers.ts';
import { GatheringsController } from './gatherings.controller.ts';
import { gatheringsRegistry } from './index.ts';
import { MaterialReports } from './material.service.ts';

@Module(
  featureModule({
    registry: gatheringsRegistry,
    handlers: [handlers],
    controllers: [GatheringsController],
    providers: [MaterialReports],
  }),
)
export class GatheringsModule {}
