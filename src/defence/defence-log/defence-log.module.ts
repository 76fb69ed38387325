import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/tasks.ts';
import {
  DefenceLogController,
  DeniedOfferController,
  RefusedRequestController,
  SabotageController,
} from './defence-log.controller.ts';
import { EvidenceController } from './evidence.controller.ts';
import { defenceLogRegistry } from './index.ts';
import { RefusalController } from './refusal.controller.ts';
import { DefencePages } from './pages/defence.controller.ts';
import { DeniedOfferPages } from './pages/denied.controller.ts';
import { sabotageTasks } from './pages/tasks.ts';

@Module(
  featureModule({
    registry: defenceLogRegistry,
    controllers: [
      EvidenceController,
      SabotageController,
      RefusedRequestController,
      DeniedOfferController,
      DefenceLogController,
      RefusalController,
    ],
    pages: [DefencePages, DeniedOfferPages],
    providers: [provideTasks(sabotageTasks)],
  }),
)
export class DefenceLogModule {}
