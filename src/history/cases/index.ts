import type { Registered } from '#runtime';
import { caseEvents } from './case.events.ts';
import { caseDeadlineProcess, caseDrawProcess } from './case.process.ts';
import { casesView } from './cases.view.ts';

export * from './case.events.ts';
export * from './case.ts';
export * from './cases.queries.ts';
export * from './cases.view.ts';
export { type NamedSubject } from './matter.ts';
export { findPartySpokenFor, findStanding, listSpeakersForParty, stakesInHandover, type Stakes } from './sides.ts';

export const casesRegistry: Registered = {
  events: [caseEvents],
  views: [casesView],
  processes: [caseDrawProcess, caseDeadlineProcess],
};
