// How a vote ended, in minutes and calendars.
import type { Outcome } from '#community';
import { translatable } from '#messages';

export const outcomeWordsIn = translatable('papers.outcome', {
  passed: 'passed',
  NoQuorum: 'failed, as too few took part',
  NotApproved: 'not approved',
  Tied: 'tied, so nothing changes',
  Unopened: 'void, as its ballots were not opened in time',
  NoMajorityOfAll: 'not carried, as it lacked the majority of all members',
} satisfies Record<Outcome, string>);
