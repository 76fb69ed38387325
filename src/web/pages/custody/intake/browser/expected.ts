// Predicts the yard's state after this phone's entries are recorded, so that entries can build on each other offline.
import {
  TEMPORARY_LOT_PREFIX,
  isPending,
  isAboveZero,
  minus,
  plus,
  type Entry,
  type Yard,
  type YardLot,
} from '#web/pages/custody/intake/screens';

/** Replaces the temporary id of a lot created on this phone with its real id, once the server has assigned one. */
export function resolveLotId(lot: string, entries: readonly Entry[]): string {
  const status = entries.find(({ key }) => TEMPORARY_LOT_PREFIX + key === lot)?.status;
  return status?.state === 'recorded' || status?.state === 'lost' ? (status.id ?? lot) : lot;
}

const lotIdOfEntry = ({ draft, key }: Entry, entries: readonly Entry[]): string =>
  resolveLotId(draft.lot ?? TEMPORARY_LOT_PREFIX + key, entries);

/** Whether `earlier` is the load that starts the heap which `entry` names. */
export const suppliesLotOf = ({ draft }: Entry, earlier: Entry): boolean =>
  draft.lot === TEMPORARY_LOT_PREFIX + earlier.key;

/** Whether an entry must wait because an earlier entry that supplies its lot is stuck. Other entries can go ahead. */
export function isHeldUp(entry: Entry, entries: readonly Entry[]): boolean {
  const isStuck = ({ order, draft, status }: Entry) =>
    order < entry.order && draft.kind !== 'offer' && ['refused', 'needs-second', 'lost'].includes(status.state);
  return (
    ['waiting', 'sent'].includes(entry.status.state) &&
    entries.some((one) => isStuck(one) && lotIdOfEntry(one, entries) === lotIdOfEntry(entry, entries))
  );
}

const updateLotQuantity = ({ lots }: Yard, id: string, newQuantity: (lot: YardLot) => YardLot['quantity']): YardLot[] =>
  lots
    .map((lot) => (lot.id === id ? { ...lot, quantity: newQuantity(lot) } : lot))
    .filter((lot) => lot.id !== id || isAboveZero(lot.quantity));

const requestsAfterOffer = ({ requests }: Yard, { body, quantity }: Entry['draft']): Yard['requests'] =>
  requests
    .filter(({ id }) => id !== body['request'] || body['moreToCome'])
    .map((request) => (request.id === body['request'] ? { ...request, sent: [...request.sent, quantity] } : request));

function addNewMaterial(yard: Yard, { material: id, newMaterial, quantity: { unit } }: Entry['draft']): Yard {
  if (!newMaterial || yard.materials.some((one) => one.id === id)) return yard;
  const { name } = newMaterial;
  return { ...yard, materials: [...yard.materials, { id, name, stuff: name, unit, limits: {} }] };
}

function noteBringer(yard: Yard, { fields: { broughtBy } }: Entry, heap: string): Yard {
  if (!broughtBy) return yard;
  const members = [...new Set([...yard.members.filter(({ id }) => id === broughtBy), ...yard.members])];
  return { ...yard, members, memberHeaps: [heap, ...yard.memberHeaps], namesMembers: true };
}

function applyEntry(yard: Yard, { draft, fields }: Entry, id: string): Yard {
  const { kind, material, quantity, newPlace, body } = draft;
  const location = newPlace ?? yard.places.find((place) => place.id === fields['place'])?.name;
  if (kind === 'offer')
    return {
      ...yard,
      requests: requestsAfterOffer(yard, draft),
      lots: updateLotQuantity(yard, id, (lot) => minus(lot.quantity, quantity)),
    };
  if (kind === 'acceptance') {
    const offer = yard.offers.find((one) => one.id === id);
    if (!offer) return yard;
    const owner = offer.passesOwnership ? offer.to : offer.owner;
    const accepted = { id, material, quantity, location: location ?? offer.location, owner, custodian: offer.to };
    return { ...yard, offers: yard.offers.filter((one) => one !== offer), lots: [accepted, ...yard.lots] };
  }
  const sources = [...new Set([String(body['provenance'] ?? ''), ...yard.sources])].filter(Boolean);
  if (draft.lot)
    return {
      ...yard,
      sources,
      heaps: [id, ...yard.heaps],
      lots: updateLotQuantity(yard, id, (lot) => plus(lot.quantity, quantity)),
    };
  const heap = {
    id,
    material,
    quantity,
    location: location ?? '',
    owner: String(body['owner']),
    custodian: String(body['custodian']),
  };
  return { ...yard, sources, lots: yard.actsFor.includes(heap.custodian) ? [heap, ...yard.lots] : yard.lots };
}

export function predictYard(known: Yard, entries: readonly Entry[]): Yard {
  const isNotYetReflected = (entry: Entry) =>
    isPending(entry) || (entry.status.state === 'recorded' && entry.status.position > known.position);
  return entries.filter(isNotYetReflected).reduce((yard, entry) => {
    const lot = lotIdOfEntry(entry, entries);
    return applyEntry(noteBringer(addNewMaterial(yard, entry.draft), entry, lot), entry, lot);
  }, known);
}
