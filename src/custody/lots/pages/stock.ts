// Builds the stock page's data: the totals for the current filters, and the matching lots.
import { heapsView, isMixed } from '../../heaps/index.ts';
import {
  lotsFound,
  summing,
  type Balance,
  type Balances,
  type CustodyTables,
  type LotRow,
  type LotsAsked,
} from '#custody';
import { inTurns } from '#http';
import { add, convert, isUuid, type Quantity } from '#kernel';
import type { Page } from '#runtime';
import type { Sentence } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { stuffOf, whoIs } from './naming.ts';
import { outsideNotes, whoseStock, withoutOutsiders } from './ours.ts';

/** Reads the lot filters from the query string, ignoring empty ones. */
export function askedIn({ query }: Pick<Visit, 'query'>): LotsAsked {
  const text = (name: string): string | undefined => query[name]?.trim() || undefined;
  const id = (name: string): string | undefined => (isUuid(text(name) ?? '') ? text(name) : undefined);
  return {
    search: text('search')?.slice(0, 200),
    material: text('material'),
    custodian: id('custodian'),
    owner: id('owner'),
  };
}

export const isNarrowed = (asked: LotsAsked): boolean => Object.values(asked).some((one) => one !== undefined);

export interface Sum {
  readonly material: string;
  readonly name: string;
  readonly amount: string;
  readonly lots: number;
  /** The mass relative to the largest total, from 0 to 1. Absent for materials that have no mass. */
  readonly part?: number;
}

export interface Stock {
  readonly heading: Sentence;
  readonly weighed: readonly Sum[];
  readonly unweighed: readonly Sum[];
}

const countOf = (sums: readonly Balance[]): number => sums.reduce((all, { lots }) => all + lots, 0);

function headingOf(
  visit: Visit,
  tables: CustodyTables,
  asked: LotsAsked,
  { balanced, unbalanced }: Balances,
): Sentence {
  const {
    words: { materials },
    say,
  } = visit;
  const { custodian, owner, material } = asked;
  const relation = custodian === undefined ? 'owns' : 'holds';
  const party = custodian ?? owner;
  const subject = party === undefined ? undefined : whoIs(visit, party);
  const who = subject ? materials.stock[relation][subject.is](subject.name) : whoseStock(visit, tables, asked);
  const lots = (sums: readonly Balance[]): string => materials.lots(countOf(sums), say.number(countOf(sums)));
  const stuff = material === undefined ? undefined : stuffOf(visit, tables, material);
  if (balanced.length + unbalanced.length === 0) return materials.stock.noneLeft;
  if (balanced.length === 0) return materials.stock.unweighed(who, lots(unbalanced), stuff);
  const mass = visit.amount(balanced.map(({ quantity }) => quantity).reduce(add));
  const [sum, unweighed] = [
    stuff === undefined ? mass : materials.of(mass, stuff),
    unbalanced.length === 0 ? undefined : lots(unbalanced),
  ];
  return materials.stock.weighed(who, sum, lots(balanced), unweighed);
}

/** From this many litres on, cubic metres are easier to picture. */
const CUBIC_METRES_FROM = 10_000;
export const inLargeUnits = (quantity: Quantity): Quantity =>
  quantity.unit === 'LTR' && Number(quantity.amount) >= CUBIC_METRES_FROM ? convert(quantity, 'MTQ') : quantity;

export function stockOf(visit: Visit, tables: CustodyTables, asked: LotsAsked, all: Balances): Stock {
  const balances = withoutOutsiders(visit, tables, asked, all);
  const mass = ({ amount }: Quantity): number => Number(amount);
  const most = Math.max(...balances.balanced.map(({ quantity }) => mass(quantity)));
  const shown = ({ material, quantity, lots }: Balance): Sum => ({
    material,
    name: tables.material.get(material)?.name ?? material,
    amount: visit.amount(inLargeUnits(quantity)),
    lots,
  });
  const weighed = balances.balanced.toSorted((a, b) => mass(b.quantity) - mass(a.quantity));
  return {
    heading: [...headingOf(visit, tables, asked, balances), ...outsideNotes(visit, tables, asked)],
    weighed: weighed.map((one) => ({ ...shown(one), part: mass(one.quantity) / most })),
    unweighed: balances.unbalanced.map(shown),
  };
}

/** The URL of the stock list with these filters. Without `cursor`, it starts at the first page. */
export function addressOf(visit: Visit, { search, place, ...asked }: LotsAsked, cursor?: string): string {
  const query = new URLSearchParams(
    Object.entries({ search, ...asked, cursor }).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, value]],
    ),
  ).toString();
  const path = place === undefined ? '/lots' : `/places/${place}`;
  return visit.to(query === '' ? path : `${path}?${query}`);
}

export const ROWS = 25;

/** Loads one page of the matching lots, and the totals across all of them. */
export async function listed(visit: Visit, tables: CustodyTables, asked: LotsAsked) {
  const page = lotsFound(tables, visit.viewer, { ...asked, limit: ROWS, after: visit.query['cursor'] || undefined });
  return listing(visit, tables, asked, page, await inTurns(summing(tables, visit.viewer, asked)));
}

export async function listing(
  visit: Visit,
  tables: CustodyTables,
  asked: LotsAsked,
  { rows, next }: Page<LotRow>,
  sums: Balances,
) {
  const stock = stockOf(visit, tables, asked, sums);
  const heaps = await visit.read(heapsView);
  const shown = rows.map((row) =>
    isMixed(heaps, row.key) ? { ...row, provenance: visit.words.materials.severalLoads } : row,
  );
  return {
    visit,
    tables,
    asked,
    stock,
    rows: shown,
    next: next === undefined ? undefined : addressOf(visit, asked, next),
  };
}
