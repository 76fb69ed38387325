// Registers the events and the view of stories, for worker threads.
import type { Registered } from '#runtime';
import { storiesView } from './stories.view.ts';
import { storyEvents } from './story.events.ts';

export const storiesRegistry: Registered = {
  events: [storyEvents],
  views: [storiesView],
  processes: [],
  inquiries: [],
};
