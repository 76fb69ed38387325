import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './bringer.handlers.ts';
import { BroughtController } from './brought.controller.ts';
import { broughtRegistry } from './index.ts';
import { bringerForm } from './pages/bringer.form.ts';
import { BroughtPages } from './pages/brought.controller.ts';

@Module(
  featureModule({
    registry: broughtRegistry,
    handlers: [handlers],
    controllers: [BroughtController],
    pages: [BroughtPages, bringerForm],
  }),
)
export class BroughtModule {}
