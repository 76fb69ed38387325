// The Nest module for containers.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ContainerController } from './container.controller.ts';
import { AcceptContainerHandler, containerBindings } from './container.handlers.ts';
import { containersRegistry } from './containers.registry.ts';

@Module(
  featureModule({
    ...containersRegistry,
    controllers: [ContainerController],
    handlers: [AcceptContainerHandler],
    bindings: containerBindings,
  }),
)
export class ContainersModule {}
