// Texts for importing and confirming a town's register, and for the letters to the people on it.
import type { RowFaultKind } from '../index.ts';
import { columns } from '../sheets/texts.ts';
import { count, first, spelled } from '#web/words/en/grammar.ts';

const people = (n: string, many: number): string => `${n} ${count(many, 'person', 'people')}`;

/** The faults that are shown as errors. Unclear sheets and columns lead to a question instead. */
export type ToldFault = Exclude<RowFaultKind, 'unclear-sheet' | 'no-such-column' | 'unclear-column'>;
type FaultTexts = Readonly<Record<ToldFault, (of: { readonly sameAs: string; readonly text: string }) => string>>;

export const register = {
  title: 'The town’s register',
  back: 'Back to all members',
  start: ['Bring in', 'the town’s register.'] as readonly [string, string],
  what: 'Everybody on it becomes a member and has a vote. You can review the changes first. Then other stewards confirm it.',
  stewardsOnly: 'Only stewards can bring in a register.',
  file: 'The register as a file',
  fileHint:
    'From the town’s software or a spreadsheet, as CSV or Excel (.xlsx). It needs a number and a name for each person.',
  columns: {
    ...columns,
    meanings: {
      number: 'Person’s number',
      name: 'Full name',
      firstName: 'First name',
      lastName: 'Last name',
      member: 'Link to an existing member',
    },
  },
  whose: 'Who is in this file?',
  everybody: 'Everybody on the register. Members who are missing from it are struck off.',
  some: 'Only some people. Nobody is struck off.',
  look: 'See what it says',
  /** The sample table that shows what a register file can look like. */
  example: {
    caption: 'It can look like this',
    rows: [
      ['Number', 'Last name', 'First name'],
      ['04711', 'Lind', 'Pia'],
      ['04712', 'Berg', 'Nils'],
    ] as readonly (readonly string[])[],
  },

  mend: (n: string, many: number) => `${n} ${count(many, 'line has', 'lines have')} to be corrected`,
  mendHow: 'Nothing was taken from the file. Correct these lines in it, then choose it again.',
  moreFaults: (n: string) => `There are ${n} more. They are listed once these are corrected.`,
  line: (n: string) => `Line ${n}`,
  faults: {
    'no-number': () => 'The number is missing. Add it, or delete the line if it is not about a person.',
    'no-name': () => 'The name is missing. Add it, or delete the line if it is not about a person.',
    'too-long': () => 'The number or the name has more than 100 characters. Shorten it.',
    duplicate: ({ sameAs }) =>
      `This number appears on line ${sameAs}, too, perhaps written in another way. Each person must appear only once.`,
    'spoiled-number': ({ text }) =>
      `The spreadsheet has changed the number to “${text}”. Format the column as text, then enter the number again.`,
    'not-utf-8': () => 'Some letters of the name are garbled. Save the file again as “CSV UTF-8”.',
    malformed: () =>
      'The line has more columns than the header, or a quotation mark that is never closed. If a name has a comma in it, put the name in quotation marks.',
    'not-csv': () =>
      'Only CSV and .xlsx files can be read. If this is an .ods or .xls file, open it, choose “Save as”, then “Excel (.xlsx)”, without a password.',
    'too-large': () =>
      'The table has over 500 columns, or the workbook unpacks to over 64 MiB or five million cells. Copy the columns you need into a new file.',
    namesake: () => 'Somebody with this name is a member already.',
    'no-such-member': () => 'The column “member” names somebody who is not a member. Leave it empty.',
  } satisfies FaultTexts as FaultTexts,
  empty: 'The file has nobody in it. Below the header there must be a line for each person.',

  whoIsWho: ['Are these', 'the same people?'] as readonly [string, string],
  whoHow: 'They have the name of somebody who is a member already. Nobody should have two votes.',
  onRegister: (name: string, line: string) => `${name}, on line ${line}`,
  same: (name: string) => `This is ${name}, who is a member already`,
  another: 'This is somebody else',
  goOn: 'Continue',

  nobodyNew: ['This register', 'changes nothing.'] as readonly [string, string],
  nobodyNewWhy: 'Everybody in the file is a member already, under the same name.',
  says: (n: string, many: number): readonly [string, string] =>
    many === 0
      ? ['Nobody new', 'is on this register.']
      : [people(n, many), `${count(many, 'becomes a member', 'become members')}.`],
  known: (n: string, many: number) =>
    `${people(n, many)} in the file ${count(many, 'is a member', 'are members')} already.`,
  new: (n: string) => `New: ${n}`,
  renamed: (n: string) => `Under another name: ${n}`,
  becomes: (from: string, to: string): readonly [string, string] => [`${from} becomes`, to],
  missing: (n: string) => `Not on the register any more: ${n}`,
  missingHow:
    'They are struck off two weeks after this takes effect. Until then each of them, or a steward, can stop it.',
  former: (n: string) => `Former members: ${n}`,
  formerHow: 'They are in the file, but their membership has ended. Importing the register does not restore it.',
  numbers: (n: string) => `Members who are found by their number from now on: ${n}`,
  moreNames: (n: string) => `and ${n} more`,
  next: 'More names',
  votes: 'What votes need',
  now: 'Now',
  afterwards: 'Afterwards',
  members: 'Members',
  quorum: 'Have to say yes or no',
  tooFewOnline: (n: string, many: number) =>
    `Only ${people(n, many)} can vote online so far. Votes will fail until enough others have their letters, or vote on paper. So send the letters at once.`,
  ask: 'Ask the other stewards to confirm it',
  saved: 'The register is saved',
  savedHow: 'The pages need a moment to catch up with it. You need not send anything again.',
  toSaved: 'See where it stands',
  skipped: (n: string, many: number) =>
    `${n} ${count(many, 'line of the file was', 'lines of the file were')} skipped because of a column such as a status or a leaving date.`,
  askHow: 'Nothing changes until they have confirmed it.',
  otherFile: 'Choose another file',

  waits: ['This register', 'is waiting to be confirmed.'] as readonly [string, string],
  bringer: (name: string, more: number) =>
    `${name} uploaded it. ${first(spelled(more))} more ${count(more, 'steward has', 'stewards have')} to confirm it.`,
  tooFewStewards: 'It takes three stewards, and there are fewer. Elect another one first: propose it as a decision.',
  confirmed: ['This register', 'is confirmed.'] as readonly [string, string],
  entersAt: (when: string) => `It takes effect ${when}. Until then any steward can reject it.`,
  confirm: 'Confirm this register',
  done: 'You have confirmed it.',
  reject: 'Reject it',
  rejectReason: 'Why? All members can read this.',
  takeBack: 'Take it back',
  over: ['This register', 'is settled.'] as readonly [string, string],
  overWhy: 'It has taken effect, or was rejected.',

  fromPeople: 'Bring in the town’s register',
  fromPeopleHow: 'Is there a list of everybody who lives here? Then nobody has to be invited one by one.',
  toLetters: 'Print letters for whoever cannot vote online yet',

  letters: {
    title: 'Letters',
    waiting: (n: string, many: number): readonly [string, string] =>
      many === 0 ? ['Everybody', 'can vote online.'] : [people(n, many), 'cannot vote online yet.'],
    how: 'Each of them gets a letter with a code. It lets them in on their own phone, once another steward has confirmed who they are. On paper they can vote already.',
    contact: 'Who can people ask?',
    contactHint: 'This appears in each letter: a name, and a telephone number or a counter.',
    make: (n: string, many: number) => `Make ${n} ${count(many, 'letter', 'letters')}`,
    made: (n: string, many: number) =>
      `${n} ${count(many, 'of your letters has', 'of your letters have')} not been answered yet`,
    again: 'Print them again',
    byOthers: (n: string, many: number) =>
      `${n} ${count(many, 'letter', 'letters')} from other stewards ${count(many, 'has', 'have')} not been answered yet.`,
    claimed: (n: string, many: number) => `${people(n, many)} ${count(many, 'has', 'have')} used the code`,
    confirmThem: 'See who has to be confirmed',
    ready: (n: string, many: number): readonly [string, string] => [
      `${n} ${count(many, 'letter is', 'letters are')}`,
      'ready to print.',
    ],
    print: 'Print this page: each letter has a sheet of its own, and this text is left out.',
    hereAlone:
      'People cannot reach this service yet: its address works on this computer only. Whoever runs it can give it a public one, with the option --public-url.',
    secret: 'Whoever has a letter can answer it. Put each into an envelope.',
    back: 'Back to the letters',
  },
  letter: {
    subject: (community: string): readonly [string, string] => ['Your vote in', community],
    why: (community: string) =>
      `You are on the town’s register, and so you are a member of ${community}. With this letter you can vote on your phone or computer.`,
    scan: 'Scan this with your phone’s camera.',
    orOpen: 'Or open this address',
    andType: 'and type this code:',
    afterwards: 'You will then see a short number. Give it to the people named below, so that they know it is you.',
    until: (day: string) => `The code is for you alone. It can be used until ${day}.`,
    paper: 'If you would rather vote on paper, you do not need to do anything now.',
    questions: 'Questions?',
    qr: 'The address with your code, as a QR code',
  },
  claim: {
    title: 'Your letter',
    headline: (community: string): readonly [string, string] => ['Vote in', `${community}.`],
    how: 'You have a letter with a code. Type it here.',
    accountFirst: 'Sign in first. Then you can enter the code.',
    code: 'Code from the letter',
    codeHint: 'Sixteen letters and digits, like K7QF-2MXR-9TPA-H3WD',
    act: 'Continue',
    almost: (name: string): readonly [string, string] => [`${name},`, 'there is one more step.'],
    tell: 'Give this number to the people named in your letter:',
    why: 'They confirm that it is you. After that you are signed in here, on this device.',
    look: 'Am I in?',
    isIn: (name: string): readonly [string, string] => ['You are signed in here as', `${name}.`],
    canVote: 'You can now take part on this device. Add an email address, so that you can get back in if you lose it.',
    addAddress: 'Add an email address',
    notYours: 'Is the letter for somebody else?',
    haveLetter: 'Do you have a printed letter with a code?',
    enterCode: 'Enter the code',
    forAnother:
      'Let them open it on their own device. Before you sign out, make sure that you have a way back in: a letter works only once.',
  },
  recognise: {
    title: 'Who is it?',
    headline: (n: number): readonly [string, string] =>
      n === 0
        ? ['Nobody is waiting', 'for you to recognise them.']
        : [`${first(spelled(n))} ${count(n, 'person is waiting', 'people are waiting')}`, 'to be recognised.'],
    how: 'They have used the code from a letter or from a steward. Ask them for the short number on their screen, in person or by telephone. If it is the one here, confirm it.',
    number: 'Their number',
    confirm: (name: string) => `Yes, this is ${name}`,
    done: (name: string) => `You have confirmed ${name}, who can now take part on their own device.`,
    own: 'You made the code for them, so another steward has to confirm it.',
    wrong: 'It is somebody else. Stop it',
    lost: (n: number) => `${first(spelled(n))} ${count(n, 'member has', 'members have')} lost every device`,
  },
};
