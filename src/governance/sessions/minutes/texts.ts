// Texts for agreements, for approving minutes, and for entering an earlier meeting.
import { message, pair } from '#messages';

export const minutes = {
  orNote: 'An agreement is also listed under Decided. A note stays in the minutes.',
  other: 'Anything else',
  under: message<{ item: string }>('On the agenda: {item}'),
  due: message<{ day: string }>('by {day}'),
  states: { 'to-do': 'To do', done: 'Done', replaced: 'Replaced' },
  agreedOn: message<{ day: string }>('Agreed on {day}'),
  enteredOn: message<{ day: string }>('Entered afterwards on {day}'),
  enteredBy: message<{ day: string; name: string }>('Entered afterwards on {day}, by {name}.'),
  changedOn: message<{ day: string }>('Changed on {day}'),
  fallsShort: 'Approved on the same day, or with too few checked in',
  isObjectedTo: 'A member objects',
  notApproved: 'Minutes not yet approved',
  headline: pair<{ day: string }>('We agreed', 'on {day}:'),
  notEnforced: 'This is an agreement, not a vote. It is on record, but only a vote makes it a protocol.',
  toProtocol: 'Make it a protocol',
  asProtocol: message<{ day: string; text: string }>('Our meeting of {day} agreed: {text}'),
  tick: 'It is done',
  untick: 'It is not done yet',
  add: 'Add an agreement',
  correctMinutes: 'Correct the minutes',
  earlier: 'Earlier meeting',
  replacing: {
    replaces: 'It replaces',
    willReplace: 'Once the minutes are approved, it replaces',
    replacedBy: 'It was replaced by',
  },
  all: {
    title: 'Agreed at meetings',
    voted: 'Decided by vote',
    headline: ['What meetings', 'have agreed.'],
    none: ['No agreement', 'is on record yet.'],
    means: 'An agreement is on record, but only a vote makes it a protocol.',
    link: 'All agreements',
  },
  task: {
    underWay: message<{ title: string }>('“{title}” is under way'),
    take: 'Take the minutes',
    yours: message<{ text: string }>('Yours to do: {text}'),
    due: message<{ day: string; isLate: boolean }>('{isLate, select, true {It was due on {day}} other {By {day}}}'),
  },
  lastTime: {
    title: 'The last minutes',
    older: message<{ count: number }>(
      'Minutes of {count, plural, =1 {one other meeting} other {{count} other meetings}}',
    ),
    toDo: 'Still to do',
  },
  approval: {
    waits: 'The minutes are not approved yet. A later meeting can approve them.',
    done: message<{ day: string; name: string }>('The meeting of {day} approved the minutes, as {name} confirmed.'),
    act: 'We approved these minutes',
    byAnother: 'You wrote them, so another member who is here confirms that the meeting approved them.',
    laterDay: 'They can be approved at a meeting on a later day.',
    twoCheckIns: 'They can be approved once two members have checked themselves in. Being ticked off does not count.',
    checkInFirst: 'Once you have checked in, you can confirm that the meeting approved them.',
  },
  object: {
    act: 'Object',
    withdraw: 'Withdraw my objection',
    standing: 'Objections to earlier minutes',
    more: message<{ count: number }>('The minutes have {count} more.'),
    form: {
      title: 'Object to the minutes',
      fields: { statement: { label: 'What is wrong?', hint: 'One sentence is enough.' } },
      consequence:
        'Members see it beside the text and at the next meeting, with your name, until you withdraw it. It blocks nothing.',
      submit: 'Record my objection',
    },
  },
  attendance: {
    title: 'Correct who was there',
    legend: 'Who was there?',
    hint: 'This changes only the list in the minutes, never a vote or its quorum.',
  },
  secretary: {
    act: 'Name who takes the minutes',
    is: message<{ name: string }>('{name} takes the minutes.'),
    form: {
      title: 'Who takes the minutes?',
      fields: { who: { label: 'Which member?' }, following: { label: 'Which meetings?' } },
      consequence: 'They write the minutes, and can open and close an ordinary meeting. Stewards still can too.',
      submit: 'Save',
    },
  },
  afterwards: {
    title: 'Did you meet after all?',
    fields: {},
    consequence:
      'You can then tick who was there, and write notes and agreements. The minutes are marked as entered afterwards.',
    submit: 'Write the minutes',
  },
  record: {
    title: 'We agreed …',
    fields: {
      text: { label: 'What did you agree?' },
      who: { label: 'Who does it?' },
      due: { label: 'By when?' },
      replaces: { label: 'Which earlier agreement does it replace?' },
    },
    consequence: 'It goes in the minutes and under Decided. It is not a vote, so it changes no protocol or role.',
    submit: 'Record the agreement',
  },
  correct: {
    title: 'Correct it',
    consequence: 'The minutes keep the earlier words, and say who changed them and when.',
    submit: 'Save the correction',
  },
  strike: {
    title: 'Strike out this agreement?',
    fields: {},
    consequence: 'This is for one that was recorded by mistake. The minutes keep its words, and say who struck it out.',
    submit: 'Strike it out',
  },
  enter: {
    title: 'Enter an earlier meeting',
    fields: {
      heldOn: { label: 'On which day did you meet?', hint: 'It can be before you began to use Biolithic.' },
      agreements: { label: 'What did you agree?', hint: 'One agreement on each line.' },
      title: { label: 'What was the meeting called?' },
      place: { label: 'Where?' },
    },
    consequence: 'It is marked as entered afterwards, and nobody is notified. A later meeting can approve it.',
    submit: 'Enter the meeting',
  },
};
