import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { caseFilesRegistry } from './index.ts';
import { CaseFilePages } from './pages/file.controller.ts';
import { VerifyPages } from './pages/verify.controller.ts';

@Module(
  featureModule({
    registry: caseFilesRegistry,
    pages: [CaseFilePages, VerifyPages],
  }),
)
export class CaseFilesModule {}
