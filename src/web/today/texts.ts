// Texts for Today, the home page.
import { strong, type Link, type Sentence } from '../kit/phrase.tsx';
import type { TimeLeft } from '../formats.ts';
import { count, first, spelled } from '../words/en/grammar.ts';

/** The time left until something ends, such as `6 days` or `18 hours`. */
const within = ({ days, hours, minutes }: TimeLeft): string =>
  days > 1
    ? `${days} days`
    : days * 24 + hours > 0
      ? `${days * 24 + hours} ${count(days * 24 + hours, 'hour', 'hours')}`
      : `${minutes} ${count(minutes, 'minute', 'minutes')}`;

type Prospect = 'passed' | 'NotApproved' | 'Tied' | 'NoQuorum' | 'unknown';

/** The summary of the current situation at the top of the home page. */
const situation = {
  forming: (members: Link, accepted: number, founders: number): Sentence => [
    'The community is forming: ',
    members(`${accepted === 0 ? 'none' : spelled(accepted)} of ${spelled(founders)} founders`, 'strong'),
    ` ${accepted < 2 ? 'has' : 'have'} accepted the charter.`,
  ],
  oneVote: (vote: Link, title: string | undefined, prospect: Prospect, closes: string): Sentence => {
    const ends = {
      passed: 'and it would pass.',
      NotApproved: 'and it would fail.',
      Tied: 'and it is tied.',
      NoQuorum: 'but too few have voted so far.',
      unknown: `until ${closes}.`,
    }[prospect];
    const comma = prospect === 'unknown' ? '' : ',';
    return title === undefined
      ? [vote('One vote is open'), `${comma} ${ends}`]
      : ['The vote on ', vote(`“${title}”`), ` is open${comma} ${ends}`];
  },
  votes: (
    votes: Link,
    all: number,
    prospects: readonly { readonly prospect: Prospect; readonly n: number }[],
    list: (items: readonly string[]) => string,
  ): Sentence => {
    const open = votes(`${first(spelled(all))} votes`, 'strong');
    const [only, ...others] = prospects;
    if (only && others.length === 0)
      return [
        open,
        {
          passed: ' are open, and all would pass.',
          NotApproved: ' are open, and all would fail.',
          Tied: ' are open, and all are tied.',
          NoQuorum: ' are open, but too few have voted so far.',
          unknown: ' are open.',
        }[only.prospect],
      ];
    const told = prospects.map(
      ({ prospect, n }) =>
        `${spelled(n)} ${
          {
            passed: 'would pass',
            NotApproved: 'would fail',
            Tied: count(n, 'is tied', 'are tied'),
            NoQuorum: count(n, 'has too few voters', 'have too few voters'),
            unknown: count(n, 'has no count until it closes', 'have no count until they close'),
          }[prospect]
        }`,
    );
    return [open, ` are open: as they stand, ${list(told)}.`];
  },
  endsIfItFails: (it: Link, title: string, left: TimeLeft): Sentence => [
    'If it fails, ',
    it(`“${title}” ends in ${within(left)}`, 'strong'),
    '.',
  ],
  endsUnlessRatified: (it: Link, title: string, left: TimeLeft): Sentence => [
    it(`“${title}” ends in ${within(left)}`, 'strong'),
    ' unless a vote ratifies it.',
  ],
  witnesses: (report: Link, missing: number, facility: string): Sentence => [
    strong(`${first(spelled(missing))} more ${count(missing, 'witness', 'witnesses')}`),
    ` ${count(missing, 'is', 'are')} needed to confirm `,
    report('sabotage'),
    ` at ${facility}.`,
  ],
  reports: (reports: Link, n: number): Sentence => [
    reports(`${first(spelled(n))} reports of sabotage`, 'strong'),
    ' need witnesses.',
  ],
  refused: (refusals: Link, n: number, times: string, since: 'emergency' | 'week'): Sentence => [
    since === 'emergency' ? 'Since it began, outsiders have asked ' : 'In the last seven days outsiders asked ',
    refusals(n === 1 ? 'once' : `${times} times`, 'strong'),
    ' for what stays here, and got none of it.',
  ],
  nothing: 'Nothing is up for a vote.',
};

