// A report's figures, as a visitor may see them. Once its period is over, no later entry changes them.
import { totalsBetween, type Period } from '../index.ts';
import { clearanceOf, readDashboard, type Dashboard, type ShownAmounts } from '../../dashboards/index.ts';
import { dayOf, type Day, type Unit } from '#kernel';
import { computeTotals, MASSES, type Masses, type Total, type Totals } from '../../stories/index.ts';
import { formatTotalLabel } from '../../stories/pages/wording.ts';
import type { Visit } from '#web/visit.ts';

export interface ReportFigures {
  /** The log position at which they were read. */
  readonly position: number;
  /** Undefined unless today's charter makes totals public. */
  readonly totals: Totals | undefined;
  /** Undefined for a report from before the dashboard. */
  readonly dashboard?: Dashboard;
}

/** A range of log positions: `start` is excluded and `end` is included. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** The figures of a report from before the dashboard: whatever was recorded in its period. */
export async function readRecordedFigures(visit: Visit, { start, end }: Span): Promise<ReportFigures> {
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

function toTotals({ custody, siphonAttempts, blockedOffers }: Dashboard): Totals | undefined {
  if (!custody || !siphonAttempts || !blockedOffers) return undefined;
  return {
    ...toMasses(custody, 'KGM'),
    refusals: siphonAttempts.count,
    deniedOffers: blockedOffers.count,
    materials: custody.materials
      .map((one) => ({ material: one.material, name: one.name, ...toMasses(one, one.unit) }))
      .filter((one) => MASSES.some((mass) => one[mass].amount !== '0')),
  };
}

/** When the documentary got its period. */
export interface Publication {
  readonly position: number;
  readonly day: Day;
}

/** The dashboard's figures, as known at the publication or at the end of the period, whichever is later. */
export async function readDashboardFigures(
  visit: Visit,
  period: Period,
  { end }: Span,
  published: Publication,
): Promise<ReportFigures> {
  const position = Math.max(published.position, end);
  const [today, lastDay] = [
    dayOf(visit.say.now, visit.say.timeZone),
    published.day > period.to ? published.day : period.to,
  ];
  const then = visit.atPosition(position);
  const dashboard = await readDashboard((view) => then.read(view), {
    period,
    today: today < lastDay ? today : lastDay,
    clearance: clearanceOf(visit.viewer),
  });
  return { position, totals: toTotals(dashboard), dashboard };
}

/** A report names a figure as its charts do. An older one keeps the names that it was signed with. */
export function nameFigure(visit: Visit, { dashboard }: ReportFigures, total: Total): string {
  const { measures, custody } = visit.words.dashboards;
  if (!dashboard || total === 'refusals' || total === 'deniedOffers') return formatTotalLabel(visit, total, null);
  return total === 'handedOut' ? custody.wentToOutsiders : measures[total];
}
