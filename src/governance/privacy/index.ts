import type { Registered } from '#runtime';
import { unsealBallotsProcess } from './privacy.process.ts';
import { trusteeEvents } from './trustee.ts';
import { trusteesView } from './trustees.view.ts';
import { unsealInquiry, unsealingEvents } from './unsealing.ts';

export * from './privacy.ts';
export * from './sealing.ts';
export * from './secrecy.ts';
export * from './trustee.ts';
export * from './trustees.ts';
export * from './trustees.view.ts';
export * from './unsealing.ts';

export const privacyRegistry: Registered = {
  events: [trusteeEvents, unsealingEvents],
  views: [trusteesView],
  processes: [unsealBallotsProcess],
  inquiries: [unsealInquiry],
};
