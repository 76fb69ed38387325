import type { Registered } from '#runtime';
import { delegateLoadsInquiry } from './delegates.ts';
import { delegationEvents } from './delegation.ts';
import { delegationsView } from './delegation.view.ts';

export * from './chains.ts';
export * from './delegates.ts';
export * from './delegation.queries.ts';
export * from './delegation.ts';
export * from './delegation.view.ts';
export * from './interim-tally.ts';
export * from './loads.ts';

export const delegationRegistry: Registered = {
  events: [delegationEvents],
  views: [delegationsView],
  inquiries: [delegateLoadsInquiry],
};
