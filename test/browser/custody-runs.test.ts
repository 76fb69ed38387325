// From a facility's first description to a share of what it made, on a phone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import { browserOf } from '../support/plain-browser.ts';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

const follow = (page: Page, name: string) => page.getByRole('link', { name }).last().click();
const press = (page: Page, name: string) => page.getByRole('button', { name }).click();
const field = (page: Page, line: string, label = 'Amount') => page.getByRole('group', { name: line }).getByLabel(label);

async function shows(page: Page, text: string): Promise<void> {
  await page.getByRole('main').getByText(text).first().waitFor();
  expect(await barriers(page)).toEqual([]);
}

inBrowser('a Bioloom', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
    for (const name of ['Pellets', 'Silk'])
      await town.does(town.kim, 'POST /materials', { material: name.toLowerCase(), name, productClass: 'polymer' });
    await town.lot('pellets', 500, { custodian: town.loom });
    const shares = ['clinic', 'north-quay'].map((to) => ({ to, share: { n: 1, d: 2 } }));
    await town.enacts('fair-shares', [
      { kind: 'allocation', id: 'silk', materials: ['silk'], days: 30, shares },
      { kind: 'untouchable', id: 'pellets', materials: ['pellets'], parties: 'all-external' },
    ]);
  });
  afterAll(() => town.close());

  const signedIn = async ({ id }: Somebody) => signIn(await browser.page(PHONE), town.service, id);

  async function describeLoom(kim: Page): Promise<void> {
    await kim.goto(`${town.service.url}/facilities`);
    await shows(kim, 'One facility holds');
    await follow(kim, 'Loom');
    await kim.locator('.headline .more summary').click();
    await follow(kim, 'Edit details');
    await kim.getByLabel('Capacity').fill('1000');
    await kim.getByLabel('Pellets').check();
    await shows(kim, 'Closing is final');
    await press(kim, 'Save');
  }

  async function recordAndKeepAsRecipe(kim: Page): Promise<void> {
    await follow(kim, 'Record a run');
    await field(kim, 'Pellets').fill('100');
    await field(kim, 'Product 1', 'Material').selectOption('silk');
    await field(kim, 'Product 1').fill('800');
    await field(kim, 'Loss 1', 'Lost as').fill('Water');
    await field(kim, 'Loss 1').fill('20');
    await press(kim, 'Record the run');
    await shows(kim, 'weigh more than what went in');
    await field(kim, 'Product 1').fill('80');
    await press(kim, 'Record the run');
    await kim.getByText('Keep this run as a recipe').click();
    await kim.getByLabel('Name').fill('Plain silk');
    await press(kim, 'Save the recipe');
    await shows(kim, '80 kg of silk from 100 kg of pellets');
  }

  test('is described, runs by a recipe, is corrected and reviewed, and its yield is claimed', async () => {
    const kim = await signedIn(town.kim);
    await describeLoom(kim);
    await recordAndKeepAsRecipe(kim);
    await follow(kim, 'Use this recipe');
    await kim.getByLabel('All 400 kg').check();
    await field(kim, 'Silk').fill('28');
    await field(kim, 'Loss 1').fill('90');
    await shows(kim, 'Expect 80 kg');
    await press(kim, 'Record the run');
    await follow(kim, 'Correct this run');
    await field(kim, 'Silk').fill('280');
    await kim.getByLabel('What was wrong?').fill('I missed a zero.');
    await shows(kim, 'Strike out the whole run');
    await press(kim, 'Save the correction');
    await kim.getByText('A correction needs a second person').waitFor();

    const lee = await signedIn(town.lee);
    await follow(lee, 'Review the run');
    await shows(lee, 'Silk: 28 kg → 280 kg');
    await press(lee, 'Confirm it');
    await lee.getByLabel('What explains the difference?').fill('The pellets were wet.');
    await press(lee, 'Mark as reviewed');
    await shows(lee, 'Outside the tolerance, and reviewed');
    await lee.getByRole('row', { name: 'Silk' }).getByRole('link').click();
    await shows(lee, 'This lot was made from pellets');

    await town.reads(town.kim, '/yields');
    await kim.goto(`${town.service.url}/yields`);
    await shows(kim, '360 kg made or taken in');
    await follow(kim, 'Clinic');
    await kim.getByLabel('Amount').fill('50');
    await kim.getByLabel('Who receives it?').selectOption({ label: 'Mara' });
    await press(kim, 'Offer it');
    await shows(kim, '130 kg');
  });

  const amountsOf = async (material: string) => {
    const { rows } = await town.reads<{ rows: { amount: string }[] }>(town.kim, `/lots?material=${material}`);
    return rows.map(({ amount }) => Number(amount)).toSorted((a, b) => a - b);
  };

  test('does not take mixed waste, so a steward’s “Sort it” adds a facility where keepers sort a heap', async () => {
    const mixed = await town.material('Mixed');
    const heap = `${town.service.url}/lots/${await town.lot(mixed, 1000)}`;
    const [kim, zara] = [await signedIn(town.kim), await signedIn(town.zara)];
    await kim.goto(heap);
    await follow(kim, 'Sort it');
    await kim.getByText(/Ask .*Zara.* to open this heap/).waitFor();
    await zara.goto(heap);
    await press(zara, 'Sort it');
    await zara.getByRole('heading', { name: 'Sorting: 1,000 kg of mixed' }).waitFor();

    await kim.reload();
    await field(kim, 'Product 1', 'Material').selectOption('A new material…');
    await field(kim, 'Product 1', 'What is it called?').fill('Cans');
    await field(kim, 'Product 1', 'Weight').fill('120');
    await kim.locator('[name=rejects]').fill('30');
    await shows(kim, 'The heap then loses as much as came out.');
    await press(kim, 'Record the run');
    await shows(kim, 'The run balances');
    expect([await amountsOf(mixed), await amountsOf('cans')]).toEqual([[850], [120]]);

    await kim.goto(heap);
    await follow(kim, 'Sort it');
    await kim.getByLabel('Cans (kg)').fill('8400');
    await kim.getByLabel('All 850 kg').check();
    await press(kim, 'Record the run');
    await shows(kim, 'weigh more than what went in');
    expect((await town.reads<{ custodian: string }>(town.kim, new URL(heap).pathname)).custodian).toBe(town.community);
    await kim.getByLabel('Cans (kg)').fill('840');
    await press(kim, 'Record the run');
    await shows(kim, 'The run balances');
    expect([await amountsOf(mixed), await amountsOf('cans')]).toEqual([[], [120, 840]]);
  });

  async function openSorting(lot: string) {
    await town.passes({});
    const kim = await browserOf(town.service, town.kim.id);
    const facility = /name="facility" value="([^"]+)/.exec((await kim.open(`/lots/${lot}/sorting`)).html)?.[1] ?? '';
    const fields = { facility, 'outputs.0.material': 'cans', 'outputs.0.amount': '40' };
    return (path: string, more: Record<string, string> = {}) => kim.send(path, { ...fields, ...more });
  }

  test('leaves that facility to sort an earlier day’s heap once, however often the form is sent', async () => {
    for (const amount of [100, 40]) {
      const material = await town.material(`Sweepings ${amount}`);
      const load = { material, quantity: kg(amount), provenance: 'Streets', occurredAt: '2020-03-04T08:00:00Z' };
      const whose = { owner: town.community, custodian: town.community, place: town.place };
      const lot = await town.makes(town.kim, 'POST /intakes', { ...load, ...whose });
      const send = await openSorting(lot);
      const form = { 'idempotency-key': `tap-${amount}`, when: '2020-03-05T12:00' };
      const [first, second] = [await send(`/lots/${lot}/sorting`, form), await send(`/lots/${lot}/sorting`, form)];
      expect([first.status, second.location]).toEqual([303, first.location]);
      expect(await town.reads(town.kim, first.location ?? '')).toMatchObject({
        at: expect.stringMatching(/^2020-03-05/),
      });
      expect(await amountsOf(material)).toEqual(amount === 40 ? [] : [60]);
    }
  });

  test('leaves a sorting that needs a second person on its form, and brings its material only once', async () => {
    const material = await town.material('Cables');
    await town.enacts('cables', [{ kind: 'two-person', id: 'cables', materials: [material], second: 'keeper' }]);
    const lot = await town.lot(material, 100);
    const send = await openSorting(lot);
    const { html } = await send(`/lots/${lot}/sorting`);
    const part = /action="\/lots\/([^/]+)\/sorting"/.exec(html)?.[1];
    expect((await send(`/lots/${part}/sorting`)).text).toContain('somebody else has to confirm');

    const { transfer } = await town.reads<{ transfer: string }>(town.kim, `/lots/${part}`);
    await town.does(town.lee, `POST /lots/${part}/offers/${transfer}/confirmation`);
    await town.does(town.kim, `POST /lots/${part}/offers/${transfer}/acceptance`, { location: 'Sorting area' });
    expect((await send(`/lots/${part}/sorting`)).status).toBe(303);
    expect(await amountsOf(material)).toEqual([60]);
  });

  test('with many lots fits a typical run on about two screens, and shows more lines without scripts', async () => {
    const { zara } = town;
    const mill = await town.party('facility', 'Mill');
    const { body: seat } = await zara.posts(`/parties/${mill}/invitations`, {
      scope: ['transfers'],
      until: town.in({ days: 30 }),
    });
    await town.kim.accepts(seat.invitation, seat.code, 'Kim');
    await town.passes({});
    const linesOf = (...names: string[]) =>
      Promise.all(names.map(async (name) => ({ material: await town.material(name), quantity: kg(10) })));
    const inputs = await linesOf('Rags', 'Straw', 'Starch');
    const outputs = await linesOf('Paper', 'Card');
    for (const { material } of inputs)
      for (const amount of [50, 40, 10]) await town.lot(material, amount, { custodian: mill });
    const paper = { name: 'Paper', tolerance: 5, inputs, outputs, losses: [{ name: 'Water', mass: kg(10) }] };
    const recipe = await town.makes(town.kim, `POST /facilities/${mill}/recipes`, paper);

    const kim = await browser.page(PHONE, { scripts: false });
    await kim.context().addCookies(await (await signedIn(town.kim)).context().cookies());
    await kim.goto(`${town.service.url}/facilities/${mill}/runs/new?recipe=${recipe}`);
    expect((await kim.getByRole('main').boundingBox())?.height).toBeLessThan(2.1 * PHONE.height);
    for (const fold of ['Other lots (6)', 'Straw (2)', 'Another loss']) await kim.getByText(fold).first().click();
    await kim.getByRole('checkbox', { name: 'All 10 kg' }).check();
    await field(kim, 'Paper').fill('8');
    await field(kim, 'Loss 2').fill('2');
    await press(kim, 'Record the run');
    await kim.getByRole('alert').waitFor();
    expect(await kim.getByRole('checkbox', { name: 'All 10 kg' }).isChecked()).toBe(true);
    await field(kim, 'Loss 2', 'Lost as').fill('Dust');
    await press(kim, 'Record the run');
    await kim.getByRole('row', { name: 'Straw' }).waitFor();
  });
});
