// The response types of `/series` and `/dashboard`.
import { PROTOCOL_STATES, type Phase } from '#governance';
import { count, flag, instant, listOf, objectOf, orNull, text, textOrNull, uuid } from '#http';
import { STEPS, UNITS, type Period } from '#kernel';
import type {
  AttemptsShown,
  Counted,
  CustodyShown,
  Dashboard,
  Masses,
  MaterialShown,
  ProtocolShown,
  SabotageShown,
  VotesShown,
} from './dashboard.ts';
import type { SeriesRow } from './series.queries.ts';

const day = (description: string) => ({ type: 'string', format: 'date', description });
const share = (description: string) => ({ type: ['number', 'null'], minimum: 0, description });
const materialCodes = (description: string) => ({ anyOf: [listOf(text()), { const: 'all' }], description });

export const seriesSchema = objectOf<{ rows: unknown }>({
  rows: listOf(
    objectOf<SeriesRow>({
      start: day('The first day of the step. The first step starts on the first day of the period.'),
      group: textOrNull(
        'The code or id of the material, protocol or party. Null without `by`. Blocked offers to members and facilities are in the group `community`, which has the community’s name.',
      ),
      name: textOrNull('The group’s name.'),
      amount: text('An exact decimal.'),
      unit: { enum: [...UNITS, null], description: 'Kilograms, litres or pieces. Null for counts and turnout.' },
    }),
    'One row for each step, group and unit. A refusal under several protocols counts in each of their groups.',
  ),
});

const period = { from: day('The first day.'), to: day('The last day, which is included.') };

const amounts = {
  stockAtStart: text('The stock before the first day.'),
  takenIn: text('What was taken in.'),
  made: text('What runs made.'),
  found: textOrNull('What was found, for example in a count. Null for visitors.'),
  wentOut: text('What became the property of outside parties, minus what came from them.'),
  used: textOrNull('What was used up. Null for visitors.'),
  disposed: textOrNull('What was disposed of. Null for visitors.'),
  lost: textOrNull('What was lost. Null for visitors.'),
  stolen: textOrNull('What was stolen. Null for visitors.'),
  inStock: text('The stock after the last day.'),
};

const masses = {
  ...amounts,
  keptHere: share('The share of the intake that stayed: `1 − wentOut / takenIn`. Null unless that is between 0 and 1.'),
};

const material = objectOf<MaterialShown>({
  material: text('The material’s code.'),
  name: text('Its name.'),
  unit: { enum: UNITS, description: 'The unit of this row: kilograms, litres or pieces.' },
  ...amounts,
  stockBySteps: listOf(text(), 'The stock at the end of each step.'),
  holders: orNull(
    objectOf<NonNullable<MaterialShown['holders']>>({
      community: text('What the community holds.'),
      facilities: text('What its facilities hold.'),
      members: text('What members hold.'),
      outsiders: text('What outside parties, such as carriers, hold for the community.'),
    }),
    'Who holds it now, including what the community keeps for outside owners. Null for visitors, and for a ' +
      'period that is over.',
  ),
  protectedBy: listOf(text(), 'The keys of the protocols and barriers in force that cover it.'),
});

const custody = objectOf<CustodyShown>({
  ...masses,
  bySteps: listOf(objectOf<Masses>(masses), 'The same for each step.'),
  before: orNull(
    objectOf<NonNullable<CustodyShown['before']>>({ ...period, takenIn: amounts.takenIn }),
    'The figures for the previous period of the same length. Null if the community was founded after that period ' +
      'began, or if the requested period ends after today.',
  ),
  materials: listOf(material, 'One row for each material and unit.'),
});

const protocol = objectOf<ProtocolShown>({
  kind: {
    enum: ['protocol', 'barrier'],
    description: 'Whether it is a protocol or a barrier. Both can refuse requests and offers.',
  },
  key: text('The protocol’s code, or the barrier’s id.'),
  title: text('Its title, as it was typed.'),
  state: { enum: PROTOCOL_STATES, description: 'Its state now, or at `asOf`, whatever the period.' },
  proposal: uuid('Id of the proposal that its latest text came from.'),
  materials: materialCodes('The codes of the materials that it covers.'),
  phases: listOf(
    objectOf<Phase, 'materials' | 'isAmendment'>(
      {
        kind: {
          enum: ['proposed', 'in-force'],
          description: 'The kind of phase. `proposed` lasts from admission to enactment.',
        },
        proposal: uuid('Id of the proposal.'),
        start: instant('When the phase began.'),
        end: orNull(instant(), 'When it ended. Null while it lasts.'),
      },
      {
        materials: materialCodes('The materials that were covered in this `in-force` phase.'),
        isAmendment: flag('True if its text replaced a different one. Left out for a renewal.'),
      },
    ),
    'The phases that it has gone through. An amendment ends one `in-force` phase and starts the next.',
  ),
  refusals: orNull(count(), 'The siphon attempts that it refused in the period.'),
  refusalsOverTime: orNull(
    listOf(objectOf({ ...period, count: count('How many it refused on those days.') })),
    'The weeks, or else the steps, in which it refused siphon attempts.',
  ),
  blockedOffers: orNull(count(), 'The community’s own offers that it blocked in the period.'),
});

const counted = { count: count('How many in the period.'), bySteps: listOf(count(), 'How many in each step.') };

const attempts = objectOf<AttemptsShown>({
  ...counted,
  parties: orNull(
    listOf(objectOf({ party: uuid('The outside party’s id.'), name: text('Its name.'), ...counted })),
    'The same by party. Null for visitors.',
  ),
});

const votes = objectOf<VotesShown>({
  votes: count('How many votes were decided.'),
  eligible: count('The number of people on their rolls, added up over all votes.'),
  voted: count('How many of those voted.'),
  turnout: share('`voted / eligible`. Null without votes.'),
  turnoutBySteps: listOf({ type: ['number', 'null'] }, 'The turnout in each step.'),
});

const sabotage = objectOf<SabotageShown>({
  ...counted,
  latest: listOf(
    objectOf<SabotageShown['latest'][number]>({
      sabotage: uuid('The report’s id.'),
      facility: textOrNull('The facility’s name. Null if it happened anywhere else.'),
      at: instant('When it happened.'),
      isOpen: flag('Whether its incident is still open.'),
    }),
    'The latest reports of the period.',
  ),
});

export const dashboardSchema = objectOf<Dashboard>({
  ...period,
  timeZone: text('The community’s time zone.'),
  today: day('Today’s date, or the date at `asOf`.'),
  step: { enum: STEPS, description: 'The length of a step.' },
  steps: listOf(
    objectOf<Period>(period),
    'The steps that the period is divided into for charts. Every list by step is in the same order.',
  ),
  custody: orNull(custody, 'The material figures. Sums over materials are in kilograms.'),
  protocols: listOf(protocol, 'The protocols and barriers that were proposed or in force during the period.'),
  siphonAttempts: orNull(attempts, 'Outside parties’ requests and acceptances that a protocol or a barrier refused.'),
  blockedOffers: orNull(objectOf<Counted>(counted), 'The community’s own offers that a protocol or a barrier refused.'),
  reportedAttempts: orNull(objectOf<Counted>(counted), 'Siphon attempts that members reported.'),
  votes: orNull(votes, 'The votes that were decided, and their turnout.'),
  sabotageReports: orNull(sabotage, 'Reports of sabotage.'),
});
