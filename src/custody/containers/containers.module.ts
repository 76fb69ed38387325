import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { ContainerController } from './container.controller.ts';
import * as handlers from './container.handlers.ts';
import { containersRegistry } from './index.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: containersRegistry,
    handlers: [handlers],
    controllers: [ContainerController],
  }),
)
export class ContainersModule {}
