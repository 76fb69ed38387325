// Loads the data that a keeper's phone needs offline. Every list is capped, however large the stock is.
import { correctionsView, findCorrections } from '#custody/corrections';
import { findActiveHoldOnLot, holdsView, type HoldTables } from '#custody/holds';
import {
  findLotUnchecked,
  materialCustodyView,
  lotPermissionsFor,
  missingConfirmationRoles,
  type LotActionContext,
  type CustodyTables,
  type LotRow,
} from '#custody';
import { largestPlausibleLoad, medianRecentLoad } from '#custody/intake/improbable.ts';
import { yardView, type YardTables, readFirstEntryTime } from '#custody/intake/yard.view.ts';
import { protocolStatusView } from '#governance';
import { massOf, quantityOf, UNITS } from '#kernel';
import { unitName } from '#web/kit/amount.tsx';
import { formatFileSize } from '#web/kit/file.tsx';
import { listActiveParties } from '#web/kit/members.ts';
import { describeHoldRefusal } from '#web/kit/hold-words.ts';
import type { Visit } from '#web/visit.ts';
import { loadYardBringers } from '../brought/bringers.ts';
import { loadEmptiedHeaps } from '../heaps/emptied.ts';
import { amountsSent } from '../handovers/requested-loads.tsx';
import { materialInSentence } from '../lots/naming.ts';
import { loadProtectedMaterialsHint } from '../lots/protected.ts';
import { listRecipients } from '../lots/recipients.ts';
import { isKeeper, isRecordedOnBehalf, privateBuyersPartyId } from '../recorded-handovers/handover-options.ts';
import { partiesForReaderTasks, partiesReaderActsFor } from '../lots/handled-parties.ts';
import {
  INTAKE_UNITS,
  type Named,
  type Yard,
  type YardLot,
  type YardMaterial,
  type YardOffer,
  type YardRequest,
} from './screens/index.ts';
import { linkToSignIns } from '#web/kit/without-sign-in.tsx';
import { breachesView } from '#custody/breaches/breaches.view.ts';
import { loadKeepingRules, quoteTitles } from '../enforcement/warnings.ts';
import { describeSpoilage, loadExpiredHolds, type FindExpiredHold } from '../holds/spoilage.tsx';
import { listPublishedNotes } from '#web/kit/published.tsx';
import { isOpeningStockInTime } from '#custody/intake/load.ts';

/** The limits on lots, offers and requests apply to each party that the keeper acts for. */
const NEWEST_LOTS = 200;
const OLDEST_LOTS = 50;
const FEW_LOTS = 5;
const MAX_OFFERS = 50;
const MAX_REQUESTS = 100;
const LATEST_CORRECTIONS = 100;
export const MAX_LISTED = 500;

const uniqueByKey = <Row extends { readonly key: string }>(rows: readonly Row[]): Row[] => [
  ...new Map(rows.map((row) => [row.key, row])).values(),
];

/** Converts weights to kilograms, the unit that the scales show. */
const toYardLot = ({ key: id, material, location, owner, custodian, ...row }: LotRow): YardLot => ({
  id,
  material,
  quantity: massOf(quantityOf(row)) ?? quantityOf(row),
  location,
  owner,
  custodian,
});

/**
 * Chooses the lots to send to the phone: each party's newest and oldest lots, and the named heaps, which may be empty. The oldest
 * matter because a heap keeps its id, so an old lot is often the busiest. Only a few lots are sent for facilities that
 * the keeper does not represent.
 */
function selectYardLots(
  tables: CustodyTables,
  parties: readonly string[],
  own: readonly string[],
  heaps: readonly string[],
): YardLot[] {
  const held = parties.flatMap((custodian) => [
    ...tables.lot.list({
      where: { custodian },
      order: 'newest',
      limit: own.includes(custodian) ? NEWEST_LOTS : FEW_LOTS,
    }).rows,
    ...tables.lot.list({ where: { custodian }, limit: own.includes(custodian) ? OLDEST_LOTS : FEW_LOTS }).rows,
  ]);
  const isAvailable = ({ transfer, container, mergedInto }: LotRow) =>
    transfer === null && container === null && mergedInto === null;
  const all = uniqueByKey([...heaps.flatMap((id) => findLotUnchecked(tables, id) ?? []), ...held]);
  return all.filter((row) => isAvailable(row) && parties.includes(row.custodian)).map(toYardLot);
}

function withHoldReason<Lot extends YardLot>(
  visit: Visit,
  tables: CustodyTables,
  holds: HoldTables,
  findExpired: FindExpiredHold | undefined,
  lot: Lot,
): Lot {
  const row = findLotUnchecked(tables, lot.id);
  const hold = row && findActiveHoldOnLot(holds, row, visit.now);
  if (hold) return { ...lot, hold: describeHoldRefusal(visit, hold) };
  const expired = row && findExpired?.(row);
  return expired ? { ...lot, warning: `${visit.words.holds.mayBeSpoiled}. ${describeSpoilage(visit, expired)}` } : lot;
}

