// Texts for Today, the home page.
import { message, sentence, type Link } from '#messages';

type Prospect = 'passed' | 'NotApproved' | 'Tied' | 'NoQuorum' | 'unknown';

/** The summary of the current situation at the top of the home page. */
const situation = {
  forming: sentence<{ link: Link; accepted: number; founders: number }>(
    'The community is forming: <link><b>{accepted, plural, =0 {none} other {<spelled>{accepted}</spelled>}} of <spelled>{founders}</spelled> founders</b></link> {accepted, plural, =0 {has} =1 {has} other {have}} accepted the charter.',
  ),
  oneVote: sentence<{ link: Link; title: string | undefined; prospect: Prospect; closes: string }>(
    '{hasTitle, select, true {The vote on <link>“{title}”</link> is open{prospect, select, unknown { until {closes}.} passed {, and it would pass.} NotApproved {, and it would fail.} Tied {, and it is tied.} NoQuorum {, but too few have voted so far.} other {, until {closes}.}}} other {<link>One vote is open</link>{prospect, select, unknown { until {closes}.} passed {, and it would pass.} NotApproved {, and it would fail.} Tied {, and it is tied.} NoQuorum {, but too few have voted so far.} other {, until {closes}.}}}}',
  ),
  votesAlike: sentence<{ link: Link; count: number; prospect: Prospect }>(
    '<link><b><capital><spelled>{count}</spelled></capital> votes</b></link> are open{prospect, select, passed {, and all would pass} NotApproved {, and all would fail} Tied {, and all are tied} NoQuorum {, but too few have voted so far} other {}}.',
  ),
  votesMixed: sentence<{ link: Link; count: number; prospects: string }>(
    '<link><b><capital><spelled>{count}</spelled></capital> votes</b></link> are open: as they stand, {prospects}.',
  ),
  prospect: message<{ count: number; prospect: Prospect }>(
    '<spelled>{count}</spelled> {prospect, select, passed {would pass} NotApproved {would fail} Tied {{count, plural, =1 {is tied} other {are tied}}} NoQuorum {{count, plural, =1 {has too few voters} other {have too few voters}}} other {{count, plural, =1 {has no count until it closes} other {have no count until they close}}}}',
  ),
  endsIfItFails: sentence<{ link: Link; title: string; count: number; unit: 'days' | 'hours' | 'minutes' }>(
    'If it fails, <link><b>“{title}” ends in {unit, select, days {{count} days} hours {{count, plural, =1 {1 hour} other {{count} hours}}} other {{count, plural, =1 {1 minute} other {{count} minutes}}}}</b></link>.',
  ),
  endsUnlessRatified: sentence<{ link: Link; title: string; count: number; unit: 'days' | 'hours' | 'minutes' }>(
    '<link><b>“{title}” ends in {unit, select, days {{count} days} hours {{count, plural, =1 {1 hour} other {{count} hours}}} other {{count, plural, =1 {1 minute} other {{count} minutes}}}}</b></link> unless a vote ratifies it.',
  ),
  witnesses: sentence<{ link: Link; missing: number; facility: string }>(
    '<b><capital><spelled>{missing}</spelled></capital> more {missing, plural, =1 {witness} other {witnesses}}</b> {missing, plural, =1 {is} other {are}} needed to confirm <link>sabotage</link> at {facility}.',
  ),
  reports: sentence<{ link: Link; count: number }>(
    '<link><b><capital><spelled>{count}</spelled></capital> reports of sabotage</b></link> need witnesses.',
  ),
  refused: sentence<{ link: Link; count: number; times: string; since: 'emergency' | 'week' }>(
    '{since, select, emergency {Since it began, outsiders have asked } other {In the last seven days outsiders asked }}<link><b>{count, plural, =1 {once} other {{times} times}}</b></link> for what stays here, and got none of it.',
  ),
  nothing: 'Nothing is up for a vote.',
};

