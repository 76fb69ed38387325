// Finds how a report's figures differ from today's books, and from the report before it.
import { sumByUnit } from '#custody';
import { clearanceOf } from '#defence/defence-log';
import { addDays, dayOf, negated, type Quantity, defined } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { readPeriodFigures, sumInAllUnits, type PeriodFigures } from '#chronicle/dashboards';
import { documentariesView, listFixedReports, type ReportRow, type DocumentaryTables } from '#chronicle/documentaries';
import { findFiguresPosition, listMainFigures, listMainTerms } from './figures.ts';

export interface Changes {
  /** The log position of the published figures. */
  readonly position: number;
  /** The main figures that differ. One that is missing on a side has no value there. */
  readonly figures: readonly { readonly name: string; readonly published?: string; readonly now?: string }[];
  /** False if only a CO₂e factor has changed. */
  readonly areByEntries: boolean;
}

/** How a report's opening stock differs from the closing stock of the report before it. */
export interface StockGap {
  readonly previous: ReportRow;
  readonly difference: readonly Quantity[];
  /** True if no day lies between the two periods. */
  readonly isAdjacent: boolean;
  /** The log positions of the two reports' figures, the earlier first. */
  readonly positions: readonly [number, number];
}

const readAt = (visit: Visit, { period }: ReportRow, position: number): Promise<PeriodFigures> =>
  readPeriodFigures((view) => visit.atPosition(position).read(view), { period, clearance: clearanceOf(visit.viewer) });

/** A material that has only withheld figures is as good as absent. */
const toComparable = ({ materials }: PeriodFigures): string =>
  JSON.stringify(
    materials.filter(({ material: _material, unit: _unit, ...terms }) => Object.values(terms).some(Number)),
  );

/** Undefined if no figure that the reader may see has changed. */
export async function findChanges(visit: Visit, report: ReportRow): Promise<Changes | undefined> {
  const position = findFiguresPosition(visit, report);
  if (position >= visit.position || !clearanceOf(visit.viewer).totals) return undefined;
  const then = await readAt(visit, report, position);
  const today = await readAt(visit, report, visit.position);
  const terms = listMainTerms({ ...today, materials: [...then.materials, ...today.materials] });
  const published = new Map(listMainFigures(visit, then, terms));
  const now = new Map(listMainFigures(visit, today, terms));
  const figures = [...new Set([...now.keys(), ...published.keys()])]
    .filter((name) => published.get(name) !== now.get(name))
    .map((name) => ({ name, ...defined({ published: published.get(name), now: now.get(name) }) }));
  const areByEntries = toComparable(then) !== toComparable(today);
  return areByEntries || figures.length > 0 ? { position, figures, areByEntries } : undefined;
}

/**
 * Undefined for the first report, and if the two stocks agree.
 * @param present hides a report that was withdrawn after the visit's moment
 */
export async function findStockGap(
  visit: Visit,
  report: ReportRow,
  present: DocumentaryTables,
): Promise<StockGap | undefined> {
  if (!visit.viewer.totalsArePublic) return undefined;
  const reports = listFixedReports(await visit.read(documentariesView), dayOf(visit.say.now, visit.say.timeZone));
  const previous = reports.find(({ key, period }) => present.documentary.get(key) && period.to < report.period.from);
  if (!previous) return undefined;
  const closedAt = findFiguresPosition(visit, previous);
  const openedAt = findFiguresPosition(visit, report);
  const closing = sumInAllUnits(await readAt(visit, previous, closedAt), 'inStock');
  const opening = sumInAllUnits(await readAt(visit, report, openedAt), 'stockAtStart');
  const difference = sumByUnit([...opening, ...closing.map(negated)]);
  if (difference.length === 0) return undefined;
  const isAdjacent = addDays(previous.period.to, 1) === report.period.from;
  return { previous, difference, isAdjacent, positions: [Math.min(closedAt, openedAt), Math.max(closedAt, openedAt)] };
}
