// The chronicle area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { AdoptingPages } from './adoption/adopting.controller.ts';
import { SharePages } from './adoption/share.controller.ts';
import { DashboardPages } from './dashboards/dashboard.controller.ts';
import { StockChangesPages } from './dashboards/stock-changes.controller.ts';
import { EmbedPages } from './displays/embeds.controller.ts';
import { DocumentaryPages } from './documentaries/documentaries.controller.ts';
import { Documentaries } from './documentaries/documentaries.service.ts';
import { documentaryForms } from './documentaries/documentary.forms.tsx';
import { DocumentaryDownloadController } from './documentaries/download.controller.ts';
import { LivePages } from './live/live.controller.ts';
import { liveForms } from './live/live.forms.ts';
import { MediaPages } from './media/media.controller.ts';
import { MediumForms } from './media/medium-forms.ts';
import { describeForm } from './media/medium.forms.ts';
import { NeighbourPages, removingForm } from './neighbours/neighbours.controller.ts';
import { StoryPages } from './stories/stories.controller.ts';
import { storyForms } from './stories/story.forms.ts';
import { StoryWritingPages } from './stories/writing.controller.ts';

export const chroniclePages = {
  controllers: [
    AdoptingPages,
    SharePages,
    DashboardPages,
    StockChangesPages,
    EmbedPages,
    DocumentaryPages,
    DocumentaryDownloadController,
    ...documentaryForms,
    LivePages,
    ...liveForms,
    MediaPages,
    describeForm,
    NeighbourPages,
    removingForm,
    StoryPages,
    StoryWritingPages,
    ...storyForms,
  ],
  providers: [Documentaries, MediumForms],
};
