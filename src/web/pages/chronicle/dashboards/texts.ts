// English texts of the dashboard.
import { message, sentence, type Link } from '#messages';
import type { Step, Unit } from '#kernel';
import { since } from './since-the-vote.texts.ts';

/** How a sentence on the intake ends. All but `moreLeft` and `none` come with a figure. */
export type Outcome = 'kept' | 'keptWeight' | 'moreLeft' | 'passedOn' | 'none';

/** The page's first sentence. `when` is one of the phrases in `when`. */
const headline = {
  when: {
    last30Days: 'In the last 30 days',
    lastQuarter: 'Last quarter',
    last12Months: 'In the last 12 months',
    soFar: 'Since our records began,',
    year: message<{ year: string }>('In {year}'),
    month: message<{ month: string }>('In {month}'),
    day: message<{ day: string }>('On {day}'),
    days: message<{ period: string }>('From {period}'),
  },
  reclaimed: sentence<{
    outcome: Outcome;
    figure: string;
    when: string;
    amount: string | undefined;
    received: string | undefined;
    material: string | undefined;
  }>(
    '{when} we {hasAmount, select, true {reclaimed <b>{amount}</b>{hasMaterial, select, true { of {material}} other {}}{hasReceived, select, true {{outcome, select, kept {,} keptWeight {,} other { and}} got <b>{received}</b> from outsiders} other {}}} other {{hasReceived, select, true {got <b>{received}</b>{hasMaterial, select, true { of {material}} other {}} from outsiders} other {took in <b>no {hasMaterial, select, true {{material}} other {material}}</b>}}}}{outcome, select, kept { and kept <b>{figure}</b> here} keptWeight {, and kept <b>{figure}</b> of the weight here} moreLeft {, and <b>more went out than came in</b>} passedOn {, and passed on <b>{figure}</b> to outsiders} other {}}.',
  ),
  protocols: sentence<{ when: string; count: number }>(
    '{when} we had <b>{count, plural, =0 {no protocol} =1 {one protocol} other {<spelled>{count}</spelled> protocols}}</b> in force.',
  ),
};

const tonnage = {
  open: 'For the town hall',
  title: 'Tonnes by material',
  measures: { takenIn: 'Taken in (t)', passedOn: 'Sold or given away (t)', disposed: 'Rejected or disposed of (t)' },
  unweighed: message<{ materials: string }>('Left out, because they are not weighed: {materials}.'),
  notPublished: 'Only members can open this page. It has no prices and no names, so you can hand it on.',
};

const page = {
  print: 'Print',
  ofMaterial: 'See its dashboard',
  allMaterials: 'Show all materials',
  download: 'Download',
  downloadSources: 'Download where the stock came from',
  showElsewhere: 'Show elsewhere',
  forMembers: 'Only members can see the figures on material.',
  quotesDiffer:
    'A total quoted in an older story can differ from these figures, because it counts each load on the day it was recorded and includes what we took in for outside owners.',
  printed: message<{ community: string; period: string; day: string }>('{community}, {period}. As known on {day}.'),
  empty: {
    title: 'What will appear here',
    protocols: 'Once a protocol is proposed, you will see its vote, how long it has been in force and what it refused.',
    material: 'Once a keeper has taken in material, you will see how much came, who holds it and how much went out.',
    noMaterial: 'No material was recorded for these days.',
    notBegun: 'These days have not begun.',
    noProtocols: 'No protocol was proposed or in force on these days.',
    noneOnIt: 'No protocol on this material was proposed or in force on these days.',
    propose: 'Propose a protocol',
    takeIn: 'Take in material',
  },
};

const periods = {
  title: 'Period',
  names: {
    last30Days: 'Last 30 days',
    lastQuarter: 'Last quarter',
    last12Months: 'Last 12 months',
    soFar: 'So far',
    other: 'Other dates',
  },
  /** On a phone. */
  shortNames: {
    last30Days: '30 days',
    lastQuarter: 'Quarter',
    last12Months: '12 months',
    soFar: 'So far',
    other: 'Other',
  },
  from: 'First day',
  to: 'Last day',
  show: 'Show',
};

const tiles = {
  keptHere: 'Kept here',
  moreOut: 'More out than in',
  byWeight: 'by weight',
  besides: 'Also',
  turnout: 'Turnout',
  votes: message<{ count: number; formatted: string }>('in {count, plural, =1 {1 vote} other {{formatted} votes}}'),
};

const comparison = {
  with: message<{ period: string; earlier: string }>('{period}, compared with {earlier}.'),
  partly: message<{ day: string }>('Our records begin only on {day}.'),
  entered: message<{ day: string }>('For the time before {day}, we have only what was entered afterwards.'),
  impossible:
    'These days cannot be compared: the earlier ones have no records, overlap them, or some are still to come.',
  choose: { previous: 'Compare with the period before', 'last-year': 'Compare with last year' },
  when: { previous: 'Before', 'last-year': 'Last year' },
  change: message<{ isMore: boolean; share: string }>('{share} {isMore, select, true {more} other {less}}.'),
  none: 'no figure',
};

