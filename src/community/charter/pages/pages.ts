// Pages of the charter and its rules.
import type { FeaturePages } from '#web/feature-pages.ts';
import { CharterPages } from './charter.controller.ts';

export const charterPages: FeaturePages = { routes: [CharterPages] };
