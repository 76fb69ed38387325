import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { pollsRegistry } from './index.ts';
import * as handlers from './poll.handlers.ts';
import { PollsController } from './polls.controller.ts';

@Module(featureModule({ registry: pollsRegistry, handlers: [handlers], controllers: [PollsController] }))
export class PollsModule {}