const kept = {
  title: 'Refused',
  titles: {
    outsiders: 'Refusals of outsiders',
    siphonAttempts: 'Siphon attempts',
    blockedOffers: 'Blocked offers in all',
  },
  times: message<{ count: number }>('{count, plural, =1 {time} other {times}}'),
  siphonAttempts: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 siphon attempt} other {{formatted} siphon attempts}}',
  ),
  blockedOffers: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 blocked offer} other {{formatted} blocked offers}}',
  ),
  allOffers: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 offer to a member or facility blocked} other {{formatted} offers blocked in all}}',
  ),
};

const outflow = {
  title: 'Where it went',
  stocked: 'Added to the stock',
  made: 'Made here, beyond what was used',
  diverted: 'Diverted from disposal',
  divertedWeight: 'Weight diverted from disposal',
  withoutReceived: message<{ rest: string }>('Without what came from outsiders: {rest}'),
};

const co2e = {
  title: 'CO₂e avoided',
  enter: 'Enter factors',
  ofMass: message<{ share: string }>('{share} of the mass'),
  missing: message<{ what: string }>('Left out for lack of a factor: {what}.'),
  missingEarlier: message<{ what: string }>('The earlier figure leaves out {what}.'),
  table: 'How CO₂e is estimated',
  counted: 'Came in, less what was wasted',
  factor: '× Factor',
  avoided: '= kg CO₂e',
  source: 'Source',
  noFactor: 'no factor',
};

const method = {
  title: 'How this is counted',
  days: 'The figures cover what the community, its facilities and its members own. An entry counts on the day it happened, even if it was entered later.',
  /** Only for reports from before 2.0. */
  returns:
    'In this report, what a buyer returned counts as “Came from outsiders”, and its sale stays under “Passed on to outsiders”. So it is diverted twice, and adds to the CO₂e avoided.',
  withheld: 'Only members see what was found, used, disposed of, lost or stolen.',
  keptHere: '“Kept here” is what came in, less what was passed on to outsiders, disposed of, lost or stolen.',
  diverted:
    '“Diverted from disposal” is what came in, less what was burnt, landfilled, lost or stolen. So stock counts as diverted. We do not know what outsiders did with what they got.',
  shares:
    'Both are shares of what was taken in or came from outsiders. Litres and pieces are never added to a weight. Older stock counts when it leaves, so a period in which more left than came in has no share. Nor has one in which more came back from thefts than was lost.',
  usedHere:
    '“Used here” is what was used, less what was made from it, so it includes the water and gas that runs lose. A run’s rejects are a material of their own, and count as disposed of.',
  shortfalls: message<{ amount: string }>(
    'Buyers’ scales showed {amount} less than was sent. That is booked as lost, unless keepers have corrected it.',
  ),
  kept: '“Refused” counts outsiders’ siphon attempts, and our own offers to them that were blocked, unless the material was reported to have left all the same.',
  co2e: 'CO₂e avoided is an estimate from our own factors, and does not follow material into what we make of it. What came from outsiders adds to it. Older stock that is wasted counts against it, at the later factor. Rejects lower it only if they have a factor.',
};

const beforeAndAfter = {
  title: 'Before and after',
  brief: message<{ days: number }>('to outsiders, in {days} days each'),
  spans: message<{ materials: string; before: string; after: string }>(
    '“Before and after” counts only what the first version covered: {materials}. It compares {before} with {after}. Other things may have changed as well, such as the season.',
  ),
};

const charts = {
  asTable: 'Show as a table',
  period: message<{ from: string; to: string }>('{from} to {to}'),
  when: 'When',
};

const protocols = {
  title: 'Protocol status',
  protocol: 'Protocol',
  now: 'Now',
  atEnd: 'At the end',
  states: {
    proposed: 'Proposed',
    voting: 'Vote open',
    passed: 'Passed',
    'in-force': 'In force',
    suspended: 'Suspended',
    repealed: 'Repealed',
    expired: 'Expired',
    ended: 'Ended',
  },
  covers: message<{ materials: string }>('Covers {materials}'),
  /** What a protocol does, by the kind of its main clause. */
  does: {
    untouchable: message<{ materials: string }>('Keeps {materials} here'),
    'two-person': message<{ materials: string }>('Two people sign for {materials}'),
    dwell: message<{ materials: string }>('Limits how long {materials} may be held'),
    allocation: message<{ materials: string }>('Shares out {materials}'),
    ration: message<{ materials: string }>('Rations {materials}'),
    reporting: message<{ materials: string }>('Requires reports on {materials}'),
  },
  allMaterials: 'all materials',
  votesSoFar: message<{ yes: string; no: string }>('{yes} yes, {no} no so far'),
  votedSoFar: message<{ voted: string; roll: string }>('{voted} of {roll} have voted so far'),
  andMore: message<{ count: number }>('{count} other materials'),
  leftAgainst: message<{ amount: string }>('{amount} went out against it'),
  more: message<{ count: number }>('{count} more protocols'),
  discussed: 'Discussion and vote',
  inForce: 'In force',
  asAmended: 'In force as amended',
  amended: 'Amended',
  overlap: message<{ total: string }>(
    'The rows of “Protocol status” add up to more than {total}, because one refusal can fall under several of them.',
  ),
  ended: 'Was in force',
  since: message<{ day: string }>('since {day}'),
};

