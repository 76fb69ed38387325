// Reads a protocol's or a barrier's figures from the same sums as the dashboard.
import { communityView, coversMaterial, readCommunity } from '#community';
import {
  ledgerView,
  materialCustodyView,
  readBreachAmounts,
  sumByUnit,
  sumBetween,
  isBetween,
  toFigureFilter,
  yardView,
  listRejectsWithTimes,
  type BreachAmount,
  type CustodyTables,
  type LedgerTables,
  type Moments,
} from '#custody';
import type { Clearance } from '#defence/defence-log';
import { findResultTime, protocolStatusView, textsView, type CourseRef, type Materials } from '#governance';
import {
  dayOf,
  isInPeriod,
  msOf,
  subtractAmounts,
  UNITS,
  inBaseUnit,
  quantityOf,
  type Instant,
  type Day,
  type Quantity,
  type Unit,
  type Period,
} from '#kernel';
import type { ReadView } from '#runtime';
import { groupByTimeCovered, listBarrierCovers, listProtocolCovers, type Cover } from './covers.ts';
import { sumStock, type StockInUnit, type StockShown } from './custody.queries.ts';
import type { DashboardQuery } from './dashboard.ts';
import { showsLosses, splitThefts, sumOtherChanges, total } from './shares.ts';
import {
  SOURCES,
  type MaterialAmounts,
  type SinceTheVote,
  type CoveredGroup,
  type NamedPart,
  type TimeInForce,
  type Whereabouts,
  findLastDayUncovered,
} from './since-the-vote.ts';
import { readHolders, readNamedParts } from './holders.queries.ts';

const MAX_NOT_COVERED = 5;

/** A reader who may not see the outflows gets them as one figure, which follows from those that are public. */
function splitOtherChanges(row: StockInUnit) {
  if (showsLosses(row)) return { otherGains: null, otherLosses: null };
  const change = sumOtherChanges(row);
  return Number(change) > 0
    ? { otherGains: change, otherLosses: '0' }
    : { otherGains: '0', otherLosses: subtractAmounts('0', change) };
}

function toEquation(row: StockInUnit, { materials }: StockShown) {
  const { unit, stockAtStart, takenIn, received, made, found, openingStock, otherFinds } = row;
  const { inStock, passedOn, disposed, used, lost } = row;
  const { stolen, cameBack } = showsLosses(row)
    ? splitThefts(materials.filter((one) => one.unit === unit))
    : { stolen: null, cameBack: null };
  const { otherGains, otherLosses } = splitOtherChanges(row);
  const sources = { stockAtStart, takenIn, received, made, found, openingStock, otherFinds, cameBack, otherGains };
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

type Counted = Cover & TimeInForce & Pick<CoveredGroup, 'isDropped' | 'wait'>;

/** `at` may be left out on a day on which no group begins or ends. */
const isCountedIn = (group: Counted, material: string, { day, at }: { day: Day; at?: Instant }): boolean =>
  coversMaterial(group, material) && (at === undefined ? isInPeriod(day, group) : isBetween(at, group));

const listPassedOn = (ledger: LedgerTables, span: Period & Moments, materials: Materials): BreachAmount[] =>
  sumBetween(ledger, span, toFigureFilter(materials)).map(({ material, unit, passedOn: amount }) => ({
    material,
    unit,
    amount,
  }));

/** Reads what all groups share, once. */
async function loadSources(read: ReadView, { rule }: CourseRef, clearance: Clearance, isInForce: boolean) {
  const [ledger, custody, governance, breaches] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    read(protocolStatusView),
    readBreachAmounts(read),
  ]);
  return {
    ledger,
    custody,
    governance,
    clearance,
    addedAt: new Map([...custody.addition.scan()].map(({ key, at }) => [key, at])),
    booked: breaches.listBooked(rule),
    waiting: [...breaches.listWaiting(rule), ...(isInForce ? await readOpenMatters(read) : [])],
    now:
      clearance.everything && isInForce
        ? { holdersOf: await readHolders(read), named: await readNamedParts(read) }
        : null,
  };
}

type Sources = Awaited<ReturnType<typeof loadSources>>;

const sumByName = (parts: readonly NamedPart[]): NamedPart[] =>
  [...Map.groupBy(parts, ({ id }) => id)]
    .flatMap(([id, own]) => (own[0] ? { partOf: own[0].partOf, id, amount: total(own.map((one) => one.amount)) } : []))
    .toSorted((a, b) => Number(b.amount) - Number(a.amount) || a.id.localeCompare(b.id));

function addRows(sum: Whereabouts, row: Whereabouts): Whereabouts {
  const { unit: _, byName, ...figures } = row;
  const names = Object.keys(figures) as (keyof typeof figures)[];
  const sums = Object.fromEntries(names.map((name) => [name, sum[name] && total([sum[name], figures[name]])]));
  return { ...sum, ...sums, byName: byName && sumByName([...(sum.byName ?? []), ...byName]) };
}

function sumKeptGroups(groups: readonly CoveredGroup[]): Whereabouts[] {
  const rows = groups.flatMap(({ isDropped, totals }) => (isDropped ? [] : totals));
  const byUnit = UNITS.map((unit) => rows.filter((row) => row.unit === unit));
  return byUnit.flatMap((own) => (own.length > 0 ? own.reduce(addRows) : []));
}

