import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { MediaModule } from '#chronicle/media/media.module.ts';
import { storiesRegistry } from './index.ts';
import { StoriesController } from './stories.controller.ts';
import { StoryResolver } from './story-resolver.service.ts';
import * as handlers from './story.handlers.ts';

@Module(
  featureModule({
    imports: [MediaModule],
    registry: storiesRegistry,
    handlers: [handlers],
    controllers: [StoriesController],
    providers: [StoryResolver],
  }),
)
export class StoriesModule {}
