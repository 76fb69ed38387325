import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { sabotageRegistry } from './index.ts';
import * as handlers from './sabotage.handlers.ts';
import { TellingPages } from './pages/report-sabotage.controller.ts';

@Module(
  featureModule({
    registry: sabotageRegistry,
    handlers: [handlers],
    pages: [TellingPages],
  }),
)
export class SabotageModule {}
