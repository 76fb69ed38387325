import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FoundingController } from './founding.controller.ts';
import * as handlers from './founding.handlers.ts';
import { FoundingPages } from '#web/pages/community/founding/founding.controller.ts';

@Module(featureModule({ handlers: [handlers], controllers: [FoundingController], pages: [FoundingPages] }))
export class FoundingModule {}
