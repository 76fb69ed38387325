// Texts for votes at the council's table, and for the council's page.
import { message, sentence, type Link } from '#messages';
import { told } from '../proposals/writing.texts.ts';
import { councilTableEvents } from './event.texts.ts';

export const councilTable = {
  ...councilTableEvents,
  heading: 'The vote at the table',
  hint: 'Record each vote under its item. A task or a note decides nothing.',
  offer: message<{ title: string; day: string }>('Did the council vote on this at “{title}” on {day}?'),
  votesComeNext: 'Leave out what the council voted on: you record its votes in the next step.',
  voted: 'The council voted on this at its table.',
  unconfirmed: 'Recorded, but not confirmed',
  step: 'Two councillors vouched for the record of the council’s vote.',
  waits: 'It waits, so that each councillor can check the record.',
  recorded: message<{ name: string }>('The vote was taken at the table, and recorded by {name}.'),
  vouched: message<{ names: string }>('Vouched for by {names}.'),
  disowned: message<{ name: string }>('<capital>{name}</capital> said: “That was not my vote.”'),
  unnamed: 'The vote was taken at the table. Two councillors vouched for its record.',
  ballot: message<{ choice: string; first: string; second: string }>('{choice} (vouched for by {first} and {second})'),
  disownedMark: message<{ mark: string }>('{mark} (disowned)'),
  waitsFor: message<{ count: number }>(
    'It counts once {count, plural, =1 {one more councillor who took part confirms} other {two councillors who took part confirm}} it.',
  ),
  lapsed: 'This record was never confirmed, and does not count.',
  stillStands: message<{ yes: number; size: number }>(
    'That leaves {yes} yes votes of {size}, which is still a majority.',
  ),
  voided: {
    Disowned: 'This record does not count, because a councillor disowned it.',
    TakenBack: 'This record does not count, because it was taken back.',
  },
  yourMark: message<{ mark: string }>('You are recorded as: {mark}'),
  task: message<{ day: string; marks: string }>('The council voted on {day}. You are recorded as: {marks}'),
  check: 'Check the record',
  again: 'Correct the record',
  record: {
    title: 'Record the council’s vote',
    item: 'Under which item?',
    question: 'What did the council vote on?',
    newQuestion: 'Another question',
    replacesRecord: 'A record of this waits already. Yours replaces it.',
    wrongWords: sentence<{ link: Link }>(
      'If the words are wrong, whoever recorded them must <link>take back the record</link>, and record the vote again.',
    ),
    text: 'What was the question?',
    textHint: 'Write it as a decision, such as “The yearly fee is €20”.',
    effect: 'What kind of decision is it?',
    standingHint: 'Such as a fee. It goes into the rule book, and people carry it out.',
    keep: told('Keep a material here', 'From then on, nobody can sell or give it to an outsider.'),
    materials: 'Which materials stay here?',
    replaces: 'Does it replace an earlier resolution of the council?',
    replacesNone: 'No',
    otherKinds: sentence<{ link: Link }>(
      'For any other protocol, or a barrier, <link>write the proposal</link> first. Its page leads back here.',
    ),
    ifCarried: 'It is noted only if the vote carried.',
    onlyCouncillors: 'For anybody but a councillor, give the task afterwards, under the item.',
    present: message<{ names: string }>('Ticked as present: {names}. Mark only those who did not say yes.'),
    tickFirst: sentence<{ link: Link }>(
      'If you <link>tick off who is here</link> first, you need not mark those who said yes.',
    ),
    allSaidYes: 'All present said yes',
    othersSaidYes: 'All others present said yes',
    marks: 'How did each councillor vote?',
    consequence:
      'Each councillor is told how they are recorded. It counts once two who took part vouch for it, and you are the first if you did. It then waits at least three days.',
    submit: 'Record the vote',
    another: 'Record another vote',
  },
  giveTask: {
    title: 'Give somebody a task',
    label: 'Task:',
    text: 'What is to be done?',
    submit: 'Record the task',
  },
  confirm: {
    consequence: message<{ count: number }>(
      'You vouch that the council voted on {count, plural, =1 {the text that waits for you} other {the {count} texts that wait for you}}, and that every mark is right.',
    ),
    submit: 'Yes, that is how we voted',
    done: 'You have vouched. Nothing more waits for you here.',
    refused: message<{ titles: string }>('You could not vouch for {titles}.'),
  },
  disown: {
    title: 'That was not my vote',
    fields: {},
    consequence: 'Members see that you said so. You cannot undo this.',
    submit: 'Yes, that was not my vote',
  },
  ifDisowned: {
    stands: 'A majority is recorded as saying yes without you, so the decision would stand.',
    falls: 'The record would no longer count. The vote can then be recorded correctly, or held again.',
  },
  takeBack: {
    title: 'Take back the record',
    fields: {},
    consequence:
      'It no longer counts. You can then record the vote again. A task that you gave with it stays until you strike it out.',
    submit: 'Yes, take it back',
  },
  page: {
    title: 'The council',
    seats: 'Who sits on it',
    until: message<{ day: string }>('Until {day}.'),
    noEnd: 'Until a vote ends the term.',
    ranOut: message<{ day: string }>('The term ran out on {day}. Stays on as a steward, without a vote.'),
    suspended: 'Suspended, and left off new votes.',
    empty: message<{ count: number }>('{count, plural, =1 {1 seat is} other {{count} seats are}} empty.'),
    elected: message<{ names: string; day: string }>('Elected, and in office from {day}: {names}'),
    powers: 'Its powers',
    decisions: message<{ from: string; to: string }>('Its decisions from {from} to {to}'),
    decision: 'Decision',
    atTable: message<{ names: string }>('Taken at the table, and vouched for by {names}.'),
    none: 'The council held no vote in this time.',
  },
};
