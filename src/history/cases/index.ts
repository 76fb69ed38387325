import type { Registered } from '#runtime';
import { caseDeadlineProcess, caseDrawProcess } from './case.process.ts';
import { casesView } from './cases.view.ts';

export * from './case.ts';
export * from './cases.queries.ts';
export * from './cases.view.ts';
export { type NamedSubject } from './matter.ts';
export { findPartySpokenFor, findStanding, listSpeakersForParty, stakesInHandover, type Stakes } from './sides.ts';

export const casesRegistry: Registered = {
  views: [casesView],
  processes: [caseDrawProcess, caseDeadlineProcess],
};
