import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { caseFilesRegistry } from './index.ts';
import { CaseFilePages } from './pages/file.controller.ts';
import { VerifyPages } from './pages/verify.controller.ts';
import { CaseFileWriter } from './pages/writer.service.ts';

@Module(
  featureModule({
    registry: caseFilesRegistry,
    pages: [CaseFilePages, VerifyPages],
    providers: [CaseFileWriter],
  }),
)
export class CaseFilesModule {}
