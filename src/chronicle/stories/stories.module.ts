// The Nest module for stories.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { StoriesController } from './stories.controller.ts';
import { storiesRegistry } from './stories.registry.ts';
import { StoryResolver } from './story-resolver.service.ts';
import * as handlers from './story.handlers.ts';

@Global()
@Module({
  ...featureModule({
    ...storiesRegistry,
    controllers: [StoriesController],
    handlers: Object.values(handlers),
    providers: [StoryResolver],
  }),
  exports: [StoryResolver],
})
export class StoriesModule {}
