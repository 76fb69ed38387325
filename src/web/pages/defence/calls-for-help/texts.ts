// Texts for calls for help and pledges.
import { message, sentence } from '#messages';
import { callsForHelpEvents } from './event.texts.ts';

export const callsForHelp = {
  title: 'Calls for help',
  list: {
    heading: sentence<{ count: number }>(
      '{count, plural, =0 {No call for help is} =1 {<b>One call for help</b> is} other {<b>{count} calls for help</b> are}} open.',
    ),
    about: 'You can call for help during an incident, for a gathering that you organise, or after a vote.',
    onlyVoted: 'You see only the calls that were decided by a vote. The others are for members.',
    whatFor: 'Do you need help?',
    voted: 'Decided by a vote',
    inEmergency: 'The call for help was decided in an emergency.',
    propose: 'Propose a call for help',
  },
  badges: { open: 'Open', enough: 'Enough', ended: 'Ended' },
  section: {
    about: 'Ask everybody for what is needed. You get a link that also works for people without an account.',
    go: 'Help or spread the word',
    offer: 'Offer help',
  },
  task: { title: message<{ title: string }>('Help is needed: {title}'), action: 'See what is missing' },
  movedTask: { title: message<{ title: string }>('Moved: {title}. Are you still coming?'), action: 'Answer' },
  whereAndWhen: message<{ where: string; until: string }>('{where}. Until {until}.'),
  needed: 'What is needed',
  wasNeeded: 'What was needed',
  stillMissing: message<{ needs: string }>('Still missing: {needs}'),
  states: {
    enough: 'We have enough, thank you. Please bring only what you have pledged.',
    ended: 'This call has ended. Nothing more is needed.',
  },
  need: {
    missing: 'missing',
    enough: 'Enough',
    tally: message<{ total: string; here: string; coming: string }>(
      '{total} needed · {here} here · {coming} on the way',
    ),
    finalTally: message<{ total: string; here: string }>('{total} needed · {here} arrived'),
  },
  membersPage: 'This is what outsiders see. Go to the members’ page',
  share: {
    title: 'Spread the word',
    how: 'Anybody with this link can see what is needed and offer help. It does not show who else is helping.',
    code: 'QR code of the link to this call for help',
  },
  pledge: {
    need: 'How can you help?',
    amount: 'How much, or how many?',
    people: 'How many of you are coming?',
    dueAt: 'When will you be there?',
    name: 'Your name',
    nameHint: 'Only members can see it. Add a phone number if you like.',
    forOther: 'Name, if this is for somebody else',
    submit: 'I’m coming',
  },
  pledgeStates: {
    'on-its-way': message<{ when: string }>('On the way. Expected {when}.'),
    late: message<{ when: string }>('Late: expected {when}. It counts as missing until it arrives.'),
    unconfirmed: message<{ when: string }>('Planned for {when}. It does not count until it is confirmed.'),
    here: message('Here. Thank you!'),
    withdrawn: message('Withdrawn.'),
    removed: message('An organiser removed this pledge.'),
  },
  noLongerNeeded: 'No longer needed: the call has ended.',
  own: {
    title: 'What you pledged',
    asked: 'Are you still coming?',
    moved: message<{ when: string; where: string }>('The gathering has moved. It now starts on {when}, at {where}.'),
    confirm: 'I’m still coming',
    withdraw: 'I can’t come after all',
    link: 'Link to this pledge',
    keep: 'This browser remembers your pledge. To find it on another device, keep the address of this page.',
  },
  pledges: {
    title: 'Who is coming',
    released: 'No longer counts. Somebody else can take this on.',
    afterwards: 'Who offered help',
    came: 'Amount that arrived',
    arrived: 'Has arrived',
    stillComes: 'Confirm for them',
    remove: 'Remove',
    whoCan: message<{ name: string }>(
      '{name} organises this call, together with the stewards and keepers. They mark arrivals.',
    ),
  },
  already: 'Somebody has already called for help',
  fields: {
    title: { label: 'What are you asking for?', hint: 'For example: Bring ice, and somebody who can weld' },
    needs: {
      label: 'What do you need?',
      hint: 'Fill in a box for each need, and another one appears.',
      columns: {
        kind: { label: 'Kind of help', options: { things: 'Things', hands: 'People' } },
        what: { label: 'What, or who?' },
        amount: { label: 'How many?' },
        unit: { label: 'Unit' },
      },
    },
    where: { label: 'Where should people go?' },
    until: { label: 'When does the call end?' },
    message: { label: 'Anything else they should know?' },
    isPublic: {
      label: 'Show it on the gathering’s page',
      hint: 'This publishes the call’s link until the call ends. Anybody can then read the call and offer help, but sees no names.',
    },
  },
  open: {
    title: 'Call for help',
    consequence: 'All members will see this call.',
    submit: 'Ask everybody',
  },
  change: {
    title: 'Change the call',
    consequence: 'The link and the pledges stay as they are.',
    submit: 'Save the changes',
  },
  end: {
    title: 'End the call',
    fields: {},
    consequence:
      'Members and anybody who opens the link are told that nothing more is needed. You cannot reopen the call.',
    submit: 'End the call',
  },
  removal: {
    title: 'Remove this pledge',
    fields: {},
    consequence: 'It will no longer count. The helper sees that on their page, but gets no message.',
    submit: 'Remove the pledge',
  },
  ...callsForHelpEvents,
};
