// The wording of agendas and minutes.
import type { Outcome } from '#community';
import { message, translatable } from '#messages';
import type { MinutedEvent } from './minutes.ts';

export const paperWordsIn = translatable('papers', {
  agenda: 'Agenda',
  minutes: 'Minutes',
  session: 'Session',
  emergency: 'Emergency session',
  why: 'Why',
  /** A proposal that the reader may not see. */
  unseen: 'A proposal that is not public yet',
  proposal: 'proposal',
  text: 'text',
  position: 'position',
  of: 'of',
  by: 'by',
  begins: 'Begins',
  ends: 'Ends at the latest',
  convened: 'Convened',
  opened: 'Opened',
  closed: 'Closed',
  stillOpen: 'It is still open.',
  presence: 'Present',
  present: message<{ count: number }>(
    '{count, plural, =1 {1 person was present} other {{count} persons were present}}',
  ),
  tellers: 'Tellers',
  noted: 'What came of it',
  handled: 'Handled',
  emptyAgenda: 'Nothing is on it yet.',
  emptyMinutes: 'Nothing was on it.',
  nothing: 'Nothing was decided.',
  outcome: {
    passed: 'passed',
    NoQuorum: 'failed, as too few took part',
    NotApproved: 'not approved',
    Tied: 'tied, so nothing changes',
    Unopened: 'void, as its ballots were not opened in time',
  } satisfies Record<Outcome, string>,
  counts: {
    election: message<{ ballots: number; abstain: number; elected?: string | undefined }>(
      '{ballots} ballots, {abstain} abstentions; elected: {hasElected, select, true {{elected}} other {nothing}}',
    ),
    plain: message<{ yes: number; no: number; abstain: number }>('{yes} yes, {no} no, {abstain} abstentions'),
    hands: message<{ counts: string; present: number }>('by a show of hands: {counts}; {present} present'),
    none: 'nothing was counted',
  },
  /** A phrase for each type of event in the minutes. */
  done: {
    ProposalAdmitted: message('Admitted'),
    ProposalFrozen: message<{ isEmergency: boolean }>(
      '{isEmergency, select, true {Put to the vote of those present} other {Text fixed, vote set}}',
    ),
    ProposalReturned: message<{
      reason: 'TooFewPresent' | 'NotOpenedInTime' | 'NotPassed' | 'NotCounted';
      present?: number | undefined;
      eligible?: number | undefined;
    }>(
      '{reason, select, TooFewPresent {Not voted on: {present} of {eligible} were present, too few} NotOpenedInTime {Not voted on: it was not opened in time} NotCounted {Back in deliberation: no show of hands was counted} other {Back in deliberation}}',
    ),
    VotingExtended: message<{ reason: 'LateSwing' | 'Outage' }>(
      '{reason, select, Outage {The vote goes on, as people could not vote for a time} other {The vote goes on, as it turned shortly before its close}}',
    ),
    ProposalCertified: message<{ outcome: string; counts: string; roll: number }>(
      'Result: {outcome} ({counts}; {roll} on the roll)',
    ),
    ProposalEnacted: message('Enacted'),
    EnactmentFailed: message<{ cause: string }>('Passed, and could not be carried out: {cause}'),
    ProposalSuperseded: message('Passed, and nothing was left to be done'),
    ProposalExpired: message('Given up: it was not enacted in time'),
    ProposalNeedsRebase: message('Passed, and needs another text: what it changes had changed'),
  } satisfies Record<MinutedEvent['type'], unknown>,
});

export type PaperWords = ReturnType<typeof paperWordsIn>;
