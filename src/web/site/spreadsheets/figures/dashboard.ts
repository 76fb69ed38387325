// A period's dashboard as a workbook for a funder. It has only what is in the route's own response.
import {
  listTerms,
  showsLosses,
  splitThefts,
  type Comparison,
  type Counted,
  type CustodyShown,
  type Dashboard,
  type Kept,
  type MaterialCo2e,
  type MaterialShown,
  type ProtocolShown,
  type ShownAmounts,
  type ShownMeasure,
} from '#chronicle/dashboards';
import { describeMissingFactors } from '#web/pages/chronicle/dashboards/co2e.tsx';
import { explainEarlierRecords } from '#web/pages/chronicle/dashboards/comparison.tsx';
import { loadDashboardShortfalls } from '#web/pages/chronicle/dashboards/load.ts';
import { sumByUnit } from '#custody';
import { clearanceOf } from '#defence/defence-log';
import { nameLosses } from '#web/pages/custody/trade/in-figures.tsx';
import { listInForce } from '#governance';
import type { WholeList } from '#http';
import { convert, dayOf, msOf, type Instant, type Unit } from '#kernel';
import { formatReportDay, formatReportPeriod } from '#web/pages/chronicle/documentaries/period.ts';
import { unitName } from '#web/kit/amount.tsx';
import type { Visit, Words } from '#web/visit.ts';
import type { Column, Columns } from '../columns.ts';
import { namePeriod } from '../naming.ts';
import type { Table, Workbook } from '../workbook.ts';
import { columnOf, describeFigures, type Figure } from './about.ts';

const COUNTS = ['siphonAttempts', 'blockedOffers', 'keptFromOutsiders', 'reportedAttempts', 'sabotageReports'] as const;
/** Shows tonnes to the kilogram. The cell keeps every digit. */
const TONNES = '#,##0.000';

interface MaterialLine extends ShownAmounts {
  readonly cameBack: string;
  readonly name: string;
  readonly unit: Unit;
  readonly co2e: Partial<MaterialCo2e> | null;
}

/** The equation that the reader may see and, with the outflows, the two parts of what was disposed of. */
const listMeasures = (custody: CustodyShown) =>
  [
    'stockAtStart',
    ...listTerms(custody),
    'inStock',
    ...(showsLosses(custody) ? (['recovered', 'destroyed'] as const) : []),
  ] as const;

/** A material's row shows thefts apart from what came back, as the page does. */
export const nameMaterialTerms = ({ spreadsheets, dashboards: { measures } }: Words) => ({
  ...spreadsheets.figures.names,
  // This term is listed only where there is no opening stock.
  found: spreadsheets.figures.names.otherFinds,
  stolen: measures.stolen,
  cameBack: measures.cameBack,
});

export const co2eColumns = ({ spreadsheets: { figures } }: Words): Column[] => [
  columnOf<MaterialLine>(figures.names.co2e, 'number', ({ co2e }) => co2e?.avoided),
  columnOf<MaterialLine>(figures.factor, 'number', ({ co2e }) => co2e?.factor),
  columnOf<MaterialLine>(figures.source, 'text', ({ co2e }) => co2e?.source),
];

const inTonnes = (amount: string | null | undefined): string | undefined =>
  amount ? convert({ amount, unit: 'KGM' }, 'TNE').amount : undefined;

const hasSeveralFactors = ({ co2e }: MaterialShown): boolean => (co2e?.parts.length ?? 0) > 1;

