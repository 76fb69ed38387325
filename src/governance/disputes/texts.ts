// Texts for disputing a vote.
import { message } from '#messages';
import { disputesEvents } from './event.texts.ts';

export const disputes = {
  title: 'Disputes',
  question: 'Did something go wrong in this vote?',
  about: message<{ title: string }>('Dispute about “{title}”'),
  yours: 'See my dispute',
  whoCan: 'Voters, the proposer and anybody the proposal is about can sign in and dispute the vote.',
  needsLongVote: message<{ time: string }>('A close result only waits for disputes if voting lasts at least {time}.'),
  closed: {
    noTime: 'This vote cannot be disputed, because the charter gave no time for disputes when it was called.',
    notClose: 'This vote cannot be disputed, because only close results can, and this one was clear.',
    over: 'The time to dispute this vote is over.',
    rule: 'Read the rule',
  },
  voided: 'The vote was annulled, so this count no longer stands.',
  bench: {
    arbiter: 'Arbiters rule on a dispute.',
    steward: 'No arbiter is available, so stewards rule on a dispute.',
    among: message<{ names: string }>(
      'They are drawn by lot from: {names}. Nobody rules on their own dispute, their own proposal or a proposal about them. Calling or closing the vote does not bar anybody.',
    ),
    nobody: 'Nobody could rule on a dispute of yours: every arbiter and steward is involved.',
    instead:
      'It would close at once, and the result would stand. You can put the matter to a new vote, or elect an arbiter before you dispute it.',
    elect: 'Propose an arbiter',
  },
  margin: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {One ballot could have changed the outcome.} other {It would take {formatted} ballots to change the outcome.}}',
  ),
  joining: message<{ name: string }>(
    'You are joining the dispute opened by {name}. Keep the same ground and request, and the same arbiters will hear you.',
  ),
  open: {
    title: 'Dispute this vote',
    fields: {
      irregularity: {
        label: 'What went wrong?',
        options: {
          miscount: 'The ballots were miscounted',
          roll: 'The list of voters was wrong',
          'ballot-refused': 'Somebody was kept from voting',
          procedure: 'The procedure was not followed',
          'undue-influence': 'Voters were pressured or bribed',
        },
      },
      reasons: { label: 'What happened?', hint: 'All members can read this, with your name.' },
      affected: {
        label: 'How many ballots were affected?',
        hint: 'Give the lowest number you are sure of. A vote is only annulled if that many could have changed the outcome.',
      },
      remedy: { label: 'What do you ask for?', options: { recount: 'Count again', annul: 'Annul the vote' } },
    },
    consequence:
      'You can dispute a vote only once, and you cannot withdraw. If an open dispute has the same ground and request, yours joins it, unless you name somebody new.',
    submit: 'Send my dispute',
  },
  naming: {
    label: 'Is the complaint about anybody in particular? (optional)',
    hint: 'Name up to two members. They are asked for their side, and cannot be drawn to judge.',
    officersOnly: 'Only arbiters and stewards are listed.',
    first: 'First person',
    second: 'Second person',
    nobody: 'Nobody',
  },
  namesYou: message<{ title: string }>('A dispute about “{title}” names you.'),
  answers: 'What the people named say',
  awaitsAnswers: message<{ deadline: string }>(
    'The arbiters wait for an answer. Without one, they can rule after this deadline: {deadline}.',
  ),
  answer: {
    title: 'Give your side',
    fields: { statement: { label: 'What do you say to this?', hint: 'All members can read this, with your name.' } },
    consequence: 'You can answer only once.',
    submit: 'Send my answer',
  },
  stepAside: {
    title: 'Step aside',
    fields: {},
    consequence:
      'Step aside if you are involved, or cannot judge in time. The next person in the draw takes your place. You cannot undo this.',
    submit: 'Step aside',
  },
  steppedAside: message<{ name: string }>('{name} stepped aside.'),
  correct: {
    title: 'Correct my complaint',
    consequence: 'This replaces what you wrote. You can correct it until an arbiter gives an opinion.',
    submit: 'Save the correction',
  },
  stage: {
    open: {
      name: 'Waiting for a ruling',
      heading: 'This vote is disputed',
      next: 'Without a ruling, the result stands.',
    },
    upheld: { name: 'Upheld', heading: 'The dispute was upheld' },
    rejected: { name: 'Rejected', heading: 'The dispute was rejected', next: 'It does not change the result.' },
    lapsed: {
      name: 'No ruling in time',
      heading: 'The arbiters did not rule in time',
      next: 'The dispute is closed and does not change the result.',
    },
    unheard: {
      name: 'Nobody could rule',
      heading: 'Nobody could rule on this dispute',
      next: 'Every arbiter and steward was involved. The dispute is closed and does not change the result.',
    },
    overtaken: {
      name: 'No ruling needed',
      heading: 'This dispute needs no ruling',
      next: 'The vote has already been annulled or held again.',
    },
  },
  remedied: {
    annulled: 'The vote is annulled.',
    recounting: 'The ballots are being counted again.',
    confirmed: 'The recount gave the same figures, so the result stands.',
    sameOutcome: 'The recount gave other figures but the same outcome, so the result stands.',
    overturned: 'The recount gave another outcome, so the vote is annulled.',
  },
  deadline: message<{ until: string }>('The arbiters have until {until}.'),
  waits: 'The decision does not take effect while the dispute is open.',
  again: 'The matter can be put to a new vote.',
  propose: 'Write a new proposal',
  membersOnly: 'Only members can read other people’s complaints and the arbiters’ opinions.',
  complaint: 'The complaint',
  asks: { recount: 'The arbiters are asked to order a recount.', annul: 'The arbiters are asked to annul the vote.' },
  affected: message<{ count: number; formatted: string }>(
    'Says that at least {count, plural, =1 {one ballot was} other {{formatted} ballots were}} affected.',
  ),
  erased: 'This text has been erased.',
  moreClaims: 'More people who joined',
  join: 'Join this dispute',
  reply: 'Reply in the comments',
  replies: 'Read the comments',
  count: 'The count',
  earlierVote: message<{ round: number }>(
    'This dispute is about vote {round} on the proposal. Another vote was called later.',
  ),
  agrees: 'Counted again just now, the ballots match what was announced.',
  differs: 'Counted again just now, the ballots do not match what was announced.',
  arbiters: 'The arbiters',
  drawing: 'They are being drawn by lot.',
  drawn: {
    arbiter: message<{ count: number; total: number }>('Drawn by lot: {count} of {total} eligible.'),
    steward: message<{ count: number; total: number }>(
      'No arbiter was available, so stewards stand in. Drawn by lot: {count} of {total} eligible.',
    ),
    filled: 'Drawn by lot. A free seat goes to an arbiter, else a steward, else an uninvolved member.',
  },
  finds: { upheld: 'upholds the dispute.', rejected: 'rejects the dispute.' },
  noOpinionYet: 'has not given an opinion yet.',
  noOpinion: 'gave no opinion.',
  opinion: {
    drawn: 'You were drawn to rule on this dispute',
    title: 'Your opinion',
    change: 'Change your opinion',
    joinedSince: 'Somebody has joined since you gave your opinion. Read their complaint, then confirm or change it.',
    finding: 'How do you rule?',
    uphold: { recount: 'Uphold it: count again', annul: 'Uphold it: annul the vote' },
    reject: 'Reject it',
    reasons: 'Your reasons',
    hint: 'All members can read them.',
    consequence: 'As soon as a majority of the arbiters agrees, the ruling is final and is carried out.',
    submit: 'Give my opinion',
  },
  ...disputesEvents,
};
