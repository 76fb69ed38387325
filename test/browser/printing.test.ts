// Each kind of printable page, printed to PDF. Without pdftotext, which reads the sheets, these tests are skipped.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Cookie, Page } from 'playwright-core';
import type { Running } from '../cli/biolithic.ts';
import { DESK, inBrowser, signIn } from '../support/browser.ts';
import { becomeInExample, copyExample, startExample } from '../support/example.ts';
import { browserOf } from '../support/plain-browser.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { openTown } from '../support/town-builders.ts';

const withPdfReader = spawnSync('pdftotext', ['-v']).status === 0 ? describe : describe.skip;

/** A label has no heading, and begins with its name in bold. */
const FIRST_HEADING = `[...document.querySelectorAll('h1, h2, :is(.label, .label-sheet, .alarm-label) b')]
  .find((heading) => heading.offsetHeight > 1)?.innerText ?? ''`;

/** Lines break differently on paper, and a PDF has no marks of direction. */
const lettersOf = (text: string): string => text.normalize('NFKC').replaceAll(/[^\p{L}\p{N}]/gu, '');

async function readFirstSheet(page: Page): Promise<string> {
  const input = await page.pdf({ format: 'A4', preferCSSPageSize: true, pageRanges: '1' });
  return execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' });
}

async function expectHeadingOnFirstSheet(page: Page): Promise<void> {
  await page.emulateMedia({ media: 'print' });
  const heading = lettersOf(await page.evaluate<string>(FIRST_HEADING));
  expect(heading).not.toBe('');
  expect(lettersOf(await readFirstSheet(page))).toContain(heading);
}

/** The first row of a list that has these properties. */
type Wanted = readonly [list: string, properties?: Readonly<Record<string, string>>];

/** A path's `{key}` and the like are filled in from the wanted row. */
const PRINTOUTS: readonly { readonly kind: string; readonly path: string; readonly of?: Wanted }[] = [
  { kind: 'an agenda', path: '/sessions/{key}', of: ['/sessions', { state: 'convened' }] },
  { kind: 'a meeting’s minutes', path: '/sessions/{key}/minutes', of: ['/sessions', { title: 'Midsummer meeting' }] },
  {
    kind: 'the council’s minutes',
    path: '/sessions/{key}/minutes',
    of: ['/sessions', { title: 'Council at the kitchen table' }],
  },
  { kind: 'the council’s page', path: '/council' },
  { kind: 'an open incident’s account', path: '/incidents/{key}', of: ['/incidents', { state: 'open' }] },
  {
    kind: 'a closed incident’s account',
    path: '/incidents/{key}',
    of: ['/incidents', { location: 'Bioreactor Three' }],
  },
  { kind: 'the rule book', path: '/protocols' },
  { kind: 'a protocol', path: '/protocols/waste-sovereignty' },
  { kind: 'the charter', path: '/charter' },
  { kind: 'a decided proposal', path: '/proposals/{key}', of: ['/proposals', { state: 'enacted' }] },
  { kind: 'a ballot', path: '/proposals/{key}', of: ['/proposals', { state: 'voting' }] },
  { kind: 'the dashboard', path: '/dashboard' },
  { kind: 'the tonnage for the town hall', path: '/tonnage' },
  { kind: 'an annual report', path: '/documentaries/{key}/report', of: ['/documentaries'] },
  { kind: 'a story', path: '/stories/{key}', of: ['/stories'] },
  { kind: 'a lot’s label', path: '/lots/{key}', of: ['/lots', { location: 'Common store' }] },
  { kind: 'a container’s label', path: '/containers/{key}', of: ['/containers'] },
  { kind: 'a sheet of labels', path: '/labels' },
  { kind: 'the alarm labels', path: '/incidents/plans' },
  { kind: 'one alarm label', path: '/incidents/plans?site={place}', of: ['/incidents', { state: 'open' }] },
  { kind: 'a delivery note', path: '/sales/{sale}/note', of: ['/sales'] },
  { kind: 'what members brought', path: '/brought?from=2147-01-01&to=2147-12-31' },
  { kind: 'a payday', path: '/paydays/{key}', of: ['/paydays'] },
  { kind: 'a payday’s statements', path: '/paydays/{key}/statements', of: ['/paydays'] },
  { kind: 'the members’ lists of loads', path: '/brought/statements?from=2147-12-01&to=2147-12-31' },
  { kind: 'the API reference', path: '/docs' },
];

