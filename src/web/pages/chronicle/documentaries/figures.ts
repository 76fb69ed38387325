// A report's figures, as a visitor may see them. Once its period is over, no later entry changes them.
import { clearanceOf } from '#defence/defence-log';
import { dayOf, type Day, type Quantity, boundsOfDay } from '#kernel';
import type { Visit } from '#web/visit.ts';
import {
  listTerms,
  readDashboard,
  showsLosses,
  sumInAllUnits,
  type Dashboard,
  type PeriodFigures,
  type ShownMeasure,
} from '#chronicle/dashboards';
import { loadDashboardShortfalls } from '../dashboards/load.ts';
import { describeMissingFactors } from '../dashboards/co2e.tsx';
import { formatShare } from '../dashboards/wording.ts';
import { formatExactFigure } from '../stories/wording.ts';
import type { Period, ReportRow } from '#chronicle/documentaries';
import { countsReturnsTwice, ledgerView } from '#custody';

export interface Figures {
  /** The log position at which they were read. */
  readonly position: number;
  readonly dashboard: Dashboard;
  readonly shortfalls: readonly Quantity[];
  /** Whether they are from before 2.0, and so count returns as received. */
  readonly isBefore2: boolean;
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

/** The log position of a report's figures: that of its publication or of its period's end, whichever is later. */
export const findFiguresPosition = (
  visit: Visit,
  { period, figuresAsOf }: Pick<ReportRow, 'period' | 'figuresAsOf'>,
): number => Math.max(figuresAsOf, visit.positionBefore(boundsOfDay(period.to, visit.say.timeZone).end));

export async function readFigures(visit: Visit, period: Period, published: Publication): Promise<Figures> {
  const position = findFiguresPosition(visit, { period, figuresAsOf: published.position });
  const today = dayOf(visit.say.now, visit.say.timeZone);
  const lastDay = published.day > period.to ? published.day : period.to;
  const then = visit.atPosition(position);
  const dashboard = await readDashboard((view) => then.read(view), {
    period,
    today: today < lastDay ? today : lastDay,
    clearance: clearanceOf(visit.viewer),
  });
  const isBefore2 = countsReturnsTwice(await then.read(ledgerView));
  return { position, dashboard, isBefore2, shortfalls: await loadDashboardShortfalls(then, dashboard, isBefore2) };
}

/** A figure's name, and its value with every digit. */
export type NamedFigure = [name: string, value: string];

/** The terms of the stock equation, the two shares and the CO₂e avoided, as far as the reader may see them. */
export function listMainFigures(visit: Visit, custody: PeriodFigures, terms = listMainTerms(custody)): NamedFigure[] {
  const { measures, tiles, outflow, co2e } = visit.words.dashboards;
  const exact = (amounts: readonly Quantity[]): string =>
    visit.say.list(amounts.map((one) => formatExactFigure(visit, one))) ||
    formatExactFigure(visit, { amount: '0', unit: 'KGM' });
  const { keptHere, diverted, divertedAmount } = custody;
  const missing = custody.co2e && describeMissingFactors(visit, custody.co2e);
  const lines: (NamedFigure | false)[] = [
    ...terms.map((term): NamedFigure => [measures[term], exact(sumInAllUnits(custody, term))]),
    keptHere !== null && [tiles.keptHere, `${formatShare(visit, keptHere)} ${tiles.byWeight}`],
    diverted !== null && [outflow.diverted, `${formatShare(visit, diverted)} ${tiles.byWeight}`],
    divertedAmount !== null && [outflow.divertedWeight, exact([{ amount: divertedAmount, unit: 'KGM' }])],
    typeof custody.co2e?.avoided === 'string' && [
      co2e.title,
      exact([{ amount: custody.co2e.avoided, unit: 'KGM' }]) + (missing ? `. ${co2e.missing({ what: missing })}` : ''),
    ],
  ];
  return lines.filter((line) => line !== false);
}

export const listMainTerms = (custody: PeriodFigures): ShownMeasure[] => [
  'stockAtStart',
  ...listTerms(custody),
  ...(sumInAllUnits(custody, 'cameBack').length > 0 ? (['cameBack'] as const) : []),
  'inStock',
  ...(showsLosses(custody) ? (['destroyed'] as const) : []),
];

/** The figures for the signed part of a download. */
export function listSignedFigures(visit: Visit, { custody, keptFromOutsiders }: Dashboard): NamedFigure[] {
  if (!custody || !keptFromOutsiders) return [];
  const refusals = visit.words.dashboards.kept.titles.outsiders;
  return [...listMainFigures(visit, custody), [refusals, visit.say.number(keptFromOutsiders.count)]];
}
