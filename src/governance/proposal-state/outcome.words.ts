// How a vote ended, in minutes and calendars.
import type { Outcome } from '#community';
import { translatable } from '#messages';

export const outcomeWordsIn = translatable('papers.outcome', {
  passed: 'passed',
  NoQuorum: 'failed, as too few took part',
  Uncounted: 'failed, as too few of the ballots could be counted',
  NotApproved: 'not approved',
  Tied: 'tied, so nothing changes',
  Unopened: 'void, as its ballots were not opened in time',
  NoMajorityOfAll: 'not carried, as it lacked the majority of all members',
  annulled: 'annulled after a dispute',
} satisfies Record<Outcome | 'Uncounted' | 'annulled', string>);
