import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { caseFilesRegistry } from './index.ts';
import { CaseFileController } from './pages/file.controller.ts';
import { VerifyPages } from './pages/verify.controller.ts';
import { CaseFileWriter } from './pages/writer.service.ts';

@Module(
  featureModule({
    registry: caseFilesRegistry,
    controllers: [CaseFileController],
    pages: [VerifyPages],
    providers: [CaseFileWriter],
  }),
)
export class CaseFilesModule {}
