// Kim packs a pallet on a phone, and Mara takes it over.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import type { Somebody } from '../support/person.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

inBrowser('a container', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  const signedIn = async ({ id }: Somebody) => signIn(await browser.page(PHONE), town.service, id);

  async function shows(page: Page, text: string): Promise<void> {
    await page.getByText(text).first().waitFor();
    expect(await barriers(page)).toEqual([]);
  }

  test('is packed, moved, handed over and unpacked', async () => {
    const glass = await town.lot(await town.material('Glass'), 240);
    for (const name of ['Copper', 'Textile']) await town.lot(await town.material(name), 80);
    await town.does(town.kim, 'POST /places', { name: 'Quay', party: town.community });
    const kim = await signedIn(town.kim);
    const press = (name: string, page = kim) => page.getByRole('button', { name, exact: true }).click();
    await kim.goto(`${town.service.url}/lots/${glass}`);
    await kim.locator('.headline .more summary').click();
    await kim.getByRole('link', { name: 'Pack', exact: true }).click();
    await kim.getByLabel('80 kg of copper').check();
    await shows(kim, 'Lots to pack');
    await kim.getByLabel('Name of the container').fill(' ');
    await press('Pack');
    await kim.getByRole('alert').waitFor();
    await kim.getByLabel('Name of the container').fill('Pallet 12');
    await press('Pack');
    await kim.getByRole('link', { name: 'Add lots' }).click();
    await kim.getByLabel('80 kg of textile').check();
    await press('Pack');
    await shows(kim, 'Pallet 12 holds 3 lots.');
    await press('Move');
    await kim.getByText('At Quay').waitFor();
    await kim.getByLabel('To whom?').selectOption({ label: 'Mara' });
    await kim.getByLabel('Custody only').check();
    await press('Offer the container');
    await kim.getByRole('heading', { name: 'On offer' }).waitFor();

    const mara = await signedIn(town.mara);
    await mara.getByText('one thing is waiting').waitFor();
    await mara.goto(`${town.service.url}/transfers`);
    expect(await mara.getByText('An offer to').allInnerTexts()).toEqual(['An offer to you: Pallet 12']);
    await mara.goto(`${town.service.url}/lots/${glass}`);
    await mara.getByRole('link', { name: 'Answer' }).click();
    await shows(mara, 'Accept everything');
    await press('Accept everything', mara);
    await press('Unpack all', mara);
    await mara.getByText('Pallet 12 is empty.').waitFor();
    await mara.getByRole('link', { name: 'Containers' }).click();
    await mara.getByText('move as one').waitFor();
    await shows(mara, 'At Quay, held by you.');
  });
});
