// On a phone, a member follows a lot to its sources, checks the books and prints labels.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

inBrowser('the ledger', (browser) => {
  let town: TownWithYard;
  let part: string;
  beforeAll(async () => {
    town = await openTownWithYard();
    const glass = await town.material();
    const load = (provenance: string, amount: number) => town.lot(glass, amount, { provenance, custodian: town.loom });
    const heap = await load('Harbour', 720);
    const lots = await Promise.all([1, 2, 3, 4, 5, 6, 7].map((n) => load(`District ${n}`, 10 * n)));
    await town.does(town.kim, `POST /lots/${heap}/merges`, { lots });
    part = await town.makes(town.kim, `POST /lots/${heap}/splits`, {
      parts: [kg(500), ...Array.from({ length: 19 }, () => kg(10))],
    });
    await town.reads(town.mara, '/ledger');
  });
  afterAll(() => town.close());

  test('leads from a lot to its sources, its entries, the accounts and one full sheet of labels', async () => {
    const page = await browser.page(PHONE);
    const open = (path: string) => page.goto(town.service.url + path);
    async function follow(link: string, text: string): Promise<void> {
      await page.getByRole('link', { name: link }).last().click();
      await page.getByText(text).first().waitFor();
      expect(await barriers(page)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
    }
    await signIn(page, town.service, town.mara.id);

    await open(`/lots/${part}`);
    await follow('Where it came from and went', 'First load: Harbour');
    await follow('2 more: 15 kg', 'out of 10 kg · District 1');
    await open('/lots');
    await page.locator('.tabs summary').click();
    await follow('Books', 'everything that came in is accounted for.');
    await page.getByText('Glass').click();
    await page.getByText('Accounted for', { exact: true }).waitFor();
    await follow('See the movements', '−10 kg');
    await open('/lots');
    await page.locator('.headline .more summary').click();
    await follow('Print labels', 'A sheet has 21 labels');
    expect(await page.getByRole('img', { name: /^Lot / }).count()).toBe(21);
    const printed = await page.pdf({ preferCSSPageSize: true });
    expect(printed.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  });
});
