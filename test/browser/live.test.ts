// A live page on a phone: it asks now and then, and nothing moves until a tap.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { until } from '../support/until.ts';

inBrowser('a live page', (browser) => {
  let town: TownWithYard;

  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  test('keeps no connection open, blanks a removed line, and holds back new lines until a tap', async () => {
    const { zara, does, makes } = town;
    const startsAt = town.in({});
    const endsAt = town.in({ days: 1 });
    const id = await makes(zara, 'POST /gatherings', { title: 'Fair', where: 'The hall', startsAt, endsAt });
    await does(zara, 'POST /live', { occasion: 'gathering', page: id, sentence: 'We are open.', delayMinutes: 0 });
    const post = (text: string) => makes(zara, `POST /live/${id}/lines`, { text });
    await post('The first guests are here.');
    const mistake = await post('The key is under the mat.');

    const page = await browser.page(PHONE);
    const asked: string[] = [];
    page.on('request', (request) => asked.push(new URL(request.url()).pathname));
    await page.goto(`${town.service.url}/live/${id}`);
    await page.evaluate('document.fonts.ready.then(() => undefined)');
    const first = page.getByText('The first guests are here.');
    const before = await first.boundingBox();

    await does(zara, `DELETE /live/${id}/lines/${mistake}`);
    await post('Soup is ready.');
    await post('The band has started.');
    // Coming back to the tab asks at once, which saves waiting ten seconds.
    await page.evaluate(`setInterval(() => document.dispatchEvent(new Event('visibilitychange')), 250)`);
    const button = page.getByRole('button', { name: 'Show 2 new posts' });
    await button.waitFor();
    expect(await page.getByText('The key is under the mat.').isVisible()).toBe(false);
    expect(await page.getByText('Soup is ready.').count()).toBe(0);
    expect(await first.boundingBox()).toEqual(before);
    expect(await barriers(page)).toEqual([]);

    // Visitors share one copy of the page for a second, and a reload within it would show nothing new.
    const sharedCopy = () =>
      page.evaluate<string>(`fetch(location.href, { headers: { accept: 'text/html' } }).then((reply) => reply.text())`);
    await until(async () => (await sharedCopy()).includes('The band has started.'), 'a new copy of the page');
    await button.click();
    await page.getByText('The band has started.').waitFor();
    expect(asked.filter((path) => path.includes('feed'))).toEqual([]);
  });
});
