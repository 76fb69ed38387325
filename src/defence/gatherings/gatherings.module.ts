import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './gathering.handlers.ts';
import { GatheringsController } from './gatherings.controller.ts';
import { gatheringsRegistry } from './index.ts';
import { MaterialReports } from './material.service.ts';
import { gatheringForms } from '#web/pages/defence/gatherings/gathering.forms.ts';
import { GatheringPages } from '#web/pages/defence/gatherings/gatherings.controller.ts';

@Module(
  featureModule({
    registry: gatheringsRegistry,
    handlers: [handlers],
    controllers: [GatheringsController],
    pages: [GatheringPages, ...gatheringForms],
    providers: [MaterialReports],
  }),
)
export class GatheringsModule {}
