// On phones, Saturday's truck is recorded on Monday, although a protocol forbids it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

inBrowser('a truck that left against a protocol', (browser) => {
  let town: TownWithYard;
  let lot = '';
  let saturday = '';
  let report = '';

  beforeAll(async () => {
    town = await openTownWithYard();
    const copper = await town.material('Copper');
    lot = await town.lot(copper, 500);
    await town.enacts('copper-stays', [
      { kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [copper] },
    ]);
    await town.passes({ days: 13 - new Date(town.ago(0)).getUTCDay() });
    saturday = `${town.ago(0).slice(0, 10)}T10:00`;
    await town.passes({ days: 2 });
  });
  afterAll(() => town.close());

  async function open(person: { id: string } | undefined, path: string) {
    const page = await browser.page(PHONE);
    if (person) await signIn(page, town.service, person.id);
    await page.goto(town.service.url + path);
    return page;
  }

  test('the keeper is refused, and reports it with what she has typed', async () => {
    const kim = await open(town.kim, `/lots/${lot}/sale`);
    await kim.getByLabel('Who gets it?').selectOption(':new');
    await kim.getByLabel('Name of the business').fill('Alder Metals');
    await kim.getByLabel('Amount').fill('120');
    await kim.getByLabel('Price', { exact: true }).fill('6');
    await kim.getByLabel('Currency').selectOption('EUR');
    await kim.getByRole('button', { name: 'Record the sale or gift' }).click();
    await kim.getByRole('heading', { name: 'Refused: 120 kg of copper for Alder Metals' }).waitFor();
    expect(await barriers(kim)).toEqual([]);
    await kim.getByRole('button', { name: 'It has already left' }).click();
    await kim.getByLabel('Why did it leave?').fill('Nobody had told the Saturday shift.');
    await kim.getByLabel('When did it happen?').fill(saturday);
    expect(await barriers(kim)).toEqual([]);
    await kim.getByRole('button', { name: 'Send the report' }).click();
    await kim.getByRole('heading', { name: 'Waiting to be confirmed' }).waitFor();
    report = new URL(kim.url()).pathname;
  });

  test('a steward finds it on Today, and confirms it', async () => {
    const zara = await open(town.zara, '/');
    await zara.locator(`a[href="${report}"]`).first().click();
    await zara.getByRole('heading', { name: 'Did this happen?' }).waitFor();
    expect(await barriers(zara)).toEqual([]);
    await zara.getByRole('button', { name: 'Yes, confirm it' }).click();
    await zara.getByText('Confirmed by Zara').waitFor();
    expect(await town.reads(town.zara, `/lots/${lot}`)).toMatchObject({ amount: '380' });
  });

  test('a member gets from Today to how much left, to whom and why', async () => {
    const mara = await open(town.mara, '/');
    await mara.getByRole('link', { name: '120 kg of copper went to Alder Metals' }).click();
    await mara.getByText('Nobody had told the Saturday shift.').waitFor();
    expect(await mara.locator('main').innerText()).toMatch(/Saturday.*10:00.*This went against.*€720\.00/s);
    expect(await barriers(mara)).toEqual([]);
  });

  test('a visitor and an outside party see nothing of the report', async () => {
    for (const reader of [undefined, town.rana]) {
      const page = await open(reader, '/');
      for (const path of [
        '/',
        report,
        '/breaches',
        '/protocols/copper-stays',
        '/open-matters',
        '/record',
        '/dashboard',
      ]) {
        await page.goto(town.service.url + path);
        expect(await page.locator('body').innerText()).not.toMatch(/breach|went against|went to Alder|Saturday shift/i);
      }
    }
  });

  test('the yard refuses in the same way, and its entry becomes a report too', async () => {
    const lee = await open(town.lee, '/yard');
    await lee.getByRole('link', { name: 'Hand over' }).click();
    await lee.getByRole('link', { name: '380 kg of copper' }).click();
    await lee.locator('input[name=amount]').fill('30');
    await lee.locator('select[name=to]').selectOption({ label: 'Alder Metals' });
    await lee.locator('select[name=ownership]').selectOption('yes');
    await lee.getByRole('button', { name: 'Hand over 30 kg' }).click();
    await lee.getByRole('alert').getByText('Adopted by the members,').waitFor();
    await lee.getByRole('button', { name: 'It has already left' }).click();
    await lee.getByLabel('Why did it leave?').fill('A second bin.');
    await lee.locator('.already-left input').fill(saturday);
    expect(await barriers(lee)).toEqual([]);
    await lee.getByRole('button', { name: 'Send the report' }).click();
    await lee.getByRole('link', { name: /30 kg of copper.*Reported/ }).click();
    await lee.getByText('A second bin.').waitFor();
    await lee.getByText('Check that it is not the same load').waitFor();
    expect(await town.reads(town.lee, '/denied-offers')).toMatchObject({ rows: [] });
  });
});
