import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './gate.handlers.ts';
import { networkRegistry } from './index.ts';
import { NetworkController } from './network.controller.ts';

@Module(featureModule({ registry: networkRegistry, handlers: [handlers], controllers: [NetworkController] }))
export class NetworkModule {}
