// The pages for gatherings and their programmes.
import type { FeaturePages } from '#web/feature-pages.ts';
import { gatheringForms } from './gathering.forms.ts';
import { GatheringPages } from './gatherings.controller.ts';

export const gatheringsPages: FeaturePages = { routes: [GatheringPages, ...gatheringForms] };
