import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { SiphoningModule } from '#defence/siphoning/siphoning.module.ts';
import { Statements } from '../sabotage/statements.service.ts';
import { DefenceLogController, DeniedOfferController, RefusedRequestController } from './defence-log.controller.ts';
import { EvidenceController } from './evidence.controller.ts';
import { defenceLogRegistry } from './index.ts';
import { RefusalController } from './refusal.controller.ts';
import { DefenceOverviewPages } from '#web/pages/defence/defence-log/overview.controller.ts';
import { RefusalPages } from '#web/pages/defence/defence-log/refusals.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule, EvidenceModule, SiphoningModule],
    registry: defenceLogRegistry,
    controllers: [
      EvidenceController,
      RefusedRequestController,
      DeniedOfferController,
      DefenceLogController,
      RefusalController,
    ],
    pages: [DefenceOverviewPages, RefusalPages],
    providers: [Statements],
  }),
)
export class DefenceLogModule {}
