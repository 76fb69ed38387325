import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DefenceLogController, DeniedOfferController, RefusedRequestController } from './defence-log.controller.ts';
import { EvidenceController } from './evidence.controller.ts';
import { defenceLogRegistry } from './index.ts';
import { RefusalController } from './refusal.controller.ts';
import { DefencePages } from './pages/defence.controller.ts';
import { DeniedOfferPages } from './pages/denied.controller.ts';

@Module(
  featureModule({
    registry: defenceLogRegistry,
    controllers: [
      EvidenceController,
      RefusedRequestController,
      DeniedOfferController,
      DefenceLogController,
      RefusalController,
    ],
    pages: [DefencePages, DeniedOfferPages],
  }),
)
export class DefenceLogModule {}
