import type { Registered } from '#runtime';
import { offerExpiryProcess } from './lapse.process.ts';
import { mayLeaveInquiry } from './leaving.ts';
import { caseEvents } from '../lot-state/case.events.ts';
import { lotEvents } from '../lot-state/lot.events.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { requestEvents } from '../lot-state/request.events.ts';
import { attemptEvents } from '../enforcement/attempt.events.ts';

export * from './columns.schemas.ts';
export * from './intake.ts';
export * from './lapse.process.ts';
export * from './leaving.ts';
export * from './material.ts';
export * from './permissions.queries.ts';
export * from './recheck-refusal.ts';
export * from './request.ts';
export * from './transfer.ts';

export const lotsRegistry: Registered = {
  events: [lotEvents, requestEvents, attemptEvents, caseEvents],
  views: [materialCustodyView],
  processes: [offerExpiryProcess],
  inquiries: [mayLeaveInquiry],
};