async function withBindingWarnings(visit: Visit, tables: CustodyTables, lots: readonly YardLot[]): Promise<YardLot[]> {
  const keeping = await loadKeepingRules(visit);
  return lots.map((lot) => {
    const madeOf = findLotUnchecked(tables, lot.id)?.madeOf;
    const rules = madeOf && quoteTitles(visit, keeping(lot.material, madeOf), keeping(lot.material));
    return rules ? { ...lot, binds: visit.words.custody.heaps.bindsPart({ rules }) } : lot;
  });
}

function listOpenOffers(
  visit: Visit,
  tables: CustodyTables,
  asking: LotActionContext,
  parties: readonly string[],
): YardOffer[] {
  const ends = parties.flatMap((party) => [{ to: party }, { from: party }]);
  const open = ends.flatMap(
    (end) => tables.transfer.list({ where: { ...end, state: 'offered' }, order: 'newest', limit: MAX_OFFERS }).rows,
  );
  return uniqueByKey(open).flatMap((offer) => {
    const row = tables.lot.get(offer.lot);
    const permissions = lotPermissionsFor(tables, asking, offer.lot);
    if (!row || !permissions) return [];
    return {
      ...toYardLot(row),
      transfer: offer.key,
      to: offer.to,
      giver: visit.name(offer.from),
      passesOwnership: offer.passes !== 'custody',
      needsSecond: missingConfirmationRoles(asking, offer).length > 0,
      mayAccept: permissions.answer.may,
      mayConfirm: permissions.confirm.may,
    };
  });
}

function listOpenRequests(visit: Visit, tables: CustodyTables, parties: readonly string[]): YardRequest[] {
  const open = parties.flatMap(
    (holder) => tables.request.list({ where: { holder, state: 'open' }, limit: MAX_REQUESTS }).rows,
  );
  return open.map((request) => {
    const { key: id, party, material, lot, amount, unit } = request;
    const quantity = amount === null || unit === null ? null : { amount, unit };
    return { id, party, material, lot, quantity, sent: amountsSent({ visit, tables, request }) };
  });
}

async function readCorrectedLoadAmounts(visit: Visit): Promise<Yard['corrected']> {
  const tables = await visit.read(correctionsView);
  const { rows } = findCorrections(tables, visit.viewer, { state: 'made' }, { limit: LATEST_CORRECTIONS });
  const loads = rows
    .filter(({ cause }) => cause === 'intake' || cause === 'found')
    .flatMap(({ lot }) => tables.entry.get(lot) ?? []);
  return Object.fromEntries(loads.map((load) => [load.lot, quantityOf(load)]));
}

function listYardMaterials(
  visit: Visit,
  tables: CustodyTables,
  yard: YardTables,
  lots: readonly YardLot[],
): YardMaterial[] {
  const stock = new Map(
    [...tables.stock.scan()].toSorted((a, b) => a.changes - b.changes).map((row) => [row.material, row]),
  );
  const countUses = (material: string): number => stock.get(material)?.changes ?? -1;
  return [...tables.material.scan()]
    .toSorted((a, b) => countUses(b.key) - countUses(a.key))
    .map(({ key: id, name, wasteCode }) => {
      const last = lots.find(({ material }) => material === id)?.quantity.unit ?? stock.get(id)?.unit;
      const unit = INTAKE_UNITS.find((one) => one === last) ?? 'KGM';
      const limits = Object.fromEntries(
        INTAKE_UNITS.map((one) => [one, largestPlausibleLoad(one, medianRecentLoad(yard, id, one))]),
      );
      return { id, name, wasteCode, stuff: materialInSentence(visit, tables, id), unit, limits };
    });
}

function listYardPlaces(visit: Visit, tables: CustodyTables, actsFor: readonly string[], last?: string | null) {
  const { people } = visit;
  const places = tables.place
    .list({ limit: MAX_LISTED })
    .rows.filter(({ party }) => actsFor.includes(party) || (people.party.get(party)?.kind ?? 'facility') === 'facility')
    .map(({ key: id, name, party }) => ({ id, name, party }));
  const unplaced = listActiveParties(visit, 'facility')
    .filter(({ id }) => actsFor.includes(id) && !places.some(({ party }) => party === id))
    .map(({ id, name }) => ({ id, name, party: id }));
  return [...places, ...unplaced].toSorted((a, b) => Number(b.id === last) - Number(a.id === last));
}

