// Pages that found a community.
import type { FeaturePages } from '#web/feature-pages.ts';
import { FoundingPages } from './founding.controller.ts';

export const foundingPages: FeaturePages = { routes: [FoundingPages] };
