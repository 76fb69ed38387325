// Texts for the page frame, and texts that all pages share.
import { message } from '#messages';

export const frame = {
  skip: 'Skip to the page',
  stale: message<{ since: string }>(
    'This page may be out of date. The service has a fault, so alarms and decisions after {since} may be missing.',
  ),
  pages: 'Sections',
  inSection: 'In this section',
  today: 'Today',
  yard: 'Yard',
  decisions: 'Decisions',
  materials: 'Materials',
  defence: 'Defence',
  people: 'People',
  stories: 'Stories',
  record: 'Record',
  tabs: {
    forYou: 'For you',
    dashboard: 'Dashboard',
    yard: 'Yard',
    open: 'Open',
    decided: 'Decided',
    rules: 'In force',
    meetings: 'Meetings',
    council: 'The council',
    polls: 'Polls',
    charter: 'Charter',
    stock: 'Stock',
    brought: 'Who brought what',
    handovers: 'Handovers',
    sales: 'Sales',
    loans: 'Loans',
    places: 'Places',
    facilities: 'Facilities',
    books: 'Books',
    overview: 'Overview',
    incidents: 'Incidents',
    attempts: 'Siphon attempts',
    calls: 'Calls for help',
    barriers: 'Gates and barriers',
    members: 'Members',
    parties: 'Outside parties',
    invitations: 'Invitations',
    stories: 'Stories',
    gatherings: 'Gatherings',
    reports: 'Reports',
    neighbours: 'Neighbours',
    history: 'History',
    disputes: 'Disputes',
    verify: 'Check a file',
  },
  otherTabs: message<{ count: number }>('{count} more'),
  more: 'More',
  search: 'Search',
  searchAll: 'Search everything',
  alarm: 'Alarm',
  signIn: 'Sign in',
  me: 'My page',
  now: 'Now',
  showHistory: 'Show history',
  earlier: 'See an earlier moment',
  another: 'Another moment',
  moment: 'Day and time',
  show: 'Show',
  close: 'Close',
  reading: 'As things stood on',
  before: 'Before',
  after: 'After',
  backToNow: 'Back to now',
  showNews: 'Show what’s new',
  layers: 'What was mostly recorded when',
  layer: { community: 'People', governance: 'Votes', custody: 'Material', defence: 'Defence' },
};

export const time = {
  days: {
    between: message<{ from: string; to: string }>('between {from} and {to}'),
    on: message<{ day: string }>('on {day}'),
    inMonth: message<{ month: string }>('in {month}'),
    inYear: message<{ year: string }>('in {year}'),
    since: message<{ from: string }>('on or after {from}'),
    until: message<{ to: string }>('on or before {to}'),
  },
  today: message<{ clock: string }>('today, {clock}'),
  tomorrow: message<{ clock: string }>('tomorrow, {clock}'),
  yesterday: message<{ clock: string }>('yesterday, {clock}'),
  left: message<{ count: number; unit: 'days' | 'hours' | 'minutes' }>(
    '{unit, select, days {{count} days} hours {{count, plural, =1 {1 hour} other {{count} hours}}} other {{count, plural, =1 {1 minute} other {{count} minutes}}}} left',
  ),
  /** `6 hours`, `1 day and 12 hours`. */
  lasting: message<{ count: number; unit: 'days' | 'hours' | 'minutes' | 'seconds' }>(
    '{count} {unit, select, days {{count, plural, =1 {day} other {days}}} hours {{count, plural, =1 {hour} other {hours}}} minutes {{count, plural, =1 {minute} other {minutes}}} other {{count, plural, =1 {second} other {seconds}}}}',
  ),
  and: message<{ longer: string; shorter: string }>('{longer} and {shorter}'),
  none: 'no time',
};

export const units = {
  KGM: message<{ amount: string }>('{amount} kg'),
  TNE: message<{ amount: string; isPlural: boolean }>('{amount} {isPlural, select, true {tonnes} other {tonne}}'),
  GRM: message<{ amount: string }>('{amount} g'),
  LTR: message<{ amount: string; isPlural: boolean }>('{amount} {isPlural, select, true {litres} other {litre}}'),
  MTQ: message<{ amount: string }>('{amount} m³'),
  H87: message<{ amount: string; isPlural: boolean }>('{amount} {isPlural, select, true {pieces} other {piece}}'),
};

/** In lists and headlines. Forms and spreadsheets spell the unit out. */
export const shortTonnes = message<{ amount: string }>('{amount} t');

