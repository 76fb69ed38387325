import type { Registered } from '#runtime';
import { defenceLogView } from './defence-log.view.ts';
import { fileUsesView } from './file-uses.view.ts';

export * from '../sabotage/sabotage.queries.ts';
export * from './clearance.ts';
export * from './defence-log.queries.ts';
export * from './defence-log.view.ts';
export * from './figures.queries.ts';
export { isFileGone } from './file-uses.queries.ts';
export { fileUsesView } from './file-uses.view.ts';
export * from './refusal.ts';

export const defenceLogRegistry: Registered = { views: [defenceLogView, fileUsesView] };
