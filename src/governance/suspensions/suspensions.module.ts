import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { suspensionsRegistry } from './index.ts';
import { SuspensionController } from './suspension.controller.ts';
import * as handlers from './suspension.handlers.ts';
import { suspensionForm } from '#web/pages/governance/suspensions/suspension.forms.tsx';

@Module(
  featureModule({
    registry: suspensionsRegistry,
    handlers: [handlers],
    controllers: [SuspensionController],
    pages: [suspensionForm],
  }),
)
export class SuspensionsModule {}