function tabulateMaterials(visit: Visit, dashboard: Dashboard, custody: CustodyShown, lost: string): Table {
  const { titles, headings, figures } = visit.words.spreadsheets;
  const { co2e } = custody;
  const missing = co2e?.avoided && describeMissingFactors(visit, co2e);
  const isWeighed = ({ unit }: { readonly unit: Unit }): boolean => unit === 'KGM';
  // A mean of several factors would mislead. Each has a row on the next sheet.
  const lines = custody.materials.map((one) => ({
    ...one,
    ...splitThefts([one]),
    co2e: hasSeveralFactors(one) ? { ...one.co2e, factor: null } : one.co2e,
  }));
  const hasComeBack = lines.some(({ cameBack }) => cameBack !== '0');
  const terms = listMeasures(custody).flatMap((term): ShownMeasure[] =>
    term === 'stolen' && hasComeBack ? [term, 'cameBack'] : [term],
  );
  const names = { ...nameMaterialTerms(visit.words), lost };
  const total: MaterialLine = {
    ...custody,
    ...splitThefts(custody.materials.filter(isWeighed)),
    name: figures.totalByWeight,
    co2e: null,
  };
  const totals = custody.unit === 'KGM' ? [total] : [];
  return {
    title: titles.materials,
    columns: [
      columnOf<MaterialLine>(headings.material, 'text', ({ name }) => name),
      columnOf<MaterialLine>(headings.unit, 'text', (line) => unitName(visit, isWeighed(line) ? 'TNE' : line.unit)),
      ...terms.map((term) =>
        columnOf<MaterialLine>(names[term], 'number', (line) => (isWeighed(line) ? inTonnes(line[term]) : line[term])),
      ),
      ...(co2e?.avoided ? co2eColumns(visit.words) : []),
    ],
    // Litres and pieces come below the total, so that nobody takes them for a part of it.
    rows: [...lines.filter(isWeighed), ...totals, ...lines.filter((one) => !isWeighed(one))],
    styleOf: (line) => ({ isBold: line === total, ...(isWeighed(line as MaterialLine) && { format: TONNES }) }),
    notes: [
      figures.caption({ community: visit.community?.name ?? '', period: formatReportPeriod(visit, dashboard) }),
      showsLosses(custody) ? figures.equation : figures.partial,
      ...(co2e?.avoided
        ? [`${figures.names.co2e}: ${visit.say.decimal(co2e.avoided)}. ${figures.definitions.co2e}`]
        : []),
      ...(missing ? [visit.words.dashboards.co2e.missing({ what: missing })] : []),
    ],
  };
}

/** Only if a factor changed in the period. */
function tabulateFactors(visit: Visit, { materials }: CustodyShown): Table | undefined {
  if (!materials.some(hasSeveralFactors)) return undefined;
  const { words } = visit;
  const { headings, figures } = words.spreadsheets;
  const rows = materials.flatMap(
    ({ name, unit, co2e }) => co2e?.parts.map((part) => ({ name, unit, co2e: part })) ?? [],
  );
  const column = columnOf<(typeof rows)[number]>;
  return {
    title: words.custody.factors.title,
    columns: [
      column(headings.material, 'text', ({ name }) => name),
      column(figures.firstDay, 'day', ({ co2e }) => co2e.from),
      column(figures.lastDay, 'day', ({ co2e }) => co2e.to),
      column(words.dashboards.co2e.counted, 'number', ({ co2e }) => co2e.counted),
      column(headings.unit, 'text', ({ unit }) => unitName(visit, unit)),
      ...co2eColumns(words),
    ],
    rows,
  };
}

/** A row of the steps' sheet. The last row has no index, and stands for the whole period. */
interface StepLine {
  readonly index?: number;
}

/** The figures that the reader may see, each with its column on the steps' sheet. */
function listStepColumns(visit: Visit, dashboard: Dashboard, lost: string): (readonly [Figure, Column])[] {
  const { words } = visit;
  const { custody, votes } = dashboard;
  const names = { ...words.spreadsheets.figures.names, lost };
  const massesOf = ({ index }: StepLine) => (index === undefined ? custody : custody?.bySteps[index]);
  const countOf = (counted: Counted | null, { index }: StepLine) =>
    index === undefined ? counted?.count : counted?.bySteps[index];
  const turnoutOf = ({ index }: StepLine) => (index === undefined ? votes?.turnout : votes?.turnoutBySteps[index]);
  const amountColumn = (term: keyof ShownAmounts | 'divertedAmount', unit: Unit): Column =>
    unit === 'KGM'
      ? {
          ...columnOf<StepLine>(`${names[term]} (${words.shortTonnes({ amount: '' }).trim()})`, 'number', (line) =>
            inTonnes(massesOf(line)?.[term]),
          ),
          format: TONNES,
        }
      : columnOf<StepLine>(`${names[term]} (${unitName(visit, unit)})`, 'number', (line) => massesOf(line)?.[term]);
  const columns: (readonly [Figure, Column] | null)[] = [
    ...(custody ? listMeasures(custody).map((term) => [term, amountColumn(term, custody.unit)] as const) : []),
    ...(custody && showsLosses(custody) ? (['keptHere', 'diverted'] as const) : []).map((share): [Figure, Column] => [
      share,
      columnOf<StepLine>(names[share], 'share', (line) => massesOf(line)?.[share]),
    ]),
    custody && showsLosses(custody) ? ['divertedAmount', amountColumn('divertedAmount', custody.unit)] : null,
    ...COUNTS.filter((count) => dashboard[count]).map((count): [Figure, Column] => [
      count,
      columnOf<StepLine>(names[count], 'number', (line) => countOf(dashboard[count], line)),
    ]),
    votes && ['turnout', columnOf(names.turnout, 'share', turnoutOf)],
  ];
  return columns.filter((one) => one !== null);
}

