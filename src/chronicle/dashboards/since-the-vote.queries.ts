// Reads a protocol's or a barrier's figures from the same sums as the dashboard.
import { communityView, coversMaterial, readCommunity, rulesOf } from '#community';
import {
  ledgerView,
  materialCustodyView,
  readBreachAmounts,
  sumByUnit,
  sumMaterials,
  toFigureFilter,
  yardView,
  listRejects,
  type BreachAmount,
  type CustodyTables,
} from '#custody';
import {
  courseKey,
  listInForce,
  materialsCoveredBy,
  protocolStatusView,
  protocolTextKey,
  textsView,
  type CourseRef,
  type GovernanceTables,
  type Materials,
  type ProtocolTextRow,
  type TextTables,
} from '#governance';
import {
  dayOf,
  isInPeriod,
  msOf,
  subtractAmounts,
  UNITS,
  inBaseUnit,
  quantityOf,
  type Instant,
  type Quantity,
  type Unit,
  type Period,
} from '#kernel';
import type { ReadView } from '#runtime';
import { latestProtocolText } from '../adoption/index.ts';
import { sumStock, type StockInUnit, type StockShown } from './custody.queries.ts';
import type { DashboardQuery } from './dashboard.ts';
import { showsLosses, splitThefts, sumOtherChanges, total } from './shares.ts';
import { SOURCES, type MaterialAmounts, type SinceTheVote } from './since-the-vote.ts';
import { readHolders } from './holders.queries.ts';

const MAX_NOT_COVERED = 5;

/** The present list of materials, and when it applied. */
interface Cover {
  readonly materials: Materials;
  /** The proposal or order that brought in this list. */
  readonly proposal: string;
  readonly start: Instant;
  readonly end: Instant | null;
}

const listKeptMaterials = ({ clauses }: ProtocolTextRow): Materials =>
  materialsCoveredBy(clauses.filter((one) => rulesOf(one).keepsMaterialIn));

const isSameList = (a: Materials, b: Materials): boolean =>
  a === 'all' || b === 'all' ? a === b : a.length === b.length && a.every((code) => b.includes(code));

/** A renewal, or an amendment that keeps the materials, does not begin the count again. */
function findFirstText(texts: TextTables, text: ProtocolTextRow): ProtocolTextRow {
  const before = texts.protocolText.get(protocolTextKey(text.protocol, text.revision - 1));
  const isContinued =
    before?.endedAt === text.enactedAt && isSameList(listKeptMaterials(before), listKeptMaterials(text));
  return isContinued ? findFirstText(texts, before) : text;
}

function findProtocolCover(texts: TextTables, code: string): Cover | undefined {
  const text = latestProtocolText(texts, code);
  if (!text) return undefined;
  const { proposal, enactedAt: start } = findFirstText(texts, text);
  return { materials: listKeptMaterials(text), proposal, start, end: text.endedAt };
}

function findBarrierCover(governance: GovernanceTables, ref: CourseRef): Cover | undefined {
  const course = governance.course.get(courseKey(ref));
  if (!course) return undefined;
  const phases = listInForce(course);
  return (
    phases[0] && {
      materials: course.materials,
      proposal: course.proposal,
      start: phases[0].start,
      end: phases.at(-1)?.end ?? null,
    }
  );
}

/** A reader who may not see the outflows gets them as one figure, which follows from those that are public. */
function splitOtherChanges(row: StockInUnit) {
  if (showsLosses(row)) return { otherGains: null, otherLosses: null };
  const change = sumOtherChanges(row);
  return Number(change) > 0
    ? { otherGains: change, otherLosses: '0' }
    : { otherGains: '0', otherLosses: subtractAmounts('0', change) };
}

function toEquation(row: StockInUnit, { materials }: StockShown) {
  const { unit, stockAtStart, takenIn, received, made, found, inStock, passedOn, disposed, used, lost } = row;
  const { stolen, cameBack } = showsLosses(row)
    ? splitThefts(materials.filter((one) => one.unit === unit))
    : { stolen: null, cameBack: null };
  const { otherGains, otherLosses } = splitOtherChanges(row);
  const sources = { stockAtStart, takenIn, received, made, found, cameBack, otherGains };
  const parts = { inStock, passedOn, disposed, used, lost, stolen, otherLosses };
  return { unit, whole: total(SOURCES.map((term) => sources[term])), ...sources, ...parts };
}

const sumIn = (unit: Unit, parts: readonly Quantity[]): string =>
  total(parts.filter((one) => one.unit === unit).map(({ amount }) => amount));

