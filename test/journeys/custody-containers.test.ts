// Lots are packed on a pallet, which moves and changes hands whole or not at all.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let glass: string;
beforeAll(async () => {
  town = await openTownWithYard();
  glass = await town.material();
});
afterAll(() => town.close());

/** A lot of glass, and one of another material. */
async function pallet(material = glass) {
  const lots = [await town.lot(glass, 10), await town.lot(material, 20)] as const;
  return {
    lots,
    path: `/containers/${await town.makes(town.kim, 'POST /containers', { name: 'Pallet', place: town.place, lots })}`,
  };
}

const offers = async (path: string, to: string) =>
  `${path}/offers/${await town.makes(town.kim, `POST ${path}/offers`, { to, passes: 'custody' })}`;
const each = (lots: readonly string[], column: string) =>
  Promise.all(lots.map(async (lot) => (await town.reads(town.kim, `/lots/${lot}`))[column]));
const refusal = async (who: Somebody, path: string, body?: object) =>
  (await town.tries(who, `POST ${path}`, body)).body['name'];
const keptFromOutsiders = (material: string, more = {}) =>
  town.enacts(material, [{ kind: 'untouchable', id: 'ours', materials: [material], parties: 'all-external', ...more }]);

test('packed lots move with their container, and only with it', async () => {
  const { path, lots } = await pallet();
  const place = await town.makes(town.kim, 'POST /places', { name: 'Quay', party: town.community });
  expect(await refusal(town.kim, `/lots/${lots[0]}/moves`, { place })).toBe('LotIsPacked');
  expect(await refusal(town.mara, `${path}/moves`, { place })).toBe('NotTheCustodian');
  await town.does(town.kim, `POST ${path}/unpackings`, { lots: [lots[1]] });
  await town.does(town.kim, `POST ${path}/moves`, { place });
  expect(await each(lots, 'location')).toEqual(['Quay', 'East yard']);
  await town.does(town.kim, `POST ${path}/packings`, { lots: [lots[1]] });
  expect(await each(lots, 'location')).toEqual(['Quay', 'Quay']);
});

test('if one lot cannot be packed, none of the lots are', async () => {
  const [{ path, lots }, other] = [await pallet(), await pallet()];
  const loose = await town.lot(glass, 1);
  const looms = await town.lot(glass, 1, { custodian: town.loom });
  expect(await refusal(town.kim, `${path}/packings`, { lots: [loose, looms] })).toBe('ContainerHasOneHolder');
  expect(await refusal(town.kim, `${path}/packings`, { lots: [loose, other.lots[0]] })).toBe('LotIsPacked');
  expect(await refusal(town.kim, `${path}/unpackings`, { lots: [lots[0], other.lots[0]] })).toBe('NotInContainer');
  expect(await refusal(town.kim, `${path}/packings`, {})).toBe('NoLotChosen');
  expect(await town.reads(town.kim, path)).toMatchObject({ lots });
});

test('the recipient sees a container once it is offered, and takes it whole', async () => {
  const { kim, rana, meridian } = town;
  const { path, lots } = await pallet();
  const withdrawn = await offers(path, meridian);
  await town.does(kim, `POST ${withdrawn}/withdrawal`);
  expect(await town.reads(kim, path)).toMatchObject({ offer: null });
  expect((await town.tries(rana, `GET ${path}`)).status).toBe(404);

  const offer = await offers(path, meridian);
  expect(await town.reads(rana, path)).toMatchObject({ lots });
  const [transfer] = await each(lots, 'transfer');
  expect(await refusal(rana, `/lots/${lots[0]}/offers/${String(transfer)}/acceptance`)).toBe('LotIsPacked');
  expect(await refusal(rana, `${withdrawn}/acceptance`)).toBe('NoSuchOffer');
  expect(await refusal(kim, `${offer}/acceptance`)).toBe('NotTheRecipient');
  expect(await refusal(kim, `${path}/unpackings`, { lots })).toBe('AlreadyOffered');
  await town.does(rana, `POST ${offer}/acceptance`, {
    place: await town.makes(rana, 'POST /places', { name: 'Depot', party: meridian }),
  });
  expect([await each(lots, 'custodian'), await each(lots, 'location')]).toEqual([
    [meridian, meridian],
    ['Depot', 'Depot'],
  ]);
  expect(await town.reads(rana, path)).toMatchObject({ custodian: meridian, location: 'Depot', offer: null });
});

