// Texts for paper votes, mistakes in the roll, and trustees.
import { message } from '#messages';
import { entering } from './entering.texts.ts';
import { pollingEvents } from './event.texts.ts';

const stations = {
  title: 'Polling stations',
  phase: {
    notCalled: 'The vote has not been called yet.',
    ahead: message<{ when: string }>('The polls open {when}.'),
    voting: message<{ until: string }>('The polls are open until {until}.'),
    counting: message<{ until: string }>('The polls have closed. Papers can be counted until {until}.'),
    over: 'Voting and counting are over.',
  },
  none: 'This vote has no polling station.',
  whoAdds: 'Stewards can add one for people who vote on paper.',
  officers: message<{ names: string }>('Officers: {names}'),
  onlyOfficers: 'Only they can mark voters and count papers here.',
  marked: message<{ count: string }>('Voters marked: {count}'),
  counted: message<{ count: string }>('Papers counted: {count}'),
  markAt: message<{ station: string }>('Mark voters at {station}'),
  countAt: message<{ station: string }>('Count papers at {station}'),
  proposed: message<{ steward: string; officers: string }>('{steward} has named {officers} as its officers.'),
  needsSecond: 'A second steward, who is not one of these officers, has to agree.',
  oneWaits: 'A station is waiting for a second steward',
  agree: 'Agree to these officers',
  change: 'Change the officers',
  add: {
    title: 'Add a polling station',
    fields: {
      name: { label: 'Name of the station', hint: 'Where voters should go, such as “Town hall”.' },
      officers: {
        label: 'Officers',
        hint: 'Choose at least two members who can sign in, and a spare if you can. You, the proposer, arbiters and anyone the proposal is about cannot serve.',
      },
    },
    consequence:
      'A second steward, who is not one of the officers, has to agree. Once voting has started, officers cannot be replaced.',
    submit: 'Name these officers',
  },
  close: {
    title: 'End the count',
    fields: {},
    consequence:
      'The result is worked out from the ballots and the agreed batches. No batch can be corrected afterwards.',
    submit: 'End the count now',
  },
};

const search = {
  find: 'Find',
  nobody: message<{ typed: string }>('Nobody matches “{typed}”. Check the spelling, or try part of the name.'),
  tooMany: 'There may be more people than are listed. Type more of the name.',
};

const desk = {
  search: 'Name or register number',
  namesakes: 'Some of these people share a name. Ask for the register number.',
  replaces: 'It takes two officers to mark a voter. The paper then replaces any ballot that they cast online.',
  mark: 'Mark as voted',
  markAssisted: 'Voted with help',
  strike: 'Remove the mark',
  toConfirm: 'Waiting for you',
  confirmHint: 'Confirm only what you saw yourself. Nothing changes until you do.',
  confirm: { marked: 'Confirm the mark', struck: 'Confirm the removal' },
  statedBy: {
    marked: message<{ officer: string }>('Marked by {officer}'),
    struck: message<{ officer: string }>('{officer} says the mark was a mistake'),
  },
  statedByYou: {
    marked: 'You marked them. Waiting for a second officer.',
    struck: 'You asked to remove the mark. Waiting for a second officer.',
  },
  markedAt: message<{ when: string }>('Voted here: {when}'),
  elsewhere: message<{ station: string }>('Has already voted at {station}. Do not hand out a paper.'),
  'not-on-roll': 'Not on the roll for this vote. Do not hand out a paper.',
  officer: 'An officer can be marked only by two other officers, or can vote online instead.',
  latest: 'Recently marked',
};

