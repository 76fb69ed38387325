// Queries for who brought what. Callers must check that the reader is a member.
import { addAmounts, ALL_TIME, isInPeriod, type Period, type Unit } from '#kernel';
import { cursorRejections, type Page, type RequestedPage } from '#runtime';
import { groupOfSource, type BroughtTables, type LoadRow } from './brought.view.ts';

/** What one member or source brought of one material. */
export interface BroughtSum extends Pick<LoadRow, 'group' | 'member' | 'material' | 'amount' | 'unit'> {
  readonly source: string | null;
  readonly loads: number;
}

export interface LoadFilter {
  readonly period?: Period | undefined;
  readonly member?: string | undefined;
  readonly source?: string | undefined;
  readonly material?: string | undefined;
  readonly unit?: Unit | undefined;
}

const ROWS_PER_TURN = 250;
const PAGE_SIZE = 50;

const listMonths = ({ month }: BroughtTables) => [...month.scan()].toSorted((a, b) => (a.key < b.key ? -1 : 1));

const groupOf = ({ member, source }: LoadFilter) =>
  member ?? (source === undefined ? undefined : groupOfSource(source));

/** Tests all but the period. */
export function matchesLoadFilter(filter: LoadFilter): (row: BroughtSum | LoadRow) => boolean {
  const asked = { ...filter, group: groupOf(filter) };
  return (row) => (['group', 'material', 'unit'] as const).every((name) => (asked[name] ?? row[name]) === row[name]);
}

/** Reads whole months where it can, and single days at the period's ends. */
export function* sumBrought(tables: BroughtTables, period = ALL_TIME): Generator<void, BroughtSum[]> {
  const spans = listMonths(tables).flatMap(({ key, days }) => {
    const asked = days.filter((day) => isInPeriod(day, period));
    return asked.length === days.length ? [key] : asked;
  });
  const sums = new Map<string, BroughtSum>();
  let read = 0;
  for (const span of spans)
    for (const { group, member, source, material, unit, amount, loads } of tables.sum.scan({ span })) {
      const key = `${material} ${unit} ${group}`;
      const sum = sums.get(key) ?? { group, member, source, material, unit, amount: '0', loads: 0 };
      sums.set(key, { ...sum, amount: addAmounts(sum.amount, amount), loads: sum.loads + loads });
      if (++read % ROWS_PER_TURN === 0) yield;
    }
  return [...sums.values()];
}

/**
 * Latest day first, without the loads that were struck out. The cursor is the lot that the next page begins with.
 * @throws Rejection InvalidCursor
 */
export function* listLoads(
  tables: BroughtTables,
  { period = ALL_TIME, after, limit = PAGE_SIZE, ...filter }: LoadFilter & RequestedPage,
): Generator<void, Page<LoadRow>> {
  const first = after === undefined ? undefined : tables.load.get(after);
  if (after !== undefined && !first?.day) throw cursorRejections.InvalidCursor();
  const group = groupOf(filter);
  const matches = matchesLoadFilter(filter);
  const days = listMonths(tables)
    .flatMap((month) => month.days)
    .filter((day) => isInPeriod(day, period) && day <= (first?.day ?? day));
  const fits = (load: LoadRow): boolean =>
    load.amount !== '0' && matches(load) && (!first || latestFirst(first, load) <= 0);
  const rows: LoadRow[] = [];
  for (const day of days.toReversed()) {
    const loads: LoadRow[] = [];
    for (const load of tables.load.scan(group === undefined ? { day } : { day, group }))
      if (loads.push(load) % ROWS_PER_TURN === 0) yield;
    for (const load of loads.filter(fits).toSorted(latestFirst)) {
      if (rows.length === limit) return { rows, next: load.key };
      rows.push(load);
    }
    yield;
  }
  return { rows };
}

const latestFirst = (a: LoadRow, b: LoadRow): number => b.at.localeCompare(a.at) || b.key.localeCompare(a.key);
