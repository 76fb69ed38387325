// A yard that exists already enters its stock, without reclaiming it a second time.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../support/journey.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { faultInBooks } from '../trade/selling.ts';

journey();

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

const stockOf = ({ community, place }: TownWithYard, material: string, amount: number) => ({
  material,
  quantity: kg(amount),
  owner: community,
  custodian: community,
  place,
  isOpeningStock: true,
});
const figuresOf = async (material: string) =>
  (await town.reads<{ custody: Record<string, unknown> }>(town.kim, `/dashboard?material=${material}`)).custody;

test('it is found, not taken in, and pages show it on a line of its own', async () => {
  const { kim, community, place } = town;
  const material = await town.material();
  await town.does(town.zara, `PUT /materials/${material}/carbon-factor`, {
    amount: '2',
    unit: 'KGM',
    source: 'A table',
  });
  const browser = await browserOf(town.service, kim.id);
  expect((await browser.open('/yard/take-in')).text).toContain('Stock that was already here');
  const fields = {
    amount: '5000',
    unit: 'KGM',
    material,
    opening: 'yes',
    place,
    owner: community,
    custodian: community,
  };
  const { location } = await browser.send('/intakes', fields);
  await town.does(kim, `POST ${location}/finds`, { quantity: kg(30), reason: 'Behind the shed' });

  expect(await figuresOf(material)).toMatchObject({
    takenIn: '0',
    found: '5030',
    openingStock: '5000',
    inStock: '5030',
    co2e: { avoided: '0' },
  });
  expect((await town.reads(kim, `/ledger?material=${material}`))['rows']).toMatchObject([
    { intake: '0', found: '5030', openingStock: '5000', difference: '0' },
  ]);
  expect(JSON.stringify(await town.reads(kim, '/brought'))).not.toMatch(/"50[03]0"/);

  expect((await browser.open(`/dashboard?material=${material}`)).text).toMatch(
    /\+\sStock that was already here \+\sFound =.* 5,000 30 5,030/,
  );
  expect((await browser.open(`/ledger?material=${material}`)).text).toMatch(
    /Stock that was already here 5,000\skg Found 30\skg/,
  );
  expect((await browser.open(location!)).text).toContain('entered it as stock that was already here');
  const [headings, row] = (await browser.open(`/dashboard.csv?material=${material}`)).html
    .split('\r\n')
    .map((line) => line.split(','));
  expect(['Found', 'Stock that was already here'].map((name) => row![headings!.indexOf(name)])).toEqual(['30', '5000']);
  expect(faultInBooks(town)).toBeUndefined();
});

test('“This never happened” undoes it, also in a heap', async () => {
  const material = await town.material();
  const heap = await town.lot(material, 100);
  const lot = await town.makes(town.kim, 'POST /intakes', { ...stockOf(town, material, 900), into: heap });
  const id = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { reason: 'It is the neighbour’s.' });
  await town.does(town.lee, `POST /corrections/${id}/confirmation`);
  expect(await figuresOf(material)).toMatchObject({
    takenIn: '100',
    found: '0',
    openingStock: '0',
    otherFinds: '0',
    inStock: '100',
  });
  expect((await (await browserOf(town.service, town.kim.id)).open(`/corrections/${id}`)).text).toContain(
    'Opening stock',
  );
});

test('it is under protocols, and nobody brought it', async () => {
  const { kim, meridian } = town;
  const material = await town.material();
  await town.refuses('OpeningStockNotBrought', kim, 'POST /intakes', {
    ...stockOf(town, material, 10),
    broughtBy: town.mara.id,
  });
  const lot = await town.makes(kim, 'POST /intakes', stockOf(town, material, 10));
  await town.enacts('stays', [{ kind: 'untouchable', id: 'stays', materials: [material], parties: 'all-external' }]);
  await town.refuses('DeniedByProtocol', town.rana, 'POST /requests', { party: meridian, lot, purpose: 'Resale' });
});

test('it can be entered for 90 days from the yard’s first entry, however old the community is', async () => {
  const old = await openTownWithYard();
  try {
    const material = await old.material();
    const { community, place } = old;
    const fields = {
      amount: '10',
      unit: 'KGM',
      material,
      opening: 'yes',
      place,
      owner: community,
      custodian: community,
    };
    // Tokens do not last that long, so Kim signs in each time.
    const enterAfter = async (days: number) => {
      await old.passes({ days });
      return (await browserOf(old.service, old.kim.id)).send('/intakes', fields);
    };
    expect([(await enterAfter(100)).status, (await enterAfter(89)).status]).toEqual([303, 303]);
    expect((await enterAfter(2)).text).toContain('only for 90 days');
    expect((await (await browserOf(old.service, old.kim.id)).open('/yard/take-in')).html).not.toContain(
      'name="opening"',
    );
  } finally {
    await old.close();
  }
});