const batches = {
  left: message<{ count: string }>(
    'Papers still to be agreed on: {count}. Count them together, or in several batches.',
  ),
  first: 'Count a batch',
  another: 'Count another batch',
  enteredBy: message<{ name: string }>(
    '{name} has counted this batch. Count it yourself, without asking for their figures.',
  ),
  correctedBy: message<{ name: string }>('{name} has entered a correction. Count the batch yourself.'),
  enteredByYou: 'You have entered your count. Waiting for a second officer.',
  differ: message<{ names: string }>('The counts by {names} do not match. Each of you should count again.'),
  count: 'Count this batch',
  countAgain: 'Count again',
  correct: 'Correct this batch',
  total: 'Papers in all',
  agreedBy: message<{ names: string }>('Counted by {names}.'),
  secret: 'The vote is secret, so only the overall result is shown.',
  scan: 'Download the scan',
  corrected: message<{ when: string }>('Corrected: {when}.'),
  complete: 'The papers match the voters marked here.',
  surplus:
    'Surplus papers were removed, so the count stays open until its deadline. The certificate will list the difference.',
};

const count = {
  title: message<{ batch: string }>('Batch {batch}'),
  correctionTitle: message<{ batch: string }>('Correct batch {batch}'),
  how: message<{ batch: string }>(
    'Write “{batch}” on the bundle, and count it on your own. An empty field counts as 0.',
  ),
  correctionHow: 'Count the whole batch again. If it was entered twice, leave all the numbers empty.',
  sort: 'First sort the papers into piles that say exactly the same.',
  pile: message<{ number: number }>('Pile {number}'),
  pileHint: {
    approval: 'Which options do these papers tick?',
    ranked: 'How do these papers rank the options? 1 is best.',
  },
  inPile: 'Papers in this pile',
  morePiles: 'Add more piles',
  noneTicked: 'No option ticked',
  invalid: 'Invalid',
  invalidHint: 'Spoiled or unclear papers.',
  drawn: 'Removed unread',
  drawnHint: message<{ marked: string }>(
    'Only if the box held more papers than the voters marked ({marked}). Remove the surplus at random before you count.',
  ),
  reason: 'What was wrong?',
  scan: 'Photo or scan of the papers',
  scanOpen: 'One file, which members can see. If another officer adds one first, the batch keeps theirs.',
  scanSecret: 'The vote is secret, so only the file’s fingerprint is stored. Keep the file in case of a dispute.',
  scanKept: 'A file has been added already. Choose another only to replace it.',
  scanSettled: 'Another officer has already added the scan of this batch.',
  consequence: 'These figures count once a second officer has entered the same ones.',
  submit: 'Enter my count',
};

const roll = {
  title: 'Who can vote',
  stage: {
    unopened: 'Before the vote can be called, a steward has to open the roll so that members can check it.',
    open: message<{ until: string }>(
      'Members can check the roll and object to it until {until}. The vote can be called after that.',
    ),
    deciding: message<{ until: string }>(
      'Stewards have until {until} to decide the objections. The vote waits for them.',
    ),
    checked: message<{ until: string }>(
      'The roll has been checked. If the vote is not called by {until}, it has to be opened again.',
    ),
    fixed: 'The roll was fixed when the vote was called.',
  },
  open: {
    title: 'Open the roll for inspection',
    fields: {},
    consequence:
      'Members can then object that somebody is missing or not entitled to vote. Nobody who is admitted from now on can vote on this proposal.',
    submit: 'Open the roll',
  },
  inspect: 'Check the roll',
  seeObjections: message<{ count: string }>('See the objections ({count})'),
  noObjections: 'Nobody has objected.',
  search: 'Look somebody up by name',
  onRoll: 'On the roll',
  notOnRoll: 'Not on the roll',
  youAreNot: 'You are not on the roll.',
  yours: 'You have objected.',
  objectShort: 'Object',
  object: {
    title: 'Object to the roll',
    fields: { grounds: { label: 'Why?', hint: 'Members can read this.' } },
    consequence: 'Two stewards who are not involved decide. If they do not decide in time, the roll stays as it is.',
    submit: 'Send my objection',
  },
  says: {
    missing: message<{ name: string }>('{name} should be on the roll'),
    'not-entitled': message<{ name: string }>('{name} should not be on the roll'),
  },
  state: {
    open: 'Waiting for two stewards who are not involved to agree.',
    upheld: 'Upheld: the roll is corrected.',
    rejected: 'Rejected: the roll stays as it is.',
    undecided: 'Not decided in time: the roll stays as it is.',
  },
  found: {
    upheld: message<{ name: string }>('{name} upholds it:'),
    rejected: message<{ name: string }>('{name} rejects it:'),
  },
  erased: '(erased)',
  findAgain: 'Change my finding',
  find: {
    title: 'Rule on this objection',
    fields: {
      finding: { label: 'Your finding', options: { upheld: 'Uphold it, and correct the roll', rejected: 'Reject it' } },
      reason: { label: 'Your reason', hint: 'Members can read this.' },
    },
    consequence: 'The objection is decided once two stewards agree.',
    submit: 'Record my finding',
  },
};

