// The wording of agendas and minutes.
import { message, translatable } from '#messages';
import { outcomeWordsIn } from '../proposal-state/outcome.words.ts';
import type { MinutedEvent } from './minutes/minutes.inquiry.ts';

export const paperWordsIn = translatable('papers', {
  agenda: 'Agenda',
  minutes: 'Minutes',
  session: 'Meeting',
  emergency: 'Emergency meeting',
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
  present: message<{ count: number }>('{count, plural, =1 {1 person was present} other {{count} people were present}}'),
  tellers: 'Tellers',
  noted: 'Outcome',
  agreed: 'Agreed',
  notEnforced: 'Agreements are on record, but Biolithic enforces nothing by them.',
  due: message<{ day: string }>('by {day}'),
  held: 'Held',
  entered: 'Entered afterwards',
  unapproved: 'These minutes are not approved yet.',
  approved: message<{ title: string; day: string; name: string | undefined }>(
    'Approved at “{title}” on {day}{hasName, select, true {, confirmed by {name}} other {}}.',
  ),
  handled: 'Handled',
  emptyAgenda: 'Nothing is on the agenda yet.',
  emptyMinutes: 'Nothing was on the agenda.',
  nothing: 'Nothing was decided.',
  /** Shared with the calendar, and translated like the other texts here. */
  outcome: outcomeWordsIn('en'),
  counts: {
    election: message<{ ballots: number; abstain: number; elected?: string | undefined }>(
      '{ballots} ballots, {abstain} abstentions; elected: {hasElected, select, true {{elected}} other {nothing}}',
    ),
    plain: message<{ yes: number; no: number; abstain: number }>('{yes} yes, {no} no, {abstain} abstentions'),
    hands: message<{ counts: string; present: number }>('by a show of hands: {counts}; {present} present'),
    none: 'nothing was counted',
  },
  partlyEnacted: 'Passed, and partly carried out',
  /** A phrase for each type of event in the minutes. */
  done: {
    ProposalAdmitted: message('Admitted'),
    ProposalFrozen: message<{ isEmergency: boolean }>(
      '{isEmergency, select, true {Put to the vote of those present} other {Vote called}}',
    ),
    ProposalReturned: message<{
      reason: 'TooFewPresent' | 'NotOpenedInTime' | 'NotPassed' | 'NotCounted';
      present?: number | undefined;
      eligible?: number | undefined;
    }>(
      '{reason, select, TooFewPresent {Not voted on: only {present} of {eligible} were present} NotOpenedInTime {Not voted on: it was not opened in time} NotCounted {Back in discussion: no show of hands was counted} other {Back in discussion}}',
    ),
    VotingExtended: message<{ reason: 'LateSwing' | 'Outage' }>(
      '{reason, select, Outage {Vote extended, because people could not vote for a while} other {Vote extended, because the result changed shortly before the deadline}}',
    ),
    ProposalCertified: message<{ outcome: string; counts: string; roll: number }>(
      'Result: {outcome} ({counts}; {roll} on the roll)',
    ),
    ProposalEnacted: message('Enacted'),
    EnactmentFailed: message<{ cause: string }>('Passed, but could not be carried out: {cause}'),
    ProposalSuperseded: message('Passed, but another decision had already settled it'),
    ProposalExpired: message('Expired: it did not take effect in time'),
    ProposalNeedsRebase: message('Passed, but must be rewritten: another decision overtook it'),
  } satisfies Record<MinutedEvent['type'], unknown>,
});

export type PaperWords = ReturnType<typeof paperWordsIn>;
