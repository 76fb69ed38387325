import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { showOfHandsRegistry } from './index.ts';
import { MeetingController } from './show-of-hands.controller.ts';
import * as handlers from './show-of-hands.handlers.ts';

@Module(featureModule({ registry: showOfHandsRegistry, handlers: [handlers], controllers: [MeetingController] }))
export class ShowOfHandsModule {}
