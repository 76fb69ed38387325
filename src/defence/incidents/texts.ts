// Texts for alarms and incidents.
import { message, sentence } from '#messages';
import { incidentsEvents } from './event.texts.ts';

const afterClosing =
  'Any open tasks stay unfinished, and any call for help ends. A hold continues until it runs out or a steward lifts it.';

export const incidents = {
  title: 'Incidents',
  /** The labels of the alarm buttons. */
  kinds: {
    hurt: 'Somebody is hurt',
    heat: 'Too hot',
    leak: 'Leaking',
    'break-in': 'Broken into',
    damage: 'Something is damaged',
    other: 'Something else',
    sabotage: 'Sabotage',
  },
  /** The kinds of incident as they are listed in `named`. */
  wrong: {
    hurt: 'injury',
    heat: 'overheating',
    leak: 'leak',
    'break-in': 'break-in',
    damage: 'damage',
    other: 'alarm',
    sabotage: 'sabotage',
  },
  named: message<{ what: string; place?: string | undefined }>(
    '<capital>{what}</capital>{hasPlace, select, true { at {place}} other {}}',
  ),
  states: { open: 'Open', closed: 'Closed', 'false-alarm': 'False alarm' },
  raise: 'Raise the alarm',
  raiseHere: 'Raise the alarm here',
  help: 'Help',
  allClear: 'All clear',
  seePlace: 'See the place',
  alarm: {
    question: 'What is wrong?',
    oneTap: 'One tap raises the alarm.',
    elsewhere: 'Somewhere else',
    noPlace: 'No place chosen',
    onTheLabel: 'The place on this label',
    choosePlace: 'Choose the place',
    sending: 'Sending the alarm…',
    sent: 'The alarm has been sent',
    recorded: 'The alarm is raised',
    unlockToFollow: 'Unlock to see who is coming',
    mayBeLate: 'It may reach people late just now, so call or fetch somebody too.',
    nobodyTold: 'Nobody has been told yet',
    waiting:
      'There is no connection. Call or fetch somebody yourself. Keep this page open, and it will send the alarm as soon as it can.',
    refused: 'The alarm was not accepted. Call or fetch somebody yourself.',
    signInToSend: 'Sign in to send the alarm',
    discard: 'Do not send the alarm',
    discardAsked: 'Delete this alarm from your phone without sending it?',
    inDanger: 'Is somebody in danger?',
    membersOnly: 'Only members can raise the alarm here. If you are not one, tell a member at once.',
    signIn: 'Sign in to raise the alarm',
  },
  advice: {
    title: 'First thing to do',
    emergency: message<{ number: string }>('Call {number} now'),
    fire: message<{ number: string }>('Smoke or fire? Call {number}'),
    usualNumber: message<{ number: string }>(
      '{number} works from mobile phones in most countries. If you know the local emergency number, call that.',
    ),
    steps: {
      hurt: 'Stay with the injured person, if it is safe.',
      heat: 'Keep everybody away. If there is smoke or fire, get out and call the fire brigade.',
      leak: 'Keep everybody away, and do not touch what is leaking.',
      'break-in': 'Do not go in alone, and leave everything as it is.',
      damage: 'Make sure that nobody uses what is damaged, and take a photo.',
      other: 'Get to safety, and keep others away from any danger.',
      sabotage: 'Keep people away, and leave everything as it is.',
    },
    ifSafe: 'If it is safe, follow the plan for this place:',
    call: message<{ whom: string }>('Call {whom}'),
    callAnybody: 'Call or fetch a keeper or a steward.',
  },
  location: {
    title: 'Say where it is',
    question: 'Where is it?',
    submit: 'Tell the others',
    wrong: 'Wrong place?',
    correct: 'Correct the place',
    consequence:
      'The alarm goes out again for the place that you choose, and joins any incident that is open there. Call anybody who is on their way to the wrong place.',
  },
  known: {
    title: 'What we know',
    lockedPhone: message<{ name: string }>('Somebody on {name}’s locked phone'),
    raised: message<{ name: string; what: string }>('{name} raised the alarm: {what}'),
    reported: message<{ name: string }>('{name} reported sabotage'),
    located: message<{ name: string; place: string }>('{name} said where it is: {place}'),
    late: message<{ when: string }>('Sent late: the button was tapped on {when}.'),
    forContacts: message<{ names: string }>('It was addressed to {names}.'),
    forOfficers: 'It was addressed to all keepers and stewards.',
    repeats: 'The same alarm had just gone out.',
    erased: 'This text has been erased.',
    addNote: 'Add a note or a photo',
    text: 'What do you see?',
    photo: 'Photo',
    add: 'Add to the incident',
  },
  close: {
    title: 'Close the incident',
    fields: {
      cause: { label: 'What caused it?' },
      lost: {
        label: 'What material was lost?',
        hint: 'This does not change the stock. Count the lots or write them off too.',
      },
      change: { label: 'What should change?' },
    },
    consequence: `All members can read this, and it stays on record. The next alarm here will open a new incident. ${afterClosing}`,
    submit: 'Close the incident',
  },
  falseAlarm: {
    title: 'It was a false alarm',
    fields: {
      reason: {
        label: 'Why was it a false alarm?',
        hint: 'A reason is needed. A few words will do, such as “Tapped by mistake”.',
      },
    },
    consequence: `This closes the incident. It stays on record as a false alarm. ${afterClosing}`,
    submit: 'Close as a false alarm',
  },
  correct: {
    title: 'Correct the closing note',
    consequence: 'The incident stays closed, and nobody is alerted. Members can still read the earlier wording.',
    submit: 'Save the correction',
  },
  outcome: {
    title: 'How it ended',
    by: message<{ name: string; when: string }>('Closed by {name} on {when}.'),
    falseAlarmBy: message<{ name: string; when: string }>('Closed as a false alarm by {name} on {when}.'),
    done: 'What was done',
    cause: 'Cause',
    lost: 'Material lost',
    change: 'What should change',
    reason: 'What happened',
    stock: 'To take the loss off the stock, count the lots or write them off:',
  },
  list: {
    heading: sentence<{ count: number }>(
      '{count, plural, =0 {No incident is} =1 {<b>One incident</b> is} other {<b>{count} incidents</b> are}} open.',
    ),
    since: message<{ when: string }>('Since {when}.'),
    closed: 'Closed',
    raisedFrom: message<{ name: string; when: string }>('Raised from {name}’s locked phone, {when}.'),
    raisedBy: message<{ name: string; when: string }>('Raised by {name}, {when}.'),
    older: 'Older incidents',
    allOpen: 'See all open incidents',
    undelivered: 'Undelivered alerts',
    prepare: 'Be prepared',
    howItWorks:
      'Put up a label at each place. Scanning it opens six buttons, and one tap raises the alarm. A plan says who is alerted, what to do first and who to call.',
  },
  plans: {
    title: 'Alarm labels and plans',
    one: 'Alarm label and plan',
    all: 'All labels and plans',
    print: 'Print the labels',
    printOne: 'Print the label',
    number: message<{ number: string }>('The emergency number is {number}.'),
    noNumber: message<{ usual: string }>('No emergency number has been set, so labels and alarms show {usual}.'),
    whoCan: 'Keepers and stewards can change the number and the plans.',
    officers: 'All keepers and stewards',
    general: 'General safety advice',
    nobody: 'Any keeper or steward',
    anywhere: 'Anywhere else',
    anywhereHint: 'This label names no place. Its alarms go to all keepers and stewards.',
    places: 'Add a place to give it a label of its own',
  },
  label: {
    heading: 'Something wrong? Scan to raise the alarm.',
    code: message<{ name: string }>('QR code that opens the alarm for {name}'),
    emergency: message<{ number: string }>('Somebody hurt? Call {number} first.'),
  },
  plan: {
    title: 'Edit the plan',
    fields: {
      firstStep: {
        label: 'First thing to do',
        hint: 'For example: Turn the heating off at the red switch outside. It is shown for every kind of alarm, below the general safety advice.',
      },
      call: { label: 'Who to call' },
      phone: {
        label: 'Their phone number',
        hint: 'For example: 020 7946 0123 ext. 212. Put a slash between two numbers.',
      },
      contacts: { label: 'Who is alerted', hint: 'If you tick nobody, all keepers and stewards are alerted.' },
    },
    consequence: 'All members can see the plan. Labels that are already printed keep working.',
    submit: 'Save the plan',
  },
  emergency: {
    title: 'Set the emergency number',
    fields: {
      number: { label: 'Public emergency number', hint: 'The number for an ambulance, such as 112, 999 or 911.' },
    },
    consequence:
      'It is shown first when somebody is hurt. It is also on the labels, so print those again if you change it.',
    submit: 'Save the number',
  },
  ...incidentsEvents,
};