function tabulateSteps({ words }: Visit, dashboard: Dashboard, columns: readonly Column[]): Table {
  const { figures } = words.spreadsheets;
  const { step, steps, votes } = dashboard;
  const periodOf = ({ index }: StepLine) => (index === undefined ? dashboard : steps[index]);
  const whole: StepLine = {};
  return {
    title: figures.steps[step],
    columns: [
      columnOf<StepLine>(figures.firstDay, 'day', (line) => periodOf(line)?.from),
      columnOf<StepLine>(figures.lastDay, 'day', (line) => periodOf(line)?.to),
      ...columns,
    ],
    rows: [...steps.map((_, index) => ({ index })), whole],
    styleOf: (line) => ({ isBold: line === whole }),
    notes: [figures.lastRow, ...(votes ? [figures.turnoutOf({ count: votes.votes })] : [])],
  };
}

function tabulateProtocols(visit: Visit, { protocols, siphonAttempts, timeZone, today }: Dashboard): Table {
  const { titles, headings, figures } = visit.words.spreadsheets;
  const column = columnOf<ProtocolShown>;
  const toDay = (at: Instant | null | undefined) => at && dayOf(msOf(at), timeZone);
  const refusals = [
    column(figures.names.siphonAttempts, 'number', (one) => one.refusals),
    column(figures.names.blockedOffers, 'number', (one) => one.blockedOffers),
    column(figures.names.keptFromOutsiders, 'number', (one) => one.keptFromOutsiders?.count),
  ];
  const breaches = sumByUnit(protocols.flatMap(({ leftAgainst }) => leftAgainst ?? [])).map(({ unit }) =>
    column(
      figures.leftAgainst({ unit: unitName(visit, unit) }),
      'number',
      ({ leftAgainst }) => leftAgainst?.find((one) => one.unit === unit)?.amount ?? '0',
    ),
  );
  return {
    title: titles.protocols,
    columns: [
      column(headings.title, 'text', ({ title }) => title),
      column(headings.kind, 'text', ({ kind }) => figures.kinds[kind]),
      column(headings.state, 'text', ({ state }) => visit.words.dashboards.protocols.states[state]),
      column(figures.inForceFrom, 'day', (one) => toDay(listInForce(one)[0]?.start)),
      column(figures.endedOn, 'day', (one) => toDay(listInForce(one).at(-1)?.end)),
      ...(siphonAttempts ? refusals : []),
      ...breaches,
    ],
    rows: protocols,
    notes: [
      ...(clearanceOf(visit.viewer).totals ? [] : [visit.words.documentaries.report.withheld]),
      figures.statusOn({ day: formatReportDay(visit, today) }),
      ...(siphonAttempts ? [figures.underSeveral] : []),
    ],
  };
}

