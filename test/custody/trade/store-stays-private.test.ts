// A lot with a typed location goes to an outside party, which must not learn where we store things.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

const STORE = 'Cage behind the pump house';

let town: TownWithYard;
let heap: string;

beforeAll(async () => {
  town = await openTownWithYard();
  heap = await town.lot(await town.material('Copper'), 500, { location: STORE });
});
afterAll(() => town.close());

async function expectStoreToBeHidden(lot: string): Promise<void> {
  const lists = ['/lots', '/lots.csv', '/movements', '/movements.csv', `/parties/${town.meridian}/epcis`];
  for (const path of [...lists, `/lots/${lot}`, `/lots/${lot}/epcis`]) {
    const told = JSON.stringify(await town.reads(town.rana, path));
    expect([path, told.includes('Meridian'), told.includes(STORE)]).toEqual([path, true, false]);
  }
  expect(await town.reads(town.rana, '/lots?search=pump')).toMatchObject({ rows: [] });
  const events = await fetch(`${town.url}/events`, { headers: { authorization: `Bearer ${town.rana.token}` } });
  expect(await events.text()).not.toContain(STORE);
}

test('a sold lot is with its buyer', async () => {
  const lines = [{ lot: heap, quantity: kg(20) }];
  const sale = await town.makes(town.kim, 'POST /sales', { to: town.meridian, lines });
  await town.does(
    town.rana,
    `POST /sales/${sale}/acceptance`,
    {},
    { headers: { 'biolithic-on-behalf-of': town.meridian } },
  );
  const { lines: sold } = await town.reads<{ lines: [{ lot: string }] }>(town.rana, `/sales/${sale}`);
  await expectStoreToBeHidden(sold[0].lot);
  expect(await town.reads(town.kim, `/lots/${heap}`)).toMatchObject({ location: STORE });
});

// Such a handover is stored without a location, as earlier versions stored sales.
test('a lot that an outside party only holds is with that party, and is in our store again when it comes back', async () => {
  const lot = await town.lot(await town.material('Brass'), 50, { location: STORE });
  const forMeridian = { headers: { 'biolithic-on-behalf-of': town.meridian } };
  const out = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
  await town.does(town.rana, `POST /lots/${lot}/offers/${out}/acceptance`, {}, forMeridian);
  await town.does(town.rana, `POST /lots/${lot}/splits`, { parts: [kg(10)] }, forMeridian);
  await town.does(
    town.rana,
    `POST /lots/${lot}/offers`,
    { to: town.community, passes: 'custody', quantity: kg(5) },
    forMeridian,
  );
  await expectStoreToBeHidden(lot);

  const back = await town.makes(
    town.rana,
    `POST /lots/${lot}/offers`,
    { to: town.community, passes: 'custody' },
    forMeridian,
  );
  await town.does(town.kim, `POST /lots/${lot}/offers/${back}/acceptance`, {});
  expect(await town.reads(town.kim, `/lots/${lot}`)).toMatchObject({ location: STORE });
  const { rows } = await town.reads<{ rows: object[] }>(town.kim, `/movements?lot=${lot}`);
  expect(rows.slice(0, 2)).toMatchObject([{ location: STORE }, { location: 'Meridian' }]);
});
