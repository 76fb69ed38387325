// The Nest module for the network of places.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { MarkGateHandler } from './gate.handlers.ts';
import { NetworkController } from './network.controller.ts';
import { networkRegistry } from './network.registry.ts';

@Module(featureModule({ ...networkRegistry, controllers: [NetworkController], handlers: [MarkGateHandler] }))
export class NetworkModule {}
