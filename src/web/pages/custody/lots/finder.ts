// Finds materials, lots and places.
import {
  findEmptyLotByNumber,
  isLoanOverdue,
  loanOfLot,
  loansView,
  lotById,
  materialCustodyView,
  sumBalancesSync,
  type CustodyTables,
  type LoanRow,
  type LotRow,
} from '#custody';
import { maySee } from '#kernel';
import type { Candidate, Finder, Wanted } from '#web/finder.ts';
import type { Visit } from '#web/visit.ts';
import { describeLoan } from '../loans/describe-loan.ts';
import { describeMaterialAmount, formatLotName, formatLotNumber } from './naming.ts';

/** How many of the materials that match to list the lots of. */
const MAX_MATERIALS = 4;
/** How many of a non-member's latest lots to search, as holder, as owner and as recipient. */
const MAX_OWN_LOTS = 200;

const seesAllLots = ({ viewer }: Visit): boolean => maySee(viewer, ['community']);
const ownParties = ({ viewer: { person, parties } }: Visit) => (person === undefined ? [] : [person, ...parties]);

function describeStock(visit: Visit, tables: CustodyTables, material: string): string[] {
  const { search } = visit.words;
  const { balanced, unbalanced } = sumBalancesSync(tables, visit.viewer, { material });
  const sums = [...balanced, ...unbalanced].map(({ quantity, lots }) =>
    search.stock({ amount: visit.formatQuantity(quantity), count: lots, formatted: visit.say.number(lots) }),
  );
  return sums.length > 0 ? sums : [search.noStock];
}

async function findMaterials(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  const tables = await visit.read(materialCustodyView);
  return tables.material.find(wanted).rows.map(({ key, name, wasteCode, formerNames: former }) => {
    return {
      href: `/materials/${key}`,
      title: name,
      keywords: [wasteCode, ...former].join(', '),
      describe: () => [
        ...(seesAllLots(visit) ? describeStock(visit, tables, key) : []),
        former.length > 0 && visit.words.search.formerly({ names: visit.say.list(former) }),
      ],
    };
  });
}

/**
 * The latest lots that may match. Non-members get their own from the lists by party, because the index would have to
 * skip everybody else's.
 */
function listLatestLots(visit: Visit, tables: CustodyTables, wanted: Wanted): LotRow[] {
  const { lot, material } = tables;
  const listLatest = (where: Partial<LotRow>, limit = wanted.limit) => lot.list({ where, order: 'newest', limit }).rows;
  if (!seesAllLots(visit))
    return ownParties(visit).flatMap((party) =>
      [{ custodian: party }, { owner: party }, { offeredTo: party }].flatMap((where) =>
        listLatest(where, MAX_OWN_LOTS).flatMap(({ key }) => lotById(tables, visit.viewer, key) ?? []),
      ),
    );
  const materials = material.find({ ...wanted, limit: MAX_MATERIALS }).rows;
  const names = new Map(materials.map(({ key, name }) => [key, name]));
  return [...lot.find({ ...wanted, names }).rows, ...materials.flatMap(({ key }) => listLatest({ material: key }))];
}

/** The lots with a number that was typed in full, in one piece or two. They may be old or empty. */
function findLotsByNumber({ viewer }: Visit, tables: CustodyTables, { anyOf, limit }: Wanted): LotRow[] {
  const typed = anyOf.map(([first = '']) => first);
  const numbers = [...typed, ...typed.map((word, n) => word + typed[n + 1])].filter((one) => /^[0-9a-f]{8}$/.test(one));
  return numbers.flatMap((number) => [
    ...tables.lot.find({ anyOf: [[number]], limit }).rows.flatMap(({ key }) => lotById(tables, viewer, key) ?? []),
    ...[findEmptyLotByNumber(tables, viewer, number) ?? []].flat(),
  ]);
}

function describeWhereabouts(visit: Visit, { custodian, heldFrom, location }: LotRow, loan: LoanRow | undefined) {
  const { search, custody } = visit.words;
  return loan
    ? [describeLoan(visit, loan).replace(/\.$/, ''), isLoanOverdue(loan, visit.now) && custody.loans.overdue]
    : [search.heldBy({ name: visit.name(custodian), day: visit.say.day(heldFrom) }), location];
}

function toLotCandidate(visit: Visit, tables: Pick<CustodyTables, 'material'>, row: LotRow, loan?: LoanRow): Candidate {
  const { search } = visit.words;
  const { key, number, material, amount, provenance, heldFrom, location } = row;
  const { name = material, wasteCode, formerNames = [] } = tables.material.get(material) ?? {};
  const isEmpty = amount === '0';
  return {
    href: `/lots/${key}`,
    title: isEmpty ? name : describeMaterialAmount(visit, tables, row),
    texts: [provenance],
    keywords: [key, formatLotNumber(number), location, material, wasteCode, ...formerNames].join(', '),
    at: heldFrom,
    describe: () => [
      ...(isEmpty ? [search.emptyLot] : describeWhereabouts(visit, row, loan)),
      formatLotName(visit, key),
    ],
  };
}

async function findLots(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  const tables = await visit.read(materialCustodyView);
  const loans = await visit.read(loansView);
  const found = [...findLotsByNumber(visit, tables, wanted), ...listLatestLots(visit, tables, wanted)];
  return [...new Map(found.map((row) => [row.key, row])).values()].map((row) =>
    toLotCandidate(visit, tables, row, loanOfLot(loans, visit.viewer, row.key)),
  );
}

async function findPlaces(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  const { place } = await visit.read(materialCustodyView);
  const found = seesAllLots(visit)
    ? place.find(wanted).rows
    : ownParties(visit).flatMap((party) => place.find({ ...wanted, where: { party } }).rows);
  return found.map(({ key, name, party }) => ({
    href: `/places/${key}`,
    title: name,
    describe: () => [visit.name(party)],
  }));
}

export const finder: Finder = { materials: findMaterials, lots: findLots, places: findPlaces };