/** The title and button label of each kind of task. */
const waits = {
  charter: { title: (name: string) => `The charter of ${name}`, act: 'Read and accept' },
  ballots: { act: 'Read and vote' },
  offers: {
    title: (lot: string, from: string, to?: string) =>
      `${first(lot)} from ${from}${to === undefined ? '' : `, for ${to}`}`,
    act: 'Accept or decline',
  },
  disputes: { title: (title: string) => `The dispute about “${title}”`, act: 'Read the case' },
  keys: { title: (title: string) => `Your key for “${title}”`, act: 'See what to do' },
  suspensions: {
    title: (name: string, isMoved: boolean) =>
      isMoved ? `Should ${name} be suspended?` : `${name} appeals against a suspension`,
    act: 'Read and decide',
  },
  sabotage: {
    title: (facility: string, missing: number) =>
      `Sabotage at ${facility}: ${spelled(missing)} more ${count(missing, 'witness', 'witnesses')} needed`,
    act: 'Did you see anything?',
  },
  requests: { title: (party: string, lot: string) => `${party} is asking for ${lot}`, act: 'Answer' },
  overdue: { title: (lot: string, holder: string) => `${first(lot)} should have left ${holder}`, act: 'See the lot' },
  reports: {
    title: (party?: string) => (party === undefined ? 'A report that you owe' : `A report that ${party} owes`),
    act: 'See what is due',
  },
  amendments: { title: (title: string) => `A change to your proposal “${title}”`, act: 'Read and answer' },
  rebases: { title: (title: string) => `“${title}” needs a new text`, act: 'Rewrite it' },
  ownFreezes: { title: (title: string) => `Your proposal “${title}” is waiting for a vote`, act: 'See it' },
  applications: { title: (name: string) => `${name} wants to join`, act: 'Decide' },
  proposals: { title: (title: string) => `“${title}” is waiting to be admitted`, act: 'Read and admit' },
  freezes: { title: (title: string) => `“${title}” is ready for its vote`, act: 'Bring it to the vote' },
  claims: { title: (name: string) => `${name} claims a vote`, act: 'Decide' },
  objections: { title: 'An objection to a roll', act: 'Decide' },
  appeals: { title: 'An appeal against hiding a comment', act: 'Decide' },
  stations: { title: (name: string) => `A polling station: ${name}`, act: 'Confirm' },
  relinkings: { title: (name: string) => `${name} is asking for access`, act: 'Do you recognise them?' },
  strikings: { title: (name: string) => `Is ${name} gone?`, act: 'Confirm' },
  imports: {
    title: (n: number) => (n === 0 ? 'A register with changes' : `A register of ${n} ${count(n, 'person', 'people')}`),
    act: 'Check it',
  },
  sessions: { title: (title: string, place: string) => `${title}, ${place}`, act: 'See the agenda' },
  delegations: {
    title: (name: string) => `Nobody votes for you any more: ${name} has left`,
    act: 'Choose somebody else',
  },
  sunsets: { title: (title: string) => `“${title}” ends unless a vote renews it`, act: 'Read it' },
  orphans: { title: (title: string) => `“${title}” has lost its proposer`, act: 'Take it over' },
};

const greetings = {
  votes: (name: string, n: number): Sentence => [
    `${name}, `,
    strong(`${spelled(n)} ${count(n, 'vote', 'votes')}`),
    ` ${count(n, 'is waiting', 'are waiting')} for you.`,
  ],
  things: (name: string, n: number): Sentence => [
    `${name}, `,
    strong(`${spelled(n)} ${count(n, 'thing', 'things')}`),
    ` ${count(n, 'is waiting', 'are waiting')} for you.`,
  ],
};

/** What happens when each kind of deadline passes. */
const runsOut = {
  'vote-opens': (it: Link, title: string): Sentence => ['Voting begins on ', it(`“${title}”`)],
  'vote-closes': (it: Link, title: string): Sentence => ['Voting ends on ', it(`“${title}”`)],
  'canvass-ends': (it: Link, title: string): Sentence => ['The papers are counted: ', it(`“${title}”`)],
  'unsealing-ends': (it: Link, title: string): Sentence => ['The sealed ballots are opened: ', it(`“${title}”`)],
  'contest-ends': (it: Link, title: string): Sentence => ['Last chance to dispute ', it(`“${title}”`)],
  'veto-ends': (it: Link, title: string): Sentence => ['Last chance for a veto on ', it(`“${title}”`)],
  'timelock-ends': (it: Link, title: string): Sentence => [it(`“${title}”`), ' takes effect'],
  'protocol-ends': (it: Link, title: string): Sentence => [it(`“${title}”`), ' ends, unless a vote renews it'],
  'barrier-ends': (it: Link, title: string): Sentence => ['The barrier ends: ', it(`“${title}”`)],
  'rally-ends': (it: Link, title: string): Sentence => ['The rally ends: ', it(`“${title}”`)],
  'offer-lapses': (it: Link, title: string): Sentence => [it(`The offer of ${title}`), ' to you lapses'],
  unratified: (it: Link, title: string): Sentence => [it(`“${title}”`), ' ends, unless a vote ratifies it'],
};

