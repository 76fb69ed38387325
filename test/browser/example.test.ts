// What people do every day, in a real browser, in the example.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Cookie, Page, Request } from 'playwright-core';
import { readSheet } from 'read-excel-file/node';
import { barriers, DESK, inBrowser, PHONE } from '../support/browser.ts';
import { shapeOf } from '../support/crawler.ts';
import { becomeInExample, copyExample, startExample } from '../support/example.ts';
import { journey } from '../support/journey.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import type { Running } from '../cli/biolithic.ts';
import { openTab, unfold } from './founders.ts';
import { press, type } from './keyboard.ts';
import { THOROUGH } from '../support/thorough.ts';
import { withoutFoot } from '../support/workbook.ts';

journey();

/** One white pixel. */
const PHOTO = {
  name: 'valve.png',
  mimeType: 'image/png',
  buffer: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGP4DwABAQEAGEdsuAAAAABJRU5ErkJggg==',
    'base64',
  ),
};

inBrowser('the example', (browser) => {
  const files = temporaryDirectory();
  let running: Running;
  let url = '';

  beforeAll(async () => {
    await copyExample(files.path);
    running = startExample(join(files.path, 'example'));
    url = (await running.seen(/^Open (http:\S+)\/ /))[1] as string;
  }, 900_000);
  afterAll(async () => {
    running.interrupt();
    await running.ended;
    files.remove();
  });

  const cookiesOf = new Map<string, Cookie[]>();

  /** Today, for somebody of the example. Each of them uses the bar to sign in only once. */
  async function as(name: string, viewport = PHONE, options = {}): Promise<Page> {
    const page = await browser.page(viewport, options);
    await page.context().addCookies(cookiesOf.get(name) ?? []);
    await page.goto(url);
    if (cookiesOf.has(name)) return page;
    await becomeInExample(page, name);
    cookiesOf.set(name, await page.context().cookies());
    return page;
  }
  const openProposal = async (page: Page, title: string): Promise<void> => {
    await page.goto(`${url}/proposals`);
    await page.getByRole('link', { name: title }).first().click();
  };

  describe('a member', () => {
    test('prints each of the dashboard’s charts and rows in one piece', async () => {
      const page = await as('Rosa Quispe', DESK);
      await page.goto(`${url}/dashboard`);
      await page.emulateMedia({ media: 'print' });
      const parts = 'main :is(.custody-chart, #where-it-went, .protocol-timeline li, tr)';
      const breaks = `[...new Set([...document.querySelectorAll('${parts}')].map((one) => getComputedStyle(one).breakInside))]`;
      expect(await page.evaluate(breaks)).toEqual(['avoid']);
    });

    test('votes in three steps, gets a receipt, and changes their mind, by keyboard', async () => {
      const page = await as('Rosa Quispe');
      // The open incident leads Today, and the votes follow it.
      await press(page.getByRole('main').getByRole('link', { name: 'Copper stays here' }).first());
      await press(page.getByRole('radio', { name: 'Yes' }), 'Space');
      await press(page.getByRole('button', { name: 'Cast my vote' }));
      await page.getByRole('heading', { name: 'Your vote counts' }).waitFor();
      await page.getByText('You voted yes.').waitFor();
      const [saved] = await Promise.all([
        page.waitForEvent('download'),
        press(page.getByRole('link', { name: 'Save the receipt' })),
      ]);
      expect(saved.suggestedFilename()).toMatch(/^receipt-\d+\.json$/);
      await press(page.getByRole('link', { name: 'Change your vote' }));
      await press(page.getByRole('radio', { name: 'Yes' }), 'ArrowDown');
      await press(page.getByRole('button', { name: 'Cast my vote' }));
      await page.getByText('You voted no.').waitFor();
    });

    test('reads on the receipt which options they approved, without a ranking', async () => {
      const page = await as('Emre Castellanos');
      await openProposal(page, 'Which evening should the workshop open?');
      for (const box of await page.getByRole('checkbox').all()) await box.uncheck();
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByText('You voted for none of them.').waitFor();
      await page.getByRole('link', { name: 'Change your vote' }).click();
      await page.getByRole('checkbox', { name: 'On Tuesdays' }).check();
      await page.getByRole('checkbox', { name: 'On Sundays' }).check();
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByText('You voted for: On Tuesdays and On Sundays').waitFor();
    });

    test('downloads each list as a spreadsheet, with the page’s filters', async () => {
      const page = await as('Rosa Quispe', DESK);
      const rowsAt = async (path: string): Promise<Record<string, unknown>[]> => {
        await page.goto(url + path);
        await unfold(page);
        const link = page.getByRole('link', { name: 'Download as a spreadsheet' }).first();
        const [saved] = await Promise.all([page.waitForEvent('download'), link.click()]);
        const [headings = [], ...rows] = withoutFoot(await readSheet(await saved.path()));
        return rows.map((row) => Object.fromEntries(headings.map((heading, i) => [String(heading), row[i]])));
      };
      const lists = [
        '/proposals',
        '/protocols',
        '/sessions',
        '/materials',
        '/requests',
        '/refused-requests',
        '/members',
        '/parties',
        '/transfers',
      ];
      for (const path of lists) expect(await rowsAt(path)).not.toEqual([]);
      const lots = await rowsAt('/lots?search=&material=biosilk');
      expect(new Set(lots.map((row) => row['Material code']))).toEqual(new Set(['biosilk']));
    });

    test('casts only one ballot with a double tap', async () => {
      const page = await as('Emre Castellanos');
      await openProposal(page, 'Copper stays here');
      await page.getByRole('radio', { name: 'Abstain' }).check();
      const before = await entries(page);
      await page.getByRole('button', { name: 'Cast my vote' }).dblclick();
      await page.getByText('You voted abstain.').waitFor();
      expect((await entries(page)) - before).toBe(1);
    });

    test('votes without scripts', async () => {
      const page = await as('Emre Castellanos', PHONE, { scripts: false });
      await openProposal(page, 'Saturday market on the quay');
      await page.getByRole('radio', { name: 'No' }).check();
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByText('You voted no.').waitFor();
    });

    test('ranks the options', async () => {
      const page = await as('Rosa Quispe');
      await openProposal(page, 'What should we do with the old ferry?');
      await page.getByLabel('A school on the water').selectOption('1');
      await page.getByLabel('A reef for the eels').selectOption('2');
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByRole('heading', { name: 'Your vote counts' }).waitFor();
    });

    test('ticks every option they approve of', async () => {
      const page = await as('Rosa Quispe');
      await openProposal(page, 'Which evening should the workshop open?');
      await page.getByRole('checkbox', { name: 'On Tuesdays' }).check();
      await page.getByRole('checkbox', { name: 'On Sundays' }).check();
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByRole('heading', { name: 'Your vote counts' }).waitFor();
      await page.getByText('On Tuesdays').waitFor();
    });

    test('checks a receipt and the count of a finished vote', async () => {
      const page = await as('Emre Castellanos');
      await openProposal(page, 'Which evening should the workshop open?');
      await page.getByRole('checkbox', { name: 'On Thursdays' }).check();
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      const [saved] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('link', { name: 'Save the receipt' }).click(),
      ]);
      await page.getByRole('link', { name: 'Check a receipt' }).click();
      await page.getByLabel('Or choose the file that you saved').setInputFiles(await saved.path());
      while ((await page.getByLabel('Paste the receipt').inputValue()) === '') await page.waitForTimeout(50);
      await page.getByRole('button', { name: 'Check it' }).click();
      await page.getByRole('heading', { name: 'This receipt is genuine.' }).waitFor();
      expect(await barriers(page)).toEqual([]);
      await page.goto(`${url}/search?q=filter+hall&in=decisions`);
      await page.getByRole('link', { name: 'The old filter hall' }).click();
      await page.getByRole('link', { name: 'Check the count' }).click();
      await page.getByRole('heading', { name: 'We have counted again: the result is correct.' }).waitFor();
      await page.getByRole('heading', { name: 'Head to head' }).waitFor();
      expect(await barriers(page)).toEqual([]);
    });

    test('casts a ballot that the browser seals, and that nobody can read', async () => {
      const page = await as('Rosa Quispe');
      await openProposal(page, 'No more canvassers on the quay');
      await page.getByRole('radio', { name: 'Yes' }).check();
      const [sent] = await Promise.all([
        page.waitForRequest(/\/ballot$/),
        page.getByRole('button', { name: 'Cast my vote' }).click(),
      ]);
      await page.getByText('Nobody else can see how you voted.').waitFor();
      expect(new URLSearchParams(sent.postData() ?? '').get('choice')?.length).toBeGreaterThan(100);
      await page.goBack();
      await page.getByRole('radio', { name: 'No' }).check();
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByText('Nobody else can see how you voted.').waitFor();
    });

    test('is told when the browser cannot seal a ballot', async () => {
      const page = await as('Rosa Quispe');
      await page.addInitScript('crypto.subtle.importKey = () => Promise.reject(new Error("unknown algorithm"))');
      await openProposal(page, 'No more canvassers on the quay');
      await page.getByRole('radio', { name: 'Yes' }).check();
      await page.getByRole('button', { name: 'Cast my vote' }).click();
      await page.getByText('Nothing is sent until your browser has encrypted').waitFor();
    });

    test('delegates their vote, and revokes the delegation', async () => {
      const page = await as('Emre Castellanos');
      await openProposal(page, 'What should we do with the old ferry?');
      await page.getByRole('link', { name: 'Let somebody vote for you' }).click();
      await page.getByLabel('Who?').selectOption('Rosa Quispe');
      await page.getByRole('button', { name: 'Let them vote for me' }).click();
      await page.getByRole('button', { name: 'Take it back: Rosa Quispe' }).click();
      await page.getByText('Nobody. You vote yourself.').waitFor();
    });

    test('proposes keeping a material in town, previews who would have been refused, and gains support, by keyboard', async () => {
      const page = await as('Rosa Quispe');
      await page.goto(`${url}/proposals`);
      await press(page.getByRole('link', { name: 'Make a proposal' }));
      await press(page.getByRole('link', { name: 'Keep a material here' }));
      await type(page.getByLabel('Title'), 'Flakes stay here');
      await type(page.getByLabel('What and why?'), 'We can melt them ourselves.');
      await press(page.getByLabel('PET flakes'), 'Space');
      await press(page.getByRole('button', { name: 'See what it would do' }));
      await page.getByRole('heading', { name: 'What this would have stopped' }).waitFor();
      await page.getByText('Meridian Extraction Syndicate').waitFor();
      expect(await barriers(page)).toEqual([]);
      await press(page.getByRole('button', { name: 'Submit it' }));
      await press(page.getByRole('link', { name: 'Change the text' }));
      await type(page.getByLabel('Title'), 'Our flakes stay here');
      await press(page.getByRole('button', { name: 'Save it' }));
      await page.getByText('Our flakes stay here').waitFor();
      const other = await as('Emre Castellanos');
      await openProposal(other, 'Our flakes stay here');
      await press(other.getByRole('button', { name: 'Support it' }));
      await other.getByText('Supported by Emre Castellanos.').waitFor();
    });

    test('proposes several clauses with an end date, and accepts another member’s amendment, without scripts', async () => {
      const page = await as('Rosa Quispe', PHONE, { scripts: false });
      await page.goto(`${url}/proposals/new?kind=adopt-protocol`);
      await page.getByLabel('Title').fill('Timber is counted');
      await page.getByLabel('What and why?').fill('Planks have gone missing.');
      await page.getByRole('button', { name: 'Holders must file reports' }).click();
      await page.getByLabel('Sorted timber').check();
      await page.getByLabel('What do they report?').fill('How many planks are left');
      await page.getByRole('textbox', { name: 'How long between reports?' }).fill('14');
      await page.getByLabel('Last day').fill('2148-06-30');
      await page.getByRole('button', { name: 'See what it would do' }).click();
      await page
        .getByText('Whoever holds or gets sorted timber reports every 14 days: How many planks are left.')
        .waitFor();
      await page.getByText('It ends by itself on 30 June.').waitFor();
      await page.getByRole('button', { name: 'Submit it' }).click();
      const steward = await as('Zara Telos', DESK);
      await openProposal(steward, 'Timber is counted');
      await steward.getByRole('button', { name: 'Admit it', exact: true }).click();
      const other = await as('Emre Castellanos');
      await openProposal(other, 'Timber is counted');
      await other.getByRole('link', { name: 'Suggest a change' }).click();
      await other.getByText('Whoever holds or gets sorted timber').click();
      await other.getByRole('textbox', { name: 'How long between reports?' }).fill('30');
      expect(await barriers(other)).toEqual([]);
      await other.getByRole('button', { name: 'Suggest it' }).click();
      await other.getByText('Rosa Quispe has not answered yet.').waitFor();
      expect(await barriers(other)).toEqual([]);
      await openProposal(page, 'Timber is counted');
      await page.getByRole('link', { name: 'Emre Castellanos' }).click();
      await page.getByRole('heading', { name: 'Waiting for your answer' }).waitFor();
      await page.getByRole('button', { name: 'Accept the change' }).click();
      await page.getByText('Whoever holds or gets sorted timber reports every 30 days').waitFor();
    });

    test('reports sabotage with a photo, by keyboard', async () => {
      const page = await as('Rosa Quispe');
      await page.goto(`${url}/defence`);
      await press(page.getByText('Report something'));
      await press(page.getByRole('link', { name: 'Report sabotage' }));
      await type(page.getByLabel('Where?'), 'Bioreactor Three');
      await type(page.getByLabel('What happened?'), 'The valve was cut, and the floor is wet.');
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        press(page.getByLabel('A photo, video'), 'Space'),
      ]);
      await chooser.setFiles(PHOTO);
      await page.getByText('The file is ready').waitFor();
      expect(await barriers(page)).toEqual([]);
      await press(page.getByRole('button', { name: 'Report it' }));
      await page.getByText('Reported by Rosa Quispe, today').waitFor();
      await page.getByRole('img', { name: 'Picture 1, filed as evidence' }).waitFor();
    });

    test('writes a comment, which is shown as plain text', async () => {
      const page = await as('Rosa Quispe', DESK);
      await openProposal(page, 'A footbridge over the inlet');
      await page.getByLabel('Your comment').fill('<img src=x onerror=alert(1)> & “why not”?');
      await page.getByRole('button', { name: 'Comment' }).click();
      await page.getByText('<img src=x onerror=alert(1)> & “why not”?').waitFor();
    });

    test('is notified of updates, and the page does not change until they ask', async () => {
      const reader = await as('Rosa Quispe', DESK);
      const writer = await as('Zara Telos', DESK);
      await openProposal(reader, 'A footbridge over the inlet');
      await openProposal(writer, 'A footbridge over the inlet');
      await writer.getByLabel('Your comment').fill('I will carry the first plank.');
      await writer.getByRole('button', { name: 'Comment' }).click();
      const news = reader.getByRole('button', { name: 'Show what’s new' });
      await news.waitFor();
      expect(await reader.getByText('I will carry the first plank.').count()).toBe(0);
      await news.click();
      await reader.getByText('I will carry the first plank.').waitFor();
    });
  });

  test('a steward admits one proposal and calls the vote on another', async () => {
    const page = await as('Zara Telos', DESK);
    await openProposal(page, 'Bicycles on the dyke');
    await page.getByRole('button', { name: 'Admit it', exact: true }).click();
    await page.getByRole('button', { name: 'Bring it to a vote' }).click();
    await page.getByText('The vote opens.').waitFor();
  });

  test('a steward calls a meeting from a phone; a member finds it, checks in and reads the outcome', async () => {
    const steward = await as('Zara Telos');
    const member = await as('Rosa Quispe');
    await steward.goto(`${url}/proposals?asOf=${await entries(steward)}`);
    const now = await steward.getByLabel('Day and time').inputValue();
    await steward.goto(`${url}/proposals`);
    await openTab(steward, 'Meetings');
    await steward.getByRole('link', { name: 'Call a meeting' }).click();
    await steward.getByLabel('All members').check();
    await steward.getByLabel('What is it called?').fill('On the quay');
    await steward.getByLabel('When does it begin?').fill(now);
    await steward.getByLabel('Where?').fill('Pier 4');
    await steward.getByLabel('A footbridge over the inlet').check();
    await steward.getByLabel('What else is there to talk about?').fill('- 5 % on the waste fee');
    expect(await barriers(steward)).toEqual([]);
    await steward.getByRole('button', { name: 'Call the meeting' }).click();
    await steward.getByRole('button', { name: 'Open the meeting' }).click();
    await unfold(steward);
    await steward.getByRole('button', { name: 'Print' }).waitFor();

    await member.goto(url);
    await member.getByRole('listitem').getByRole('link', { name: 'On the quay, Pier 4' }).first().click();
    await press(member.getByRole('button', { name: 'I am here' }));
    await member.getByText('You are checked in.').waitFor();
    expect(await barriers(member)).toEqual([]);

    const item = steward.getByRole('listitem').filter({ hasText: '- 5 % on the waste fee' });
    await item.getByText('Note the outcome').click();
    await item.getByLabel('What was the outcome?').fill('Everybody agrees.');
    expect(await barriers(steward)).toEqual([]);
    await item.getByRole('button', { name: 'Save' }).click();
    await steward.getByText('Everybody agrees.').first().waitFor();
    await steward.getByRole('link', { name: 'Close the meeting' }).click();
    await steward.getByRole('button', { name: 'Yes, close the meeting' }).click();
    await steward.getByText(/2 of \d+ members were present/).waitFor();
    expect(await barriers(steward)).toEqual([]);
  });

  test('a keeper takes in a lot of a new material and offers it, by keyboard', async () => {
    const page = await as('Emre Castellanos');
    await page.goto(`${url}/materials`);
    await press(page.getByRole('link', { name: 'Add a material' }));
    await type(page.getByLabel('What is it called?'), 'Brass fittings');
    await type(page.getByLabel('Waste code, if it is waste'), '17 04 01');
    await press(page.getByRole('button', { name: 'Add it' }));
    await page.getByText('Brass fittings').first().waitFor();
    await page.goto(`${url}/lots/new?material=brass-fittings`);
    await type(page.getByLabel('The scale shows'), '12,5');
    const takeIn = page.getByRole('button', { name: 'Take in 12.5 kg of brass fittings' });
    await takeIn.waitFor();
    await type(page.getByLabel('Where from?'), 'Somewhere');
    for (const asked of await page.getByRole('textbox', { name: /Where|called/ }).all())
      await type(asked, 'Old harbour');
    expect(await barriers(page)).toEqual([]);
    await press(takeIn);
    await press(page.getByRole('link', { name: '12.5 kg of brass fittings' }));
    await page.getByRole('heading', { name: '12.5 kg of brass fittings, held and owned by all of us' }).waitFor();
    await press(page.locator('.headline .more summary'));
    await press(page.getByRole('link', { name: 'Hand it over' }));
    await type(page.getByLabel('To whom?'), 'Rosa Quispe');
    await press(page.getByLabel('It still belongs to'), 'Space');
    await press(page.getByRole('button', { name: 'Offer it' }));
    await page.getByText('offered it to Rosa Quispe').waitFor();
  });

  test('pages fit 320 px, and a ballot shows its focus in forced colours', async () => {
    const page = await as('Rosa Quispe', { width: 320, height: 640 });
    await page.emulateMedia({ forcedColors: 'active' });
    for (const path of ['/', '/proposals/new', '/lots', '/defence', '/members', '/denied-offers']) {
      await page.goto(url + path);
      expect([path, await page.evaluate('document.documentElement.scrollWidth')]).toEqual([path, 320]);
    }
    await openProposal(page, 'Two witnesses are enough');
    await press(page.getByRole('button', { name: 'Cast my vote' }), 'Shift');
    expect(await page.evaluate('getComputedStyle(document.activeElement).outlineStyle')).not.toBe('none');
  });

  test('data without its own page is shown in readable form, as of any moment', async () => {
    const page = await as('Rosa Quispe', DESK);
    await page.goto(`${url}/balances`);
    const text = await page.getByRole('main').innerText();
    expect(text).toMatch(/\d (kg|t)\b/);
    expect(text).not.toMatch(/KGM|Charter revision/);
    await page.getByRole('link', { name: 'See an earlier moment' }).click();
    await page.getByLabel('Day and time').fill('2147-09-24T13:00');
    await page.getByRole('button', { name: 'Show', exact: true }).click();
    // It names the last entry before that moment.
    const position = (await fetch(`${url}/protocols?asOf=2147-09-24T13:00:00Z`)).headers.get('biolithic-position');
    await page.getByText(/As things stood on .* September 2147/).waitFor();
    expect(await page.evaluate('document.body.dataset.position')).toBe(position);
  });

  test('a first visit by phone weighs less than 70 KB, and the next page less than 15', async () => {
    const page = await browser.page(PHONE);
    const requests: Request[] = [];
    page.on('requestfinished', (request) => requests.push(request));
    const weight = async (path: string): Promise<{ all: number; scripts: number }> => {
      requests.length = 0;
      await page.goto(url + path, { waitUntil: 'load' });
      // What the browser has kept has a size below zero.
      const sizes = await Promise.all(
        requests.map(async (one) => [one.resourceType(), Math.max(0, (await one.sizes()).responseBodySize)] as const),
      );
      const sum = (some: typeof sizes): number => some.reduce((all, [, size]) => all + size, 0);
      return { all: sum(sizes), scripts: sum(sizes.filter(([type]) => type === 'script')) };
    };
    const first = await weight('/');
    expect(first.all).toBeGreaterThan(20_000);
    expect(first.all).toBeLessThan(70_000);
    expect(first.scripts).toBeLessThan(20_000);
    expect((await weight('/proposals')).all).toBeLessThan(15_000);
  });

  test('a person who is signed out while writing keeps all their text', async () => {
    const page = await as('Rosa Quispe', DESK);
    await openProposal(page, 'A footbridge over the inlet');
    const words = 'I have a long answer to this, and it took me an hour to write it down.';
    await page.getByLabel('Your comment').fill(words);
    await page.context().clearCookies();
    await page.getByRole('button', { name: 'Comment' }).click();
    await page.getByText('You are not signed in any more').waitFor();
    expect(await page.getByLabel('What you typed').inputValue()).toBe(words);
    const other = await page.context().newPage();
    await other.goto(url);
    await becomeInExample(other, 'Rosa Quispe');
    await page.getByRole('button', { name: 'Send it again' }).click();
    await page.getByText(words).waitFor();
  });

  test.each([
    ['en-GB', 'See an earlier moment'],
    ['de-DE', 'Früherer Stand'],
  ])('on a phone in %s, the tabs keep to one row with “%s” in sight', async (locale, name) => {
    await as('Zara Telos');
    const page = await as('Zara Telos', PHONE, { locale, scripts: false });
    const paths = [
      '/',
      '/protocols',
      '/brought',
      '/refused-requests',
      '/parties',
      '/gatherings',
      '/verify',
      '/my-page',
    ];
    for (const path of paths) {
      await page.goto(url + path);
      for (const width of [320, 360]) {
        await page.setViewportSize({ ...PHONE, width });
        const row = (await page.locator('nav.tabs').boundingBox())!;
        const link = (await page.getByRole('link', { name }).boundingBox())!;
        const seen = { path, width, isOneRow: row.height < 56, isInSight: link.x + link.width <= width };
        expect(seen).toEqual({ path, width, isOneRow: true, isInSight: true });
        expect(link.x + link.width).toBeGreaterThan(width - 24);
      }
    }
  });

  test('a phone folds three or more tabs under the name of the current one', async () => {
    const page = await as('Rosa Quispe');
    const tabs = page.getByRole('navigation', { name: 'In this section' });
    expect(await tabs.getByRole('link').allInnerTexts()).toEqual(['For you', 'Dashboard', 'See an earlier moment']);
    await page.goto(`${url}/protocols`);
    expect(await tabs.getByRole('link').allInnerTexts()).toEqual(['See an earlier moment']);
    await tabs.locator('summary', { hasText: 'In force 6 more' }).click();
    expect(await tabs.getByRole('link').count()).toBe(8);
    expect(await barriers(page)).toEqual([]);
  });

  test.each([PHONE, DESK])('at $width px, Before is on the left and After on the right, even alone', async (size) => {
    const page = await as('Rosa Quispe', size);
    const sidesAt = async (path: string) => {
      await page.goto(url + path);
      const row = (await page.locator('.past-steps').boundingBox())!;
      const middle = row.x + row.width / 2;
      const sides: string[] = [];
      for (const link of await page.locator('.past-steps a').all()) {
        const { x, width } = (await link.boundingBox())!;
        const side = x + width <= middle ? 'left' : x >= middle && 'right';
        sides.push(`${side}: ${(await link.innerText()).replace(/\s+/g, ' ')}`);
      }
      return sides;
    };
    expect(await sidesAt('/dashboard?at=2147-03-10T12:00')).toEqual([expect.stringMatching(/^right: After/)]);
    expect(await sidesAt('/defence?at=2147-09-16T23:00')).toEqual([expect.stringMatching(/^left: Before/)]);
    expect(await barriers(page)).toEqual([]);
    expect(await sidesAt('/dashboard?at=2147-09-12T23:00')).toEqual([
      expect.stringMatching(/^left: Before · 12 September Adopted: /),
      'right: After · 13 September Mycelial network barrier',
    ]);
    await page.evaluate('scrollTo(0, 900)');
    expect((await page.locator('.past').boundingBox())!.y).toBe(0);
    expect((await page.locator('.past-steps').boundingBox())!.y).toBeLessThan(0);
  });

  test('the Carnival shows a member the refusals and the barrier', async () => {
    const page = await as('Rosa Quispe');
    await page.getByRole('link', { name: 'Go back to the Carnival' }).click();
    expect(page.url()).toBe(`${url}/defence?asOf=2147-09-16T23:00:00Z`);
    expect(await page.getByRole('main').innerText()).toMatch(/One barrier.*Siphon attempts\s+50\b/s);
  });

  test('any page can be viewed read-only as of another day', async () => {
    const page = await as('Zara Telos', DESK);
    await page.goto(`${url}/proposals?at=2147-09-24T13:00`);
    await page.getByText('As things stood on Sunday 24 September 2147, 13:00').waitFor();
    await page.getByRole('link', { name: 'Keep the blockade until we have checked our stock' }).click();
    await page.getByText('As things stood on').waitFor();
    expect(await page.getByRole('button', { name: 'Cast my vote' }).count()).toBe(0);
    await page.getByRole('link', { name: 'Back to now' }).click();
    await page.getByText(/^Passed · Quorum:/).waitFor();
  });

  /** What looks the same to two readers at one width is checked once. */
  const checked = new Set<string>();

  test.each([
    ['Zara Telos', DESK],
    ['Rosa Quispe', PHONE],
    ['Lucan Vane', DESK],
    ['A visitor', PHONE],
  ] as const)('%s finds no accessibility problems', async (name, viewport) => {
    const page = await (name === 'A visitor' ? browser.page(viewport) : as(name, viewport));
    const found: string[] = [];
    for (const path of [
      '/',
      '/proposals',
      '/proposals/new',
      '/charter',
      '/charter/rules/emergency',
      '/sessions',
      '/sessions/new',
      '/delegations',
      '/sabotage/new',
      '/protocols',
      '/protocols/waste-sovereignty',
      '/record/compare?about=protocol:waste-sovereignty&from=2000-01-01',
      '/record/compare?about=charter',
      '/lots',
      '/stock/changes',
      '/materials',
      '/requests',
      '/defence',
      '/members',
      ...(name === 'Rosa Quispe' ? ['/record', '/cases', '/incidents', '/network', '/gatherings'] : []),
      '/my-page',
      '/sign-in',
      '/receipts',
      '/nowhere',
      '/proposals?asOf=4000',
    ]) {
      const html = (await (await page.goto(url + path))?.text()) ?? '';
      const shape = shapeOf(`${viewport.width} ${path}`, html);
      if (THOROUGH || !checked.has(shape)) found.push(...(await barriers(page)).map((one) => `${path} ${one}`));
      checked.add(shape);
    }
    expect(found).toEqual([]);
  });

  // Last, because it moves the town's clock.
  test('one visitor votes, skips ahead until the protocol is in force, and is refused as the outsider', async () => {
    const page = await as('Rosa Quispe');
    await openProposal(page, 'Copper stays here');
    await page.getByRole('radio', { name: 'Yes' }).check();
    await page.getByRole('button', { name: 'Cast my vote' }).click();
    await page.getByRole('heading', { name: 'Your vote counts' }).waitFor();
    // The vote closes, the time for disputes ends, and so does the guardians' day.
    await page.getByRole('button', { name: 'Skip to the outcome' }).click();
    await page.getByRole('heading', { name: 'Copper stays here In force' }).waitFor();
    await becomeInExample(page, 'Lucan Vane');
    await page.getByRole('link', { name: 'Ask for material' }).click();
    await page.getByLabel('Material').selectOption('copper-scrap');
    await page.getByLabel('How much').fill('40');
    await page.getByLabel('What do you want it for?').fill('For a smelter');
    await page.getByRole('main').getByRole('button').click();
    await page.getByText('Protocol: Copper stays here').waitFor();
  });

  /** Position of the log, as a page tells it. */
  async function entries(page: Page): Promise<number> {
    const other = await page.context().newPage();
    await other.goto(`${url}/protocols`);
    const position = Number(await other.evaluate('document.body.dataset.position'));
    await other.close();
    return position;
  }
});
