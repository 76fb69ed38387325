// Texts for Today.
import { message, sentence, type Link } from '#messages';

/** The title and button label of each kind of task. */
const waits = {
  charter: { title: message<{ name: string }>('The charter of {name}'), act: 'Read and accept' },
  ballots: { act: 'Vote' },
  offers: {
    title: message<{ lot: string; giver: string; receiver?: string | undefined }>(
      '<capital>{lot}</capital> from {giver}{hasReceiver, select, true {, for {receiver}} other {}}',
    ),
    act: 'Answer',
  },
  disputes: { title: message<{ title: string }>('The dispute about “{title}”'), act: 'Read the dispute' },
  keys: { title: message<{ title: string }>('Your key for “{title}”'), act: 'Open' },
  suspensions: {
    title: message<{ name: string; isMoved: boolean }>(
      '{isMoved, select, true {Should {name} be suspended?} other {{name} is appealing against a suspension}}',
    ),
    act: 'Decide',
  },
  requests: { title: message<{ party: string; lot: string }>('{party} is asking for {lot}'), act: 'Answer' },
  overdue: {
    title: message<{ lot: string; holder: string }>('<capital>{lot}</capital> should have left {holder}'),
    act: 'See the lot',
  },
  reports: {
    title: message<{ party?: string | undefined }>(
      '{hasParty, select, true {A report is due from {party}} other {Your report is due}}',
    ),
    act: 'See what is due',
  },
  amendments: { title: message<{ title: string }>('An amendment to your proposal “{title}”'), act: 'Answer' },
  rebases: { title: message<{ title: string }>('“{title}” needs rewriting'), act: 'Rewrite it' },
  ownFreezes: { title: message<{ title: string }>('Your proposal “{title}” is waiting for a vote'), act: 'Open' },
  applications: { title: message<{ name: string }>('{name} wants to join'), act: 'Decide' },
  proposals: { title: message<{ title: string }>('“{title}” is waiting to be admitted'), act: 'Review' },
  freezes: { title: message<{ title: string }>('“{title}” is ready for its vote'), act: 'Call the vote' },
  claims: { title: message<{ name: string }>('{name} claims the right to vote'), act: 'Decide' },
  objections: { title: 'An objection to a voters’ roll', act: 'Decide' },
  appeals: { title: 'An appeal against hiding a comment', act: 'Decide' },
  stations: { title: message<{ name: string }>('A polling station: {name}'), act: 'Confirm' },
  relinkings: { title: message<{ name: string }>('{name} is asking for access'), act: 'Review' },
  strikings: { title: message<{ name: string }>('Should {name}’s membership end?'), act: 'Confirm' },
  imports: {
    title: message<{ count: number }>(
      '{count, plural, =0 {A register with changes} =1 {A register of 1 person} other {A register of {count} people}}',
    ),
    act: 'Check it',
  },
  sessions: { title: message<{ title: string; place: string }>('{title}, {place}'), act: 'See the agenda' },
  delegations: {
    title: message<{ name: string }>('Nobody votes for you any more: {name} has left'),
    act: 'Choose',
  },
  sunsets: { title: message<{ title: string }>('“{title}” ends unless a vote renews it'), act: 'Propose to renew it' },
  orphans: { title: message<{ title: string }>('“{title}” has lost its proposer'), act: 'Take it over' },
};

const news = {
  title: 'Since your last visit',
  comments: message<{ count: number; isIdea: boolean }>(
    '{count, plural, =1 {1 recent comment} other {{count} recent comments}} on your {isIdea, select, true {idea} other {proposal}}',
  ),
  replies: message<{ count: number; names: string }>(
    '{count, plural, =1 {A reply} other {{count} replies}} to your comment, from {names}',
  ),
  idea: message<{ name: string }>('New idea from {name}'),
  proposal: message<{ name: string }>('New proposal from {name}'),
  minutes: message<{ day: string }>('Minutes of the meeting on {day}'),
  minutesChanged: message<{ count: number; names: string; day: string }>(
    '<capital>{names}</capital> changed the minutes of {day}',
  ),
  story: 'New story',
  tookOffice: message<{ name: string; role: string }>('{name} is now {role}'),
  leftOffice: message<{ name: string; role: string }>('{name} is no longer {role}'),
};

const welcome = {
  title: message<{ name: string }>('Welcome to {name}'),
  about:
    'Members vote on what happens to the material we reclaim. What they adopt can become a protocol: a rule that Biolithic enforces.',
  protocols: 'See the protocols in force',
  contact: 'Get emails and alerts',
};

/** What happens when each kind of deadline passes. */
const runsOut = {
  'vote-opens': sentence<{ link: Link; title: string }>('Voting on <link>“{title}”</link> opens'),
  'vote-closes': sentence<{ link: Link; title: string }>('Voting on <link>“{title}”</link> closes'),
  'canvass-ends': sentence<{ link: Link; title: string }>('Paper ballots on <link>“{title}”</link> must be counted'),
  'unsealing-ends': sentence<{ link: Link; title: string }>('Sealed ballots on <link>“{title}”</link> must be opened'),
  'contest-ends': sentence<{ link: Link; title: string }>('Last chance to dispute <link>“{title}”</link>'),
  'veto-ends': sentence<{ link: Link; title: string }>('Last chance to veto <link>“{title}”</link>'),
  'timelock-ends': sentence<{ link: Link; title: string }>('<link>“{title}”</link> takes effect'),
  'protocol-ends': sentence<{ link: Link; title: string }>('<link>“{title}”</link> ends, unless a vote renews it'),
  'barrier-ends': sentence<{ link: Link; title: string }>('The barrier <link>“{title}”</link> expires'),
  'rally-ends': sentence<{ link: Link; title: string }>('The call for help <link>“{title}”</link> ends'),
  'offer-lapses': sentence<{ link: Link; title: string }>('<link>The offer of {title}</link> to you expires'),
  unratified: sentence<{ link: Link; title: string }>('<link>“{title}”</link> ends, unless a vote ratifies it'),
};

