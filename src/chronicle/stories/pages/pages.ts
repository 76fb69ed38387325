// The pages for stories, drafts, and the totals that stories quote.
import type { FeaturePages } from '#web/feature-pages.ts';
import { StoryPages } from './stories.controller.ts';
import { storyForms } from './story.forms.ts';
import { StoryWritingPages } from './writing.controller.ts';

export const storiesPages: FeaturePages = { routes: [StoryPages, StoryWritingPages, ...storyForms] };
