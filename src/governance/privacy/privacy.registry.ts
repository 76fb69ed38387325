// The events, views, processes and inquiries that sealed votes add to the registry.
import { unsealBallotsProcess } from './privacy.process.ts';
import { trusteeEvents } from './trustee.ts';
import { trusteesView } from './trustees.view.ts';
import { unsealInquiry, unsealingEvents } from './unsealing.ts';

export const sealingEvents = [trusteeEvents, unsealingEvents] as const;
export const sealingViews = [trusteesView] as const;
export const sealingProcesses = [unsealBallotsProcess] as const;
export const sealingInquiries = [unsealInquiry] as const;
