import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { LotsModule } from '../lots/lots.module.ts';
import { ContainerController } from './container.controller.ts';
import * as handlers from './container.handlers.ts';
import { containersRegistry } from './index.ts';
import { ContainerPages } from '#web/pages/custody/containers/container.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule, LotsModule],
    registry: containersRegistry,
    handlers: [handlers],
    controllers: [ContainerController],
    pages: [ContainerPages],
  }),
)
export class ContainersModule {}
