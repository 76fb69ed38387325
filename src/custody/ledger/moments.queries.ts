// Reads figures between two moments. The ledger sums whole days, so the first and the last day are read entry by entry.
import { addAmounts, countingDayOf, msOf, subtractAmounts, type Day, type Instant, type Period } from '#kernel';
import { readTimeZone } from './calendar.rows.ts';
import { hasAnyFigure, matchesFilter, sumMaterials, type FigureFilter } from './figures.queries.ts';
import {
  amountOf,
  completeAmounts,
  FIGURE_UNITS,
  materialKey,
  NO_CHANGES,
  STOCK_CHANGES,
  sumChanges,
  type MaterialFigures,
  type StockChange,
} from './figures.ts';
import type { LedgerTables } from './ledger.view.ts';
import { listRejects } from './rejects.rows.ts';

/** `since` is included, and `until` is not. */
export interface Moments {
  readonly since?: Instant | undefined;
  readonly until?: Instant | null | undefined;
}

export type Contribution = NonNullable<ReturnType<LedgerTables['contribution']['get']>>;

export const isBetween = (at: Instant, { since, until }: Moments): boolean =>
  (!since || msOf(since) <= msOf(at)) && (!until || msOf(at) < msOf(until));

/** A correction counts at the time of the entry that it corrects. */
export const timeOfContribution = ({ entry }: LedgerTables, part: Contribution): Instant =>
  (entry.get(`${part.datedBy}.0`) ?? entry.require(part.entry)).at;

/** The period's days that the moments touch. */
export function narrowToMoments(ledger: LedgerTables, { from, to }: Period, { since, until }: Moments): Period {
  const dayAt = (at: Instant): Day => countingDayOf(msOf(at), readTimeZone(ledger));
  return {
    from: since && dayAt(since) > from ? dayAt(since) : from,
    to: until && dayAt(until) < to ? dayAt(until) : to,
  };
}

function listContributions(ledger: LedgerTables, day: Day, measures: readonly StockChange[], filter: FigureFilter) {
  const ofMaterial = filter.material === undefined ? {} : { material: filter.material };
  return measures
    .flatMap((measure) =>
      FIGURE_UNITS.flatMap((unit) => [...ledger.contribution.scan({ day, measure, unit, ...ofMaterial })]),
    )
    .filter((part) => matchesFilter(part, filter))
    .map((part) => ({ ...part, at: timeOfContribution(ledger, part) }));
}

/** The figures of each material that has any. What happened earlier on the first day is in `stockAtStart`. */
export function sumBetween(ledger: LedgerTables, span: Period & Moments, filter: FigureFilter): MaterialFigures[] {
  const { since, until } = span;
  const period = narrowToMoments(ledger, span, span);
  const isEmpty = period.from > period.to || (since && !isBetween(since, span));
  if (isEmpty) return [];
  const listOutside = (day: Day, moments: Moments) =>
    listContributions(ledger, day, STOCK_CHANGES, filter).filter(({ at }) => !isBetween(at, moments));
  const early = since ? listOutside(period.from, { since }) : [];
  const late = until ? listOutside(period.to, { until }) : [];
  const days = new Map(
    sumMaterials(ledger, [period], filter)
      .flat()
      .map((one) => [materialKey(one), one]),
  );
  const materials = new Map([...days.values(), ...early, ...late].map((one) => [materialKey(one), one]));
  return [...materials]
    .map(([key, { material, unit }]) => {
      const sum = (parts: readonly Contribution[]) =>
        sumChanges(
          parts.flatMap((one) => (materialKey(one) === key ? { ...NO_CHANGES, [one.measure]: one.amount } : [])),
        );
      const whole = days.get(key) ?? completeAmounts('0', NO_CHANGES);
      const outside = sum([...early, ...late]);
      const changes = { ...NO_CHANGES };
      for (const change of STOCK_CHANGES) changes[change] = subtractAmounts(whole[change], outside[change]);
      const stockAtStart = addAmounts(whole.stockAtStart, amountOf('inStock', sum(early)));
      return { material, unit, ...completeAmounts(stockAtStart, changes) };
    })
    .filter(hasAnyFigure);
}

/** A period's rejects. Those of `exactDays` are listed one by one, with their times. */
export function listRejectsWithTimes(ledger: LedgerTables, period: Period, exactDays: ReadonlySet<Day>) {
  const byDay = Map.groupBy(listRejects(ledger, period), ({ day }) => day);
  return [...byDay].flatMap(([day, sums]): ((typeof sums)[number] & { readonly at?: Instant })[] =>
    exactDays.has(day)
      ? listContributions(ledger, day, ['recovered', 'destroyed'], {}).flatMap((part) => {
          const run = ledger.reject.get(ledger.entry.require(part.entry).lot);
          return run ? { ...part, inputs: run.inputs } : [];
        })
      : sums,
  );
}