const custody = {
  title: 'Material custody',
  scale: message<{ unit: Unit; step: Step }>(
    '{unit, select, TNE {Tonnes} LTR {Litres} H87 {Pieces} other {Kilograms}} by {step, select, day {day} week {week} month {month} quarter {quarter} other {year}}',
  ),
  start: message<{ title: string; day: string; until: string | undefined }>(
    '{title} in force from {day}{hasUntil, select, true { to {until}} other {}}',
  ),
  partial: message<{ step: Step }>(
    'Part of a {step, select, day {day} week {week} month {month} quarter {quarter} other {year}}',
  ),
  received: message<{ amount: string }>('and {amount} from outsiders'),
  lent: message<{ amount: string }>('{amount} lent'),
  material: 'Material',
  heldBy: 'Who holds it',
  holders: {
    community: 'The community',
    facilities: 'Its facilities',
    members: 'Members',
    outsiders: 'Outsiders, such as carriers',
  },
  heldNow: 'Who holds how much now',
  protectedBy: 'Protected by',
  protectedFor: message<{ from: string | undefined; until: string | undefined }>(
    '{hasFrom, select, true {{hasUntil, select, true {{from} to {until}} other {from {from}}}} other {until {until}}}',
  ),
  unprotected: sentence<{ link: Link; canPropose: boolean }>(
    'Nothing{canPropose, select, true {. <link>Propose a protocol</link>} other {}}',
  ),
  notYet: sentence<{ link: Link }>('Nothing yet. <link>See the proposal</link>'),
  more: message<{ count: number }>('{count} more materials'),
  equation: 'How the stock adds up',
  allByWeight: 'All, by weight',
  otherChanges: 'Other changes',
  stockAtEnd: 'Stock at the end',
};

/** The stock at the end of two days. */
const changes = {
  headline: sentence<{
    material: string | undefined;
    before: string;
    after: string;
    difference: string;
    others: string | undefined;
  }>(
    'Our stock{hasMaterial, select, true { of {material}} other {}} went from {before} to {after}: <b>{difference}</b>{hasOthers, select, true {, and also {others}} other {}}.',
  ),
  difference: message<{ amount: string; isMore: boolean }>('{amount} {isMore, select, true {more} other {less}}'),
  same: sentence<{ material: string | undefined; amount: string | undefined }>(
    'Our stock{hasMaterial, select, true { of {material}} other {}} was <b>{hasAmount, select, true {{amount}} other {empty}} on both dates</b>.',
  ),
  asHappened: 'An entry counts on the day it happened, even if it was entered later.',
  allMaterials: 'All materials',
  byMaterial: 'The difference, by material',
  addUp: message<{ sum: string | undefined; isPaged: boolean }>(
    '{isPaged, select, true {The entries on all pages} other {These entries}} {hasSum, select, true {add up to the difference, {sum}} other {cancel out}}. The latest day comes first.',
  ),
  noEntries: 'Nothing came in or went out.',
  entriesForMembers: 'Members also see the entries that make up the difference.',
};

const measures = {
  stockAtStart: 'Stock at the start',
  takenIn: 'Taken in',
  made: 'Made',
  found: 'Found',
  openingStock: 'Stock that was already here',
  otherFinds: 'Found',
  received: 'Came from outsiders',
  passedOn: 'Passed on to outsiders',
  wentOut: 'Went to outsiders, net',
  used: 'Used',
  usedHere: 'Used here',
  recovered: 'Recycled or composted',
  destroyed: 'Burnt or landfilled',
  lostOrStolen: 'Lost or stolen',
  disposed: 'Disposed of',
  lost: 'Lost',
  stolen: 'Stolen',
  cameBack: 'Came back after a theft',
  inStock: 'In stock',
};

const defence = {
  who: 'Who',
  times: 'Times',
  overTime: 'Over time',
  upheld: message<{ count: number }>('({count, plural, =1 {1 complaint} other {{count} complaints}} upheld)'),
  differs:
    'The table of refusals counts each party on its own, in this period. Defence counts siphon attempts of all time, and adds affiliates.',
  more: message<{ count: number }>('{count} more parties'),
  reported: message<{ count: number; formatted: string }>(
    'Members also reported {count, plural, =1 {1 attempt} other {{formatted} attempts}}',
  ),
  sabotage: 'Reports of sabotage',
  allReports: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 report} other {{formatted} reports}} in this period',
  ),
};

export const dashboards = {
  headline,
  page,
  tonnage,
  periods,
  tiles,
  comparison,
  kept,
  outflow,
  co2e,
  method,
  since,
  beforeAndAfter,
  charts,
  protocols,
  custody,
  changes,
  measures,
  defence,
};