const provisional = {
  title: 'Provisional ballots',
  how: 'If you think you should be on the roll, you can vote provisionally. Your ballot counts if two stewards agree with you.',
  notForYou: 'You cannot cast one here. They are for people missing from the roll, and only while the vote is open.',
  link: 'Cast a provisional ballot',
  change: 'Change my provisional ballot',
  claims: message<{ count: string }>('See who has asked to vote ({count})'),
  grounds: 'Why should you be on the roll?',
  groundsHint: 'Stewards read this. They cannot see your choice while they decide.',
  submit: 'Cast my provisional ballot',
  state: {
    open: 'You have cast a provisional ballot. It counts if two stewards uphold your claim.',
    upheld: 'Your claim was upheld, so your ballot counts.',
    rejected: 'Your claim was rejected, so your ballot does not count.',
    undecided: 'Your claim was not decided in time, so your ballot does not count.',
  },
};

const trustees = {
  title: 'Trustees',
  optional:
    'This vote will be sealed. If at least three members become trustees, it can be sealed so that only they can open it together. Otherwise Biolithic opens it at the close.',
  required: message<{ count: string }>(
    'This vote will be sealed, and only its trustees can open it together. It needs at least {count} of them before it can be called.',
  ),
  noOffers: 'Nobody has offered a key yet.',
  offered: message<{ names: string }>('Keys offered by {names}.'),
  makeAnother: 'Replace my key',
  threshold: message<{ needed: string; total: string }>(
    'It takes {needed} of the {total} trustees to open the ballots after the close.',
  ),
  keepYours: 'You are one of them, so keep your key file.',
  until: message<{ deadline: string }>('If too few release their keys by {deadline}, the vote fails.'),
  released: 'Key released',
  needsScript:
    'Nothing is sent until your browser has checked the key. That takes JavaScript and HTTPS. Reload the page, or use the command line: biolithic trustee.',
  make: {
    title: 'Become a trustee',
    how: 'Your browser makes a key for this vote only. You keep it until the vote closes, and then release it so that the ballots can be counted.',
    replaces: 'It replaces the key that you offered before.',
    first: '1. Save your key',
    keep: 'This file is the only copy. Keep it where you will find it again, and show it to nobody.',
    save: 'Save my key file',
    second: '2. Offer to serve',
    saved: 'I have saved the file',
    submit: 'Offer my key',
  },
  release: {
    title: 'Release your key',
    how: 'The vote has closed. Its ballots are counted as soon as enough trustees have released their keys.',
    file: 'Your key file',
    fileHint: message<{ name: string }>('You saved it as {name}'),
    wrong: 'This is not your key for this vote, so nothing was sent. Choose another file.',
    consequence: 'Your key goes on record, so that the count can be checked. It opens no other vote.',
    submit: 'Release my key',
  },
};

const tasks = {
  station: message<{ station: string; title: string }>('You are an officer at {station}, for “{title}”'),
  mark: 'Mark voters',
  count: 'Count the papers',
};

export const polling = {
  stations,
  search,
  desk,
  batches,
  count,
  roll,
  provisional,
  trustees,
  entering,
  tasks,
  ...pollingEvents,
};
