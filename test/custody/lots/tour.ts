// A tour of materials, lots, offers and requests.
import { randomUUID } from 'node:crypto';
import { kg } from '../../support/town-builders.ts';
import { EVERYBODY, MEMBERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const lots: CastTour = {
  sight: {
    MaterialRenamed: EVERYBODY,
    MaterialRenameProposed: MEMBERS,
    MaterialRenameDropped: MEMBERS,
    MaterialRegistered: EVERYBODY,
    LotRegistered: { ...MEMBERS, parties: ['owner', 'custodian'] },
    CustodyOffered: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    TransferConfirmed: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    OfferAccepted: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    OfferDeclined: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    OfferWithdrawn: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    OfferLapsed: { ...MEMBERS, parties: ['from', 'owner', 'to'] },
    MaterialRequested: { ...MEMBERS, parties: ['party', 'holder'] },
    RequestDeclined: { ...MEMBERS, parties: ['party', 'holder'] },
    RequestWithdrawn: { ...MEMBERS, parties: ['party', 'holder'] },
  },

  async walk(town) {
    await town.addsMaterial('flakes');
    await registering(town);
    await offers(town);
    await requests(town);
    await renaming(town);
  },
};

async function registering({ zara, kaito, merle, community, lot, refuses, refusesEach }: WatchedTown): Promise<void> {
  const intake = {
    material: 'flakes',
    quantity: kg(1),
    method: 'weighed',
    owner: kaito.id,
    custodian: kaito.id,
    location: 'yard',
    provenance: 'found',
    model: 'segregated',
  };
  await refusesEach(kaito, 'POST /lots', {
    NotInTheCatalogue: { ...intake, material: 'ambergris' },
    CannotHold: { ...intake, owner: randomUUID() },
    NothingThere: { ...intake, quantity: kg(0) },
    PiecesAreWhole: { ...intake, quantity: { amount: '1.5', unit: 'H87' }, method: 'counted' },
    MethodDoesNotFit: { ...intake, method: 'counted' },
  });
  await refuses('MayNotTakeIn', merle, 'POST /lots', intake);
  await lot('flakes', zara.id, zara.id, zara);
  await lot('flakes', community);
}

/** The works own the lot and the carts hold it, so that owner, holder and recipient all differ. */
async function offers(town: WatchedTown): Promise<void> {
  const { zara, mira, goro, carla, merle, works, carts, meridian, offer, does, refuses, refusesEach, readsAll } = town;
  const lot = await town.lot('flakes', works, carts);
  const path = `/lots/${lot}/offers`;
  const passes = 'custody';
  await refusesEach(carla, `POST ${path}`, {
    CannotHold: { to: randomUUID(), passes },
    OfferedToItsHolder: { to: carts, passes },
    NoSuchRequest: { to: meridian, passes, request: randomUUID() },
    OfferEndsInThePast: { to: meridian, passes, expiresAt: town.in({}) },
  });
  for (const [who, answer] of [
    [merle, 'refusal'],
    [carla, 'withdrawal'],
  ] as const) {
    const transfer = await offer(carla, lot, meridian, { expiresAt: town.in({ minutes: 1 }) });
    await refuses('AlreadyOffered', carla, `POST ${path}`, { to: zara.id, passes });
    await readsAll(merle, '/my-page');
    await refuses('NotTheRecipient', zara, `POST ${path}/${transfer}/acceptance`, {});
    await does(goro, `POST ${path}/${transfer}/confirmation`);
    await refuses('ConfirmedAlready', goro, `POST ${path}/${transfer}/confirmation`);
    await does(who, `POST ${path}/${transfer}/${answer}`);
    await readsAll(zara, `/transfers/${transfer}`);
  }
  await offer(carla, lot, meridian, { expiresAt: town.in({ hours: 1 }) });
  await town.passes({ hours: 2 });

  await does(mira, `POST ${path}/${await offer(carla, lot, mira.id)}/acceptance`, { location: 'shed' });
  const back = await offer(mira, lot, carts);
  await refuses('OwnOffer', mira, `POST ${path}/${back}/confirmation`);
  await does(zara, `POST ${path}/${back}/confirmation`);
  await does(carla, `POST ${path}/${back}/acceptance`, {});
  await readsAll(zara, `/transfers/${back}`);

  const own = await town.lot('flakes', mira.id, mira.id, mira);
  const sale = await offer(mira, own, meridian, { passes: 'ownership-and-custody' });
  await does(merle, `POST /lots/${own}/offers/${sale}/acceptance`, {});
  await readsAll(mira, `/transfers?from=${mira.id}&state=accepted`);
}

async function requests(town: WatchedTown): Promise<void> {
  const { zara, oren, wilma, merle, works, meridian, does, makes, refuses, refusesEach, readsAll } = town;
  const first = await town.lot('flakes', works);
  const second = await town.lot('flakes', works);
  const ask = (lot: string) => makes(merle, 'POST /requests', { party: meridian, lot, purpose: 'Samples' });
  const answer = (request: string) => ({ to: meridian, passes: 'ownership-and-custody', request });

  const refused = await ask(first);
  await readsAll(wilma, '/my-page', `/lots/${first}`);
  await does(wilma, `POST /requests/${refused}/refusal`);
  await refuses('RequestSettled', wilma, `POST /requests/${refused}/refusal`);
  await does(merle, `POST /requests/${await ask(first)}/withdrawal`);

  const met = await ask(second);
  const offer = `/lots/${second}/offers/${await makes(wilma, `POST /lots/${second}/offers`, answer(met))}`;
  await refuses('RequestBeingAnswered', wilma, `POST /requests/${met}/refusal`);
  await refuses('NotTheCustodian', oren, `POST ${offer}/withdrawal`);
  await refusesEach(wilma, `POST /lots/${first}/offers`, {
    RequestIsForAnother: answer(met),
    RequestSettled: answer(refused),
  });
  await does(merle, `POST ${offer}/acceptance`, {});
  await readsAll(
    zara,
    '/materials',
    '/materials/flakes',
    '/lots?material=flakes',
    `/lots/${second}`,
    '/transfers?limit=1',
  );
  await readsAll(zara, '/requests?limit=2', `/requests/${met}`, '/flows', '/deadlines');
  await readsAll(zara, '/balances', `/balances?owner=${meridian}`, '/holdings?limit=2', `/lots/${second}/custody`);
  await readsAll(merle, `/requests?party=${meridian}`);
}

async function renaming(town: WatchedTown): Promise<void> {
  const { zara, oren, kaito, does } = town;
  await does(kaito, 'PUT /materials/flakes/name', { name: 'PET flakes' });
  // Once a protocol names the material, a new name waits for a second steward, who prefers the old one.
  const clauses = [{ kind: 'two-person', id: 'flakes', materials: ['flakes'], second: 'keeper' }];
  await town.approves({ kind: 'adopt-protocol', protocol: 'two-for-flakes', clauses });
  await does(zara, 'PUT /materials/flakes/name', { name: 'Something else' });
  await does(oren, 'PUT /materials/flakes/name', { name: 'PET flakes' });
}
