import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './evidence.handlers.ts';
import { EvidenceFiles } from './evidence.service.ts';
import { evidenceRegistry } from './index.ts';

@Module(featureModule({ registry: evidenceRegistry, handlers: [handlers], providers: [EvidenceFiles] }))
export class EvidenceModule {}
