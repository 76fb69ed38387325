// Lots are packed on a pallet, which moves and changes hands whole or not at all.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { kg, openYard, type Somebody, type Yard } from '../support/yard.ts';

let yard: Yard;
let glass: string;
beforeAll(async () => {
  yard = await openYard();
  glass = await yard.material();
});
afterAll(() => yard.close());

/** A lot of glass, and one of another material. */
async function pallet(material = glass) {
  const lots = [await yard.lot(glass, 10), await yard.lot(material, 20)] as const;
  return {
    lots,
    path: `/containers/${await yard.makes(yard.kim, 'POST /containers', { name: 'Pallet', place: yard.place, lots })}`,
  };
}

const offers = async (path: string, to: string) =>
  `${path}/offers/${await yard.makes(yard.kim, `POST ${path}/offers`, { to, passes: 'custody' })}`;
const each = (lots: readonly string[], column: string) =>
  Promise.all(lots.map(async (lot) => (await yard.reads(yard.kim, `/lots/${lot}`))[column]));
const refusal = async (who: Somebody, path: string, body?: object) =>
  (await yard.tries(who, `POST ${path}`, body)).body['name'];
const keptFromOutsiders = (material: string, more = {}) =>
  yard.commons.enacts(material, [
    { kind: 'untouchable', id: 'ours', materials: [material], parties: 'all-external', ...more },
  ]);

test('packed lots move with their container, and only with it', async () => {
  const { path, lots } = await pallet();
  const place = await yard.makes(yard.kim, 'POST /places', { name: 'Quay', party: yard.community });
  expect(await refusal(yard.kim, `/lots/${lots[0]}/moves`, { place })).toBe('LotIsPacked');
  expect(await refusal(yard.mara, `${path}/moves`, { place })).toBe('NotTheCustodian');
  await yard.does(yard.kim, `POST ${path}/unpackings`, { lots: [lots[1]] });
  await yard.does(yard.kim, `POST ${path}/moves`, { place });
  expect(await each(lots, 'location')).toEqual(['Quay', 'East yard']);
  await yard.does(yard.kim, `POST ${path}/packings`, { lots: [lots[1]] });
  expect(await each(lots, 'location')).toEqual(['Quay', 'Quay']);
});

test('if one lot cannot be packed, none of the lots are', async () => {
  const [{ path, lots }, other] = [await pallet(), await pallet()];
  const [loose, looms] = [await yard.lot(glass, 1), await yard.lot(glass, 1, { custodian: yard.loom })];
  expect(await refusal(yard.kim, `${path}/packings`, { lots: [loose, looms] })).toBe('ContainerHasOneHolder');
  expect(await refusal(yard.kim, `${path}/packings`, { lots: [loose, other.lots[0]] })).toBe('LotIsPacked');
  expect(await refusal(yard.kim, `${path}/unpackings`, { lots: [lots[0], other.lots[0]] })).toBe('NotInContainer');
  expect(await refusal(yard.kim, `${path}/packings`, {})).toBe('NoLotChosen');
  expect(await yard.reads(yard.kim, path)).toMatchObject({ lots });
});

test('the recipient sees a container once it is offered, and takes it whole', async () => {
  const { kim, rana, meridian } = yard;
  const { path, lots } = await pallet();
  const withdrawn = await offers(path, meridian);
  await yard.does(kim, `POST ${withdrawn}/withdrawal`);
  expect(await yard.reads(kim, path)).toMatchObject({ offer: null });
  expect((await yard.tries(rana, `GET ${path}`)).status).toBe(404);

  const offer = await offers(path, meridian);
  expect(await yard.reads(rana, path)).toMatchObject({ lots });
  const [transfer] = await each(lots, 'transfer');
  expect(await refusal(rana, `/lots/${lots[0]}/offers/${String(transfer)}/acceptance`)).toBe('LotIsPacked');
  expect(await refusal(rana, `${withdrawn}/acceptance`)).toBe('NoSuchOffer');
  expect(await refusal(kim, `${offer}/acceptance`)).toBe('NotTheRecipient');
  expect(await refusal(kim, `${path}/unpackings`, { lots })).toBe('AlreadyOffered');
  await yard.does(rana, `POST ${offer}/acceptance`, {
    place: await yard.makes(rana, 'POST /places', { name: 'Depot', party: meridian }),
  });
  expect([await each(lots, 'custodian'), await each(lots, 'location')]).toEqual([
    [meridian, meridian],
    ['Depot', 'Depot'],
  ]);
  expect(await yard.reads(rana, path)).toMatchObject({ custodian: meridian, location: 'Depot', offer: null });
});

