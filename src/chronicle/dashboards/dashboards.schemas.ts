// The response types of `/series` and `/dashboard`.
import { PROTOCOL_STATES, type Phase } from '#governance';
import { count, flag, instant, listOf, objectOf, orNull, quantity, text, textOrNull, uuid } from '#http';
import { STEPS, UNITS, type Period } from '#kernel';
import type {
  AttemptsShown,
  BeforeAndAfter,
  Co2e,
  Comparison,
  Counted,
  CustodyShown,
  CustodyTotals,
  Dashboard,
  KeptShown,
  Masses,
  MaterialCo2e,
  MaterialShown,
  ProtocolShown,
  SabotageShown,
  VotesShown,
} from './dashboard.ts';
import { COMPARISONS } from './dashboard.ts';
import type { SeriesRow } from './series.queries.ts';
import type { Tonnage } from './tonnage.ts';

const day = (description: string) => ({ type: 'string', format: 'date', description });
const share = (description: string) => ({ type: ['number', 'null'], minimum: 0, description });
export const materialCodes = (description: string) => ({ anyOf: [listOf(text()), { const: 'all' }], description });

export const seriesSchema = objectOf<{ rows: unknown }>({
  rows: listOf(
    objectOf<SeriesRow>({
      start: day('The first day of the step. The first step starts on the first day of the period.'),
      group: textOrNull(
        'The code or id of the material, protocol or party. Null without `by`. Blocked offers to members and facilities are in the group `community`, which has the community’s name.',
      ),
      name: textOrNull('The group’s name.'),
      amount: textOrNull('An exact decimal. Null for the turnout of a step without votes.'),
      unit: { enum: [...UNITS, null], description: 'Kilograms, litres or pieces. Null for counts and turnout.' },
    }),
    'One row for each step, group and unit, up to today or the day of `asOf`. A refusal under several protocols counts in each of their groups.',
  ),
});

export const period = { from: day('The first day.'), to: day('The last day, which is included.') };

export const amounts = {
  stockAtStart: text('The stock before the first day.'),
  takenIn: text('What was taken in.'),
  made: text('What runs made.'),
  found: textOrNull('What was found, for example in a count, and the opening stock. Null if withheld.'),
  openingStock: textOrNull('The part of `found` that was already here when the books began. Null if withheld.'),
  otherFinds: textOrNull('The rest of `found`. Null if withheld.'),
  wentOut: text('What became the property of outside parties, minus what came from them.'),
  used: textOrNull('What was used up. Null if withheld.'),
  disposed: textOrNull('What was disposed of. Null if withheld.'),
  lost: textOrNull('What was lost. Null if withheld.'),
  stolen: textOrNull('What was stolen, less what came back. Null if withheld.'),
  inStock: text('The stock after the last day.'),
  passedOn: text('What became the property of outside parties.'),
  received: text('What came from outside parties, returns included.'),
  recovered: textOrNull('The part of `disposed` with a code from R2 to R13. Null if withheld.'),
  destroyed: textOrNull('The part of `disposed` with a D code or R1. Null if withheld.'),
  usedHere: textOrNull('`used − made`, because a run books its inputs as used. Null if withheld.'),
  lostOrStolen: textOrNull('`lost + stolen`. Null if withheld.'),
};

const masses = {
  ...amounts,
  keptHere: share(
    '`1 − (passedOn + disposed + lost + stolen) / (takenIn + received)`. Null if withheld, and unless it is between 0 and 1.',
  ),
  diverted: share(
    '`1 − (destroyed + lost + stolen) / (takenIn + received)`. Null if withheld, and unless it is between 0 and 1.',
  ),
  divertedAmount: textOrNull('`takenIn + received − destroyed − lost − stolen`. Null whenever `diverted` is.'),
};

const totals = {
  ...masses,
  intake: listOf(quantity(), 'What was taken in, for each unit that has any.'),
  co2e: orNull(
    objectOf<Co2e>({
      avoided: textOrNull('Kilograms of CO₂e avoided. Null if none of the materials has a factor.'),
      withoutFactor: listOf(quantity(), 'What counts but has no factor, by unit.'),
      shareWithoutFactor: share('The same as a share of the mass that counts. Null if none does.'),
    }),
    'An estimate from the community’s own factors. Null if withheld.',
  ),
};

const estimate = {
  counted: text('What came in, less what was destroyed, lost or stolen. Wasting older stock can make it negative.'),
  factor: textOrNull('Kilograms of CO₂e avoided for each unit, if a steward has entered that.'),
  source: textOrNull('Where the factor comes from.'),
  avoided: textOrNull('`counted × factor`.'),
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
  lent: textOrNull('How much of the stock is on loan now. Null like `holders`.'),
  protectedBy: listOf(
    text(),
    'The keys of the protocols and barriers that cover it now or, for a period that is over, did at some time in it.',
  ),
  co2e: orNull(
    objectOf<MaterialCo2e>({
      ...estimate,
      factor: textOrNull(
        'Kilograms of CO₂e avoided for each unit. With several parts, the weighted mean of their factors, or null if nothing counts.',
      ),
      avoided: textOrNull('The sum of its parts.'),
      parts: listOf(
        objectOf<MaterialCo2e['parts'][number]>({ ...period, ...estimate }),
        'The period up to today, divided on the days on which a factor begins.',
      ),
    }),
    'Its part of the estimate of CO₂e avoided. Null if withheld.',
  ),
});

