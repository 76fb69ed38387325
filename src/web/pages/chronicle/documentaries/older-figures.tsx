// The figures of a report from before 1.1. It keeps the calculation that it was signed with, and so its net figure.
import { clearanceOf } from '#defence/defence-log';
import type { Quantity, Unit } from '#kernel';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Dashboard, ShownAmounts } from '#chronicle/dashboards';
import { CustodyChart, hasWeightMoved, ProtocolTimeline } from '../dashboards/charts.tsx';
import { computeTotals, MASSES, TOTALS, type Masses, type Totals } from '#chronicle/stories';
import { formatExactFigure, formatRoundedFigure, formatTotalLabel } from '../stories/wording.ts';
import { totalsBetween } from '#chronicle/documentaries';
import type { Figures, Span } from './figures.ts';

export interface OlderFigures {
  readonly position: number;
  /** Undefined unless today's charter makes totals public. */
  readonly totals: Totals | undefined;
  /** Undefined for a report from before the dashboard. */
  readonly dashboard?: Dashboard;
}

/** The figures of a report from before the dashboard: whatever was recorded in its period. */
export async function readRecordedFigures(visit: Visit, { start, end }: Span): Promise<OlderFigures> {
  if (!clearanceOf(visit.viewer).totals) return { position: end, totals: undefined };
  const totalsAt = (position: number) => computeTotals((view) => visit.atPosition(position).read(view));
  return { position: end, totals: totalsBetween(await totalsAt(start), await totalsAt(end)) };
}

const toMasses = ({ takenIn, made, wentOut, inStock }: ShownAmounts, unit: Unit): Masses => ({
  takenIn: { amount: takenIn, unit },
  made: { amount: made, unit },
  handedOut: { amount: wentOut, unit },
  inStock: { amount: inStock, unit },
});

export function toOlderFigures({ position, dashboard }: Figures): OlderFigures {
  const { custody, siphonAttempts, blockedOffers } = dashboard;
  if (!custody || !siphonAttempts || !blockedOffers) return { position, dashboard, totals: undefined };
  const materials = custody.materials
    .map((one) => ({ material: one.material, name: one.name, ...toMasses(one, one.unit) }))
    .filter((one) => MASSES.some((mass) => one[mass].amount !== '0'));
  const counts = { refusals: siphonAttempts.count, deniedOffers: blockedOffers.count };
  return { position, dashboard, totals: { ...toMasses(custody, 'KGM'), ...counts, materials } };
}

export const listOlderSignedFigures = (visit: Visit, { totals }: OlderFigures): [string, string][] =>
  totals ? TOTALS.map((total) => [formatTotalLabel(visit, total, null), formatExactFigure(visit, totals[total])]) : [];

interface Props {
  readonly visit: Visit;
  readonly figures: OlderFigures;
  readonly isOnline: boolean;
}

type TotalsProps = Props & { readonly totals: Totals };

/** Rounded for reading. Pointing at it shows every digit. */
const Figure = ({ visit, of }: { readonly visit: Visit; readonly of: Quantity | number }) => (
  <span title={formatExactFigure(visit, of)}>{formatRoundedFigure(visit, of)}</span>
);

/** The download has every digit, because it may be printed or read without the site. */
function MaterialTotalsTable({ visit, totals, isOnline }: TotalsProps) {
  const { material, allByWeight } = visit.words.documentaries.report;
  const { weighed = [], others = [] } = Object.groupBy(sortByName(totals.materials), ({ inStock }) =>
    inStock.unit === 'KGM' ? 'weighed' : 'others',
  );
  const sum: Masses & { readonly name: string } = { ...totals, name: allByWeight };
  const rows = [...weighed, ...(weighed.length > 0 ? [sum] : []), ...others];
  const masses = MASSES.map((mass) => ({
    heading: formatTotalLabel(visit, mass, null),
    of: (row: Masses) => (isOnline ? <Figure visit={visit} of={row[mass]} /> : formatExactFigure(visit, row[mass])),
  }));
  return <FiguresTable rows={rows} sum={sum} columns={[{ heading: material, of: ({ name }) => name }, ...masses]} />;
}

function TonnageSummary(props: TotalsProps) {
  const { visit, figures, totals, isOnline } = props;
  const { dashboard } = figures;
  const words = visit.words.documentaries.report;
  const hasMaterials = totals.materials.length > 0;
  return (
    <>
      <dl class="report-figures">
        {TOTALS.map((total) => (
          <div>
            <dt>{formatTotalLabel(visit, total, null)}</dt>
            <dd>
              <Figure visit={visit} of={totals[total]} />
            </dd>
          </div>
        ))}
      </dl>
      {dashboard && hasWeightMoved({ visit, dashboard, isOlderReport: true }) && (
        <CustodyChart visit={visit} dashboard={dashboard} links={false} isOlderReport />
      )}
      {hasMaterials && (
        <details open={!isOnline}>
          <summary>{words.byMaterial}</summary>
          <MaterialTotalsTable {...props} />
        </details>
      )}
      <p class="quote small">
        {hasMaterials
          ? `${dashboard ? words.byDay : words.whenRecorded} ${words.byWeight} ${words.noBalance}`
          : words.noTonnage}
      </p>
    </>
  );
}

export function OlderReportFigures(props: Props) {
  const { visit, figures } = props;
  const { totals, dashboard } = figures;
  return (
    <>
      {totals && (
        <Section class="lead" title={visit.words.documentaries.report.tonnage}>
          <TonnageSummary {...props} totals={totals} />
        </Section>
      )}
      {dashboard && dashboard.protocols.length > 0 && (
        <Section class="lead" title={visit.words.dashboards.protocols.title}>
          <ProtocolTimeline visit={visit} dashboard={dashboard} links={false} isOlderReport />
        </Section>
      )}
    </>
  );
}
