import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { caseFilesRegistry } from './index.ts';
import { CaseFileController } from './pages/file.controller.ts';
import { VerifyPages } from './pages/verify.controller.ts';
import { CaseFileWriter } from './pages/writer.service.ts';

@Module(
  featureModule({
    imports: [EvidenceModule],
    registry: caseFilesRegistry,
    controllers: [CaseFileController],
    pages: [VerifyPages],
    providers: [CaseFileWriter],
  }),
)
export class CaseFilesModule {}