/** The title and button label of each kind of task. */
const waits = {
  charter: { title: message<{ name: string }>('The charter of {name}'), act: 'Read and accept' },
  ballots: { act: 'Read and vote' },
  offers: {
    title: message<{ lot: string; giver: string; receiver?: string | undefined }>(
      '<capital>{lot}</capital> from {giver}{hasReceiver, select, true {, for {receiver}} other {}}',
    ),
    act: 'Accept or decline',
  },
  disputes: { title: message<{ title: string }>('The dispute about “{title}”'), act: 'Read the case' },
  keys: { title: message<{ title: string }>('Your key for “{title}”'), act: 'See what to do' },
  suspensions: {
    title: message<{ name: string; isMoved: boolean }>(
      '{isMoved, select, true {Should {name} be suspended?} other {{name} appeals against a suspension}}',
    ),
    act: 'Read and decide',
  },
  sabotage: {
    title: message<{ facility: string; missing: number }>(
      'Sabotage at {facility}: <spelled>{missing}</spelled> more {missing, plural, =1 {witness} other {witnesses}} needed',
    ),
    act: 'Did you see anything?',
  },
  requests: { title: message<{ party: string; lot: string }>('{party} is asking for {lot}'), act: 'Answer' },
  overdue: {
    title: message<{ lot: string; holder: string }>('<capital>{lot}</capital> should have left {holder}'),
    act: 'See the lot',
  },
  reports: {
    title: message<{ party?: string | undefined }>(
      '{hasParty, select, true {A report that {party} owes} other {A report that you owe}}',
    ),
    act: 'See what is due',
  },
  amendments: { title: message<{ title: string }>('A change to your proposal “{title}”'), act: 'Read and answer' },
  rebases: { title: message<{ title: string }>('“{title}” needs a new text'), act: 'Rewrite it' },
  ownFreezes: { title: message<{ title: string }>('Your proposal “{title}” is waiting for a vote'), act: 'See it' },
  applications: { title: message<{ name: string }>('{name} wants to join'), act: 'Decide' },
  proposals: { title: message<{ title: string }>('“{title}” is waiting to be admitted'), act: 'Read and admit' },
  freezes: { title: message<{ title: string }>('“{title}” is ready for its vote'), act: 'Bring it to the vote' },
  claims: { title: message<{ name: string }>('{name} claims a vote'), act: 'Decide' },
  objections: { title: 'An objection to a roll', act: 'Decide' },
  appeals: { title: 'An appeal against hiding a comment', act: 'Decide' },
  stations: { title: message<{ name: string }>('A polling station: {name}'), act: 'Confirm' },
  relinkings: { title: message<{ name: string }>('{name} is asking for access'), act: 'Do you recognise them?' },
  strikings: { title: message<{ name: string }>('Is {name} gone?'), act: 'Confirm' },
  imports: {
    title: message<{ count: number }>(
      '{count, plural, =0 {A register with changes} =1 {A register of 1 person} other {A register of {count} people}}',
    ),
    act: 'Check it',
  },
  sessions: { title: message<{ title: string; place: string }>('{title}, {place}'), act: 'See the agenda' },
  delegations: {
    title: message<{ name: string }>('Nobody votes for you any more: {name} has left'),
    act: 'Choose somebody else',
  },
  sunsets: { title: message<{ title: string }>('“{title}” ends unless a vote renews it'), act: 'Read it' },
  orphans: { title: message<{ title: string }>('“{title}” has lost its proposer'), act: 'Take it over' },
};

const greetings = {
  votes: sentence<{ name: string; count: number }>(
    '{name}, <b><spelled>{count}</spelled> {count, plural, =1 {vote} other {votes}}</b> {count, plural, =1 {is waiting} other {are waiting}} for you.',
  ),
  things: sentence<{ name: string; count: number }>(
    '{name}, <b><spelled>{count}</spelled> {count, plural, =1 {thing} other {things}}</b> {count, plural, =1 {is waiting} other {are waiting}} for you.',
  ),
};

