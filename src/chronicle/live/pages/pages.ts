// Live pages of gatherings and incidents.
import type { FeaturePages } from '#web/feature-pages.ts';
import { LivePages } from './live.controller.ts';
import { liveForms } from './live.forms.ts';

export const livePages: FeaturePages = { routes: [LivePages, ...liveForms] };