export const today = {
  title: 'Today',
  sabotage: 'Sabotage',
  situation,
  waits,
  greetings,
  ended: 'It ended by itself.',
  runsOut,
  until: (when: string, left: string) => `Until ${when}: ${left}`,
  begun: 'It has begun',
  begins: (when: string) => `Begins ${when}`,
  also: 'Also for you',
  more: (n: number) => `${n} more`,
  proposedBy: (name: string) => `Proposed by ${name}`,
  closes: (when: string) => `Until ${when}`,
  otherVotes: 'Other open votes',
  guide: {
    title: 'Next steps',
    done: '(done)',
    underWay: 'Proposed: see how it stands',
    needs: { keeper: 'A keeper does this.', steward: 'A steward does this.' },
    steps: {
      rule: {
        title: 'Decide what stays here',
        about: 'Vote on your first rule, such as “Copper stays here”. It is then enforced on every sale.',
        act: 'Propose a rule',
      },
      keeper: {
        title: 'Elect a keeper',
        about: 'Keepers weigh material in and hand it over. You have none yet.',
        act: 'Propose a keeper',
      },
      load: {
        title: 'Take in your first load',
        about: 'Weigh it, and say what it is and where it came from.',
        act: 'Take in a load',
      },
      handover: {
        title: 'Sell or hand over material',
        about: 'Open a lot to sell it. Buyers do not need an account.',
        act: 'See your lots',
      },
      invite: {
        title: 'Invite everybody else',
        about: 'Send a link, or print a poster with a code to scan.',
        act: 'Invite people',
      },
    },
  },
  notVoted: '(you have not voted)',
  allProtocols: 'All protocols',
  noVotes: 'No vote is open',
  noVotesYet: 'Open votes appear here with their counts. Any member can propose something.',
  clocks: 'What runs out next',
  backup: {
    recent: (when: string) => `Last full backup: ${when}.`,
    old: (days: number) => `The last full backup is ${days} days old`,
    none: 'No full backup is on record',
    ask: 'If the server fails, anything that is not backed up is lost. Ask the person who runs it to schedule this command every night:',
    command: 'biolithic backup --all DIRECTORY',
  },
  noClocks: 'No deadlines are coming up. Deadlines for votes, protocols and offers appear here.',
  news: (since?: string) => (since === undefined ? 'Decided this week' : `New since ${since}`),
  noNews: 'Nothing has been decided yet. What members vote on appears here with its result.',
  whatItIs: (name: string): Sentence => [strong(name), ' reclaims waste, and decides by vote what happens to it.'],
  inForce: 'What is in force',
  nothingInForce: 'No protocol is in force. What members agree to by vote appears here.',
  since: (day: string) => `Since ${day}`,
  upForVote: 'Up for a vote',
  join: 'Join',
  howToJoin: 'Members invite new people, with a link or a code to scan. Ask somebody you know here.',
  applied: 'You have applied',
  appliedNext: 'A steward lets you in. From then on you see what members see, and vote on everything new.',
  nothingWaits: (parties: string): Sentence => ['Nothing is waiting for ', strong(parties), '.'],
  asked: (parties: string) => `What ${parties} asked for`,
  notAsked: 'Nothing yet.',
  answers: {
    open: (holder: string) => `Waiting for an answer from ${holder}`,
    offered: (holder: string) => `Offered by ${holder}`,
    met: () => 'Handed over',
    declined: (holder: string) => `Declined by ${holder}`,
    withdrawn: () => 'Withdrawn',
    lapsed: () => 'Lapsed',
  },
  refusedBy: (rule: string) => `By “${rule}”`,
  refusedYou: 'What was refused, and why',
  nothingRefused: 'No request has been refused.',
  allRefusals: 'All refused requests',
  notYet: 'There is no community here yet',
  notYetNext: 'Somebody starts it, and invites two others. It begins when all three agree to its charter.',
  notYetThen: 'There was no community here yet.',
  found: 'Start a community',
  lately: 'How the last votes went',
  allDecisions: 'All decisions',
  gate: 'Refused at the gate',
  gateTold: (n: number, requests: string) =>
    `Each stone is ${n === 1 ? 'one request' : `${requests} requests`} that a protocol refused.`,
  noneRefused: 'No outsider was refused anything in the last seven days.',
  who: 'Who asked',
  inAll: 'In all',
  times: (n: number, number: string, day: string) => `${number} ${count(n, 'request', 'requests')}, ${day}`,
  stock: (mass: string) => `Where ${mass} came from, and who holds ${mass.startsWith('1 ') ? 'it' : 'them'}`,
  outside: (mass: string) => `${mass} are with outsiders.`,
  allHere: 'None of it is with outsiders.',
  noStock: 'No material has been taken in yet',
  noStockYet: 'Once keepers take in material, this shows where it came from and who holds it.',
  asTable: 'Show as a table',
  unweighed: (list: string) => `Not weighed: ${list}.`,
  drawn: 'The flow from sources through materials to holders. The table below has the same figures.',
  members: 'Members',
  outsiders: 'Outsiders',
  others: 'Others',
  otherSources: 'Other sources',
  material: 'Material',
  source: 'Where it came from',
  holder: 'Who holds it',
  mass: 'Mass',
};
