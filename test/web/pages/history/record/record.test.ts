// Reading the record: a lot's and a vote's history, filters, steps and comparisons.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { findUnfinishedSentences } from './unfinished.ts';

let town: TownWithYard;
let mara: Browser;
let rana: Browser;
let visitor: Browser;
let sold = '';
let kept = '';
let proposal = '';

const linkTo = (html: string, text: string): string =>
  (new RegExp(`<a [^>]*href="([^"]+)"[^>]*>(?:<span>)?${text}<`).exec(html)?.[1] ?? `no link: ${text}`).replaceAll(
    '&amp;',
    '&',
  );

beforeAll(async () => {
  town = await openTownWithYard({ rules: { delegation: { allowed: true } } });
  const { kim, does, makes } = town;
  const slate = await town.material('Slate');
  [sold, kept] = [await town.lot(slate, 120), await town.lot(slate, 75)];
  const transfer = await makes(kim, `POST /lots/${sold}/offers`, { to: town.meridian, passes: 'custody' });
  await town.passes({ days: 2 });
  await does(town.rana, `POST /lots/${sold}/offers/${transfer}/acceptance`, {});
  await does(town.lee, 'PUT /delegations/all', { to: town.mara.id });
  await does(town.lee, 'DELETE /delegations/all');
  proposal = (await town.decides({ kind: 'resolution' }, ['yes', 'no', 'no'])).page.key;
  [mara, rana] = [await browserOf(town.service, town.mara.id), await browserOf(town.service, town.rana.id)];
  visitor = new Browser(town.service.url);
});
afterAll(() => town.close());

describe('a history', () => {
  test('is linked from a lot’s page, and says who did what', async () => {
    const { text } = await mara.open(linkTo((await mara.open(`/lots/${sold}`)).html, 'Show history'));
    expect(text).toMatch(/Meridian accepted 120 kg of slate .* Entered by Rana\..* offered 120 kg .* took in 120 kg/);
    expect(text).not.toContain('75 kg');
  });

  test('sums up a vote’s ballots, and lists them on request', async () => {
    const { text, html } = await mara.open(linkTo((await mara.open(`/proposals/${proposal}`)).html, 'Show history'));
    expect(text).toMatch(/“As told” was rejected: 1 yes, 2 no.* 3 ballots were cast on “As told”/);
    expect((await mara.open(linkTo(html, '3 ballots'))).text).toMatch(/Iva voted no.* Oren voted no.* Zara voted yes/);
  });

  test('can be stepped through on its subject’s own page', async () => {
    const accepted = await mara.open(linkTo((await mara.open(`/record?about=${sold}`)).html, 'See it as it was'));
    expect(accepted.text).not.toContain('Step forward');
    const offered = await mara.open(linkTo(accepted.html, 'Step back'));
    expect(offered.text).toMatch(/offered 120 kg of slate.* Step back Step forward/);
    expect((await mara.open(linkTo(offered.html, 'Step back'))).text).not.toContain('Step back');
    expect((await mara.open(linkTo(offered.html, 'Step forward'))).text).toBe(accepted.text);
  });

  test('shows what differs between two days, and the entries between them', async () => {
    const { text } = await mara.open(linkTo((await mara.open(`/record?about=${sold}`)).html, 'What changed\\?'));
    expect(text).toMatch(/Before and after .* Held by .* Meridian .*What happened in between .* accepted/);
    expect(text).not.toContain('Amount');
    expect((await mara.open(`/record/compare?about=${proposal}`)).text).toContain('Result – 1 yes, 2 no, 0 abstained');
    expect((await mara.open(`/record/compare?about=${sold}&from=2`)).text).toContain('It began after the earlier date');
    expect((await rana.open(`/record/compare?about=${sold}&from=2147-02-01`)).text).toMatch(
      /you may not see it as it was then.* Meridian accepted/,
    );
    expect((await mara.open('/record/compare')).location).toBe('/record');
  });

  test('ends at the moment being viewed', async () => {
    const { text, html } = await mara.open(`/record?about=${sold}&asOf=2147-03-02`);
    expect(linkTo(html, 'Back to now')).toBe(`/record?about=${sold}`);
    expect(text).toContain('offered');
    expect(text).not.toContain('accepted');
  });
});

describe('the record', () => {
  const linesOf = (html: string): string[] =>
    [...html.matchAll(/<li data-entry.*?<p>(.*?)<\/p>/gs)].map(([, line = '']) => line.replace(/<[^>]+>/g, ''));

  test('has no unfilled placeholder in any sentence, for any reader', async () => {
    for (const reader of [town.mara, town.rana, undefined])
      expect(await findUnfinishedSentences(town.url, reader?.token)).toEqual([]);
  });

  test('shows an action on one line, with its automatic steps and their proofs collapsed', async () => {
    const { html, text } = await mara.open(`/record?about=${proposal}`);
    expect(linesOf(html).join(' ')).toMatch(/was rejected.* ballots were cast.* a vote was called/);
    expect(linesOf(html).join(' ')).not.toMatch(/polls closed|The roll/);
    expect(text).toMatch(/steps The polls closed on “As told” ?\. Download proof/);
  });

  test('comes in short pages, which together hold every entry once', async () => {
    const proofs: string[] = [];
    for (let path = '/record?ballots=each'; path.startsWith('/');) {
      const { html } = await mara.open(path);
      expect(linesOf(html).length).toBeLessThan(30);
      proofs.push(...[...html.matchAll(/\/record\/proofs\/(\d+)/g)].map(([, position = '']) => position));
      path = linkTo(html, 'Earlier entries');
    }
    const { rows } = await town.reads<{ rows: { position: number }[] }>(town.mara, '/record?limit=400');
    expect(rows.length).toBeGreaterThan(40);
    expect(proofs.map(Number).toSorted((a, b) => b - a)).toEqual(rows.map(({ position }) => position));
  });
});

