// The wiring for packing lots.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { ContainerController } from './container.controller.ts';
import { containerHandlings } from './container.handlings.ts';
import { containersRegistry } from './containers.registry.ts';

@Module(domainRoom({ ...containersRegistry, controllers: [ContainerController], handlings: containerHandlings }))
export class ContainersModule {}
