import type { Registered } from '#runtime';
import { communityView } from './community.view.ts';

export * from './community.queries.ts';
export * from './community.view.ts';
export * from './listing.ts';
export * from './rejections.ts';
export * from './row-schema.ts';
export * from './viewer.ts';
export * from './visible-page.ts';

export const directoryRegistry: Registered = { views: [communityView] };
