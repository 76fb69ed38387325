// A visitor downloads a documentary, and reads it from disk with the network off.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openTownWithStory, unpack, type TownWithStory } from '../chronicle/documentaries/town.ts';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';

inBrowser('a documentary', (browser) => {
  let town: TownWithStory, stick: TemporaryDirectory;
  beforeAll(async () => {
    [town, stick] = [await openTownWithStory(), temporaryDirectory()];
  });
  afterAll(async () => {
    stick.remove();
    await town.close();
  });

  test('opens offline from a USB stick, fits a phone and is accessible', async () => {
    const contents = { title: 'Our first year', stories: [town.story], from: '2147-01-01', to: '2147-12-31' };
    const id = await town.makes(town.zara, 'POST /documentaries', contents);
    // The pages have no script. It is axe that tries to fetch the stylesheet again, which their policy forbids.
    const page = await browser.page(PHONE, { expects: /Connecting to 'file:[^']*style\.css'/ });
    await page.goto(`${town.service.url}/documentaries/${id}`);
    const saving = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Download the report' }).click();
    const saved = await saving;
    expect(saved.suggestedFilename()).toBe('our-first-year.zip');
    unpack(readFileSync(await saved.path()), stick.path);

    await page.goto('about:blank');
    await page.context().setOffline(true);
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    await page.goto(pathToFileURL(join(stick.path, 'index.html')).href);
    for (const [link, heading] of [
      [undefined, 'Our first year'],
      ['Start reading', 'The copper stays'],
      ['Next: Decisions and tonnage', 'In 2147 we reclaimed'],
      ['Next: How to check this copy', 'How to check this copy'],
    ] as const) {
      if (link) await page.getByRole('link', { name: link }).click();
      await page.getByRole('heading', { level: 1, name: heading }).waitFor();
      await page.waitForLoadState();
      const loaded = '[...document.images].map((one) => ((one.loading = "eager"), one.decode()))';
      await page.evaluate(`Promise.all([document.fonts.ready, ...${loaded}]).then(() => {})`);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width);
      expect(await barriers(page)).toEqual([]);
    }
    expect(requested.filter((url) => !url.startsWith('file:'))).toEqual([]);
    expect(requested.join()).toMatch(/style\.css.*latin\.woff2.*\.jpg/);
  });
});
