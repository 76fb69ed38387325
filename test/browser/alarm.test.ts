// A member's phone at a label, where the network comes and goes.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, wake } from '../support/browser.ts';
import { browserOf } from '../support/plain-browser.ts';
import { weakNetwork, type WeakNetwork } from '../support/weak-network.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

inBrowser('the alarm', (browser) => {
  let town: TownWithYard;
  let network: WeakNetwork;
  beforeAll(async () => {
    town = await openTownWithYard();
    network = await weakNetwork(town.service.url);
    await town.does(town.kim, `POST /incidents/plans/${town.loom}`, { firstStep: 'Stop the loom.' });
  });
  afterAll(async () => {
    network.close();
    await town.close();
  });

  /** For each incident at a place, how many alarms it has. */
  async function alarmsAt(place: string): Promise<number[]> {
    const { rows } = await town.reads<{ rows: { key: string; location: string }[] }>(town.kim, '/incidents');
    const there = rows.filter(({ location }) => location === place);
    const read = there.map(({ key }) => town.reads<{ alarms: unknown[] }>(town.kim, `/incidents/${key}`));
    return (await Promise.all(read)).map(({ alarms }) => alarms.length);
  }

  test('is moved from the wrong place with a link on the first screen', async () => {
    const site = await town.makes(town.kim, 'POST /places', { name: 'Digester', party: town.community });
    await town.makes(town.kim, 'POST /places', { name: 'Boathouse', party: town.community });
    const incident = await town.makes(town.lee, 'POST /incidents', { kind: 'damage', site });
    for (const kind of ['heat', 'leak']) await town.does(town.mara, 'POST /incidents', { kind, site });
    const page = await browser.page(PHONE);
    const [name = '', value = ''] = (await browserOf(town.service, town.mara.id)).cookie.split('=');
    await page.context().addCookies([{ name, value, url: town.service.url }]);
    await page.goto(`${town.service.url}/incidents/${incident}`);
    const link = page.getByRole('link', { name: 'Wrong place?' });
    expect((await link.boundingBox())?.y).toBeLessThan(PHONE.height / 2);
    await link.click();
    await page.getByRole('checkbox', { name: 'Leak or gas' }).uncheck();
    await page.getByLabel('Where is it?').selectOption({ label: 'Boathouse' });
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Tell the others' }).click();
    await page.getByRole('heading', { name: 'Fire or heat at Boathouse' }).waitFor();
    expect(await alarmsAt('Digester')).toEqual([2]);
  });

  test('is one tap from the label, and is raised once however the network is cut', async () => {
    const page = await browser.page(PHONE, { expects: /net::ERR_/ });
    const [name = '', value = ''] = (await browserOf(town.service, town.mara.id)).cookie.split('=');
    await page.context().addCookies([{ name, value, url: network.url }]);
    const nobodyTold = page.getByRole('heading', { name: 'Nobody has been told yet' });

    // The alarm arrives, but its answer is lost, and the member reloads the page.
    await page.goto(`${network.url}/alarm/${town.place}`);
    await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)');
    const last = await page.getByRole('button', { name: 'Something else' }).boundingBox();
    expect(last && last.y + last.height).toBeLessThan(PHONE.height);
    network.cutAfterNextCommand();
    await page.getByRole('button', { name: 'Leak or gas' }).click();
    await nobodyTold.waitFor();
    await page.reload();
    await nobodyTold.waitFor();
    network.restore();
    await wake(page, 'online');
    await page.getByRole('heading', { name: 'Leak or gas at East yard' }).waitFor();
    const answer = await page.getByRole('button', { name: 'I can deal with it' }).boundingBox();
    expect(answer && answer.y + answer.height).toBeLessThan(PHONE.height);
    expect(await alarmsAt('East yard')).toEqual([1]);

    // A label that this phone has never scanned opens without a network, with its plan.
    network.cut();
    await page.goto(`${network.url}/alarm/${town.loom}`);
    expect(await page.locator('.where').textContent()).toBe('Loom');
    await page.getByRole('button', { name: 'Somebody is hurt' }).click();
    await nobodyTold.waitFor();
    expect(await page.getByRole('main').innerText()).toMatch(
      /Call 112 now.*Nobody has been told.*Stay with the injured.*Stop the loom/s,
    );
    expect(await barriers(page)).toEqual([]);
    expect(await alarmsAt('Loom')).toEqual([]);
    network.restore();
    await wake(page, 'online');
    await page.getByRole('heading', { name: 'Injury at Loom' }).waitFor();
    expect(await alarmsAt('Loom')).toEqual([1]);
    expect(await barriers(page)).toEqual([]);
  });
});
