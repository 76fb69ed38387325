// Reads a protocol's or a barrier's figures from the same sums as the dashboard.
import { communityView, coversMaterial, readCommunity } from '#community';
import {
  ledgerView,
  materialCustodyView,
  readBreachAmounts,
  sumByUnit,
  sumMaterials,
  toFigureFilter,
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
import { dayOf, isInPeriod, msOf, subtractAmounts, UNITS, type Instant, type Quantity, type Unit } from '#kernel';
import type { ReadView } from '#runtime';
import { latestProtocolText } from '../adoption/index.ts';
import { sumStock, type StockInUnit, type StockShown } from './custody.queries.ts';
import type { DashboardQuery } from './dashboard.ts';
import { showsLosses, splitThefts, sumOtherChanges, total } from './shares.ts';
import { SOURCES, type MaterialAmounts, type SinceTheVote } from './since-the-vote.ts';

const MAX_NOT_COVERED = 5;

/** The present list of materials, and when it applied. */
interface Cover {
  readonly materials: Materials;
  readonly start: Instant;
  readonly end: Instant | null;
}

const listUntouchable = ({ clauses }: ProtocolTextRow): Materials =>
  materialsCoveredBy(clauses.filter(({ kind }) => kind === 'untouchable'));

const isSameList = (a: Materials, b: Materials): boolean =>
  a === 'all' || b === 'all' ? a === b : a.length === b.length && a.every((code) => b.includes(code));

/** A renewal, or an amendment that keeps the materials, does not begin the count again. */
function findStart(texts: TextTables, text: ProtocolTextRow): Instant {
  const before = texts.protocolText.get(protocolTextKey(text.protocol, text.revision - 1));
  const isContinued = before?.endedAt === text.enactedAt && isSameList(listUntouchable(before), listUntouchable(text));
  return isContinued ? findStart(texts, before) : text.enactedAt;
}

function findProtocolCover(texts: TextTables, code: string): Cover | undefined {
  const text = latestProtocolText(texts, code);
  return text && { materials: listUntouchable(text), start: findStart(texts, text), end: text.endedAt };
}

function findBarrierCover(governance: GovernanceTables, ref: CourseRef): Cover | undefined {
  const course = governance.course.get(courseKey(ref));
  if (!course) return undefined;
  const phases = listInForce(course);
  return phases[0] && { materials: course.materials, start: phases[0].start, end: phases.at(-1)?.end ?? null };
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

/** Weights come first, and the largest first. */
function sumByMaterial({ material: catalogue }: CustodyTables, parts: readonly BreachAmount[]): MaterialAmounts[] {
  const largestFirst = ([a]: readonly Quantity[], [b]: readonly Quantity[]): number =>
    a && b ? UNITS.indexOf(a.unit) - UNITS.indexOf(b.unit) || Number(b.amount) - Number(a.amount) : 0;
  return [...Map.groupBy(parts, ({ material }) => material)]
    .map(([material, own]) => ({ material, name: catalogue.get(material)?.name ?? material, amounts: sumByUnit(own) }))
    .filter(({ amounts }) => amounts.length > 0)
    .toSorted((a, b) => largestFirst(a.amounts, b.amounts));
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
  const waiting = breaches.listWaiting(ref.rule).filter(isCovered);
  const sumBreaches = (lines: readonly Quantity[], unit: Unit): string | null =>
    clearance.everything ? total(lines.filter((one) => one.unit === unit).map(({ amount }) => amount)) : null;

  const stock = sumStock(ledger, { period, clearance, ...toFigureFilter(materials) });
  const totals = stock.totals.map((row) => ({
    ...toEquation(row, stock),
    leftAgainst: sumBreaches(inside, row.unit),
    reported: sumBreaches(waiting, row.unit),
  }));

  const added = materials === 'all' || materials.length === 0 ? [] : [...custody.addition.scan()];
  const newer = added.filter(({ key, at }) => at >= start && !coversMaterial(cover, key)).map(({ key }) => key);
  const passedOn = sumMaterials(ledger, newer.length > 0 ? [period] : [], toFigureFilter(newer))
    .flat()
    .map(({ material, unit, passedOn: amount }) => ({ material, unit, amount }));
  return {
    ...about,
    totals,
    otherBreaches: clearance.everything ? sumByMaterial(custody, outside) : null,
    notCovered: sumByMaterial(custody, passedOn).slice(0, MAX_NOT_COVERED),
  };
}
