import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DefenceLogController, DeniedOfferController, RefusedRequestController } from './defence-log.controller.ts';
import { EvidenceController } from './evidence.controller.ts';
import { defenceLogRegistry } from './index.ts';
import { RefusalController } from './refusal.controller.ts';
import { DefenceOverviewPages } from './pages/overview.controller.ts';
import { RefusalPages } from './pages/refusals.controller.ts';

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
    pages: [DefenceOverviewPages, RefusalPages],
  }),
)
export class DefenceLogModule {}
