// English texts of the dashboard.
import { message, sentence, type Link } from '#messages';
import type { Step } from '#kernel';

/** The page's first sentence. `when` is one of the phrases in `when`. */
const headline = {
  when: {
    last30Days: 'In the last 30 days',
    lastQuarter: 'Last quarter',
    last12Months: 'In the last 12 months',
    year: message<{ year: string }>('In {year}'),
    month: message<{ month: string }>('In {month}'),
    day: message<{ day: string }>('On {day}'),
    days: message<{ period: string }>('From {period}'),
  },
  reclaimed: sentence<{ when: string; amount: string; kept: string | undefined }>(
    '{when} we reclaimed <b>{amount}</b>{hasKept, select, true { and kept <b>{kept}</b> here} other {}}.',
  ),
  nothing: sentence<{ when: string }>('{when} we took in <b>no material</b>.'),
  protocols: sentence<{ when: string; count: number }>(
    '{when} we had <b>{count, plural, =0 {no protocol} =1 {one protocol} other {<spelled>{count}</spelled> protocols}}</b> in force.',
  ),
};

const page = {
  download: 'Download',
  downloadSources: 'Download where the stock came from',
  showElsewhere: 'Show elsewhere',
  forMembers: 'Only members can see the figures on material.',
  quotesDiffer:
    'A total quoted in a story can differ from these figures, because it counts each load on the day it was recorded and includes what we took in for outside owners.',
  printed: message<{ community: string; period: string; day: string }>('{community}, {period}. As known on {day}.'),
  empty: {
    title: 'What will appear here',
    protocols: 'Once a protocol is proposed, you will see its vote, how long it has been in force and what it refused.',
    material: 'Once a keeper has taken in material, you will see how much came, who holds it and how much went out.',
    noMaterial: 'No material was recorded for these days.',
    noProtocols: 'No protocol was proposed or in force on these days.',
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
    other: 'Other dates',
  },
  /** On a phone. */
  shortNames: { last30Days: '30 days', lastQuarter: 'Quarter', last12Months: '12 months', other: 'Other' },
  from: 'First day',
  to: 'Last day',
  show: 'Show',
};

const tiles = {
  keptHere: 'Kept here',
  wentOut: message<{ amount: string }>('{amount} went to outsiders'),
  noneWentOut: 'nothing went to outsiders',
  cameBack: 'more came back than went out',
  kinds: message<{ count: number }>('of {count} materials'),
  besides: 'Also',
  compared: message<{ change: 'more' | 'less' | 'same'; share: string; year: string | undefined }>(
    '{change, select, more {{share} more than} less {{share} less than} other {as much as}} {hasYear, select, true {in {year}} other {the period before}}',
  ),
  allRefused: message<{ count: number }>('{count, plural, =0 {none was made} =1 {it was refused} other {all refused}}'),
  turnout: 'Turnout',
  votes: message<{ count: number; formatted: string }>('in {count, plural, =1 {1 vote} other {{formatted} votes}}'),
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
  refused: 'Refused',
  refusedAfterNumber: message<{ count: number }>('{count, plural, other {refused}}'),
  states: {
    proposed: 'Proposed',
    voting: 'Vote open',
    passed: 'Passed',
    'in-force': 'In force',
    suspended: 'Suspended',
    repealed: 'Repealed',
    expired: 'Expired',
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
  andMore: message<{ count: number }>('{count} more'),
  blocked: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 blocked offer} other {{formatted} blocked offers}}',
  ),
  more: message<{ count: number }>('{count} more protocols'),
  discussed: 'Discussion and vote',
  inForce: 'In force',
  amended: 'In force; a gap is an amendment',
  ended: 'Was in force',
  refusals: 'Refusals',
  since: message<{ day: string }>('since {day}'),
};

const custody = {
  title: 'Material custody',
  scale: message<{ isTonnes: boolean; step: Step }>(
    '{isTonnes, select, true {Tonnes} other {Kilograms}} by {step, select, day {day} week {week} month {month} quarter {quarter} other {year}}',
  ),
  start: message<{ title: string; day: string }>('{title} in force from {day}'),
  wentToOutsiders: 'Went to outsiders',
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
  unprotected: sentence<{ link: Link; canPropose: boolean }>(
    'Nothing{canPropose, select, true {. <link>Propose a protocol</link>} other {}}',
  ),
  more: message<{ count: number }>('{count} more materials'),
  equation: 'How the stock adds up',
  allByWeight: 'All, by weight',
  otherChanges: 'Other changes',
  stockAtEnd: 'Stock at the end',
};

const measures = {
  stockAtStart: 'Stock at the start',
  takenIn: 'Taken in',
  made: 'Made',
  found: 'Found',
  wentOut: 'Went out',
  used: 'Used',
  disposed: 'Disposed of',
  lost: 'Lost',
  stolen: 'Stolen',
  inStock: 'In stock',
};

const defence = {
  attempts: 'Siphon attempts',
  who: 'Who',
  overTime: 'Over time',
  more: message<{ count: number }>('{count} more parties'),
  reported: sentence<{ link: Link; count: number; formatted: string }>(
    'Counted separately: <link>{count, plural, =1 {1 attempt} other {{formatted} attempts}} that members reported</link>.',
  ),
  blocked: sentence<{ link: Link; count: number; formatted: string }>(
    '<link>{formatted} of our own offers</link> {count, plural, =1 {was} other {were}} blocked.',
  ),
  sabotage: 'Sabotage',
  elsewhere: 'Not at a facility',
  open: 'Open',
  closed: 'Closed',
  allReports: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 report} other {{formatted} reports}} in this period',
  ),
};

export const dashboards = { headline, page, periods, tiles, charts, protocols, custody, measures, defence };
