// The pages for sharing protocols with other communities, and for adopting theirs.
import type { FeaturePages } from '#web/feature-pages.ts';
import { AdoptingPages } from './adopting.controller.ts';
import { SharePages } from './share.controller.ts';

export const adoptionPages: FeaturePages = { routes: [AdoptingPages, SharePages] };
