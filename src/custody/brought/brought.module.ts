import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import * as handlers from './bringer.handlers.ts';
import { BroughtController } from './brought.controller.ts';
import { broughtRegistry } from './index.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: broughtRegistry,
    handlers: [handlers],
    controllers: [BroughtController],
  }),
)
export class BroughtModule {}
