// An incident's printed account lists what stock counts at its place found missing.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

let town: TownWithYard;
let material: string;

beforeAll(async () => {
  town = await openTownWithYard();
  material = await town.material('Compost');
});
afterAll(() => town.close());

/** A place with 1,000 kg of compost. */
async function openStore(name: string) {
  const place = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  const lot = await town.lot(material, 1000, { location: name });
  async function count(amount: number) {
    await town.passes({ minutes: 1 });
    const id = await town.makes(town.kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(amount) }] });
    await town.passes({ minutes: 1 });
    return `/counts/${id}/lots/${lot}`;
  }
  const raiseAlarm = async () =>
    `/incidents/${await town.makes(town.mara, 'POST /incidents', { site: place, kind: 'break-in' })}`;
  return { lot, count, raiseAlarm };
}

async function accountOf(path: string) {
  const { html } = await (await browserOf(town.service, town.mara.id)).open(path);
  return /<article class="paper incident-account">.*<\/article>/s.exec(html)?.[0] ?? '';
}

const shortfallsOf = async (path: string) => (await accountOf(path)).match(/\d+(?=\skg of compost)/g) ?? [];

test('shortfalls are printed from the alarm until a week after closing, and only those of its place', async () => {
  const [shed, barn] = [await openStore('Shed'), await openStore('Barn')];
  await shed.count(999);
  const path = await shed.raiseAlarm();
  expect(await accountOf(path)).not.toContain('Missing in stock counts');
  await shed.count(997);
  await barn.count(997);
  await shed.count(998);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A cut lock.' });
  await town.passes({ days: 6 });
  await shed.count(994);
  await town.passes({ days: 2 });
  await shed.count(989);
  expect(await shortfallsOf(path)).toEqual(['2', '4']);
  expect(await accountOf(path)).toMatch(
    /Missing in stock counts.*may be something else.*Booked as lost.*Counted by Kim/s,
  );
});

test('a large shortfall is marked as waiting, and is left out once it is counted again or dismissed', async () => {
  const loft = await openStore('Loft');
  const path = await loft.raiseAlarm();
  await loft.count(100);
  const line = await loft.count(200);
  expect(await shortfallsOf(path)).toEqual(['800']);
  expect(await accountOf(path)).toContain('Waiting for a second person to confirm.');
  await town.does(town.lee, `POST ${line}/dismissal`, {});
  expect(await shortfallsOf(path)).toEqual([]);
});
