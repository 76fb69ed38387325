// Registers the network's events, view and inquiry, for worker threads.
import { mayLeaveInquiry } from '#custody/leaving';
import type { Registered } from '#runtime';
import { gateEvents } from './gate.ts';
import { networkView } from './network.view.ts';

export const networkRegistry: Registered = {
  events: [gateEvents],
  views: [networkView],
  processes: [],
  inquiries: [mayLeaveInquiry],
};