inBrowser('the first sheet', (browser) =>
  withPdfReader('has the heading', () => {
    const files = temporaryDirectory();
    let running: Running;
    let url = '';
    let cookies: Cookie[] | undefined;

    beforeAll(async () => {
      await copyExample(files.path);
      running = startExample(join(files.path, 'example'));
      [, url = ''] = await running.seen(/^Open (http:\S+)\/ /);
    }, 900_000);
    afterAll(async () => {
      running.interrupt();
      await running.ended;
      files.remove();
    });

    async function asSteward(scripts = true): Promise<Page> {
      const page = await browser.page(DESK, { scripts });
      await page.context().addCookies(cookies ?? []);
      if (cookies) return page;
      await page.goto(url);
      await becomeInExample(page, 'Zara Telos');
      cookies = await page.context().cookies();
      return page;
    }

    async function addressOf(page: Page, path: string, [list, properties = {}]: Wanted): Promise<string> {
      const response = await page.request.get(url + list, { headers: { accept: 'application/json' } });
      const { rows }: { rows: Record<string, string>[] } = await response.json();
      const row = rows.find((one) => Object.entries(properties).every(([name, value]) => one[name] === value));
      return url + path.replace(/\{(\w+)\}/, (_, name: string) => String(row?.[name]));
    }

    test.each(PRINTOUTS)('of $kind', async ({ path, of }) => {
      const page = await asSteward();
      const response = await page.goto(of ? await addressOf(page, path, of) : url + path);
      expect(response?.status()).toBe(200);
      await expectHeadingOnFirstSheet(page);
    });

    test('of a case file', async () => {
      const page = await asSteward();
      const file = await page.request.get(
        await addressOf(page, '/case-files/vote/{key}', ['/proposals', { state: 'enacted' }]),
      );
      expect(file.status()).toBe(200);
      await page.setContent(await file.text());
      await expectHeadingOnFirstSheet(page);
    });

    test('below the note that the page may be out of date, and above its number', async () => {
      // The page's script would empty the note again.
      const page = await asSteward(false);
      await page.goto(`${url}/council`);
      await page.evaluate(`document.querySelector('.stale-note').textContent = 'Out of date'`);
      await expectHeadingOnFirstSheet(page);
      const sheet = await readFirstSheet(page);
      expect(sheet).toContain('Out of date');
      expect(sheet).toMatch(/^1 ?\/ ?\d+/m);
    });

    test('of a poster, and of a letter with a sign-in code', async () => {
      const town = await openTown();
      try {
        const { service, zara, oren, iva } = town;
        const page = await signIn(await browser.page(DESK), service, zara.id);
        const poster = await zara.posts('/invitations', { several: true });
        await page.goto(`${service.url}/invitations/${poster.body.invitation}`);
        await page.locator('.poster').waitFor();
        await expectHeadingOnFirstSheet(page);

        const added = await zara.posts('/register/persons', { name: 'Pia Lind' });
        for (const steward of [oren, iva]) await steward.posts(`/register/imports/${added.body.id}/confirmation`);
        const made = await (await browserOf(service, zara.id)).send('/register/letters', { contact: 'Town hall' });
        await page.goto(service.url + made.location);
        await page.getByRole('article').getByText('Pia Lind').waitFor();
        await expectHeadingOnFirstSheet(page);
        await page.close();
      } finally {
        await town.close();
      }
    });
  }),
);