/** Weights come first, and the largest first. */
function sumByMaterial({ material: catalogue }: CustodyTables, parts: readonly BreachAmount[]): MaterialAmounts[] {
  const largestFirst = ([a]: readonly Quantity[], [b]: readonly Quantity[]): number =>
    a && b ? UNITS.indexOf(a.unit) - UNITS.indexOf(b.unit) || Number(b.amount) - Number(a.amount) : 0;
  return [...Map.groupBy(parts, ({ material }) => material)]
    .map(([material, own]) => ({ material, name: catalogue.get(material)?.name ?? material, amounts: sumByUnit(own) }))
    .filter(({ amounts }) => amounts.length > 0)
    .toSorted((a, b) => largestFirst(a.amounts, b.amounts));
}

/** The loads that went to an outsider although their entry was refused, and that nobody has seen to yet. */
async function readOpenMatters(read: ReadView): Promise<BreachAmount[]> {
  const [{ matter }, { outsider }] = await Promise.all([read(yardView), read(materialCustodyView)]);
  return [...matter.scan({ state: 'open' })]
    .filter(({ kind, party }) => kind === 'offer' && (party === null || outsider.get(party)))
    .map((row) => ({ material: row.material, ...inBaseUnit(quantityOf(row)) }));
}

/** A material that was added during the vote could not be named either, so it counts too. */
async function readNotCovered(read: ReadView, cover: Cover, period: Period): Promise<MaterialAmounts[]> {
  const [ledger, custody, { admission }] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    read(protocolStatusView),
  ]);
  const since = admission.get(cover.proposal)?.admittedAt ?? cover.start;
  const added = [...custody.addition.scan()].filter(({ key, at }) => at > since && !coversMaterial(cover, key));
  if (added.length === 0 || cover.materials.length === 0) return [];
  const passedOn = sumMaterials(ledger, [period], toFigureFilter(added.map(({ key }) => key)))
    .flat()
    .map(({ material, unit, passedOn: amount }) => ({ material, unit, amount }));
  return sumByMaterial(custody, passedOn).slice(0, MAX_NOT_COVERED);
}

/** Undefined if no such protocol or barrier has been in force. */
export async function readSinceTheVote(
  read: ReadView,
  ref: CourseRef,
  { today, clearance }: Pick<DashboardQuery, 'today' | 'clearance'>,
): Promise<SinceTheVote | undefined> {
  const cover =
    ref.kind === 'protocol'
      ? findProtocolCover(await read(textsView), ref.rule)
      : findBarrierCover(await read(protocolStatusView), ref);
  if (!cover) return undefined;
  const { materials, start, end } = cover;
  const timeZone = readCommunity(await read(communityView))?.timeZone ?? 'UTC';
  const period = { from: dayOf(msOf(start), timeZone), to: end === null ? today : dayOf(msOf(end), timeZone) };
  const about = { ...period, hasEnded: end !== null, materials };
  if (!clearance.totals) return { ...about, totals: null, otherBreaches: null, notCovered: null };

  const [ledger, custody, breaches] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    readBreachAmounts(read),
  ]);
  const isCovered = ({ material }: BreachAmount): boolean => coversMaterial(cover, material);
  const { inside = [], outside = [] } = Object.groupBy(breaches.listBooked(ref.rule), (line) =>
    isCovered(line) && isInPeriod(line.day, period) ? 'inside' : 'outside',
  );
  const waiting = [...breaches.listWaiting(ref.rule), ...(end === null ? await readOpenMatters(read) : [])].filter(
    isCovered,
  );
  // Rejects that are covered themselves are in `disposed` already.
  const rejects = listRejects(ledger, period).filter(
    (one) => !isCovered(one) && one.inputs.some((input) => coversMaterial(cover, input)),
  );

  const stock = sumStock(ledger, { period, clearance, ...toFigureFilter(materials) });
  const holdersOf = clearance.everything && end === null ? await readHolders(read) : null;
  const sumHeld = (by: 'members' | 'outsiders', unit: Unit): string | null =>
    holdersOf &&
    total(stock.materials.filter((one) => one.unit === unit).map((one) => holdersOf(one).holders?.[by] ?? '0'));
  const totals = stock.totals.map((row) => ({
    ...toEquation(row, stock),
    rejects: clearance.outflows ? sumIn(row.unit, rejects) : null,
    leftAgainst: clearance.everything ? sumIn(row.unit, inside) : null,
    reported: clearance.everything ? sumIn(row.unit, waiting) : null,
    withMembers: sumHeld('members', row.unit),
    withOutsiders: sumHeld('outsiders', row.unit),
  }));
  return {
    ...about,
    totals,
    otherBreaches: clearance.everything ? sumByMaterial(custody, outside) : null,
    notCovered: await readNotCovered(read, cover, period),
  };
}
