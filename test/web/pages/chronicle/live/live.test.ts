// Live pages over HTTP: a steward writes, and visitors read with a delay.
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Duration } from '#kernel';
import { LiveReports } from '#chronicle/live/live.service.ts';
import { addPicture, EVERYTHING_PUBLIC } from '../../../../chronicle/media/pictures.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { Somebody } from '../../../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

const NOBODY = { id: '', token: undefined };
let town: TownWithYard;
let zara: Browser, mara: Browser;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { publicity: EVERYTHING_PUBLIC }, argv: ['--rate-limit', '20'] });
  [zara, mara] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.mara.id)];
});
afterAll(() => town.close());

const passes = (time: Duration) => town.passes(time);
const photo = (description: string) => addPicture(town.service.url, town.zara, description);

/** A query keeps a visitor from getting the shared copy, which may be a second old. */
const visit = async (path: string, query = '') =>
  new Browser(town.service.url).open(`${path}?waitFor=${await passes({})}${query}`);

async function fair(): Promise<string> {
  await passes({ minutes: 1 });
  const startsAt = town.in({});
  const endsAt = town.in({ days: 1 });
  return town.makes(town.mara, 'POST /gatherings', { title: 'Repair fair', where: 'The hall', startsAt, endsAt });
}

async function opened(delayMinutes: number, sentence = 'The doors are open.') {
  const page = await fair();
  await town.does(town.zara, 'POST /live', { occasion: 'gathering', page, sentence, delayMinutes });
  const path = `/live/${page}`;
  return { page, path, post: (line: object) => town.makes(town.zara, `POST ${path}/lines`, line) };
}

/** Everything that somebody can read about a page, now and as of a position. */
async function allSeenBy(who: Somebody, page: string, asOf?: number): Promise<string> {
  const position = await passes({});
  const paths = ['/', '/live', `/live/${page}`, `/gatherings/${page}`, '/record'];
  const urls = paths.flatMap((path) => [`${path}?waitFor=${position}`, `${path}?asOf=${asOf ?? position}`]);
  const headers = who.token === undefined ? {} : { authorization: `Bearer ${who.token}` };
  const read = async (url: string, accept: string) =>
    (await fetch(town.service.url + url, { headers: { ...headers, accept } })).text();
  const answers = [
    ...urls.flatMap((url) => [read(url, 'text/html'), read(url, 'application/json')]),
    read(`/events?after=${Math.max(0, position - 50)}`, 'application/json'),
  ];
  return (await Promise.all(answers)).join('\n');
}

const statusOf = async (medium: string) => {
  await passes({});
  const response = await fetch(`${town.service.url}/media/${medium}/file`);
  await response.arrayBuffer();
  return response.status;
};

