import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FactorController } from './factor.controller.ts';
import * as handlers from './factor.handlers.ts';
import { factorsRegistry } from './index.ts';

@Module(featureModule({ registry: factorsRegistry, handlers: [handlers], controllers: [FactorController] }))
export class FactorsModule {}
