import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import * as handlers from './breach.handlers.ts';
import { BreachController } from './breaches.controller.ts';
import { breachesRegistry } from './index.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: breachesRegistry,
    handlers: [handlers],
    controllers: [BreachController],
  }),
)
export class BreachesModule {}
