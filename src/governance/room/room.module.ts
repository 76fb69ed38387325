import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { roomRegistry } from './index.ts';
import { RoomController } from './room.controller.ts';
import * as handlers from './room.handlers.ts';

@Module(featureModule({ registry: roomRegistry, handlers: [handlers], controllers: [RoomController] }))
export class RoomModule {}
