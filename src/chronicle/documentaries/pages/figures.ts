// A report's figures, as a visitor may see them. Once its period is over, no later entry changes them.
import { dayOf, type Day, type Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import {
  clearanceOf,
  listTerms,
  readDashboard,
  showsLosses,
  sumInAllUnits,
  type Dashboard,
} from '../../dashboards/index.ts';
import { loadDashboardShortfalls } from '../../dashboards/pages/load.ts';
import { describeMissingFactors } from '../../dashboards/pages/co2e.tsx';
import { formatShare } from '../../dashboards/pages/wording.ts';
import { formatExactFigure } from '../../stories/pages/wording.ts';
import type { Period } from '../index.ts';

export interface Figures {
  /** The log position at which they were read. */
  readonly position: number;
  readonly dashboard: Dashboard;
  readonly shortfalls: readonly Quantity[];
}

/** A range of log positions: `start` is excluded and `end` is included. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** When the documentary got its period. */
export interface Publication {
  readonly position: number;
  readonly day: Day;
}

/** The dashboard's figures, as known at the publication or at the end of the period, whichever is later. */
export async function readFigures(
  visit: Visit,
  period: Period,
  { end }: Span,
  published: Publication,
): Promise<Figures> {
  const position = Math.max(published.position, end);
  const today = dayOf(visit.say.now, visit.say.timeZone);
  const lastDay = published.day > period.to ? published.day : period.to;
  const then = visit.atPosition(position);
  const dashboard = await readDashboard((view) => then.read(view), {
    period,
    today: today < lastDay ? today : lastDay,
    clearance: clearanceOf(visit.viewer),
  });
  return { position, dashboard, shortfalls: await loadDashboardShortfalls(then, dashboard) };
}

/** The main figures, for the signed part of a download. Each has its name, and amounts have every digit. */
export function listSignedFigures(visit: Visit, { custody, keptFromOutsiders }: Dashboard): [string, string][] {
  if (!custody || !keptFromOutsiders) return [];
  const { measures, tiles, outflow, co2e, kept } = visit.words.dashboards;
  const exact = (amounts: readonly Quantity[]): string =>
    visit.say.list(amounts.map((one) => formatExactFigure(visit, one))) ||
    formatExactFigure(visit, { amount: '0', unit: 'KGM' });
  const terms = [
    'stockAtStart',
    ...listTerms(custody),
    ...(sumInAllUnits(custody, 'cameBack').length > 0 ? (['cameBack'] as const) : []),
    'inStock',
    ...(showsLosses(custody) ? (['destroyed'] as const) : []),
  ] as const;
  const { keptHere, diverted } = custody;
  const missing = custody.co2e && describeMissingFactors(visit, custody.co2e);
  const lines: ([string, string] | false)[] = [
    ...terms.map((term): [string, string] => [measures[term], exact(sumInAllUnits(custody, term))]),
    keptHere !== null && [tiles.keptHere, `${formatShare(visit, keptHere)} ${tiles.byWeight}`],
    diverted !== null && [outflow.diverted, `${formatShare(visit, diverted)} ${tiles.byWeight}`],
    typeof custody.co2e?.avoided === 'string' && [
      co2e.title,
      exact([{ amount: custody.co2e.avoided, unit: 'KGM' }]) + (missing ? `. ${co2e.missing({ what: missing })}` : ''),
    ],
    [kept.titles.outsiders, visit.say.number(keptFromOutsiders.count)],
  ];
  return lines.filter((line) => line !== false);
}