export const people = {
  /** Puts quotation marks around somebody's words. */
  said: message<{ text: string }>('“{text}”'),
  somebody: 'somebody',
  member: 'a member',
  outsider: 'an outside party',
  facility: 'one of our facilities',
  you: 'you',
  left: message<{ name: string }>('{name} (no longer a member)'),
  withoutSignIn: {
    title: 'Members who still need a sign-in',
    notListed: 'Members without a sign-in are not listed',
    needs: {
      role: 'A role needs a sign-in.',
      receiving: 'They need one to accept a loan, a ration or any other handover.',
      counting: 'They need one to enter their count.',
      delegate: 'They need one to vote for somebody else.',
      contact: 'They need one to see an alarm.',
    },
    how: 'You can sign them in on this phone or on another, and a second steward confirms it.',
    askSteward: 'Ask a steward to sign them in. They need no phone of their own.',
    counts: 'The sign-in counts for votes that are called after it is confirmed.',
    act: 'Sign them in',
    unconfirmed: 'Waiting for a second steward to confirm',
    others: 'Find the others under Members',
  },
};

export const refused = {
  title: message<{ status: number; isOurFault: boolean }>(
    '{status, plural, =404 {There is nothing here} =429 {Please wait a little} other {{isOurFault, select, true {That did not work} other {That is not possible}}}}',
  ),
  unknownFilter: message<{ value: string }>('There is no “{value}” here, or you may not see it. Check the address.'),
  atMost: message<{ amount: string }>('The most is {amount}.'),
  concerns: message<{ names: string }>('This concerns: {names}.'),
  earliestLastDay: message<{ day: string }>(
    'If the vote is called today, the earliest last day that works is {day}. Allow a few days more.',
  ),
  accessEnded: {
    title: 'Your access has ended',
    party: message<{ party: string }>(
      'You no longer act for {party}, so you cannot read its purchases and requests. A steward can appoint you again.',
    ),
    auditor: 'Your term as auditor is over, so you cannot read the community’s books. The members can elect you again.',
  },
  nothingHere: 'The address may be mistyped, or you may not have access to this page.',
  members: 'Only members can read this',
  signInFirst: 'Sign in to continue',
  ended: 'You are not signed in any more',
  kept: 'What you typed is kept below. Sign in in another tab, then send it again.',
  again: 'Send it again',
  tryAgain: 'Try again',
  typed: 'What you typed',
  toToday: 'Go to Today',
  mend: message<{ count: number }>('{count, plural, =1 {One thing to correct} other {{count} things to correct}}'),
  failed: 'It was our fault, not yours. If you sent a form, check whether it was saved before you fill it in again.',
  unconfirmed: 'This is not confirmed yet',
  onRecord: 'This refusal is on record.',
  overtaken: 'Somebody else has already dealt with this.',
};

export const catchingUp = {
  title: 'This page is not ready yet',
  saved: 'What you sent is saved',
  savedSoFar: 'Saved so far',
  notYet: 'Not saved yet',
  rebuilding: message<{ percent: number }>(
    'Biolithic is preparing its pages, as it does after an upgrade. {percent}% is done.',
  ),
  behind: 'The pages are still catching up with the latest changes.',
  unfinished: 'A fault on our side has held up the next step.',
  reloads: 'This page updates by itself.',
  finishLater: 'Keep this page open, and continue in a minute. Nothing will count twice.',
  resendFile: 'To finish, reload this page in a minute. Nothing will count twice.',
  proceed: 'Continue',
};