test('a container leaves the giver’s place when an outside party accepts it without naming one', async () => {
  const [{ path, lots }, inside] = [await pallet(), await pallet()];
  await town.does(town.rana, `POST ${await offers(path, town.meridian)}/acceptance`);
  await town.does(town.mara, `POST ${await offers(inside.path, town.mara.id)}/acceptance`);
  expect([await town.reads(town.kim, path), await town.reads(town.kim, inside.path)]).toMatchObject([
    { place: null },
    { place: town.place },
  ]);
  for (const step of ['unpackings', 'packings']) await town.does(town.rana, `POST ${path}/${step}`, { lots });
  expect(await each(lots, 'place')).toEqual([null, null]);
});

test('a protocol that blocks one lot blocks its whole container, even after it was offered', async () => {
  const silk = await town.material('Silk');
  const { path, lots } = await pallet(silk);
  const offer = await offers(path, town.meridian);
  await keptFromOutsiders(silk);
  expect(await refusal(town.rana, `${offer}/acceptance`)).toBe('ContainerOfferBroken');
  await town.does(town.rana, `POST ${offer}/refusal`);
  const { body } = await town.tries(town.kim, `POST ${path}/offers`, { to: town.meridian, passes: 'custody' });
  expect(body).toMatchObject({ name: 'DeniedByProtocol', details: { lot: lots[1] }, position: expect.any(Number) });
  expect([await each(lots, 'custodian'), await each(lots, 'transfer')]).toEqual([
    [town.community, town.community],
    [null, null],
  ]);
});

test('a lot that needs a second person holds up the container until it is confirmed', async () => {
  const copper = await town.material('Copper');
  await town.enacts(copper, [{ kind: 'two-person', id: 'pair', materials: [copper], second: 'keeper' }]);
  const { path, lots } = await pallet(copper);
  const offer = await offers(path, town.mara.id);
  expect(await refusal(town.mara, `${offer}/acceptance`)).toBe('DeniedByProtocol');
  expect(await each(lots, 'custodian')).toEqual([town.community, town.community]);
  await town.does(town.lee, `POST /lots/${lots[1]}/offers/${String((await each(lots, 'transfer'))[1])}/confirmation`);
  await town.does(town.mara, `POST ${offer}/acceptance`);
  expect(await each(lots, 'custodian')).toEqual([town.mara.id, town.mara.id]);
});

test('a lot that would draw on a quota has to travel alone', async () => {
  const silk = await town.material('Silk');
  await keptFromOutsiders(silk, { quotas: [{ party: town.meridian, quantity: kg(100), window: { days: 120 } }] });
  const { path } = await pallet(silk);
  expect(await refusal(town.kim, `${path}/offers`, { to: town.meridian, passes: 'custody' })).toBe(
    'LotMustTravelAlone',
  );
});

test('a lot that a count finds missing is removed from its container', async () => {
  const { path, lots } = await pallet();
  await town.does(town.kim, 'POST /counts', { place: town.place, lots: [{ lot: lots[0], quantity: kg(0) }] });
  await town.does(town.mara, `POST ${await offers(path, town.mara.id)}/acceptance`);
  expect(await town.reads(town.kim, path)).toMatchObject({ custodian: town.mara.id, lots: [lots[1]] });
});

test('packing and moving cannot get lots to an outside party’s place', async () => {
  const { path } = await pallet();
  const place = await town.makes(town.rana, 'POST /places', { name: 'Barge', party: town.meridian });
  expect(await refusal(town.kim, `${path}/moves`, { place })).toBe('PlaceIsInOtherHands');
  expect(await refusal(town.kim, '/containers', { name: 'Crate', place, lots: [await town.lot(glass, 1)] })).toBe(
    'PlaceIsInOtherHands',
  );
});

test('a lot that would draw on a share has to travel alone', async () => {
  const board = await town.material('Board');
  const shares = [{ to: town.loom, share: { n: 1, d: 1 } }];
  await town.enacts(board, [{ kind: 'allocation', id: 'yield', materials: [board], days: 30, shares }]);
  const { path } = await pallet(board);
  await town.passes({});
  expect(await refusal(town.kim, `${path}/offers`, { to: town.loom, passes: 'ownership-and-custody' })).toBe(
    'LotMustTravelAlone',
  );
});
