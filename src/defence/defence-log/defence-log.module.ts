import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { AttachmentController } from './attachment.controller.ts';
import { DeniedOfferController, RefusedRequestController } from './defence-log.controller.ts';
import { EvidenceDownloads } from './evidence-downloads.service.ts';
import { EvidenceController } from './evidence.controller.ts';
import { defenceLogRegistry } from './index.ts';
import { ProtocolController } from './protocol.controller.ts';
import { RefusalController } from './refusal.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule, EvidenceModule],
    registry: defenceLogRegistry,
    providers: [EvidenceDownloads],
    controllers: [
      AttachmentController,
      EvidenceController,
      RefusedRequestController,
      DeniedOfferController,
      RefusalController,
      ProtocolController,
    ],
  }),
)
export class DefenceLogModule {}
