// Texts for the ballots of members who have no sign-in.
import { message } from '#messages';

export const entering = {
  title: 'Members without a sign-in',
  how: 'They tell two stewards how they vote. One enters it, and the other confirms it.',
  who: message<{ names: string }>('In this vote, {names} can do that.'),
  tooFew: message<{ count: number }>(
    'Their ballots cannot be entered. That takes two stewards who neither made this proposal nor are its subject, and there {count, plural, =0 {is none} other {is only one}}.',
  ),
  notVoted: 'Has not voted',
  enter: 'Enter their ballot',
  change: 'Change',
  waits: message<{ choice: string; steward: string }>(
    '{choice}, entered by {steward}. It counts once a second steward confirms it.',
  ),
  confirm: 'I heard it too',
  confirmed: 'Confirmed a member’s ballot',
  task: message<{ steward: string; name: string; choice: string; title: string }>(
    '{steward} heard {name} vote “{choice}” on “{title}”',
  ),
  ballotOf: message<{ name: string }>('The ballot of {name}'),
  asks: message<{ name: string }>('How does {name} vote?'),
  consequence:
    'Enter only what they told you themselves. A second steward confirms it, and members see both your names.',
  submit: 'Enter this ballot',
  fullTime: {
    resigned: 'Somebody left the community without voting, so this vote runs until its deadline.',
    entered:
      'This vote runs its full time. Closing early takes everybody’s own ballot, and one that stewards enter does not count for that.',
    unable: 'This vote runs its full time, because some members had no sign-in when it was called.',
  },
  unable: {
    named: message<{ names: string }>('{names} will be unable to cast a ballot.'),
    confidential: 'Nobody can enter a secret or sealed ballot for a member without a sign-in.',
    notAllowed: 'The charter does not let stewards enter a ballot for a member without a sign-in.',
    noOfficers:
      'Members without a sign-in could vote on paper, but a polling station needs two officers, and too few people could serve. Officers need a sign-in, and cannot be arbiters, involved in the proposal, or the stewards who appoint them.',
    remedy: 'To take part, they need a sign-in before the vote is called. A shared phone will do.',
    byStewards: 'A member without a phone can have two stewards enter their ballot at the meeting.',
    tooLate: 'Members who had no confirmed sign-in when this vote was called cannot vote online in it.',
    usePaper: 'Your sign-in was confirmed after this vote was called. This time, ask a steward where to vote on paper.',
  },
  unconfirmed: {
    named: message<{ names: string; count: number }>(
      '{count, plural, =1 {The new sign-in of {names} is} other {The new sign-ins of {names} are}} not confirmed yet.',
    ),
    why: 'A first sign-in counts only for votes that are called after it is confirmed.',
    act: 'See who has to be confirmed',
  },
};