describe('a live page', () => {
  test('is opened from a gathering’s page, written from its desk, and ended', async () => {
    const page = await fair();
    const path = `/live/${page}`;
    const opening = `/live/new/gathering/${page}`;
    expect((await zara.open(`/gatherings/${page}`)).html).toContain(opening);
    expect((await mara.open(`/gatherings/${page}`)).html).not.toContain(opening);
    expect((await mara.open(opening)).text).toContain('Only chroniclers can do this');
    const done = await zara.send(opening, { sentence: 'Kettles <b>first</b>.', delayMinutes: '0' });
    expect(done.location).toBe(`${path}/write`);

    expect((await zara.send(`${path}/lines`, { text: ' ' })).text).toContain('The post is empty');
    const tooLong = await zara.send(`${path}/lines`, { text: 'word '.repeat(300) });
    expect([tooLong.status, tooLong.text]).toEqual([400, expect.stringContaining('word word word')]);
    await zara.send(`${path}/lines`, { text: 'Soup is <i>ready</i>.' });
    expect((await visit(path)).text).toMatch(/Kettles <b>first<\/b>\. Live now .* Soup is <i>ready<\/i>\./);
    for (const from of ['/', '/live', `/gatherings/${page}`]) expect((await visit(from)).html).toContain(`"${path}"`);

    await zara.send(`${path}/end`);
    expect((await visit(path)).text).toContain('This live page has ended.');
    expect((await zara.send(`${path}/lines`, { text: 'One more thing.' })).text).toMatch(/has ended.*One more thing\./);
    await zara.send(opening, { sentence: 'There is more.', delayMinutes: '0' });
    expect((await visit(path)).text).toMatch(/There is more\. Live now .* Soup is/);
  });

  test('is written only by those who may write for the public', async () => {
    const { path, post } = await opened(0);
    const line = await post({ text: 'Hello.' });
    const tries = [
      await town.tries(town.mara, `POST ${path}/lines`, { text: 'Me too.' }),
      await town.tries(town.mara, `DELETE ${path}/lines/${line}`),
      await town.tries(town.mara, `PUT ${path}`, { sentence: 'Mine.', delayMinutes: 0 }),
      await town.tries(town.mara, `POST ${path}/end`),
      await mara.open(`${path}/write`),
    ];
    expect(tries.map(({ status }) => status)).toEqual([403, 403, 403, 403, 403]);
  });

  test('holds back its sentence, lines and photos from visitors and members, also in the past and the record', async () => {
    const { page, path, post } = await opened(10, 'Marzipan is coming.');
    const medium = await photo('A tray of nougat');
    await passes({ minutes: 2 });
    await post({ text: 'Liquorice for all.', medium });
    const early = await passes({ minutes: 7 });
    for (const who of [NOBODY, town.mara]) expect(await allSeenBy(who, page)).not.toMatch(/Marzipan|Liquorice|nougat/);
    expect((await zara.open(`${path}/write`)).text).toMatch(/Liquorice for all\..*Public at/);
    expect(await allSeenBy(town.zara, page)).toContain('Liquorice');

    await passes({ minutes: 2 });
    expect((await visit(path)).text).toContain('Marzipan is coming. Live now This page is delayed by 10 minutes.');
    expect(await allSeenBy(NOBODY, page)).not.toMatch(/Liquorice|nougat/);
    expect(await statusOf(medium)).toBe(404);

    await passes({ minutes: 1 });
    expect((await visit(path)).html).toMatch(/Liquorice for all\..*alt="A tray of nougat"/);
    expect(await statusOf(medium)).toBe(200);
    expect((await visit(path, `&asOf=${early}`)).text).toContain('This page is about to start.');
  });

  test('moves waiting lines and their photos when its delay changes', async () => {
    const { path, post } = await opened(5);
    const medium = await photo('The side door');
    await post({ medium });
    await town.does(town.zara, `PUT ${path}`, { sentence: 'Wait.', delayMinutes: 30 });
    await passes({ minutes: 10 });
    expect([await statusOf(medium), (await visit(path)).html.includes(medium)]).toEqual([404, false]);
    await town.does(town.zara, `PUT ${path}`, { sentence: 'All clear.', delayMinutes: 0 });
    expect([await statusOf(medium), (await visit(path)).html.includes(medium)]).toEqual([200, true]);
  });

  test('loses a line that is taken down, with its photo, from past moments too', async () => {
    const { page, path, post } = await opened(0);
    const medium = await photo('The cellar');
    const line = await post({ text: 'The copper is in the cellar.', medium });
    const whenUp = await passes({});
    expect((await visit(path)).text).toContain('cellar');
    await zara.send(`${path}/lines/${line}/removal`);
    expect(await allSeenBy(NOBODY, page, whenUp)).not.toContain('cellar');
    expect(await statusOf(medium)).toBe(404);
  });

  test('counts from the start of its gathering until the page ends, with the same delay', async () => {
    const glass = await town.material();
    await town.lot(glass, 500);
    const { path } = await opened(10);
    await passes({ minutes: 10 });
    await town.lot(glass, '412.5');
    const takenIn = async () => (await town.reads<{ figures: { takenIn: object } }>(NOBODY, path)).figures.takenIn;
    expect(await takenIn()).toEqual(kg(0));
    await town.does(town.zara, `POST ${path}/end`);
    await town.lot(glass, 7);
    await passes({ minutes: 10 });
    expect(await takenIn()).toEqual(kg('412.5'));
    expect((await visit(path)).text).toContain('413 kg taken in');
  });

  test('leaves out an outsider’s load and a late entry for an earlier day, as the dashboard does', async () => {
    const glass = await town.material();
    const dealer = await town.party('external', 'Bottle dealer');
    const { path } = await opened(0);
    await town.lot(glass, 30);
    await town.lot(glass, 200, { owner: dealer });
    const ours = { owner: town.community, custodian: town.community, place: town.place, provenance: 'Bins' };
    await town.does(town.kim, 'POST /intakes', {
      ...ours,
      material: glass,
      quantity: kg(900),
      occurredAt: town.in({ days: -2 }),
    });
    expect(await town.reads(NOBODY, path)).toMatchObject({ figures: { takenIn: kg(30) } });
  });

  test('counts a denied offer apart from siphon attempts', async () => {
    const silk = await town.material();
    const lot = await town.lot(silk, 5);
    await town.enacts('silk-stays', [{ kind: 'untouchable', id: 'silk', materials: [silk], parties: 'all-external' }]);
    const { path } = await opened(0);
    await town.tries(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
    expect((await visit(path)).text).toContain('1 offer blocked');
    expect(await town.reads(NOBODY, path)).toMatchObject({ figures: { refusals: 0, deniedOffers: 1 } });
  });

  test('of an incident says nothing of its place', async () => {
    const page = await town.makes(town.mara, 'POST /incidents', { site: town.place, kind: 'break-in' });
    expect((await zara.open(`/incidents/${page}`)).html).toContain(`/live/new/incident/${page}`);
    await zara.send(`/live/new/incident/${page}`, { sentence: 'Nobody is hurt.', delayMinutes: '0' });
    const seen = await allSeenBy(NOBODY, page);
    expect(seen).toContain('Nobody is hurt.');
    expect(seen).not.toMatch(new RegExp(`East yard|${town.place}|break-in|Broken into`));
  });
});

// It comes last, because it uses up the visitors' rate limit.
describe('a crowd behind one address', () => {
  test('is led to the shared copy from links with a social network’s tracking parameters', async () => {
    const { path } = await opened(0);
    const leadsTo = async (query: string) => {
      const response = await fetch(town.service.url + path + query, {
        headers: { accept: 'text/html' },
        redirect: 'manual',
      });
      await response.arrayBuffer();
      return response.headers.get('location');
    };
    for (const query of ['?fbclid=IwAR2', '?utm_source=news&utm_medium=mail']) expect(await leadsTo(query)).toBe(path);
    expect(await leadsTo(`?utm_source=news&asOf=${await passes({})}`)).toBeNull();
  });

  test('is sent the lines again only when the page has changed', async () => {
    const { path, post } = await opened(0);
    await passes({});
    const polls = async (known = '') => {
      const response = await fetch(town.service.url + path, { headers: { 'if-none-match': known } });
      return { status: response.status, tag: response.headers.get('etag') ?? '', body: await response.text() };
    };
    const copyExpires = () => setTimeout(1_100);
    const { tag } = await polls();
    await town.material();
    await copyExpires();
    const unchanged = { status: 304, tag, body: '' };
    expect([await polls(tag), await polls(tag)]).toEqual([unchanged, unchanged]);
    expect((await polls()).body).toContain('The doors are open.');
    await post({ text: 'Soup is ready.' });
    await passes({});
    await copyExpires();
    expect((await polls(tag)).body).toContain('Soup is ready.');
  });

  test('shares one copy in each language, and gets it when that address is refused everything else', async () => {
    const { path, post } = await opened(0);
    await post({ text: 'Soup is ready.' });
    const opens = (to: string, language = 'en') =>
      new Browser(town.service.url, { 'accept-language': language }).open(to);
    const refused = async () => (await town.tries(NOBODY, 'GET /gatherings')).status === 429;
    while (!(await Promise.all(Array.from({ length: 100 }, refused))).includes(true));

    const reports = town.service.service.edge.app.get(LiveReports);
    const report = reports.buildReport.bind(reports);
    let made = 0;
    reports.buildReport = (...asked) => {
      made += 1;
      return report(...asked);
    };
    const began = performance.now();
    const pages = await Promise.all(Array.from({ length: 100 }, (_, n) => opens(path, `x-${n},de;q=0.5`)));
    expect(made).toBeLessThanOrEqual(1 + (performance.now() - began) / 1000);
    expect(pages.filter(({ text }) => !/Jetzt live .* Soup is ready\./.test(text))).toEqual([]);
    expect((await opens(path)).text).toContain('Live now');
    expect((await opens(path, 'pt-PT')).text).toContain('em direto');
    expect((await opens(path, 'pt-BR,pt;q=0.9')).text).toContain('ao vivo');
    // A member's page is their own.
    expect((await zara.open(path)).text).toContain('Write on the live page');
    expect((await opens(path)).text).not.toContain('Write on the live page');
  });
});
