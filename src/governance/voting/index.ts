import type { Registered } from '#runtime';
import { availabilityEvents } from './availability.ts';
import { ballotEvents } from './ballot.ts';
import { ballotCountInquiry, talliesAtPositionsInquiry } from './counting.ts';
import { recountInquiry } from './recount.ts';
import { reminderEvents } from './reminder.ts';
import { rollTreeInquiry } from './roll-entry.ts';
import { rollSealInquiry } from './roll-seal.ts';
import { votingProcesses } from './voting.process.ts';

export * from './availability.ts';
export * from './ballot-entry.ts';
export * from './ballot.ts';
export * from './ballots.ts';
export * from './certificate.ts';
export * from './choice.ts';
export * from './counting.ts';
export * from './early-close.queries.ts';
export * from './early-close.ts';
export * from './election.ts';
export * from './extensions.ts';
export * from './on-roll.ts';
export * from './outlook.ts';
export * from './recount.ts';
export * from './reminder.ts';
export * from './result.ts';
export * from './roll-entry.ts';
export * from './roll-seal.ts';
export * from './roll.ts';
export { FRACTION, parseRuleParts, THRESHOLD } from './rule-asked.ts';
export * from './schulze.ts';
export * from './tally-over-time.ts';
export * from './voting.process.ts';
export * from './voting.ts';

export const votingRegistry: Registered = {
  events: [ballotEvents, availabilityEvents, reminderEvents],
  processes: [...votingProcesses],
  inquiries: [ballotCountInquiry, talliesAtPositionsInquiry, recountInquiry, rollSealInquiry, rollTreeInquiry],
};
