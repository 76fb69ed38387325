import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { caseFilesRegistry } from './index.ts';

@Module(featureModule({ registry: caseFilesRegistry }))
export class CaseFilesModule {}
