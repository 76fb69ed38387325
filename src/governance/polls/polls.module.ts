import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { pollsRegistry } from './index.ts';
import { PollPages } from '#web/pages/governance/polls/polls.controller.ts';
import { pollTasks } from '#web/pages/governance/polls/tasks.ts';
import * as handlers from './poll.handlers.ts';
import { PollsController } from './polls.controller.ts';

@Module(
  featureModule({
    registry: pollsRegistry,
    handlers: [handlers],
    controllers: [PollsController],
    pages: [PollPages],
    providers: [provideTasks(pollTasks)],
  }),
)
export class PollsModule {}