function tabulateParties({ words }: Visit, { keptFromOutsiders: kept }: Dashboard): Table | undefined {
  if (!kept?.parties) return undefined;
  const { headings, figures } = words.spreadsheets;
  const column = columnOf<Kept & { readonly name: string; readonly upheld: number }>;
  const upheld = kept.parties.reduce((sum, one) => sum + one.upheld, 0);
  const total = { ...kept, upheld, name: figures.total };
  return {
    title: figures.names.keptFromOutsiders,
    columns: [
      column(headings.party, 'text', ({ name }) => name),
      column(figures.names.siphonAttempts, 'number', ({ siphonAttempts }) => siphonAttempts),
      column(figures.names.blockedOffers, 'number', ({ blockedOffers }) => blockedOffers),
      column(figures.total, 'number', ({ count }) => count),
      ...(upheld > 0 ? [column(words.defence.upheld.mark, 'number', (one) => one.upheld)] : []),
    ],
    rows: [...kept.parties, total],
    styleOf: (line) => ({ isBold: line === total }),
  };
}

/** The main figures beside those of the earlier period, if the reader asked for one. */
function tabulateComparison(visit: Visit, dashboard: Dashboard): Table | undefined {
  const { comparison, custody, keptFromOutsiders, votes } = dashboard;
  if (!comparison || visit.query['compare'] === undefined) return undefined;
  const { names, firstDay, lastDay, compared } = visit.words.spreadsheets.figures;
  const column = columnOf<Comparison>;
  const amountColumn = (figure: 'takenIn' | 'received' | 'divertedAmount'): Column =>
    column(`${names[figure]} (${unitName(visit, custody?.unit ?? 'KGM')})`, 'number', (one) => one.custody?.[figure]);
  const outflows = [
    column(names.keptHere, 'share', (one) => one.custody?.keptHere),
    column(names.diverted, 'share', (one) => one.custody?.diverted),
    amountColumn('divertedAmount'),
    amountColumn('received'),
    column(names.co2e, 'number', (one) => one.custody?.co2e?.avoided),
  ];
  return {
    title: compared,
    columns: [
      column(firstDay, 'day', ({ from }) => from),
      column(lastDay, 'day', ({ to }) => to),
      amountColumn('takenIn'),
      ...(custody && showsLosses(custody) ? outflows : []),
      column(names.keptFromOutsiders, 'number', (one) => one.keptFromOutsiders?.count),
      column(names.turnout, 'share', (one) => one.turnout),
    ],
    rows: [
      { ...comparison, from: dashboard.from, to: dashboard.to, custody, keptFromOutsiders, turnout: votes?.turnout },
      comparison,
    ],
    notes: explainEarlierRecords(visit, dashboard),
  };
}

/** As on the page, losses that include a difference at a buyer's scale say so. */
async function nameLostColumn(visit: Visit, dashboard: Dashboard): Promise<string> {
  const lost = dashboard.custody?.materials.map(({ lost: amount, unit }) => ({ amount: amount ?? '0', unit })) ?? [];
  const shortfalls = await loadDashboardShortfalls(visit, dashboard);
  return nameLosses(visit, shortfalls, sumByUnit(lost), visit.words.spreadsheets.figures.names.lost);
}

export async function layOutDashboard(
  { visit }: Columns,
  { answer: { body, position } }: WholeList,
): Promise<Workbook> {
  const dashboard = body as Dashboard;
  const lost = await nameLostColumn(visit, dashboard);
  const bySteps = listStepColumns(visit, dashboard, lost);
  const { material } = dashboard;
  const { dimensions } = visit.words.spreadsheets.figures;
  const filters = material === null ? [] : [[dimensions.material, visit.materialName(material) ?? material] as const];
  const tables = [
    dashboard.custody && tabulateMaterials(visit, dashboard, dashboard.custody, lost),
    dashboard.custody && tabulateFactors(visit, dashboard.custody),
    bySteps.length > 0 &&
      tabulateSteps(
        visit,
        dashboard,
        bySteps.map(([, column]) => column),
      ),
    tabulateComparison(visit, dashboard),
    tabulateProtocols(visit, dashboard),
    tabulateParties(visit, dashboard),
    describeFigures(visit, { period: dashboard, position, figures: bySteps.map(([figure]) => figure), filters }),
  ];
  return {
    ...namePeriod(visit, visit.community?.name ?? '', dashboard),
    tables: tables.flatMap((table) => table || []),
  };
}
