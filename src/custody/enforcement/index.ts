import type { Registered } from '#runtime';
import { attemptEvents } from './attempt.events.ts';
import { grandfatheredView } from './grandfathered.view.ts';
import { enactmentReviewProcess, lapseForbiddenProcess } from './grandfathering.process.ts';
import { grandfatheringEvents } from './grandfathering.ts';
import { previewInquiry } from './preview.ts';

export * from './attempt.events.ts';
export * from './grandfathered.view.ts';
export * from './grandfathering.process.ts';
export * from './grandfathering.ts';
export * from './leaving.ts';
export * from './preview.replay.ts';
export * from './preview.ts';
export * from './recheck-refusal.ts';
export * from './requestable-materials.ts';

export const enforcementRegistry: Registered = {
  events: [grandfatheringEvents, attemptEvents],
  views: [grandfatheredView],
  processes: [enactmentReviewProcess, lapseForbiddenProcess],
  inquiries: [previewInquiry],
};
