import type { Registered } from '#runtime';
import { grandfatheredView } from './grandfathered.view.ts';
import { enactmentReviewProcess, lapseForbiddenProcess } from './grandfathering.process.ts';
import { grandfatheringEvents } from './grandfathering.ts';
import { previewInquiry } from './preview.ts';

export * from './grandfathered.view.ts';
export * from './grandfathering.process.ts';
export * from './grandfathering.ts';
export * from './preview.replay.ts';
export * from './preview.ts';
export * from './stock-review.ts';

export const impactRegistry: Registered = {
  events: [grandfatheringEvents],
  views: [grandfatheredView],
  processes: [enactmentReviewProcess, lapseForbiddenProcess],
  inquiries: [previewInquiry],
};
