import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FoundingController } from './founding.controller.ts';
import * as handlers from './founding.handlers.ts';

@Module(featureModule({ handlers: [handlers], controllers: [FoundingController] }))
export class FoundingModule {}
