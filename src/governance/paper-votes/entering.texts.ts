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
    resigned: 'Somebody resigned without voting, so this vote runs until its deadline.',
    entered:
      'This vote runs its full time. Closing early takes everybody’s own ballot, and one that stewards enter does not count for that.',
    unable: 'This vote runs its full time, because members without a sign-in cannot cast a ballot in it.',
  },
  unable: {
    named: message<{ names: string }>('{names} will be unable to cast a ballot.'),
    confidential:
      'Members without a sign-in need a polling station for a secret or sealed vote, and the charter has no paper votes.',
    notAllowed:
      'Members without a sign-in need paper votes or stewards who enter their ballots. The charter has neither.',
    remedy: 'To take part, they need a sign-in before the vote is called.',
  },
};
