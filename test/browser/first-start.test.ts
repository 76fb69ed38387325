// The example's first start: a visitor watches the year, and the page carries on when it is over.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { Running } from '../cli/biolithic.ts';
import { inBrowser, PHONE } from '../support/browser.ts';
import { becomeInExample, startExample } from '../support/example.ts';
import { journey } from '../support/journey.ts';
import { until } from '../support/until.ts';
import { temporaryDirectory } from '../support/temporary.ts';

journey();

/** A minute, and many times that on a machine that is busy with other things. */
const YEAR_MS = 900_000;

inBrowser('the example’s first start', (browser) => {
  const files = temporaryDirectory();
  const data = join(files.path, 'example');
  let running: Running;
  afterAll(async () => {
    running.interrupt();
    await running.ended;
    files.remove();
  });

  async function start(): Promise<string> {
    running = startExample(data);
    const findUrl = () => /Watch it at (http:\S+)\//.exec(running.stderr())?.[1];
    await until(() => findUrl() !== undefined);
    return findUrl()!;
  }

  test('takes no command, is not ready, and leaves no example if it is stopped halfway', async () => {
    const url = await start();
    const ready = await fetch(`${url}/health/ready`);
    expect([ready.status, await ready.text()]).toEqual([503, expect.stringContaining('year is being played')]);
    for (const headers of [{}, { 'biolithic-player': 'a guess' }])
      for (const path of ['/community', '/clock', '/example', '/alarms'])
        expect(await (await fetch(url + path, { method: 'POST', headers })).json()).toMatchObject({
          name: 'ExampleIsPlaying',
        });
    running.interrupt();
    expect((await running.ended).stdout).toBe('');
    expect(existsSync(data)).toBe(false);
  });

  test(
    'fills the dashboard under the story’s date, and then offers three things to try',
    async () => {
      // The service restarts under the open page.
      const page = await browser.page(PHONE, { expects: /net::ERR_|status of 503/ });
      page.setDefaultTimeout(YEAR_MS);
      const url = await start();
      await page.goto(url);
      // The page outlasts a request that fails, whether or not one happens to meet the restart.
      await page.route('**/dashboard*', (route) => route.abort(), { times: 1 });
      const bar = page.getByRole('complementary', { name: 'The example’s first year' });
      await bar.getByText(/\d+ \w+ 2147/).waitFor();
      const headline = page.getByRole('heading', { level: 1 });
      await headline.filter({ hasText: /we reclaimed/ }).waitFor();
      const early = await headline.innerText();
      await headline.filter({ hasNotText: early }).waitFor();
      expect(await bar.innerText()).toMatch(/\d+% played/);

      const over = page.getByRole('link', { name: 'The year is over' });
      await over.waitFor();
      expect(await page.evaluate('scrollY')).toBe(0);
      await over.click();
      expect((await running.seen(/^Open (http:\S+)\/ /))[1]).toBe(url);
      expect((await fetch(`${url}/health/ready`)).status).toBe(200);
      for (const [name, shown] of [
        ['Vote, and be refused', /Copper stays here/],
        ['See whether a protocol works', /Waste Sovereignty.*Is it working.*Still here/s],
        ['Go back to the Carnival', /stood on\s+19 September 2147.*we reclaimed/s],
      ] as const) {
        await page.goto(url);
        await page.getByRole('link', { name }).click();
        await until(async () => shown.test(await page.locator('body').innerText()));
      }

      await page.goto(url);
      await page.getByRole('link', { name: 'Vote, and be refused' }).click();
      const proposal = page.url();
      await becomeInExample(page, 'Rosa Quispe');
      expect(page.url()).toBe(proposal);
    },
    YEAR_MS,
  );
});
