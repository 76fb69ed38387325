// Texts for disputing a vote, and those that disputes of votes and of material share.
import { message } from '#messages';
import { disputesEvents } from './event.texts.ts';

export const disputes = {
  title: 'Disputes',
  question: 'Did something go wrong in this vote?',
  about: message<{ title: string }>('Vote on “{title}”'),
  seeProposal: 'See the proposal',
  opened: message<{ party: string | undefined; day: string }>(
    '{hasParty, select, true {Disputed by {party} on {day}.} other {Disputed on {day}.}}',
  ),
  /** Each ends a sentence that begins with what is disputed. */
  states: {
    open: 'waiting for a ruling',
    upheld: 'the complaint was upheld',
    rejected: 'the complaint was rejected',
    withdrawn: 'the complaint was withdrawn',
    lapsed: 'closed without a ruling',
    unheard: 'nobody could judge',
    overtaken: 'no ruling is needed',
  },
  badges: {
    open: 'Open',
    upheld: 'Upheld',
    waits: 'Upheld, still to do',
    done: 'Upheld, carried out',
    rejected: 'Rejected',
    withdrawn: 'Withdrawn',
    lapsed: 'No ruling',
    unheard: 'No ruling',
    overtaken: 'No ruling',
  },
  next: 'What happens next',
  outcome: 'The outcome',
  voices: {
    title: 'What each side says',
    names: message<{ names: string }>('The complaint names {names}.'),
    awaited: message<{ party: string }>('{party} has not answered yet.'),
    none: message<{ party: string }>('{party} gave no statement.'),
  },
  judges: {
    title: 'The judges',
    drawing: 'They are being drawn at random. Reload in a moment.',
    drawn: {
      arbiter: message<{ count: number }>(
        '{count, plural, =1 {One judge was} other {{count} judges were}} drawn at random from the arbiters.',
      ),
      member: message<{ count: number }>(
        '{count, plural, =1 {One judge was} other {{count} judges were}} drawn at random. Seats that no arbiter could take went to stewards or other members who are not involved.',
      ),
    },
    nobody: 'Nobody can judge this dispute, because everybody who could is involved.',
    wait: message<{ parties: string; deadline: string }>(
      'The judges will first wait for an answer from {parties}, until {deadline} at the latest.',
    ),
    unnamed: message<{ number: number }>('Judge {number}'),
    finds: {
      upheld: message<{ judge: string }>('{judge} upholds the complaint'),
      rejected: message<{ judge: string }>('{judge} rejects the complaint'),
    },
    noOpinionYet: message<{ judge: string }>('{judge} has not given an opinion yet.'),
    noOpinion: message<{ judge: string }>('{judge} gave no opinion.'),
    emptySeat: message<{ judge: string }>('{judge} is no longer a member, and the seat is empty.'),
    gone: message<{ name: string }>('{name} is no longer a member, and was replaced by the next person in the draw.'),
    steppedAside: message<{ name: string }>('{name} stepped aside.'),
  },
  needsLongVote: message<{ time: string }>('A close result only waits for disputes if voting lasts at least {time}.'),
  closed: {
    noTime: 'This vote cannot be disputed, because the charter allowed no time for disputes when it was called.',
    notClose: 'This vote cannot be disputed, because the charter allows that only if the result is close.',
    over: 'The time to dispute this vote is over.',
  },
  wasAnnulled: 'Its vote was annulled.',
  annulledMark: message<{ title: string }>('{title} (its vote was annulled)'),
  voided: 'The vote was annulled, so this count no longer stands.',
  bench: {
    arbiter: 'The judges are drawn at random from the arbiters.',
    steward:
      'No arbiter is available, so the judges are drawn at random from the uninvolved stewards, then from the other members. If a steward is involved, the other members come first.',
    among: message<{ names: string }>(
      'The draw is among {names}. Nobody judges their own dispute, their own proposal or a proposal about them.',
    ),
    nobody: 'Nobody could judge a dispute of yours, because everybody who could is involved.',
    instead:
      'It would close at once, and the result would stand. You can put the matter to a new vote, or have an arbiter elected first.',
    elect: 'Propose an arbiter',
  },
  margin: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {One ballot could have changed the outcome.} other {It would take {formatted} ballots to change the outcome.}}',
  ),
  joining: message<{ name: string }>(
    'You are joining the dispute opened by {name}. If you keep the same reason and request, the same judges will hear you.',
  ),
  open: {
    title: 'Dispute this vote',
    fields: {
      irregularity: {
        label: 'What went wrong?',
        options: {
          miscount: 'The ballots were miscounted',
          roll: 'The list of voters was wrong',
          'ballot-refused': 'Somebody was prevented from voting',
          procedure: 'The procedure was not followed',
          'undue-influence': 'Voters were pressured or bribed',
        },
      },
      reasons: { label: 'What happened?', hint: 'All members can read this, with your name.' },
      affected: {
        label: 'How many ballots were affected?',
        hint: 'Give the lowest number you are sure of. A vote is only annulled if that many could have changed the outcome.',
      },
      remedy: { label: 'What are you asking for?', options: { recount: 'Count again', annul: 'Annul the vote' } },
    },
    consequence:
      'You can dispute a vote only once, and you cannot withdraw your complaint. If an open dispute has the same reason and request, yours joins it, unless you name somebody new.',
    submit: 'Send my dispute',
  },
  naming: {
    label: 'Is the complaint about anybody in particular? (optional)',
    hint: 'Name up to two members. They are asked for their side, and cannot be drawn to judge.',
    noVoter: 'You have not said which voter this is about.',
    whichVoter:
      'If a member was wrongly on the list of voters, or left off it, name them below. Otherwise they can be drawn to judge.',
    officersOnly: 'Only arbiters and stewards are listed.',
    first: 'First person',
    second: 'Second person',
    nobody: 'Nobody',
  },
  namesYou: message<{ title: string }>('A dispute about “{title}” names you.'),
  answer: {
    title: 'Give your side',
    fields: { statement: { label: 'What do you say to this?', hint: 'All members can read this, with your name.' } },
    consequence: 'You can answer only once, and correct your answer until a judge gives an opinion.',
    submit: 'Send my answer',
  },
  stepAside: {
    title: 'Step aside',
    fields: {},
    consequence:
      'Step aside if you are involved, or cannot judge in time. The next person in the draw takes your place. You cannot undo this.',
    submit: 'Step aside',
  },
  correct: {
    title: 'Correct my complaint',
    statementTitle: 'Correct my statement',
    consequence:
      'Only you, judges and auditors can still read the earlier wording. You can correct it until a judge gives an opinion.',
    submit: 'Save the correction',
  },
  ended: {
    rejected: 'The judges rejected the complaint, so it does not change the result.',
    lapsed: 'The judges did not rule in time, so the dispute does not change the result.',
    unheard: 'Everybody who could have judged was involved. The dispute is closed and does not change the result.',
    overtaken: 'The vote has already been annulled or held again.',
  },
  remedied: {
    annulled: 'The vote is annulled.',
    recounting: 'The ballots are being counted again.',
    confirmed: 'The recount gave the same figures, so the result stands.',
    sameOutcome: 'The recount gave different figures but the same outcome, so the result stands.',
    overturned: 'The recount gave a different outcome, so the vote is annulled.',
  },
  deadline: message<{ until: string }>('The judges have until {until}.'),
  stands: 'Without a ruling, the result stands.',
  waits: 'The decision does not take effect while the dispute is open.',
  propose: 'Write a new proposal',
  membersOnly: 'Only members can read other people’s complaints and the judges’ opinions.',
  asks: { recount: 'The judges are asked to order a recount.', annul: 'The judges are asked to annul the vote.' },
  affected: message<{ count: number; formatted: string }>(
    'Says that at least {count, plural, =1 {one ballot was} other {{formatted} ballots were}} affected.',
  ),
  erased: 'This text has been erased.',
  moreClaims: 'More people who joined',
  join: 'Join this dispute',
  replies: 'Comments on the proposal',
  count: 'The count',
  earlierVote: message<{ round: number }>(
    'This dispute is about vote {round} on the proposal. Another vote was called later.',
  ),
  agrees: 'Counted again just now, the ballots match what was announced.',
  differs: 'Counted again just now, the ballots do not match what was announced.',
  opinion: {
    go: 'Judge this dispute',
    title: 'You were drawn to judge this dispute',
    change: 'Change your opinion',
    joinedSince: 'Somebody has joined since you gave your opinion. Read their complaint, then confirm or change it.',
    finding: 'How do you rule on the complaint?',
    uphold: { recount: 'Uphold it: count again', annul: 'Uphold it: annul the vote', material: 'Uphold it' },
    reject: 'Reject it',
    reasons: 'Your reasons',
    hint: 'All members can read them.',
    alone: 'You are the only judge, so your opinion is the ruling. It is final.',
    together: 'The ruling is final once a majority of the judges agree. Until then you can change your opinion.',
    submit: 'Give my opinion',
  },
  ...disputesEvents,
};
