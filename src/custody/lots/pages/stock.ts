// The stock as a page shows it: what there is of all that is asked for, and the lots themselves.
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

/** What a form or a link asks for. Fields that were left empty ask for nothing. */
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
  /** Of the largest, 0 to 1; absent for what has no mass. */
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

/** Of many litres nobody has an idea. */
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

/** Address of the same list with another filter; without a page, as it begins anew. */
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

/** One page of the lots that are asked for, and the sums of them all. */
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