test('a container leaves the giver’s place when an outside party accepts it without naming one', async () => {
  const [{ path, lots }, inside] = [await pallet(), await pallet()];
  await yard.does(yard.rana, `POST ${await offers(path, yard.meridian)}/acceptance`);
  await yard.does(yard.mara, `POST ${await offers(inside.path, yard.mara.id)}/acceptance`);
  expect([await yard.reads(yard.kim, path), await yard.reads(yard.kim, inside.path)]).toMatchObject([
    { place: null },
    { place: yard.place },
  ]);
  for (const step of ['unpackings', 'packings']) await yard.does(yard.rana, `POST ${path}/${step}`, { lots });
  expect(await each(lots, 'place')).toEqual([null, null]);
});

test('a protocol that blocks one lot blocks its whole container, even after it was offered', async () => {
  const silk = await yard.material('Silk');
  const { path, lots } = await pallet(silk);
  const offer = await offers(path, yard.meridian);
  await keptFromOutsiders(silk);
  expect(await refusal(yard.rana, `${offer}/acceptance`)).toBe('ContainerOfferBroken');
  await yard.does(yard.rana, `POST ${offer}/refusal`);
  const { body } = await yard.tries(yard.kim, `POST ${path}/offers`, { to: yard.meridian, passes: 'custody' });
  expect(body).toMatchObject({ name: 'DeniedByProtocol', details: { lot: lots[1] }, position: expect.any(Number) });
  expect([await each(lots, 'custodian'), await each(lots, 'transfer')]).toEqual([
    [yard.community, yard.community],
    [null, null],
  ]);
});

test('a lot that needs a second person holds up the container until it is confirmed', async () => {
  const copper = await yard.material('Copper');
  await yard.commons.enacts(copper, [{ kind: 'two-person', id: 'pair', materials: [copper], second: 'keeper' }]);
  const { path, lots } = await pallet(copper);
  const offer = await offers(path, yard.mara.id);
  expect(await refusal(yard.mara, `${offer}/acceptance`)).toBe('DeniedByProtocol');
  expect(await each(lots, 'custodian')).toEqual([yard.community, yard.community]);
  await yard.does(yard.lee, `POST /lots/${lots[1]}/offers/${String((await each(lots, 'transfer'))[1])}/confirmation`);
  await yard.does(yard.mara, `POST ${offer}/acceptance`);
  expect(await each(lots, 'custodian')).toEqual([yard.mara.id, yard.mara.id]);
});

test('a lot that would draw on a quota has to travel alone', async () => {
  const silk = await yard.material('Silk');
  await keptFromOutsiders(silk, { quotas: [{ party: yard.meridian, quantity: kg(100), window: { days: 120 } }] });
  const { path } = await pallet(silk);
  expect(await refusal(yard.kim, `${path}/offers`, { to: yard.meridian, passes: 'custody' })).toBe(
    'LotMustTravelAlone',
  );
});

test('a lot that a count finds missing is removed from its container', async () => {
  const { path, lots } = await pallet();
  await yard.does(yard.kim, 'POST /counts', { place: yard.place, lots: [{ lot: lots[0], quantity: kg(0) }] });
  await yard.does(yard.mara, `POST ${await offers(path, yard.mara.id)}/acceptance`);
  expect(await yard.reads(yard.kim, path)).toMatchObject({ custodian: yard.mara.id, lots: [lots[1]] });
});

test('packing and moving cannot get lots to an outside party’s place', async () => {
  const { path } = await pallet();
  const place = await yard.makes(yard.rana, 'POST /places', { name: 'Barge', party: yard.meridian });
  expect(await refusal(yard.kim, `${path}/moves`, { place })).toBe('PlaceIsInOtherHands');
  expect(await refusal(yard.kim, '/containers', { name: 'Crate', place, lots: [await yard.lot(glass, 1)] })).toBe(
    'PlaceIsInOtherHands',
  );
});

test('a lot that would draw on a share has to travel alone', async () => {
  const board = await yard.material('Board');
  const shares = [{ to: yard.loom, share: { n: 1, d: 1 } }];
  await yard.commons.enacts(board, [{ kind: 'allocation', id: 'yield', materials: [board], days: 30, shares }]);
  const { path } = await pallet(board);
  await yard.commons.place.passes({});
  expect(await refusal(yard.kim, `${path}/offers`, { to: yard.loom, passes: 'ownership-and-custody' })).toBe(
    'LotMustTravelAlone',
  );
});
