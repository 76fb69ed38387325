// The Nest module for sabotage reports, evidence and the defence log.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import {
  DefenceLogController,
  DeniedOfferController,
  RefusedRequestController,
  SabotageController,
} from './defence-log.controller.ts';
import { EvidenceController } from './evidence.controller.ts';
import { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import { AddSabotageEvidenceHandler, defenceBindings } from '../sabotage/sabotage.handlers.ts';
import { defenceLogView } from './defence-log.view.ts';
import { RefusalController } from './refusal.controller.ts';

@Global()
@Module({
  ...featureModule({
    providers: [EvidenceFiles],
    controllers: [
      EvidenceController,
      SabotageController,
      RefusedRequestController,
      DeniedOfferController,
      DefenceLogController,
      RefusalController,
    ],
    handlers: [AddSabotageEvidenceHandler],
    bindings: defenceBindings,
    views: [defenceLogView],
  }),
  exports: [EvidenceFiles],
})
export class DefenceModule {}
