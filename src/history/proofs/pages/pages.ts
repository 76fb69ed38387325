// The page about the community's key and checkpoint.
import type { FeaturePages } from '#web/feature-pages.ts';
import { KeyPages } from './key.controller.ts';

export const proofsPages: FeaturePages = { routes: [KeyPages] };
