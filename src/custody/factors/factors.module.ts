import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FactorController } from './factor.controller.ts';
import * as handlers from './factor.handlers.ts';
import { factorsRegistry } from './index.ts';
import { factorForm, removalForm } from '#web/pages/custody/factors/factor.forms.tsx';
import { FactorPages } from '#web/pages/custody/factors/factors.controller.ts';

@Module(
  featureModule({
    registry: factorsRegistry,
    handlers: [handlers],
    controllers: [FactorController],
    pages: [FactorPages, factorForm, removalForm],
  }),
)
export class FactorsModule {}