export const today = {
  start: 'Start something',
  title: 'Today',
  sabotage: 'Sabotage',
  forming: sentence<{ link: Link; accepted: number; founders: number }>(
    'The community is forming: <link><b>{accepted, plural, =0 {none} other {<spelled>{accepted}</spelled>}} of <spelled>{founders}</spelled> founders</b></link> {accepted, plural, =0 {has} =1 {has} other {have}} accepted the charter.',
  ),
  waits,
  greeting: sentence<{ name: string; count: number }>(
    '{name}, {count, plural, =0 {<b>nothing</b> is} =1 {<b>one thing</b> is} other {<b><spelled>{count}</spelled> things</b> are}} waiting for you.',
  ),
  witnesses: message<{ missing: number }>(
    '<capital><spelled>{missing}</spelled></capital> more {missing, plural, =1 {witness is} other {witnesses are}} needed',
  ),
  news,
  comingUp: 'Coming up',
  welcome,
  readCharter: 'Read the charter',
  hide: 'Hide',
  toYours: 'See what is waiting for you',
  ended: 'It has expired.',
  runsOut,
  begun: 'It has begun',
  begins: message<{ when: string }>('Begins {when}'),
  more: message<{ count: number }>('{count} more'),
  moreVotes: message<{ count: number }>('{count} more {count, plural, =1 {vote} other {votes}}'),
  closes: message<{ when: string }>('Until {when}'),
  guide: {
    title: 'Next steps',
    headline: sentence<{ community: string }>('Here is how to get <b>{community}</b> started.'),
    done: 'Done',
    underWay: 'See the proposal',
    needs: { keeper: 'A keeper does this.', steward: 'A steward does this.' },
    steps: {
      rule: {
        title: 'Decide what stays here',
        about: 'Vote on your first protocol, a rule that Biolithic enforces, such as “Copper stays here”.',
        act: 'Propose a protocol',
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
      emergency: {
        title: 'Check the emergency number',
        about: 'An alarm tells people whom to call if somebody is hurt.',
        act: 'Set the number',
      },
      meeting: {
        title: 'Call your first meeting',
        about: 'Members can add to its agenda, and the minutes are kept here.',
        act: 'Call a meeting',
      },
    },
  },
  allProtocols: 'All protocols',
  mailDown: {
    title: 'Emails are not going out',
    ask: 'The mail server takes none, so tell members about open votes yourself. Ask the person who runs the service to check its mail settings. Emails that still matter go out once that is mended.',
    test: 'Check with a test email',
  },
  backup: {
    recent: message<{ when: string }>('Last full backup: {when}.'),
    old: message<{ days: number }>('The last full backup is {days} days old'),
    none: 'No full backup is on record',
    first: 'The first full backup will be made tonight.',
    failed: 'The nightly backup has a problem',
    ask: 'If the server fails, anything that is not backed up is lost. Ask the person who runs it to check the nightly backup.',
    sameDisk: 'A copy on the same disk does not survive the disk, so keep one elsewhere too.',
    gone: 'All earlier backups are gone from their folder',
    askForDisk: 'No new ones are being made. Ask the person who runs the server whether the backup disk is connected.',
    copied: message<{ when: string }>('Last copy elsewhere: {when}.'),
    oldCopy: message<{ days: number }>('The last copy elsewhere is {days} days old'),
    noCopy: 'No copy elsewhere has succeeded yet',
    askForCopy: 'If the server is lost, its backups go with it. Ask the person who runs it to check the copying.',
    erasedName: 'An erased name is still in a backup',
    deleteOlder: message<{ when: string }>(
      'Ask the person who runs the server to delete the backups from before the erasure ({when}).',
    ),
  },
  whatItIs: sentence<{ name: string }>('<b>{name}</b> reclaims waste, and decides by vote what happens to it.'),
  inForce: 'Protocols in force',
  since: message<{ day: string }>('Since {day}'),
  join: 'Join',
  howToJoin: 'Members invite new people, with a link or a code to scan. Ask somebody you know here.',
  applied: 'You have applied to join.',
  refused: 'Your application was refused.',
  readReasons: 'Read why, and what you can do',
  appliedNext: 'Once the stewards admit you, you will see what members see and can vote on new proposals.',
  nothingWaits: sentence<{ parties: string }>('Nothing is waiting for <b>{parties}</b>.'),
  asked: message<{ parties: string }>('What {parties} asked for'),
  answers: {
    open: message<{ holder: string }>('Waiting for an answer from {holder}'),
    offered: message<{ holder: string }>('Offered by {holder}'),
    met: message('Handed over'),
    declined: message<{ holder: string }>('Declined by {holder}'),
    withdrawn: message('Withdrawn'),
    lapsed: message('Expired'),
  },
  refusedBy: message<{ rule: string }>('Refused under “{rule}”'),
  refusedYou: 'What was refused, and why',
  audit: {
    title: message<{ day: string }>('You are our auditor until {day}'),
    text: 'You can read and download the whole record, but not change it. A report’s figures open the entries behind them.',
  },
  allRefusals: 'Everything that was refused',
  notYet: 'There is no community here yet.',
  notYetNext: 'One person starts it and invites two others. It is founded once all three accept its charter.',
  notYetThen: 'There was no community here yet.',
  found: 'Start a community',
  lately: 'How the last votes went',
};
