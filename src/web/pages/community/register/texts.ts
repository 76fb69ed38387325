// Texts for importing and confirming a town's register, and for the letters to the people on it.
import { message, pair } from '#messages';
import type { RowFaultKind } from '#community';
import { columns } from '../sheets/texts.ts';
import { registerEvents } from './event.texts.ts';

/**
 * The faults that are shown to the steward as errors. For the others, the page asks a question instead.
 */
export type ToldFault = Exclude<
  RowFaultKind,
  'unclear-charset' | 'unclear-sheet' | 'hidden-rows' | 'no-such-column' | 'unclear-column'
>;
type FaultTexts = Readonly<Record<ToldFault, (of: { readonly sameAs: string; readonly text: string }) => string>>;

export const register = {
  title: 'The town’s register',
  start: ['Import', 'the town’s register.'] satisfies [string, string],
  what: 'Everybody on it becomes a member and has a vote. You can review the changes first. Then other stewards confirm it.',
  stewardsOnly: 'Only stewards can import a register.',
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
  look: 'Preview the changes',
  /** The sample table that shows what a register file can look like. */
  example: {
    caption: 'It can look like this',
    rows: [
      ['Number', 'Last name', 'First name'],
      ['04711', 'Lind', 'Pia'],
      ['04712', 'Berg', 'Nils'],
    ],
  },

  mend: message<{ formatted: string; count: number }>(
    '{formatted} {count, plural, =1 {line needs} other {lines need}} correcting',
  ),
  mendHow: 'Nothing was imported. Correct these lines in the file, then upload it again.',
  moreFaults: message<{ count: string }>('There are {count} more. They are listed once these are corrected.'),
  line: message<{ line: string }>('Line {line}'),
  faults: {
    'no-number': message('The number is missing. Add it, or delete the line if it is not about a person.'),
    'no-name': message('The name is missing. Add it, or delete the line if it is not about a person.'),
    'too-long': message('The number or the name has more than 100 characters. Shorten it.'),
    duplicate: message<{ sameAs: string }>(
      'This number appears on line {sameAs}, too, perhaps written in another way. Each person must appear only once.',
    ),
    'spoiled-number': message<{ text: string }>(
      'The spreadsheet has changed the number to “{text}”. Format the column as text, then enter the number again.',
    ),
    'not-utf-8': message('Some letters of the name are garbled. Save the file again as “CSV UTF-8”.'),
    malformed: message(
      'The line has more columns than the header, or a quotation mark that is never closed. If a name has a comma in it, put the name in quotation marks.',
    ),
    'not-csv': message(
      'Only CSV and .xlsx files can be read. If this is an .ods or .xls file, open it, choose “Save as”, then “Excel (.xlsx)”, without a password.',
    ),
    'too-large': message(
      'The table has over 500 columns, or the workbook unpacks to over 64 MiB or five million cells. Copy the columns you need into a new file.',
    ),
    'hidden-sheet': message(
      'Only hidden sheets of this workbook have data. Unhide the one you mean, and save the file again.',
    ),
    namesake: message('Somebody with this name is a member already.'),
    'no-such-member': message('The column “member” names somebody who is not a member. Leave it empty.'),
  } satisfies FaultTexts,
  empty: 'The file has nobody in it. Below the header there must be a line for each person.',

  whoIsWho: ['Are these', 'the same people?'] satisfies [string, string],
  whoHow: 'They have the same name as an existing member. Nobody should have two votes.',
  onRegister: message<{ name: string; line: string }>('{name}, on line {line}'),
  same: message<{ name: string }>('This is {name}, who is a member already'),
  another: 'This is somebody else',
  goOn: 'Continue',

  nobodyNew: ['This register', 'changes nothing.'] satisfies [string, string],
  nobodyNewWhy: 'Everybody in the file is a member already, under the same name.',
  says: pair<{ formatted: string; count: number }>(
    '{count, plural, =0 {Nobody new} =1 {{formatted} person} other {{formatted} people}}',
    '{count, plural, =0 {is on this register.} =1 {becomes a member.} other {become members.}}',
  ),
  known: message<{ formatted: string; count: number }>(
    '{formatted} {count, plural, =1 {person in the file is a member} other {people in the file are members}} already.',
  ),
  new: message<{ count: string }>('New: {count}'),
  renamed: message<{ count: string }>('Under another name: {count}'),
  becomes: pair<{ oldName: string; newName: string }>('{oldName} becomes', '{newName}'),
  missing: message<{ count: string }>('Not on the register any more: {count}'),
  missingHow:
    'They are struck off two weeks after this takes effect. Until then each of them, or a steward, can stop it.',
  former: message<{ count: string }>('Former members: {count}'),
  formerHow: 'They are in the file, but their membership has ended. Importing the register does not restore it.',
  numbers: message<{ count: string }>('Existing members who get a register number: {count}'),
  moreNames: message<{ count: string }>('and {count} more'),
  next: 'More names',
  votes: 'Effect on votes',
  now: 'Now',
  afterwards: 'Afterwards',
  members: 'Members',
  quorum: 'Quorum',
  tooFewOnline: message<{ formatted: string; count: number }>(
    'Only {formatted} {count, plural, =1 {person} other {people}} can vote online so far. Votes may fail until enough others have their letters. So send the letters at once.',
  ),
  ask: 'Ask the other stewards to confirm it',
  saved: 'The register is saved',
  savedHow: 'The pages need a moment to catch up with it. You do not need to send anything again.',
  toSaved: 'Check its progress',
  skipped: message<{ formatted: string; count: number }>(
    '{formatted} {count, plural, =1 {line of the file was} other {lines of the file were}} skipped for being hidden, or because of a column such as a status or a leaving date.',
  ),
  askHow: 'Nothing changes until they have confirmed it.',
  otherFile: 'Choose another file',

  waits: ['This register', 'is waiting to be confirmed.'] satisfies [string, string],
  bringer: message<{ name: string; count: number }>(
    '{name} uploaded it. <capital><spelled>{count}</spelled></capital> more {count, plural, =1 {steward has} other {stewards have}} to confirm it.',
  ),
  tooFewStewards: 'An import needs three stewards, and there are not that many. Propose somebody for the role first.',
  confirmed: ['This register', 'is confirmed.'] satisfies [string, string],
  entersAt: message<{ when: string }>('It takes effect {when}. Until then any steward can reject it.'),
  confirm: 'Confirm this register',
  done: 'You have confirmed it.',
  reject: 'Reject it',
  rejectReason: 'Why? All members can read this.',
  takeBack: 'Withdraw it',
  over: ['This change to the list of members', 'has been dealt with.'] satisfies [string, string],
  overWhy: 'It has taken effect, or was rejected.',

  byName: {
    title: 'Add by name',
    headline: ['Add members', 'by name.'] satisfies [string, string],
    what: 'For people without a phone or computer of their own. Afterwards you can sign them in on a shared phone.',
    name: 'Their names',
    nameHint: 'One name on each line.',
    doubts:
      'Nobody was added yet, because somebody might get two votes. Remove each name that is shown under the list, or tick that it is somebody else.',
    formerDoubts: 'Nobody was added yet. Say under the list who is coming back, and who is somebody else.',
    comesBack: message<{ name: string }>('{name} is coming back'),
    leftOn: message<{ day: string }>(
      'A member until {day}. They keep their history, such as the loads that they brought.',
    ),
    returning: message<{ name: string }>('{name} (coming back)'),
    somebodyElse: message<{ name: string }>('{name} is somebody else'),
    namesakes: message<{ names: string }>('You already have {names}.'),
    repeated: 'An earlier line has the same name, or nearly.',
    ask: 'Ask the other stewards to confirm',
    needs: message<{ count: number }>(
      '<capital><spelled>{count}</spelled></capital> more stewards confirm it on Today, so that nobody can invent voters.',
    ),
    entered: 'Until then, two stewards can enter their ballots in an open vote, which then cannot close early.',
    tooFewStewards: 'Adding a member by name takes three stewards, and there are not that many.',
    oneAtATime: 'Once this is settled, you can sign them in, and add more people.',
    many: message<{ count: number }>('{count, number} people'),
    waits: pair<{ name: string; count: number }>(
      '{name}',
      '{count, plural, =1 {is waiting to be confirmed as a member} other {are waiting to be confirmed as members}}.',
    ),
    confirmed: pair<{ name: string; count: number }>(
      '{name}',
      '{count, plural, =1 {is confirmed as a member} other {are confirmed as members}}.',
    ),
    needSignIn: pair<{ count: number }>(
      '{count, plural, =0 {Every member} =1 {One member} other {{count, number} members}}',
      '{count, plural, =0 {has a sign-in} =1 {still needs a sign-in} other {still need a sign-in}}.',
    ),
    bringer: message<{ name: string; count: number }>(
      '{name} added them by name. <capital><spelled>{count}</spelled></capital> more {count, plural, =1 {steward has} other {stewards have}} to confirm it.',
    ),
    task: message<{ steward: string; name: string; count: number }>(
      '{steward} wants to add {name} as {count, plural, =1 {a member} other {members}}',
    ),
    confirm: 'Confirm',
    check: message<{ count: number }>(
      'Confirm only if you know {count, plural, =1 {this person, and they want to be a member} other {these people, and they want to be members}}.',
    ),
  },

  fromPeople: 'Import the town’s register',
  fromPeopleHow: 'If you have a list of everybody who lives here, you do not need to invite them one by one.',
  toLetters: 'Print letters with sign-in codes',

  letters: {
    title: 'Letters',
    waiting: pair<{ formatted: string; count: number }>(
      '{count, plural, =0 {Everybody} =1 {{formatted} person} other {{formatted} people}}',
      '{count, plural, =0 {can vote online.} other {cannot vote online yet.}}',
    ),
    how: 'Each of them gets a letter with a code. It lets them in on their own phone, once another steward has confirmed who they are.',
    paper: 'They can already vote on paper.',
    contact: 'Who can people ask?',
    contactHint: 'This appears in each letter: a name, and a phone number or an office.',
    make: message<{ formatted: string; count: number }>(
      'Make {formatted} {count, plural, =1 {letter} other {letters}}',
    ),
    made: message<{ formatted: string; count: number }>(
      '{formatted} {count, plural, =1 {of your letters has} other {of your letters have}} not been answered yet',
    ),
    again: 'Print them again',
    byOthers: message<{ formatted: string; count: number }>(
      '{formatted} {count, plural, =1 {letter from other stewards has} other {letters from other stewards have}} not been answered yet.',
    ),
    claimed: message<{ formatted: string; count: number }>(
      '{formatted} {count, plural, =1 {person has} other {people have}} used the code',
    ),
    confirmThem: 'See who has to be confirmed',
    ready: pair<{ formatted: string; count: number }>(
      '{formatted} {count, plural, =1 {letter is} other {letters are}}',
      'ready to print.',
    ),
    print: 'Print this page: each letter has a sheet of its own, and this text is left out.',
    hereAlone:
      'People cannot reach this service yet: its address works on this computer only. Whoever runs it can give it a public one, with the option --public-url.',
    secret: 'Anybody who has a letter can use its code, so put each one in an envelope.',
    back: 'Back to the letters',
  },
  letter: {
    subject: pair<{ community: string }>('Your vote in', '{community}'),
    why: message<{ community: string }>(
      'You are on the town’s register, so you are a member of {community}. With this letter you can vote on your phone or computer.',
    ),
    scan: 'Scan this with your phone’s camera.',
    orOpen: 'Or open this address',
    andType: 'and type this code:',
    afterwards:
      'You will then see a short number. Give it to the people named below, so that they can confirm it is you.',
    until: message<{ day: string }>('The code is only for you. It is valid until {day}.'),
    paper: 'If you would rather vote on paper, you do not need to do anything now.',
    questions: 'Questions?',
    qr: 'The address with your code, as a QR code',
  },
  claim: {
    title: 'Your letter',
    headline: pair<{ community: string }>('Vote in', '{community}.'),
    how: 'Enter the code from your letter.',
    accountFirst: 'Sign in first. Then you can enter the code.',
    code: 'Code from the letter',
    codeHint: 'Sixteen letters and digits, like K7QF-2MXR-9TPA-H3WD',
    act: 'Continue',
    almost: pair<{ name: string }>('{name},', 'there is one more step.'),
    tell: 'Give this number to the people named in your letter:',
    why: 'They confirm that it is you. After that you are signed in here, on this device.',
    look: 'Check again',
    isIn: pair<{ name: string }>('You are signed in here as', '{name}.'),
    canVote: 'You can now take part on this device. Add an email address, so that you can get back in if you lose it.',
    addAddress: 'Add an email address',
    notYours: 'Is the letter for somebody else?',
    haveLetter: 'Do you have a printed letter with a code?',
    enterCode: 'Enter the code',
    forAnother:
      'Share this phone, or let them use another. Before you sign out, make sure that you have a way back in: a letter works only once.',
  },
  recognise: {
    title: 'Confirm who people are',
    headline: pair<{ count: number }>(
      '{count, plural, =0 {Nobody is waiting} =1 {One person is waiting} other {<capital><spelled>{count}</spelled></capital> people are waiting}}',
      '{count, plural, =0 {for you to recognise them.} other {to be recognised.}}',
    ),
    how: 'They have used the code from a letter or from a steward. Ask them for the short number on their screen, in person or by telephone. If it matches, confirm it.',
    number: 'Their number',
    confirm: message<{ name: string }>('Yes, this is {name}'),
    done: message<{ name: string }>('You have confirmed {name}, who can now sign in and take part.'),
    own: 'You made the code for them, so another steward has to confirm it.',
    wrong: 'It is somebody else. Stop it',
    lost: message<{ count: number }>(
      '<capital><spelled>{count}</spelled></capital> {count, plural, =1 {member has} other {members have}} lost every device',
    ),
  },
  ...registerEvents,
};
