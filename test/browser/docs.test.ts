// The API reference, as a person sees it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { declaredRejections } from '#kernel';
import { API_GROUPS } from '#reference';
import { barriers, DESK, inBrowser, PHONE } from '../support/browser.ts';
import { routesOf, type ApiDescription } from '../support/openapi.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';

/** Every property name in a JSON document's schemas, at any depth. */
function propertiesIn(json: string): string[] {
  const names = new Set<string>();
  JSON.parse(json, (key, value: object) => {
    if (key === 'properties') for (const name of Object.keys(value)) names.add(name);
    return value;
  });
  return [...names];
}

const allIn = (html: string, pattern: RegExp): string[] => [...html.matchAll(pattern)].map(([, found = '']) => found);
const textOf = (html: string): string =>
  html
    .replace(/<[^>]*>/g, '')
    .replaceAll('&quot;', '"')
    .replaceAll('&lt;', '<')
    .replaceAll('&amp;', '&');

const PAGES = ['', ...API_GROUPS.map(({ page }) => `/${page}`), '/shared', '/types', '/events', '/refusals'];

inBrowser('the API reference', (browser) => {
  let service: ServiceHere;
  let json: string;
  let pages: Map<string, string>;
  const read = async (path: string) => (await fetch(service.url + path)).text();
  const search = async (words: string) =>
    allIn(await read(`/docs/search?q=${encodeURIComponent(words)}`), /<li><a href="([^"]+)"/g);

  beforeAll(async () => {
    service = await startTestService();
    json = await read('/openapi.json');
    pages = new Map(
      await Promise.all(PAGES.map(async (page) => [`/docs${page}`, await read(`/docs${page}`)] as const)),
    );
  });
  afterAll(() => service.close());

  test('lists every route once, and every property and refusal', () => {
    const document: ApiDescription = JSON.parse(json);
    const groups = API_GROUPS.map(({ page }) => pages.get(`/docs/${page}`)).join('');
    expect(
      allIn(groups, /<code class="api-address">(.*?)<\/code>/g)
        .map(textOf)
        .toSorted(),
    ).toEqual(
      routesOf(document)
        .map(({ method, path }) => `${method.toUpperCase()} ${path}`)
        .toSorted(),
    );
    const terms = new Set(allIn([...pages.values()].join(''), /<dt><code>(.*?)<\/code>/g));
    expect(propertiesIn(json).filter((name) => !terms.has(name))).toEqual([]);
    const refusals = textOf(pages.get('/docs/refusals') ?? '');
    const texts = [...declaredRejections()].flatMap(([name, [, title, rule]]) => [
      name,
      title,
      rule.replaceAll('`', ''),
    ]);
    expect(texts.filter((text) => !refusals.includes(text))).toEqual([]);
  });

  test('has no link to a page or an entry that it lacks', () => {
    const ids = new Map([...pages].map(([path, html]) => [path, new Set(['', ...allIn(html, / id="([^"]+)"/g)])]));
    const broken = [...pages].flatMap(([here, html]) =>
      allIn(html, / href="((?:\/docs|#)[^"]*)"/g).filter((href) => {
        const [path, id = ''] = href.split('#');
        return !href.startsWith('/docs/search') && !ids.get(path || here)?.has(id);
      }),
    );
    expect([...new Set(broken)]).toEqual([]);
  });

  test('says when a list can be null', () => {
    expect(textOf(pages.get('/docs/lots') ?? '')).toContain('madeOf list of string, or null');
  });

  test('describes an upload’s dry run apart from a command’s', () => {
    expect([...pages.values()].join('')).toContain('to check the file without recording anything');
  });

  test('loads nothing from other sites', async () => {
    const { headers } = await fetch(`${service.url}/docs`);
    expect(headers.get('content-security-policy')).toContain("default-src 'self'");
    expect([...pages.values()].flatMap((html) => allIn(html, / (?:src|href)="((?:\w+:|\/\/)[^"]*)"/g))).toEqual([]);
  });

  test.each([
    ['cast ballot', '/docs/voting#BallotController.cast'],
    ['POST /requests', '/docs/handovers#RequestController.ask'],
    ['siphon', '/docs/siphon-attempts'],
    ['not on roll', '/docs/refusals#NotOnRoll'],
    ['SiphonAttempted', '/docs/events#defence.siphon-attempted.v1'],
    ['AcknowledgedEvent', '/docs/types#AcknowledgedEvent'],
    ['cast a vote', '/docs/voting#BallotController.cast'],
    ['lend a tool', '/docs/handovers#LotController.offer'],
    ['sell', '/docs/sales#TradeController.sell'],
    ['why refused', '/docs/siphon-attempts#RefusalController.why'],
    ['projection', '/docs#rebuild'],
    ['replay', '/docs#replay'],
    ['rebuild views', '/docs/service#ViewsController.rebuild'],
    ['download a case file', '/docs/record#CaseFileController.download'],
    ['pagination', '/docs/shared#pagination'],
    ['csv', '/docs/shared#spreadsheets'],
    ['asOf', '/docs/shared#asOf'],
    ['inTrustFor', '/docs/lots#LotController.list'],
  ])('a search for "%s" leads first to %s', async (words, href) => {
    expect((await search(words))[0]).toBe(href);
  });

  test('keeps what was typed as text, and says when nothing matches', async () => {
    const html = await read('/docs/search?q=%22%3E%3Cimg+src%3Dzzz%3E&q=%00');
    expect(html).toContain('Nothing matches');
    expect(html).not.toContain('<img');
  });

  test('answers an unknown page with 404, and offers what matches its name', async () => {
    const answer = await fetch(`${service.url}/docs/ballots`);
    expect(answer.status).toBe(404);
    expect(await answer.text()).toContain('href="/docs/voting#BallotController.cast"');
  });

  test('forwards links to the entries of a single page', async () => {
    const page = await browser.page(DESK);
    for (const [fragment, address, shown] of [
      ['NotOnRoll', 'refusals#NotOnRoll', '#NotOnRoll'],
      ['events', 'events', 'h1'],
      ['/requests', 'handovers#RequestController.ask', '[id="RequestController.ask"]'],
      ['type-CastBallot', 'voting#BallotController.cast', '[id="BallotController.cast"]'],
      ['/lots/LotController.one', 'lots#LotController.one', '[id="LotController.one"]'],
      ['custody.lot-registered.v1', 'events#custody.lot-registered.v1', '[id="custody.lot-registered.v1"] dl'],
    ] as const) {
      await page.goto(`${service.url}/docs#${fragment}`, { waitUntil: 'commit' });
      await page.waitForURL(`${service.url}/docs/${address}`);
      await page.locator(shown).first().waitFor();
    }
  });

  test('leads from a search to a route and on to a type, on a phone without scripts', async () => {
    const page = await browser.page(PHONE, { scripts: false });
    await page.goto(`${service.url}/docs`);
    await page.getByRole('searchbox').fill('cast ballot');
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('main').getByRole('link').first().click();
    await page.getByRole('link', { name: 'AcknowledgedEvent', exact: true }).click();
    await page.locator('#AcknowledgedEvent').waitFor();
    expect(await page.title()).toBe('Types — Biolithic API');
  });

  test('shows an open route on a phone without barriers', async () => {
    const page = await browser.page(PHONE);
    await page.goto(`${service.url}/docs/feed#EventsController.follow`);
    await page.getByRole('heading', { name: 'Response 200' }).waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width);
    expect(await barriers(page)).toEqual([]);
  });
});
