import type { Registered } from '#runtime';
import { unsealBallotsProcess } from './privacy.process.ts';
import { trusteeEvents } from './trustee.ts';
import { trusteesView } from './trustees.view.ts';
import { unsealInquiry, unsealingEvents } from './unsealing.ts';

export const privacyRegistry: Registered = {
  events: [trusteeEvents, unsealingEvents],
  views: [trusteesView],
  processes: [unsealBallotsProcess],
  inquiries: [unsealInquiry],
};
