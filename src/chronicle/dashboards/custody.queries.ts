// The material half of the dashboard: what came and went, and who holds the rest.
import { communityView, readCommunity, type CommunityTables } from '#community';
import {
  GAINS,
  ledgerView,
  LOSSES,
  MATERIAL_MEASURES,
  materialCustodyView,
  sumMaterials,
  type Amounts,
  type CustodyTables,
  type MaterialFigures,
} from '#custody';
import type { ProtocolCourse } from '#governance';
import { addAmounts, dayOf, msOf, negated, UNITS, type Period } from '#kernel';
import type { ReadView } from '../stories/index.ts';
import type { CustodyShown, DashboardQuery, Masses, MaterialShown, ShownAmounts } from './dashboard.ts';
import { periodBefore } from './periods.ts';

const TERMS = ['stockAtStart', ...MATERIAL_MEASURES] as const;
const FLOWS = [...GAINS, ...LOSSES];

const keyOf = ({ material, unit }: { readonly material: string; readonly unit: string }) => `${material} ${unit}`;

const total = (amounts: readonly string[]): string => amounts.reduce(addAmounts, '0');

const sumTerms = (rows: readonly Amounts[], terms: readonly (keyof Amounts)[]) =>
  Object.fromEntries(terms.map((term) => [term, total(rows.map((row) => row[term]))])) as Amounts;

/** Visitors get the measures that `/totals` has. */
const withholdTerms = <T extends Amounts>(amounts: T, seesAll: boolean): Omit<T, keyof Amounts> & ShownAmounts =>
  seesAll ? amounts : { ...amounts, found: null, used: null, disposed: null, lost: null, stolen: null };

function sumMasses(materials: readonly MaterialFigures[], seesAll: boolean): Masses {
  const weighed = materials.filter(({ unit }) => unit === 'KGM');
  const amounts = sumTerms(weighed, TERMS);
  const kept = 1 - Number(amounts.wentOut) / Number(amounts.takenIn);
  const isShare = Number(amounts.takenIn) > 0 && kept >= 0 && kept <= 1;
  return { ...withholdTerms(amounts, seesAll), keptHere: isShare ? Math.round(kept * 10_000) / 10_000 : null };
}

/** Joins each material's steps into its figures for the whole period. */
function joinSteps(steps: readonly (readonly MaterialFigures[])[]) {
  const byKey = steps.map((step) => new Map(step.map((one) => [keyOf(one), one])));
  return [...Map.groupBy(steps.flat(), keyOf)].map(([key, rows]) => {
    const { material, unit } = rows[0] as MaterialFigures;
    const stockBySteps = byKey.map((step) => step.get(key)?.inStock ?? '0');
    const [stockAtStart, inStock] = [byKey[0]?.get(key)?.stockAtStart ?? '0', stockBySteps.at(-1) ?? '0'];
    return Object.assign({ material, unit, stockAtStart }, sumTerms(rows, FLOWS), { inStock, stockBySteps });
  });
}

/** The custody view has no totals for individuals, so the members' share is what no party holds. */
function createHoldersLookup(custody: CustodyTables, people: CommunityTables) {
  const holdings = Map.groupBy([...custody.holding.scan()], keyOf);
  const community = readCommunity(people)?.community;
  return (figures: MaterialFigures): MaterialShown['holders'] => {
    const key = keyOf(figures);
    const heldBy = (isHolder: (party: string) => boolean): string =>
      total((holdings.get(key) ?? []).filter(({ custodian }) => isHolder(custodian)).map(({ amount }) => amount));
    const withParties = negated({ amount: heldBy(() => true), unit: figures.unit });
    return {
      community: heldBy((party) => party === community),
      facilities: heldBy((party) => party !== community && !custody.outsider.get(party)),
      members: addAmounts(custody.stock.get(key)?.amount ?? '0', withParties.amount),
      outsiders: custody.outside.get(`held ${key}`)?.amount ?? '0',
    };
  };
}

const largestFirst = (a: MaterialShown, b: MaterialShown): number =>
  UNITS.indexOf(a.unit) - UNITS.indexOf(b.unit) ||
  Number(b.takenIn) - Number(a.takenIn) ||
  Number(b.inStock) - Number(a.inStock) ||
  (a.material < b.material ? -1 : 1);

/** @param inForce the protocols and barriers that are in force */
export async function readCustody(
  read: ReadView,
  { period, today, clearance: { everything } }: DashboardQuery,
  steps: readonly Period[],
  inForce: readonly ProtocolCourse[],
): Promise<CustodyShown> {
  const [ledger, custody, people] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    read(communityView),
  ]);
  const community = readCommunity(people);
  const before = periodBefore(period);
  const existedBefore = community && dayOf(msOf(community.foundedAt), community.timeZone) <= before.from;
  const isComparable = existedBefore && period.to <= today;
  const sums = sumMaterials(ledger, isComparable ? [before, ...steps] : steps);
  const earlier = isComparable ? sums.shift() : undefined;
  const materials = joinSteps(sums);
  const holdersOf = everything && period.to >= today ? createHoldersLookup(custody, people) : () => null;
  const show = (one: (typeof materials)[number]): MaterialShown => ({
    ...withholdTerms(one, everything),
    name: custody.material.get(one.material)?.name ?? one.material,
    holders: holdersOf(one),
    protectedBy: inForce
      .filter((rule) => rule.materials === 'all' || rule.materials.includes(one.material))
      .map(({ key }) => key),
  });
  return {
    ...sumMasses(materials, everything),
    bySteps: sums.map((step) => sumMasses(step, everything)),
    before: earlier ? { ...before, takenIn: sumMasses(earlier, everything).takenIn } : null,
    materials: materials.map(show).toSorted(largestFirst),
  };
}
