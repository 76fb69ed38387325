// A slip is corrected on a phone, confirmed at a desk, and read by the lot's owner.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, DESK, inBrowser, PHONE } from '../support/browser.ts';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

async function sees(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await barriers(page)).toEqual([]);
}

const follows = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true }).click();
const presses = (page: Page, name: string) => page.getByRole('button', { name }).click();

inBrowser('correcting an entry', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  async function opens({ token }: Somebody, path: string, viewport = PHONE): Promise<Page> {
    await town.passes({});
    const page = await browser.page(viewport);
    await page.setExtraHTTPHeaders({ authorization: `Bearer ${token}` });
    await page.goto(`${town.service.url}${path}`);
    return page;
  }

  test('12,500,000 kg become 12.5 in a few taps', async () => {
    const lot = await town.lot(await town.material(), 12_500_000, { owner: town.mara.id });
    const kim = await opens(town.kim, `/lots/${lot}`);
    await follows(kim, 'Correct an entry');
    await kim.getByLabel('The right amount').fill('12.5');
    await sees(kim, '12,500,000 kg');
    await presses(kim, 'Correct the amount');
    await sees(kim, 'Who can confirm: Lee.');

    const lee = await opens(town.lee, '/', DESK);
    await follows(lee, 'Check');
    await sees(lee, 'Is this correction right?');
    await sees(lee, 'Door to door · ');
    await presses(lee, 'Confirm');
    await follows(lee, 'See the lot before this correction');
    await sees(lee, 'A correction is waiting.');

    const mara = await opens(town.mara, '/');
    await sees(mara, '12.5 kg instead of 12,500,000 kg');
    await follows(mara, 'Read');
    await sees(mara, 'Confirmed by Lee');
    await presses(mara, 'Mark as read');
    await mara.waitForURL(`${town.service.url}/`);
    expect(await mara.getByText('A correction affects you.').count()).toBe(0);
  });

  test('a load of the wrong material is entered again with its day, weight and member, and the next has none', async () => {
    const [paper, card] = [await town.material('Paper'), await town.material('Card')];
    const whose = { owner: town.community, custodian: town.community, place: town.place, broughtBy: town.mara.id };
    const load = { material: paper, quantity: kg(12.5), occurredAt: '2020-03-04T11:30:00Z', ...whose };
    const lot = await town.makes(town.kim, 'POST /intakes', load);
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { reason: 'It was card' });
    const kim = await opens(town.kim, `/corrections/${correction}`);
    await sees(kim, 'Was it the wrong material?');
    await follows(kim, 'Enter it again');
    await kim.locator('.yard-app').waitFor();
    await kim.getByRole('radio', { name: 'Card' }).check();
    await presses(kim, 'Take in 12.5 kg of card from Mara');
    await kim.getByRole('list', { name: 'Recorded' }).waitFor();
    const { rows } = await town.reads<{ rows: object[] }>(town.kim, `/movements?material=${card}`);
    expect(rows).toMatchObject([{ amount: '12.5', at: expect.stringMatching(/^2020-03-04T11:30/) }]);

    await follows(kim, 'Take in');
    expect(await kim.getByRole('radio', { name: 'No member' }).isChecked()).toBe(true);
    await kim.goto(`${town.service.url}/corrections/${correction}`);
    await sees(kim, 'This load was entered again');
    expect(await kim.getByRole('link', { name: 'Enter it again' }).count()).toBe(0);
  });

  test('the last member is credited with the next load only if the keeper taps the name again', async () => {
    const material = await town.material('Rubble');
    await town.lot(material, 100);
    const kim = await opens(town.kim, `/yard/take-in?material=${material}&broughtBy=${town.mara.id}`);
    await kim.locator('.yard-app').waitFor();
    await kim.getByLabel('The scale shows').fill('20');
    await presses(kim, 'Take in 20 kg of rubble from Mara');
    await kim.getByRole('list', { name: 'Recorded' }).waitFor();
    await follows(kim, 'Take in');
    await kim.getByLabel('The scale shows').fill('900');
    await kim.getByRole('radio', { name: 'Rubble' }).check();
    await presses(kim, 'Take in 900 kg of rubble');
    await kim.locator('#source-fault').waitFor();
    expect(await kim.getByRole('radio', { name: 'No member' }).isChecked()).toBe(true);
    expect(await kim.locator('#broughtBy label').nth(1).innerText()).toBe('Mara');
    await kim.getByRole('radio', { name: 'Mara' }).check();
    await kim.getByRole('button', { name: 'Take in 900 kg of rubble from Mara' }).waitFor();
  });

  test('a refusal keeps what was typed, and links to the entry that blocks the correction', async () => {
    const lot = await town.lot(await town.material(), 100);
    await town.does(town.kim, `POST /lots/${lot}/write-offs`, { cause: 'used', quantity: kg(80) });
    const kim = await opens(town.kim, `/lots/${lot}`);
    await follows(kim, 'Correct an entry');
    await sees(kim, 'Which entry is wrong?');
    await sees(kim, 'Door to door · ');
    await follows(kim, /^Intake/);
    await kim.getByLabel('The right amount').fill('10');
    await presses(kim, 'Correct the amount');
    await sees(kim, 'would be 70 kg short');
    expect(await kim.getByLabel('The right amount').inputValue()).toBe('10');
    await follows(kim, 'Use: 80 kg');
    await kim.getByText('This never happened').click();
    await kim.getByLabel('Why should it be struck out?').fill('Wrong lot');
    await presses(kim, 'Strike it out');
    await sees(kim, 'The books have been corrected.');
  });
});
