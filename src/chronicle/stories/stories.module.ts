import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideFinder } from '#web/finder.ts';
import { MediaModule } from '#chronicle/media/media.module.ts';
import { provideTasks } from '#web/provide-tasks.ts';
import { storiesRegistry } from './index.ts';
import { StoriesController } from './stories.controller.ts';
import { StoryResolver } from './story-resolver.service.ts';
import * as handlers from './story.handlers.ts';
import { finder } from '#web/pages/chronicle/stories/finder.ts';
import { StoryPages } from '#web/pages/chronicle/stories/stories.controller.ts';
import { storyForms } from '#web/pages/chronicle/stories/story.forms.ts';
import { StoryWritingPages } from '#web/pages/chronicle/stories/writing.controller.ts';
import { withdrawnPictureTasks } from '#web/pages/chronicle/stories/tasks.ts';

@Module(
  featureModule({
    imports: [MediaModule],
    registry: storiesRegistry,
    handlers: [handlers],
    controllers: [StoriesController],
    pages: [StoryPages, StoryWritingPages, ...storyForms],
    providers: [provideFinder(finder), provideTasks(withdrawnPictureTasks), StoryResolver],
  }),
)
export class StoriesModule {}
