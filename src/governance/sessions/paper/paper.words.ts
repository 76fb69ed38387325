// The wording of agendas and minutes.
import { message, translatable } from '#messages';
import { outcomeWordsIn } from '../../proposal-state/outcome.words.ts';
import type { ReturnReason } from '../../proposal-state/proposal.events.ts';
import type { MinutedEvent } from '../minutes/votes.ts';

export const paperWordsIn = translatable('papers', {
  minutes: 'Minutes',
  session: 'Meeting',
  emergency: 'Emergency meeting',
  why: 'Why',
  /** A proposal that the reader may not see. */
  unseen: 'A proposal that is not public',
  forMembers: 'A proposal about a person, which only members can read',
  proposal: 'proposal',
  text: 'text',
  position: 'position',
  of: 'of',
  by: 'by',
  begins: 'Begins',
  ends: 'Ends at the latest',
  convened: 'Convened',
  held: 'Held',
  member: 'a member',
  lasted: message<{ start: string; end: string }>('{start} to {end}'),
  parts: {
    course: 'The meeting',
    present: 'Present',
    last: 'The last minutes',
    agenda: 'Agenda',
    besides: 'Also decided during the meeting',
    approval: 'Approval',
    corrections: 'Corrected during the meeting',
    objections: 'Objections',
    since: 'Since then',
    annex: 'Texts and counts',
  },
  course: {
    called: message<{ isEmergency: boolean; when: string; name: string | undefined; begins: string }>(
      'Called{isEmergency, select, true { as an emergency meeting} other {}} on {when}{hasName, select, true { by {name}} other {}}, for {begins}.',
    ),
    moved: message<{ day: string }>('Its time or place was changed on {day}.'),
    opened: message<{ name: string }>('Opened by {name}.'),
    closed: message<{ name: string }>('Closed by {name}.'),
    entered: message<{ day: string; name: string | undefined }>(
      'Entered afterwards on {day}{hasName, select, true {, by {name}} other {}}.',
    ),
    written: message<{ names: string }>('Minutes taken by {names}.'),
    stillOpen: 'It is still open. These are the minutes so far.',
  },
  present: message<{ count: number; names: string }>(
    '{count, plural, =1 {1 member was} other {{count} members were}} present{hasNames, select, true {: {names}} other {}}.',
  ),
  presentOf: message<{ count: number; members: number; names: string }>(
    '{count, plural, =0 {Nobody is recorded as present} other {{count} of {members, plural, =1 {1 member} other {{members} members}} {count, plural, =1 {was} other {were}} present}}{hasNames, select, true {: {names}} other {}}.',
  ),
  excused: message<{ count: number; names: string }>(
    '{count, plural, =1 {1 member} other {{count} members}} sent apologies{hasNames, select, true {: {names}} other {}}.',
  ),
  proxies: message<{ count: number; names: string }>(
    '{count, plural, =1 {1 absent member} other {{count} absent members}} had named a proxy who was present{hasNames, select, true {: {names}} other {}}.',
  ),
  proxyFor: message<{ name: string; names: string }>('{name} for {names}'),
  council: {
    session: 'Council meeting',
    met: 'This was a meeting of the council.',
    present: message<{ count: number; size: number; names: string }>(
      '{count} of {size, plural, =1 {1 councillor} other {{size} councillors}} {count, plural, =1 {was} other {were}} present{hasNames, select, true {: {names}} other {}}.',
    ),
    guests: message<{ count: number; names: string }>(
      '{count, plural, =1 {1 other member} other {{count} other members}} attended{hasNames, select, true {: {names}} other {}}.',
    ),
    majority: message<{ needed: number; roll: number }>(
      'The council voted. {needed} of its {roll} councillors had to say yes.',
    ),
  },
  table: {
    marks: { yes: 'Yes', no: 'No', abstain: 'Abstained', 'stepped-out': 'Stepped out', absent: 'Absent' },
    vouched: message<{ name: string; names: string }>(
      'The vote was taken at the table, and recorded by {name}. These councillors vouched for it: {names}.',
    ),
    decided: message<{ outcome: 'carried' | 'lost' | 'void'; title: string | undefined }>(
      '{outcome, select, carried {Decided} lost {Rejected} other {Put to the vote}}{hasTitle, select, true { (“{title}”)} other {}}:',
    ),
    result: message<{ day: string; counts: string }>('The council voted on {day}: {counts}.'),
    needed: message<{ needed: number; roll: number }>('{needed} of its {roll} councillors had to say yes.'),
    waits: message<{ name: string | undefined; day: string }>(
      'Not confirmed yet. This vote at the table{hasName, select, true {, recorded by {name},} other {}} counts only if enough councillors confirm their own votes by {day}.',
    ),
    lapsed: message<{ name: string | undefined }>(
      'This vote at the table{hasName, select, true {, recorded by {name},} other {}} was never confirmed, and does not count.',
    ),
    unnamed: 'The vote was taken at the table. Two councillors vouched for its record.',
    confirmed: message<{ name: string | undefined; names: string }>(
      'The vote was taken at the table{hasName, select, true {, and recorded by {name}} other {}}. {hasNames, select, true {These councillors confirmed their own votes: {names}} other {Enough councillors confirmed their own votes}}.',
    ),
    disowned: message<{ name: string }>('<capital>{name}</capital> said: “That was not my vote.”'),
    disownedMark: message<{ mark: string }>('{mark} (disowned)'),
  },
  verdicts: {
    carried: 'Decided:',
    rejected: 'Rejected:',
    undecided: 'Put to the vote:',
    unconfirmed: 'Not confirmed yet:',
    void: 'Does not count:',
  },
  task: 'Task:',
  decision: {
    voted: message<{ day: string; counts: string }>('The members voted on {day}: {counts}.'),
    outcome: message<{ outcome: string }>('Result: {outcome}.'),
    ballots: message<{ ballots: number; abstain: number }>(
      '{ballots, plural, =1 {1 ballot} other {{ballots} ballots}}, {abstain, plural, =1 {1 abstention} other {{abstain} abstentions}}',
    ),
    elected: message<{ winners: string }>(
      '{hasWinners, select, true {Elected: {winners}.} other {Nobody was elected.}}',
    ),
    chosen: message<{ winners: string }>(
      '{hasWinners, select, true {Chosen: {winners}.} other {No option was chosen.}}',
    ),
  },
  renewal: 'This is a renewal: the protocol stays as it is, with a new last day.',
  approvedHere: message<{ title: string; day: string }>('The minutes of “{title}” on {day} were approved.'),
  other: 'Anything else',
  noOutcome: 'No outcome was noted.',
  agreed: 'We agreed:',
  struck: 'Struck out:',
  doer: message<{ name: string }>('responsible: {name}'),
  due: message<{ day: string }>('by {day}'),
  replaces: 'replaces an earlier agreement',
  change: {
    added: message<{ when: string; name: string }>('Added by {name} on {when}.'),
    changed: message<{ when: string; name: string; before: string | undefined; after: string | undefined }>(
      'Changed by {name} on {when}{hasBefore, select, true {{hasAfter, select, true {, from “{before}” to “{after}”.} other {. Before, it read: “{before}”}}} other {.}}',
    ),
    struck: message<{ when: string; name: string; before: string | undefined }>(
      'Struck out by {name} on {when}{hasBefore, select, true {: “{before}”} other {.}}',
    ),
    reworded: message<{ when: string; name: string; before: string | undefined }>(
      'This item was reworded by {name} on {when}.{hasBefore, select, true { Before, it read: “{before}”} other {}}',
    ),
    retitled: message<{ when: string; name: string; before: string | undefined }>(
      'The title was changed by {name} on {when}.{hasBefore, select, true { Before, it read: “{before}”} other {}}',
    ),
    earlier: message<{ before: string }>('Hidden from other readers: “{before}”'),
    takenOff: message<{ when: string; name: string }>('This item was taken off the agenda by {name} on {when}.'),
    listed: message<{ count: number; names: string; when: string; name: string }>(
      'On {when}, {name} added {hasNames, select, true {{names}} other {{count, plural, =1 {one person} other {{count} people}}}} to those present.',
    ),
    unlisted: message<{ count: number; names: string; when: string; name: string }>(
      'On {when}, {name} removed {hasNames, select, true {{names}} other {{count, plural, =1 {one person} other {{count} people}}}} from those present.',
    ),
  },
  objections: {
    by: message<{ name: string; day: string }>('<capital>{name}</capital> objected on {day}:'),
    unread: '(The words are not in this copy.)',
    withdrawn: message<{ day: string }>('withdrawn on {day}'),
    count: message<{ count: number }>('{count, plural, =1 {1 member objects} other {{count} members object}}.'),
  },
  unapproved: 'These minutes are not approved yet.',
  approved: message<{ title: string | undefined; day: string; name: string | undefined }>(
    'Approved {hasTitle, select, true {at “{title}” } other {}}on {day}{hasName, select, true {, confirmed by {name}} other {}}.',
  ),
  shortfalls: {
    'same-day': 'This approval falls short: it was given on the day of the meeting, not at a later one.',
    'too-few': 'This approval falls short: fewer than two members had checked themselves in when it was given.',
  },
  sequels: {
    done: message<{ day: string }>('Marked as done on {day}.'),
    replaced: message<{ day: string; text: string }>('Replaced on {day} by a later agreement: “{text}”'),
  },
  disputes: {
    opened: 'The vote was disputed.',
    upheld: 'The judges upheld the complaint.',
    rejected: 'The judges rejected the complaint.',
    lapsed: 'The dispute ended without a ruling.',
    recountAgrees: 'A recount gave the same result.',
    recountDiffers: 'A recount gave a different result.',
  },
  names: {
    title: 'Names in these minutes',
    changed: message<{ name: string }>('A name was changed. It now reads: {name}.'),
    erased: 'A name was erased.',
  },
  annex: {
    held: {
      open: 'The ballots were open.',
      secret: 'The ballots were secret.',
      sealed: 'The ballots were sealed.',
      hands: 'It was an open vote, by a show of hands.',
      table: 'It was an open vote, taken at the table and recorded afterwards.',
    },
    needed: message<{ majority: string; isElection: boolean }>(
      '{isElection, select, true {To win, an option needed {majority}. A ballot that did not support it counted as no.} other {It needed {majority}.}}',
    ),
    ofAllMembers: message<{ needed: number; roll: number }>(
      'This wording was not announced in time, so it also needed the majority of all members: {needed} of {roll}.',
    ),
    candidate: message<{ number: number }>('Candidate {number}'),
    noChange: 'no change',
    votes: message<{ count: number }>('{count, plural, =1 {1 vote} other {{count} votes}}'),
    against: message<{ won: number; lost: number; other: string }>('{won} to {lost} against {other}'),
    option: message<{ option: string; counts: string; isElected: boolean }>(
      '{option}: {counts}.{isElected, select, true { Elected.} other {}}',
    ),
    tied: message<{ options: string; isDrawn: boolean }>(
      'Tied: {options}.{isDrawn, select, true { A random draw decided.} other {}}',
    ),
    delegated: message<{ count: number }>(
      '{count, plural, =0 {No vote was} =1 {1 of the votes was} other {{count} of the votes were}} delegated.',
    ),
    turns: 'Late arrivals and early departures',
    came: message<{ names: string }>('Present from then on: {names}.'),
    left: message<{ names: string }>('Left: {names}.'),
  },
  votedOn: message<{ title: string; isEarlier: boolean; isOverride: boolean }>(
    '{isEarlier, select, true {Voted on before the meeting} other {Put to the vote}}: {isOverride, select, true {overriding the veto on } other {}}“{title}”.',
  ),
  quorum: message<{ needed: number; roll: number; cast: number }>(
    'Quorum: {needed} of {roll} had to vote, not counting abstentions, and {cast} did.',
  ),
  turnout: message<{ needed: number; cast: number }>('Counting abstentions, {needed} had to vote, and {cast} did.'),
  tellers: message<{ names: string }>('Tellers: {names}.'),
  emptyAgenda: 'Nothing is on the agenda yet.',
  emptyMinutes: 'Nothing was on the agenda.',
  /** Shared with the calendar, and translated like the other texts here. */
  outcome: outcomeWordsIn('en'),
  counts: {
    election: message<{ ballots: number; abstain: number; elected?: string | undefined }>(
      '{ballots, plural, =1 {1 ballot} other {{ballots} ballots}}, {abstain, plural, =1 {1 abstention} other {{abstain} abstentions}}; elected: {hasElected, select, true {{elected}} other {nothing}}',
    ),
    plain: message<{ yes: number; no: number; abstain: number }>(
      '{yes} yes, {no} no, {abstain, plural, =1 {1 abstention} other {{abstain} abstentions}}',
    ),
    hands: message<{ counts: string; present: number }>('by a show of hands: {counts}; {present} present'),
    none: 'nothing was counted',
  },
  partlyEnacted: 'Passed, and partly carried out',
  /** A phrase for each type of event in the minutes. */
  done: {
    ProposalFrozen: message<{ isEmergency: boolean }>(
      '{isEmergency, select, true {Put to the vote of those present} other {Vote called}}',
    ),
    ProposalReturned: message<{
      reason: ReturnReason;
      present?: number | undefined;
      eligible?: number | undefined;
    }>(
      '{reason, select, TooFewPresent {Not voted on: only {present} of {eligible} were present} NotOpenedInTime {Not voted on: it was not opened in time} NotCounted {Back in discussion: no show of hands was counted} CouncilChanged {Back in discussion: councillors who left office could have carried it} Disowned {This result does not count, because a councillor disowned the record. Back in discussion} TakenBack {This result does not count, because its record was taken back. Back in discussion} Interrupted {Back in discussion: the service was down during the vote} other {Back in discussion}}',
    ),
    VotingExtended: message<{ reason: 'LateSwing' | 'Outage' }>(
      '{reason, select, Outage {Vote extended, because people could not vote for a while} other {Vote extended, because the result changed shortly before the deadline}}',
    ),
    ProposalCertified: message<{ outcome: string; counts: string; roll: number }>(
      'Result: {outcome} ({counts}; {roll} on the roll)',
    ),
    ProposalWithdrawn: message(
      'Withdrawn by its proposer during the ballot. No vote was counted, and anybody can move it again',
    ),
    ProposalEnacted: message('Enacted'),
    EnactmentFailed: message<{ cause: string }>('Passed, but could not be carried out: {cause}'),
    ProposalSuperseded: message('Passed, but another decision had already settled it'),
    ProposalVetoed: message('Vetoed by the guardians'),
    VetoUpheld: message('The veto stands'),
    ProposalAnnulled: message('Annulled after a dispute'),
    ProposalExpired: message('Expired: it did not take effect in time'),
    ProposalNeedsRebase: message('Passed, but must be rewritten: another decision overtook it'),
  } satisfies Record<MinutedEvent['type'], unknown>,
});

export type PaperWords = ReturnType<typeof paperWordsIn>;