/** What happens when each kind of deadline passes. */
const runsOut = {
  'vote-opens': sentence<{ link: Link; title: string }>('Voting begins on <link>“{title}”</link>'),
  'vote-closes': sentence<{ link: Link; title: string }>('Voting ends on <link>“{title}”</link>'),
  'canvass-ends': sentence<{ link: Link; title: string }>('The papers are counted: <link>“{title}”</link>'),
  'unsealing-ends': sentence<{ link: Link; title: string }>('The sealed ballots are opened: <link>“{title}”</link>'),
  'contest-ends': sentence<{ link: Link; title: string }>('Last chance to dispute <link>“{title}”</link>'),
  'veto-ends': sentence<{ link: Link; title: string }>('Last chance for a veto on <link>“{title}”</link>'),
  'timelock-ends': sentence<{ link: Link; title: string }>('<link>“{title}”</link> takes effect'),
  'protocol-ends': sentence<{ link: Link; title: string }>('<link>“{title}”</link> ends, unless a vote renews it'),
  'barrier-ends': sentence<{ link: Link; title: string }>('The barrier ends: <link>“{title}”</link>'),
  'rally-ends': sentence<{ link: Link; title: string }>('The rally ends: <link>“{title}”</link>'),
  'offer-lapses': sentence<{ link: Link; title: string }>('<link>The offer of {title}</link> to you lapses'),
  unratified: sentence<{ link: Link; title: string }>('<link>“{title}”</link> ends, unless a vote ratifies it'),
};

export const today = {
  title: 'Today',
  sabotage: 'Sabotage',
  situation,
  waits,
  greetings,
  ended: 'It ended by itself.',
  runsOut,
  until: message<{ when: string; timeLeft: string }>('Until {when}: {timeLeft}'),
  begun: 'It has begun',
  begins: message<{ when: string }>('Begins {when}'),
  also: 'Also for you',
  more: message<{ count: number }>('{count} more'),
  proposedBy: message<{ name: string }>('Proposed by {name}'),
  closes: message<{ when: string }>('Until {when}'),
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
    recent: message<{ when: string }>('Last full backup: {when}.'),
    old: message<{ days: number }>('The last full backup is {days} days old'),
    none: 'No full backup is on record',
    ask: 'If the server fails, anything that is not backed up is lost. Ask the person who runs it to schedule this command every night:',
    command: 'biolithic backup --all DIRECTORY',
  },
  noClocks: 'No deadlines are coming up. Deadlines for votes, protocols and offers appear here.',
  news: message<{ since?: string | undefined }>(
    '{hasSince, select, true {New since {since}} other {Decided this week}}',
  ),
  noNews: 'Nothing has been decided yet. What members vote on appears here with its result.',
  whatItIs: sentence<{ name: string }>('<b>{name}</b> reclaims waste, and decides by vote what happens to it.'),
  inForce: 'What is in force',
  nothingInForce: 'No protocol is in force. What members agree to by vote appears here.',
  since: message<{ day: string }>('Since {day}'),
  upForVote: 'Up for a vote',
  join: 'Join',
  howToJoin: 'Members invite new people, with a link or a code to scan. Ask somebody you know here.',
  applied: 'You have applied',
  appliedNext: 'A steward lets you in. From then on you see what members see, and vote on everything new.',
  nothingWaits: sentence<{ parties: string }>('Nothing is waiting for <b>{parties}</b>.'),
  asked: message<{ parties: string }>('What {parties} asked for'),
  notAsked: 'Nothing yet.',
  answers: {
    open: message<{ holder: string }>('Waiting for an answer from {holder}'),
    offered: message<{ holder: string }>('Offered by {holder}'),
    met: message('Handed over'),
    declined: message<{ holder: string }>('Declined by {holder}'),
    withdrawn: message('Withdrawn'),
    lapsed: message('Lapsed'),
  },
  refusedBy: message<{ rule: string }>('By “{rule}”'),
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
  gateTold: message<{ count: number; requests: string }>(
    'Each stone is {count, plural, =1 {one request} other {{requests} requests}} that a protocol refused.',
  ),
  noneRefused: 'No outsider was refused anything in the last seven days.',
  who: 'Who asked',
  inAll: 'In all',
  times: message<{ count: number; formatted: string; day: string }>(
    '{formatted} {count, plural, =1 {request} other {requests}}, {day}',
  ),
  stock: message<{ mass: string; isOne: boolean }>(
    'Where {mass} came from, and who holds {isOne, select, true {it} other {them}}',
  ),
  outside: message<{ mass: string }>('{mass} are with outsiders.'),
  allHere: 'None of it is with outsiders.',
  noStock: 'No material has been taken in yet',
  noStockYet: 'Once keepers take in material, this shows where it came from and who holds it.',
  asTable: 'Show as a table',
  unweighed: message<{ amounts: string }>('Not weighed: {amounts}.'),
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