/** Who has it now. That is unknown for a group that is no longer covered, since its figures end earlier. */
function sumHeld({ now, clearance }: Sources, group: Counted, stock: StockShown, unit: Unit) {
  if (!now || group.isDropped)
    return { withMembers: null, withOutsiders: null, withFacilities: null, ofFormerMembers: null, byName: null };
  const held = stock.materials.filter((one) => one.unit === unit).map((one) => now.holdersOf(one).holders);
  const named = now.named.filter((one) => one.unit === unit && coversMaterial(group, one.material));
  const byName = sumByName(named);
  const sumOf = (figure: NamedPart['partOf']) => total(byName.map((one) => (one.partOf === figure ? one.amount : '0')));
  return {
    withMembers: total(held.map((one) => one?.members ?? '0')),
    withOutsiders: total(held.map((one) => one?.outsiders ?? '0')),
    withFacilities: sumOf('withFacilities'),
    ofFormerMembers: sumOf('ofFormerMembers'),
    byName: clearance.names ? byName : null,
  };
}

/** A run's rejects go to the first group that has one of its inputs. Those that are covered themselves are `disposed`. */
const listRejectsOf = ({ ledger }: Sources, group: Counted, all: readonly Counted[]) =>
  listRejectsWithTimes(ledger, group, new Set(all.flatMap(({ from, to }) => [from, to]))).filter(
    (reject) =>
      !all.some((one) => isCountedIn(one, reject.material, reject)) &&
      all.find((one) => reject.inputs.some((input) => isCountedIn(one, input, reject))) === group,
  );

function sumGroup(sources: Sources, group: Counted, all: readonly Counted[]): Whereabouts[] {
  const { ledger, clearance, booked, waiting } = sources;
  const { since, until, materials, isDropped } = group;
  const stock = sumStock(ledger, { period: group, since, until, clearance, ...toFigureFilter(materials) });
  const rejects = listRejectsOf(sources, group, all);
  const against = booked.filter((breach) => isCountedIn(group, breach.material, breach));
  const reported = waiting.filter(({ material }) => !isDropped && coversMaterial(group, material));
  return stock.totals.map((row) => ({
    ...toEquation(row, stock),
    rejects: clearance.outflows ? sumIn(row.unit, rejects) : null,
    leftAgainst: clearance.everything ? sumIn(row.unit, against) : null,
    reported: clearance.everything ? sumIn(row.unit, reported) : null,
    ...sumHeld(sources, group, stock, row.unit),
  }));
}

/** What the groups' figures leave out. A material that was added during the vote could not be named, so it counts too. */
function listOutside(sources: Sources, whole: Cover & TimeInForce, groups: readonly Counted[]) {
  const { ledger, custody, governance, clearance, booked, addedAt } = sources;
  const breaches = booked.filter((breach) => !groups.some((one) => isCountedIn(one, breach.material, breach)));
  const since = governance.admission.get(whole.proposal)?.admittedAt ?? whole.start;
  const keepsAny = groups.some(({ materials }) => materials.length > 0);
  const added = [...addedAt].flatMap(([code, at]) => (keepsAny && at > since ? code : []));
  const passedOn = [...Map.groupBy(added, (code) => findLastDayUncovered(groups, code) ?? whole.to)].flatMap(
    ([to, codes]) => listPassedOn(ledger, { ...whole, to }, codes),
  );
  return {
    otherBreaches: clearance.everything ? sumByMaterial(custody, breaches) : null,
    notCovered: sumByMaterial(custody, passedOn).slice(0, MAX_NOT_COVERED),
  };
}

function sumWait({ ledger, governance }: Sources, group: Cover, timeZone: string): CoveredGroup['wait'] {
  const from = dayOf(msOf(findResultTime(governance, group.proposal) ?? group.start), timeZone);
  const to = dayOf(msOf(group.start) - 1, timeZone);
  if (from > to) return null;
  return { from, to, passedOn: sumByUnit(listPassedOn(ledger, { from, to, until: group.start }, group.materials)) };
}

/** Undefined if no such protocol or barrier has been in force. */
export async function readSinceTheVote(
  read: ReadView,
  ref: CourseRef,
  { today, clearance }: Pick<DashboardQuery, 'today' | 'clearance'>,
): Promise<SinceTheVote | undefined> {
  const covers =
    ref.kind === 'protocol'
      ? listProtocolCovers(await read(textsView), ref.rule)
      : listBarrierCovers(await read(protocolStatusView), ref);
  const [first] = covers;
  const last = covers.at(-1);
  if (!first || !last) return undefined;
  const timeZone = readCommunity(await read(communityView))?.timeZone ?? 'UTC';
  const withDays = <T extends Cover>(cover: T) => ({
    ...cover,
    since: cover.start,
    until: cover.end,
    from: dayOf(msOf(cover.start), timeZone),
    to: cover.end === null ? today : dayOf(msOf(cover.end), timeZone),
  });
  const whole = withDays({ ...first, end: last.end });
  const about = { from: whole.from, to: whole.to, hasEnded: last.end !== null, materials: last.materials };
  if (!clearance.totals) return { ...about, sinceFirstCovered: null };

  const sources = await loadSources(read, ref, clearance, last.end === null);
  const counted = groupByTimeCovered(covers, sources.addedAt)
    .map(withDays)
    .map((group) => ({ ...group, wait: sumWait(sources, group, timeZone) }));
  const groups = counted.map((group) => {
    const { from, to, since, until, materials, isDropped, wait } = group;
    return { from, to, since, until, materials, isDropped, totals: sumGroup(sources, group, counted), wait };
  });
  const outside = listOutside(sources, whole, counted);
  const { from, to, since, until } = whole;
  const sinceFirstCovered = { from, to, since, until, totals: sumKeptGroups(groups), groups, ...outside };
  return { ...about, sinceFirstCovered };
}
