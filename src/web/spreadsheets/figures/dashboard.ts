// A period's dashboard as a workbook for a funder. It has only what is in the route's own response.
import type { Counted, CustodyShown, Dashboard, ProtocolShown, ShownAmounts } from '#chronicle/dashboards';
import { MATERIAL_MEASURES } from '#custody';
import type { WholeList } from '#http';
import { convert, dayOf, msOf, type Instant, type Unit } from '#kernel';
import { formatReportDay, formatReportPeriod } from '#chronicle/documentaries/pages/period.ts';
import { unitName } from '../../kit/amount.tsx';
import type { Visit } from '../../visit.ts';
import type { Column, Columns } from '../columns.ts';
import type { Table, Workbook } from '../workbook.ts';
import { columnOf, describeFigures, nameFile, type Figure } from './about.ts';

export const TERMS = ['stockAtStart', ...MATERIAL_MEASURES] as const;
const COUNTS = ['siphonAttempts', 'blockedOffers', 'reportedAttempts', 'sabotageReports'] as const;
/** Shows tonnes to the kilogram. The cell keeps every digit. */
const TONNES = '#,##0.000';

interface MaterialLine extends ShownAmounts {
  readonly name: string;
  readonly unit: Unit;
  /** The total has none. */
  readonly material?: string;
}

/** The terms that the reader may see. */
const listTerms = (amounts: ShownAmounts | null | undefined) =>
  TERMS.filter((term) => amounts && amounts[term] !== null);

const inTonnes = (amount: string | null | undefined): string | undefined =>
  amount ? convert({ amount, unit: 'KGM' }, 'TNE').amount : undefined;

function tabulateMaterials(visit: Visit, dashboard: Dashboard, custody: CustodyShown): Table {
  const { titles, headings, figures } = visit.words.spreadsheets;
  const terms = listTerms(custody);
  const isWeighed = ({ unit }: MaterialLine): boolean => unit === 'KGM';
  const total: MaterialLine = { ...custody, name: figures.totalByWeight, unit: 'KGM' };
  return {
    title: titles.materials,
    columns: [
      columnOf<MaterialLine>(headings.material, 'text', ({ name }) => name),
      columnOf<MaterialLine>(headings.unit, 'text', (line) => unitName(visit, isWeighed(line) ? 'TNE' : line.unit)),
      ...terms.map((term) =>
        columnOf<MaterialLine>(figures.names[term], 'number', (line) =>
          isWeighed(line) ? inTonnes(line[term]) : line[term],
        ),
      ),
    ],
    // Litres and pieces come below the total, so that nobody takes them for a part of it.
    rows: [...custody.materials.filter(isWeighed), total, ...custody.materials.filter((one) => !isWeighed(one))],
    styleOf: (line) => ({ isBold: line === total, ...(isWeighed(line as MaterialLine) && { format: TONNES }) }),
    notes: [
      figures.caption({ community: visit.community?.name ?? '', period: formatReportPeriod(visit, dashboard) }),
      terms.length === TERMS.length ? figures.equation : figures.partial,
    ],
  };
}

/** A row of the steps' sheet. The last row has no index, and stands for the whole period. */
interface StepLine {
  readonly index?: number;
}

/** The figures that the reader may see, each with its column on the steps' sheet. */
function listStepColumns({ words }: Visit, dashboard: Dashboard): (readonly [Figure, Column])[] {
  const { custody, votes } = dashboard;
  const { names } = words.spreadsheets.figures;
  const tonnes = words.shortTonnes({ amount: '' }).trim();
  const massesOf = ({ index }: StepLine) => (index === undefined ? custody : custody?.bySteps[index]);
  const countOf = (counted: Counted | null, { index }: StepLine) =>
    index === undefined ? counted?.count : counted?.bySteps[index];
  const turnoutOf = ({ index }: StepLine) => (index === undefined ? votes?.turnout : votes?.turnoutBySteps[index]);
  const columns: (readonly [Figure, Column] | null)[] = [
    ...listTerms(custody).map((term): [Figure, Column] => [
      term,
      {
        ...columnOf<StepLine>(`${names[term]} (${tonnes})`, 'number', (line) => inTonnes(massesOf(line)?.[term])),
        format: TONNES,
      },
    ]),
    custody && ['keptHere', columnOf<StepLine>(names.keptHere, 'share', (line) => massesOf(line)?.keptHere)],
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

function tabulateProtocols(visit: Visit, { protocols, custody, siphonAttempts, timeZone, today }: Dashboard): Table {
  const { titles, headings, figures } = visit.words.spreadsheets;
  const column = columnOf<ProtocolShown>;
  const toDay = (at: Instant | null | undefined) => at && dayOf(msOf(at), timeZone);
  const inForce = ({ phases }: ProtocolShown) => phases.filter(({ kind }) => kind === 'in-force');
  const refusals = [
    column(figures.names.siphonAttempts, 'number', (one) => one.refusals),
    column(figures.names.blockedOffers, 'number', (one) => one.blockedOffers),
  ];
  return {
    title: titles.protocols,
    columns: [
      column(headings.title, 'text', ({ title }) => title),
      column(headings.kind, 'text', ({ kind }) => figures.kinds[kind]),
      column(headings.state, 'text', ({ state }) => visit.words.dashboards.protocols.states[state]),
      column(figures.inForceFrom, 'day', (one) => toDay(inForce(one)[0]?.start)),
      column(figures.endedOn, 'day', (one) => toDay(inForce(one).at(-1)?.end)),
      ...(siphonAttempts ? refusals : []),
    ],
    rows: protocols,
    notes: [
      ...(custody ? [] : [visit.words.documentaries.report.withheld]),
      figures.statusOn({ day: formatReportDay(visit, today) }),
      ...(siphonAttempts ? [figures.underSeveral] : []),
    ],
  };
}

function tabulateParties({ words }: Visit, { siphonAttempts }: Dashboard): Table | undefined {
  if (!siphonAttempts?.parties) return undefined;
  const { headings, figures } = words.spreadsheets;
  const total = { name: figures.total, count: siphonAttempts.count };
  return {
    title: figures.names.siphonAttempts,
    columns: [
      columnOf<typeof total>(headings.party, 'text', ({ name }) => name),
      columnOf<typeof total>(figures.names.siphonAttempts, 'number', ({ count }) => count),
    ],
    rows: [...siphonAttempts.parties, total],
    styleOf: (line) => ({ isBold: line === total }),
  };
}

export function layOutDashboard({ visit }: Columns, { answer: { body, position } }: WholeList): Workbook {
  const dashboard = body as Dashboard;
  const bySteps = listStepColumns(visit, dashboard);
  const tables = [
    dashboard.custody && tabulateMaterials(visit, dashboard, dashboard.custody),
    bySteps.length > 0 &&
      tabulateSteps(
        visit,
        dashboard,
        bySteps.map(([, column]) => column),
      ),
    tabulateProtocols(visit, dashboard),
    tabulateParties(visit, dashboard),
    describeFigures(visit, { period: dashboard, position, figures: bySteps.map(([figure]) => figure) }),
  ];
  return {
    name: nameFile(visit, visit.community?.name ?? '', dashboard).trim(),
    tables: tables.flatMap((table) => table || []),
  };
}