describe('filters', () => {
  test('accept a place, for those who may see it', async () => {
    const place = await town.makes(town.kim, 'POST /places', { name: 'Quayside shed', party: town.community });
    expect((await mara.open('/record?thing=quayside')).location).toBe(`/record?about=${place}`);
    expect((await mara.open(`/record?about=${place}`)).text).toMatch(/History of Quayside shed .* added the place/);
    expect((await rana.open('/record?thing=quayside')).text).toContain('Nothing that you can see');
    expect((await rana.open(`/record?about=${place}`)).text).not.toContain('Quayside');
  });

  test('accept names, and ask when a name matches several things', async () => {
    expect((await mara.open('/record?thing=told&person=oren&from=')).location).toBe(
      `/record?about=${proposal}&by=${town.oren.id}`,
    );
    const { text, html } = await mara.open('/record?thing=slate');
    expect(text).toContain('Which “slate” do you mean?');
    expect((await mara.open(linkTo(html, 'Slate \\(material\\)'))).text).toMatch(/took in 75 kg.* took in 120 kg/);
    expect((await mara.open('/record?person=Nobody')).text).toContain('Nothing that you can see matches “Nobody”');
  });

  test('accept dates', async () => {
    const { text } = await mara.open(`/record?about=${sold}&from=2147-03-02&to=2147-03-04`);
    expect(text).toContain('accepted');
    expect(text).not.toContain('offered');
  });

  test.each([
    ['from=2147-02-31', 'not a date'],
    ['from=2147-03-05&to=2147-03-01', 'The first day is after the last day'],
    ['about=%00&before=-1', 'mistyped'],
  ])('explain what is wrong with %s', async (query, fault) => {
    expect(await mara.open(`/record?${query}`)).toMatchObject({ status: 400, text: expect.stringContaining(fault) });
  });
});

describe('each reader sees only their part', () => {
  test('a visitor sees the result, but no ballots, names or lots', async () => {
    const { text } = await visitor.open('/record');
    expect(text).toContain('was rejected');
    expect(text).not.toMatch(/ballots|Zara|Oren|slate \(lot/);
    expect((await visitor.open('/record?person=Zara')).text).toContain('Nothing that you can see');
  });

  test('a buyer sees their handover, and nothing of other lots', async () => {
    const { text } = await rana.open(`/record?about=${sold}`);
    expect(text).toContain('Meridian accepted');
    expect(text).not.toContain('took in');
    expect((await rana.open(`/record?about=${kept}`)).text).toContain('There are no entries that you can see.');
    expect((await rana.open(`/record/compare?about=${kept}`)).text).not.toMatch(/\b75\b/);
  });

  test('a private delegation is shown to its owner alone', async () => {
    const path = `/record?by=${town.lee.id}`;
    expect((await (await browserOf(town.service, town.lee.id)).open(path)).text).toContain('delegated their vote');
    expect((await mara.open(path)).text).not.toMatch(/delegat/i);
  });

  test('an officer’s look at confidential entries is recorded', async () => {
    const { log } = town.service.service.stores;
    await town.reads(town.zara, '/record?limit=400');
    expect(log.readAll(log.head().position - 1, 1)).toMatchObject([{ data: { reader: town.zara.id, matter: 'log' } }]);
  });

  test('that note of their own look is no news to the officer', async () => {
    const { log } = town.service.service.stores;
    const { html } = await (await browserOf(town.service, town.oren.id)).open(`/record?by=${town.lee.id}`);
    const { position } = log.head();
    expect(log.readAll(position - 1, 1)).toMatchObject([{ data: { reader: town.oren.id, matter: 'log' } }]);
    expect(html).toContain(`data-position="${position}"`);
  });
});

test('API clients page through the same entries', async () => {
  type Listed = { readonly rows: readonly { readonly type: string }[]; readonly next?: string };
  const first = await town.reads<Listed>(town.mara, `/record?about=${sold}&limit=2`);
  const rest = await town.reads<Listed>(town.mara, `/record?about=${sold}&limit=2&cursor=${first.next}`);
  expect([...first.rows, ...rest.rows].map(({ type }) => type)).toEqual([
    'custody.offer-accepted.v1',
    'custody.custody-offered.v1',
    'custody.lot-registered.v1',
  ]);
  expect(rest.next).toBeUndefined();
  expect((await town.tries(town.mara, 'GET /record?cursor=x')).body['name']).toBe('InvalidCursor');
});
