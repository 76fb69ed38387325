// The live pages in examples/, on an origin of their own.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inBrowser, PHONE } from '../support/browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

const readRecipe = (name: string): string => readFileSync(new URL(`../../examples/${name}`, import.meta.url), 'utf8');

inBrowser('the recipe for a live page', (browser) => {
  let html = '';
  let origin: string;
  let town: TownWithYard;
  const site = createServer((_, response) => response.setHeader('content-type', 'text/html').end(html));

  beforeAll(async () => {
    await once(site.listen(0, '127.0.0.1'), 'listening');
    origin = `http://127.0.0.1:${(site.address() as AddressInfo).port}`;
    town = await openTownWithYard({ argv: ['--allow-origins', origin] });
  });
  afterAll(async () => {
    site.close().closeAllConnections();
    await town.close();
  });

  test('follows the stock, survives a lost connection, and says when its key is revoked', async () => {
    const { body: key } = await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Stock' });
    html = readRecipe('stock.html')
      .replace('https://commons.example', town.url)
      .replace('key_…', String(key['secret']));
    const copper = await town.material('Copper');
    const lot = await town.lot(copper, 80);
    const page = await browser.page(PHONE, { expects: /Failed to load resource/ });
    await page.goto(origin);
    await page.getByText('Copper: 80 kg').waitFor();
    expect(await page.getByRole('status').textContent()).toBe('Live');

    town.service.service.edge.closeAllConnections();
    await page.getByText(/Connecting|Not live/).waitFor();
    await Promise.all([5, 7, 8].map((amount) => town.lot(copper, amount)));
    await page.getByText('Copper: 100 kg').waitFor();
    await town.does(town.kim, 'POST /sales', { to: await town.party('external', 'Dealer'), lines: [{ lot }] });
    await page.getByText('Copper: 20 kg', { exact: true }).waitFor();

    await town.does(town.zara, `DELETE /access-keys/${key['id']}`);
    await page.getByText(/Not live: .*revoked/).waitFor();
  });

  test('lists who holds each lot of ours, over several pages, and drops a lot once it is sold', async () => {
    const { body: key } = await town.does(town.zara, 'POST /access-keys', {
      kind: 'read',
      name: 'Office',
      readsCustody: true,
    });
    html = readRecipe('holdings.html')
      .replace('https://commons.example', town.url)
      .replace('key_…', String(key['secret']))
      .replace('limit=500', 'limit=2');
    const zinc = await town.material('Zinc');
    const lot = await town.lot(zinc, 11);
    await town.lot(zinc, 22, { custodian: town.loom });
    await town.ownLot(zinc, town.kim, '33');
    const page = await browser.page(PHONE);
    await page.goto(origin);
    for (const line of ['11 kg', 'Loom: 22 kg', 'A member: 33 kg'])
      await page.getByText(`${line} of ${zinc}`).waitFor();

    await town.does(town.kim, 'POST /sales', { to: await town.party('external', 'Smelter'), lines: [{ lot }] });
    await page.getByText(`11 kg of ${zinc}`).waitFor({ state: 'detached' });
  });
});
