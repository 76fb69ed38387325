import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideFinder } from '#web/search/finder.ts';
import { provideTasks } from '#web/tasks.ts';
import { pollsRegistry } from './index.ts';
import { finder } from './pages/finder.ts';
import { PollPages } from './pages/polls.controller.ts';
import { pollTasks } from './pages/tasks.ts';
import * as handlers from './poll.handlers.ts';
import { PollsController } from './polls.controller.ts';

@Module(
  featureModule({
    registry: pollsRegistry,
    handlers: [handlers],
    controllers: [PollsController],
    pages: [PollPages],
    providers: [provideFinder(finder), provideTasks(pollTasks)],
  }),
)
export class PollsModule {}