const custody = objectOf<CustodyShown>({
  unit: { enum: UNITS, description: 'The unit of the sums: kilograms, unless `material` is one that is not weighed.' },
  ...totals,
  bySteps: listOf(objectOf<Masses>(masses), 'The same for each step.'),
  before: orNull(
    objectOf<NonNullable<CustodyShown['before']>>({ ...period, takenIn: amounts.takenIn }),
    'The figures for the previous period of the same length. Null if the community was founded after that period ' +
      'began, or if the requested period ends after today.',
  ),
  materials: listOf(material, 'One row for each material and unit.'),
});

const kept = {
  count: count('How often outsiders were refused: the sum of the two kinds.'),
  siphonAttempts: count('Their own requests and acceptances that were refused.'),
  blockedOffers: count('The community’s offers to them that were blocked.'),
};

const span = (description: string) => ({
  ...objectOf<BeforeAndAfter['before']>({
    ...period,
    amounts: listOf(quantity(), 'One sum for each unit that has any.'),
  }),
  description,
});

const beforeAndAfter = objectOf<BeforeAndAfter>({
  measure: { enum: ['passedOn'], description: 'What is compared.' },
  materials: materialCodes('The materials that its first text covered.'),
  before: span('The days before the one on which it first took effect: at least 14, and at most 90.'),
  after: span('As many days after that one.'),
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
  keptFromOutsiders: orNull(
    objectOf<NonNullable<ProtocolShown['keptFromOutsiders']>>({
      ...kept,
      overTime: listOf(objectOf({ ...period, ...kept }), 'The weeks, or else the steps, that have any.'),
    }),
    'How often it refused outsiders in the period.',
  ),
  leftAgainst: orNull(listOf(quantity()), 'What left against it in the period, by unit. Null for visitors.'),
  beforeAndAfter: orNull(
    beforeAndAfter,
    'What went to outsiders before and after it, whatever the period. Null if either span would be too short.',
  ),
});

const counted = { count: count('How many in the period.'), bySteps: listOf(count(), 'How many in each step.') };

const byParty = (figures: object) =>
  orNull(
    listOf(objectOf({ party: uuid('The outside party’s id.'), name: text('Its name.'), ...figures })),
    'The same by party. Null for visitors.',
  );

const attempts = objectOf<AttemptsShown>({ ...counted, parties: byParty(counted) });

const keptFromOutsiders = objectOf<KeptShown>({
  ...counted,
  ...kept,
  parties: byParty({
    ...counted,
    ...kept,
    upheld: count('How many of its siphon attempts it disputed and won. They are still counted.'),
  }),
});

const comparison = objectOf<Comparison>({
  ...period,
  kind: { enum: COMPARISONS, description: 'Whether it is the period before, or the same days a year earlier.' },
  custody: orNull(objectOf<CustodyTotals>(totals), 'Its material figures.'),
  keptFromOutsiders: orNull(objectOf(kept), 'Its refusals. Null if it ended before the founding.'),
  turnout: share('Its turnout. Null without votes.'),
});

const votes = objectOf<VotesShown>({
  votes: count('How many votes were decided.'),
  eligible: count('The number of people on their rolls, added up over all votes.'),
  voted: count('How many of those voted.'),
  turnout: share('`voted / eligible`. Null without votes.'),
  turnoutBySteps: listOf({ type: ['number', 'null'] }, 'The turnout in each step. Null without votes.'),
});

const sabotage = objectOf<SabotageShown>({
  ...counted,
  latest: listOf(
    objectOf<SabotageShown['latest'][number]>({
      sabotage: uuid('The report’s id.'),
      facility: textOrNull('The facility’s name. Null if it happened anywhere else, and for a read key.'),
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
  foundedOn: day('The day of the founding.'),
  recordsFrom: day('The day of the founding, or of an earlier load that was entered later.'),
  material: textOrNull('The material that was asked for. With one, votes and members’ reports are null.'),
  step: { enum: STEPS, description: 'The length of a step.' },
  steps: listOf(
    objectOf<Period>(period),
    'The steps of the period that have begun. Every list by step is in the same order.',
  ),
  custody: orNull(custody, 'The material figures.'),
  protocols: listOf(protocol, 'The protocols and barriers that were proposed or in force during the period.'),
  keptFromOutsiders: orNull(keptFromOutsiders, 'Siphon attempts, and blocked offers to outside parties.'),
  siphonAttempts: orNull(attempts, 'Outside parties’ requests and acceptances that a protocol or a barrier refused.'),
  blockedOffers: orNull(objectOf<Counted>(counted), 'The community’s own offers that a protocol or a barrier refused.'),
  reportedAttempts: orNull(objectOf<Counted>(counted), 'Siphon attempts that members reported.'),
  votes: orNull(votes, 'The votes that were decided, and their turnout.'),
  sabotageReports: orNull(sabotage, 'Reports of sabotage, without accidents and false alarms.'),
  comparison: orNull(
    comparison,
    'The main figures of an earlier period. Null if that ended before `recordsFrom`, would overlap this one, or if this one ends after today.',
  ),
});

const tonnes = {
  takenIn: text('Tonnes taken in.'),
  passedOn: text('Tonnes sold or given to outsiders.'),
  disposed: text('Tonnes disposed of, such as rejects.'),
};

export const tonnageSchema = objectOf<Tonnage>({
  ...period,
  materials: listOf(
    objectOf({ material: text('Its code.'), name: text('Its name.'), ...tonnes }),
    'The weighed materials that moved.',
  ),
  total: orNull(objectOf(tonnes), 'Their sums. Null if the period has not begun.'),
  unweighed: listOf(text('A name.'), 'The materials that are left out, because they are counted in litres or pieces.'),
});