/** The phone names the people whose entries wait on it. */
function listDeparted(visit: Visit): Named[] {
  const waiting = isKeeper(visit) ? (visit.query['waiting']?.split(',') ?? []) : [];
  const hasDeparted = (id: string) => (visit.people.member.get(id)?.status ?? 'member') !== 'member';
  return waiting.filter(hasDeparted).map((id) => ({ id, name: visit.capitalisedName(id) }));
}

const describePhotoField = (visit: Visit): NonNullable<Yard['photos']> => ({
  limit: visit.evidenceLimit,
  tooLarge: visit.words.form.file.tooLarge({ size: formatFileSize(visit, visit.evidenceLimit) }),
  whoSees: visit.words.form.file.original,
});

/** Returns undefined unless the reader is a member and is viewing the present. */
export async function loadYard(visit: Visit): Promise<Yard | undefined> {
  const {
    viewer,
    viewer: { person },
    community,
    people,
    position,
    now,
    say,
    words,
  } = visit;
  if (person === undefined || !viewer.member || !community || visit.isPast) return undefined;
  const [tables, yard, governance, holds] = await Promise.all([
    visit.read(materialCustodyView),
    visit.read(yardView),
    visit.read(protocolStatusView),
    visit.read(holdsView),
  ]);
  const expired = await loadExpiredHolds(visit);
  const addHoldReason = <Lot extends YardLot>(lot: Lot): Lot => withHoldReason(visit, tables, holds, expired, lot);
  const actsFor = [...partiesReaderActsFor(visit), person];
  const tended = partiesForReaderTasks(visit);
  const { us, me } = words.materials.intake;
  const owners = [
    { id: community.community, name: us },
    ...listActiveParties(visit, 'facility'),
    { id: person, name: me },
  ];
  const habit = yard.habit.get(person);
  const heaps = habit?.heaps ?? [];
  const bringers = await loadYardBringers(visit, tables);
  const emptied = (await loadEmptiedHeaps(visit, actsFor)).map(({ key }) => key);
  const namedHeaps = [...heaps, ...bringers.memberHeaps, ...emptied, visit.query['into'] ?? ''];
  const lots = selectYardLots(tables, actsFor, [...viewer.parties, person], namedHeaps).map(addHoldReason);
  const shared = isKeeper(visit) && !people.party.get(privateBuyersPartyId(visit)) ? [privateBuyersPartyId(visit)] : [];
  const { groups } = await listRecipients(visit, '', new Map(), undefined);
  const unregistered = shared.map((id) => {
    const name = words.custody.sales.privateBuyers;
    return { label: name, recipients: [{ id, name }] };
  });
  const parties = [...people.party.scan()];
  return {
    position,
    actsFor,
    owners,
    heaps,
    ...bringers,
    lots: await withBindingWarnings(visit, tables, lots),
    keeper: { id: person, name: visit.name(person) },
    now: say.now,
    timeZone: say.timeZone,
    units: Object.fromEntries(
      UNITS.map((unit) => [unit, [words.units[unit]({ amount: '', isPlural: false }).trim(), unitName(visit, unit)]]),
    ),
    materials: listYardMaterials(visit, tables, yard, lots),
    custodians: viewer.roles.includes('keeper') ? owners : owners.filter(({ id }) => actsFor.includes(id)),
    recipients: [...groups, ...unregistered],
    notListed: linkToSignIns(visit),
    outsiders: [...parties.filter(({ kind }) => kind === 'external').map(({ key }) => key), ...shared],
    maySell: isKeeper(visit),
    departed: listDeparted(visit),
    withoutAccount: [...parties.map(({ key }) => key), ...shared].filter((id) => isRecordedOnBehalf(visit, id)),
    mayAdd: mayManageYard(visit),
    protectedHint: await loadProtectedMaterialsHint(visit),
    places: listYardPlaces(visit, tables, actsFor, habit?.place),
    sources: habit?.sources.filter(Boolean) ?? [],
    tares: yard.tare
      .list({ limit: MAX_LISTED })
      .rows.map((row) => ({ id: row.key, name: row.name, mass: quantityOf(row) })),
    offers: listOpenOffers(visit, tables, { viewer, people, governance, now }, tended).map(addHoldReason),
    requests: listOpenRequests(visit, tables, tended),
    corrected: await readCorrectedLoadAmounts(visit),
    openMatters:
      yard.matter.count({ state: 'open' }) + (await visit.read(breachesView)).breach.count({ state: 'waiting' }),
    published: listPublishedNotes(visit),
    restores: [...people.restore.scan()].map(({ at, lastPosition }) => ({ at, lastPosition })),
    takesOpeningStock: isOpeningStockInTime(readFirstEntryTime(yard), now),
    photos: describePhotoField(visit),
  };
}

/** Whether the reader can change tares and resolve open matters. */
export const mayManageYard = (visit: Visit): boolean => visit.actsAs('keeper', 'steward');
