import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { caseFilesRegistry } from './index.ts';
import { CaseFileController } from '#web/pages/history/case-files/file.controller.ts';
import { VerifyPages } from '#web/pages/history/case-files/verify.controller.ts';
import { CaseFileWriter } from '#web/pages/history/case-files/writer.service.ts';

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