/** Validation messages for form fields, by error code. */
export const faults: Readonly<Record<string, string> & Record<'missing' | 'other', string>> = {
  amount: 'Enter a number, such as 12.5.',
  price: 'Enter a number with up to four decimals, such as 2.35.',
  noPrice: 'Enter its price. If it is worth nothing, enter 0.',
  payable: 'Enter an amount above 0, with no more decimals than its currency has.',
  pin: 'Use 4 to 8 digits.',
  samePin: 'The two PINs were not the same. Type both again.',
  missing: 'Fill this in.',
  isLength: 'This is too short or too long.',
  catalogued: 'The catalogue already has this name. Choose that material, or use another name.',
  hazardIsMarked:
    'This code stands for hazardous waste. Add the * after it, or choose the code for the non-hazardous kind.',
  maxLength: 'This is too long.',
  nameLines: 'Enter at most 100 names, each on its own line and at most 100 characters long.',
  agendaItems: 'Enter at most 100 items, each on its own line and at most 500 characters long.',
  pollAnswers: 'Enter at most 20 answers, each on its own line and at most 200 characters long.',
  matches: 'This is not in the right format.',
  isIn: 'Choose one of these.',
  arrayMinSize: 'Choose more of these.',
  arrayMaxSize: 'Choose fewer of these.',
  ticked: 'Tick at least one.',
  sharesGiven: 'Give at least one district or purpose a share.',
  sharesInPercent: 'Enter each share as a percentage with at most two decimals, such as 12.5.',
  sharesNamed: 'Name each purpose that has a share, using Latin letters or digits.',
  sharesShort: 'The name of a purpose can be at most 50 characters long.',
  sharesDistinct: 'A purpose is listed twice. Keep one line for it.',
  sharesFit: 'The shares add up to more than 100%. Lower at least one.',
  isInt: 'Enter a whole number.',
  isInOrder: 'Choose a date and a time.',
  agreementLines: 'Enter at most 100 lines, of at most 2,000 characters each.',
  isDay: 'Choose a day.',
  noMaterial: 'Name at least one material. Without one, nothing would be enforced.',
  noRule: 'Add a clause. Without one, nothing would be enforced.',
  restrictedAlready: 'A protocol already restricts this for that party. Put the quota into that protocol.',
  noResponse: 'Enter a number of refusals, tick a role, or do both.',
  fewCandidates: 'Tick a candidate for every seat, and at least two if the present holders are replaced.',
  isLasting: 'Choose a time between one minute and 366 days.',
  isPhoneNumber:
    'Enter a phone number in digits, such as 112 or +44 20 7946 0123. If there are two, write each in full, with a slash between them.',
  isEmail: 'Write it like name@example.org.',
  share: 'Enter a share, such as 1/3 or 40%.',
  shareAboveZero: 'Enter more than 0%.',
  halfAtMost: 'Enter 50% or less.',
  halfAtLeast: 'Enter 50% or more, so that a minority cannot outvote the majority.',
  moreThanAll: 'Nothing gets more than 100%. Choose “at least”.',
  topics: 'Write each topic with Latin letters or digits.',
  privacyClash:
    'If ballots are usually sealed or secret, a late swing cannot extend a vote, and secret votes cannot be delegated. Turn those settings off first, or keep ballots open.',
  emergencyClash:
    'An emergency meeting needs a higher majority than an ordinary vote. Raise that one first, or keep the ordinary one lower.',
  ratifyingClash:
    'An emergency decision would end before an ordinary vote could ratify it. Keep ordinary votes shorter, or let emergency decisions last longer.',
  other: 'This is not right yet.',
};

export const readable = {
  data: 'Recorded data',
  from: message<{ entry: string }>('As of entry {entry} of the record.'),
  nothing: 'There is nothing here yet.',
  next: 'Show more',
  cut: message<{ shown: number; all: number }>(
    'These are the first {shown, number} of {all, number} rows. The API gives them all.',
  ),
  yes: 'yes',
  no: 'no',
  api: 'The API reference says what can be done here.',
  spreadsheet: 'Download as a spreadsheet',
};

/** Texts for the bar above the example community's pages. */
export const example = {
  title: 'Example',
  choose: 'Everybody here is made up. Choose a person, and try things out.',
  skip: 'Skip ahead',
  skipTo: message<{ when: string }>('Skip ahead to {when}'),
  skipToOutcome: 'Skip to the outcome',
  skipHint: 'Moves the clock to the next deadline',
  noSignIn: 'You do not need to sign in here. Choose who you are, just above.',
  playing: {
    title: 'The example’s first year',
    progress: message<{ percent: number }>(
      '{percent}% played. Events are arriving under Record, and the dashboard is their projection.',
    ),
    over: 'The year is over. Here are three things to try.',
  },
  toTry: {
    title: 'Three things to try',
    vote: {
      title: 'Vote, and be refused',
      detail:
        'At the top, become the member and vote. Skip to the outcome, then become the outsider and ask for copper.',
    },
    protocol: {
      title: 'See whether a protocol works',
      detail: 'Its figures are a projection: they are worked out from the events under Record.',
    },
    replay: {
      title: 'Go back to the Carnival',
      detail: 'That is replay: a page from only the events up to then, in September 2147.',
    },
  },
  trial: 'Simulated clock',
  practice: 'This is a practice copy. It alerts nobody, and nothing that you enter here counts.',
  nothing: 'There is nothing to skip to.',
  nothingWhy:
    'No vote or meeting is waiting for time to pass, so the clock has not moved. Somebody has to act first, for example by calling a vote.',
  parts: {
    steward: 'steward',
    member: 'member',
    keeper: 'keeper',
    guardian: 'guardian',
    arbiter: 'arbiter',
    chronicler: 'chronicler',
    outsider: 'outsider',
    visitor: 'a visitor',
  },
};
