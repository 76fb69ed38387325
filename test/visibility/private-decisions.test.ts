// A community that keeps its decisions to members. Every text of a decision carries a mark, and outsiders search for it
// on every route and on every page that they can reach.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { routesOf, type ApiDescription } from '../support/openapi.ts';
import type { Somebody } from '../support/person.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { call, positionOf } from '../support/requests.ts';
import { bearer, follow } from '../support/sse.ts';
import { addSentinel, readUpTo } from '../support/published.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { foundTown } from '../support/town-builders.ts';
import { addCast, CAST_RULES, FOUNDER_NAMES, type TownWithCast } from '../support/town-with-cast.ts';

const MARK = 'Quibblewort';
const marked = (text: string): string => `${text} ${MARK}`;
const setting = (privateDecisions: boolean) => ({ kind: 'change-rules', rules: { privateDecisions } });

let town: TownWithCast;
/** By the name of the path parameter. */
let ids: Record<string, string[]>;
let resolution: string;
let quoted: string;
let aboutMeridian: string;
let afterExpulsion: string;
let expelled: Somebody;
/** A position at which decisions were still public. */
let whilePublic: number;

const head = (): number => town.service.service.stores.log.head().position;
const outsider = (name: string): Pick<Somebody, 'token'> => (name === 'a visitor' ? town.anybody : town.who(name));

async function enacts(title: string, measure?: object): Promise<string> {
  const proposal = await town.frozen(title, measure);
  await town.votes(proposal);
  await town.passes({ days: 2 });
  expect(await town.reads(town.mira, `/proposals/${proposal}`)).toMatchObject({ state: 'enacted' });
  return proposal;
}

async function textAt(who: Pick<Somebody, 'token'>, path: string, accept = '*/*'): Promise<string> {
  const response = await fetch(town.url + path, { headers: { ...bearer(who), accept } });
  expect({ path, isOurFault: response.status >= 500 }).toEqual({ path, isOurFault: false });
  return response.text();
}

beforeAll(async () => {
  town = await addCast(await foundTown(await SimulatedService.open(), CAST_RULES, FOUNDER_NAMES));
  const { zara, mira, oren, chio, makes, does } = town;
  expelled = await town.member('Leander Gone');
  quoted = await enacts('A result worth a story');
  await enacts('Copper stays', { kind: 'adopt-protocol', protocol: 'copper', clauses: [] });
  resolution = await enacts(marked('We pay Mira'));
  await enacts(marked('Rally'), { kind: 'mandate-rally', purpose: MARK, place: MARK, until: town.in({ days: 60 }) });
  const discussed = await town.admitted(marked('Discussed'));
  const comment = await makes(oren, `POST /proposals/${discussed}/comments`, { text: marked('I doubt it.') });
  const text = { title: marked('Amended'), prose: MARK, measure: { kind: 'resolution' }, against: 1 };
  const amendment = await makes(oren, `POST /proposals/${discussed}/amendments`, text);
  const items = [{ words: marked('Soup') }];
  const meeting = { title: marked('Meeting'), place: MARK, items, proposals: [discussed] };
  const convene = (days: number) =>
    makes(zara, 'POST /sessions', { ...meeting, beginsAt: town.in({ days }), endsAt: town.in({ days, hours: 2 }) });
  const held = await convene(1);
  const ahead = await convene(40);
  await town.passes({ days: 1 });
  await does(zara, `POST /sessions/${held}/opening`);
  await does(zara, `POST /sessions/${held}/notes`, { item: 1, note: marked('Oren brings it.') });
  whilePublic = head();

  await enacts(marked('Go private'), setting(true));
  await enacts(marked('Expel'), { kind: 'expel-member', person: expelled.id });
  aboutMeridian = await enacts('Meridian as an ally', { kind: 'ally-party', party: town.meridian });
  afterExpulsion = await town.frozen(marked('Open vote'));
  const story = await makes(chio, 'POST /stories', {
    title: 'Our year',
    text: 'We voted: [1]',
    quote: { kind: 'vote', subject: quoted, position: head() },
  });
  await does(chio, `POST /stories/${story}/publication`, { byline: 'Chio' });
  const year = town.in({}).slice(0, 4);
  const period = { from: `${year}-01-01`, to: `${year}-12-31` };
  const documentary = await makes(chio, 'POST /documentaries', { title: 'The year', stories: [story], ...period });
  await town.readsAll(mira, '/proposals', '/record');
  ids = {
    proposal: [resolution, discussed, afterExpulsion],
    session: [held, ahead],
    comment: [comment],
    amendment: [amendment],
    revision: ['1'],
    protocol: ['copper'],
    story: [story],
    documentary: [documentary],
    position: Array.from({ length: head() }, (_, i) => String(i + 1)),
  };
});
afterAll(() => town?.close());

/** Every documented read whose path we can fill in, and the downloads that only pages offer. */
async function readablePaths(): Promise<string[]> {
  const document = (await call(town.url, 'GET', '/openapi.json')).body as unknown as ApiDescription;
  const fillIn = (path: string): string[] => {
    const [hole, name = ''] = /\{(\w+)\}/.exec(path) ?? [];
    return hole ? (ids[name] ?? []).flatMap((id) => fillIn(path.replace(hole, id))) : [path];
  };
  const documented = routesOf(document).flatMap(({ method, path }) =>
    method === 'get' && path !== '/feed' ? path : [],
  );
  const downloads = ['/case-files/vote/{proposal}', '/proposals.csv', '/sessions.csv', '/resolutions.csv'];
  const searches = [`/proposals?search=${MARK}&limit=1`, '/record?about={proposal}', '/record?about={session}'];
  return [...documented, ...downloads, ...searches, '/events?limit=10000'].flatMap(fillIn);
}

async function pathsWithMark(who: Pick<Somebody, 'token'>): Promise<string[]> {
  const present = await readablePaths();
  const past = present.filter((path) => !/\?|proofs/.test(path)).map((path) => `${path}?asOf=${whilePublic}`);
  const found: string[] = [];
  for (const path of [...present, ...past]) if ((await textAt(who, path)).includes(MARK)) found.push(path);
  return found;
}

/** Follows links from the front page, and returns the pages that show the mark. It opens a few pages of each kind. */
async function pagesWithMark(browser: Browser): Promise<string[]> {
  const queue = new Set(['/', '/?wall', `/?asOf=${whilePublic}`, '/proposals?all=1', '/protocols/copper/share']);
  const opened = new Map<string, number>();
  const found: string[] = [];
  for (const path of queue) {
    const kind = path.replaceAll(/[0-9a-f-]{36}|\d+/g, '*');
    opened.set(kind, (opened.get(kind) ?? 0) + 1);
    if (opened.get(kind)! > 2) continue;
    const { html, status } = await browser.open(path);
    if (html.includes(MARK) || status >= 500) found.push(path);
    for (const [, link = ''] of html.matchAll(/<a [^>]*href="(\/[^"#]*)/g))
      if (!/^\/(docs|sign-in)/.test(link)) queue.add(link.replaceAll('&amp;', '&'));
  }
  expect(opened.size).toBeGreaterThan(25);
  return found;
}

describe('while decisions are kept to members', () => {
  test.each(['a visitor', 'merle'])('%s finds none of their text on any route, now or in the past', async (name) => {
    expect(await pathsWithMark(outsider(name))).toEqual([]);
  });

  test('a member finds it on the same routes', async () => {
    const paths = ['/calendar', '/deadlines', '/rallies', '/resolutions', '/events?limit=10000'];
    expect(await readablePaths()).toEqual(expect.arrayContaining(paths));
    for (const path of paths) expect(await textAt(town.mira, path)).toContain(MARK);
  });

  test('no page shows it to a visitor or to an outside party', async () => {
    expect(await pagesWithMark(new Browser(town.url))).toEqual([]);
    expect(await pagesWithMark(await browserOf(town.service, town.merle.id))).toEqual([]);
  });

  test('a refused form does not show the page behind it', async () => {
    const browser = await browserOf(town.service, town.merle.id);
    const { status, html } = await browser.send(`/sessions/${ids['session']![1]}/presence`);
    expect({ status, hasMark: html.includes(MARK) }).toEqual({ status: 403, hasMark: false });
  });

  test('a member who is signed out is asked to sign in, and programs are told why', async () => {
    expect((await new Browser(town.url).open(`/proposals/${resolution}`)).location).toContain('/sign-in?to=');
    expect((await (await browserOf(town.service, town.merle.id)).open('/views')).status).toBe(403);
    expect((await new Browser(town.url).open('/proposals')).text).toContain(
      'Only members can read this community’s proposals',
    );
    await town.refuses('DecisionsArePrivate', town.anybody, `GET /proposals/${resolution}`);
  });

  test('an outside party is not offered the list of proposals, but an expelled member is', async () => {
    const homeOf = async ({ id }: Somebody) => (await (await browserOf(town.service, id)).open('/protocols')).html;
    expect(await homeOf(town.merle)).not.toContain('href="/proposals"');
    expect(await homeOf(expelled)).toContain('href="/proposals"');
  });

  test('the charter, a protocol in force and a quoted result stay public, but not the vote on the protocol', async () => {
    expect(await town.reads(town.anybody, '/community')).toMatchObject({ rules: { privateDecisions: true } });
    expect(await town.reads(town.anybody, '/protocols/copper/file')).toMatchObject({
      title: 'Copper stays',
      record: { vote: null },
    });
    expect(await textAt(town.anybody, `/stories/${ids['story']![0]}`)).toContain('A result worth a story');
  });

  test('an expelled member still reads the votes whose roll they were on, but no later one', async () => {
    const { rows } = await town.reads<{ rows: { key: string }[] }>(expelled, '/proposals');
    expect(rows.map(({ key }) => key)).toContain(resolution);
    expect(rows.map(({ key }) => key)).not.toContain(afterExpulsion);
    for (const path of [`/proposals/${resolution}`, `/case-files/vote/${resolution}`, `/record?about=${resolution}`])
      expect(await textAt(expelled, path, 'text/html')).toContain('We pay Mira');
    await town.refuses('DecisionsArePrivate', expelled, `GET /proposals/${afterExpulsion}`);
  });

  test('a party reads the proposal about itself, and another party does not', async () => {
    expect(await town.reads(town.merle, '/proposals')).toMatchObject({ rows: [{ key: aboutMeridian }] });
    expect(await town.reads(town.merle, `/proposals/${aboutMeridian}`)).toMatchObject({ state: 'enacted' });
    await town.refuses('DecisionsArePrivate', town.aurel, `GET /proposals/${aboutMeridian}`);
  });

  test('a suspended member can check in to a session, which gives them a vote, until the suspension is final', async () => {
    const { zara, oren, makes, does } = town;
    const suspended = await town.member('Tibor Cress');
    const path = `/members/${suspended.id}/suspension`;
    const charge = { ground: 'threat-or-violence', reasons: 'Threw a lantern.' };
    await does(oren, `POST ${path}/confirmation`, { motion: positionOf(await does(zara, `POST ${path}`, charge)) });
    const session = await makes(zara, 'POST /sessions', {
      title: 'Tonight',
      place: 'Hall',
      items: [{ words: 'Soup' }],
    });
    expect(await textAt(suspended, `/sessions/${session}/agenda`, 'text/html')).toContain('I am here');
    await does(suspended, `PUT /sessions/${session}/presence`, {});

    await town.passes({ days: 8 });
    await town.refuses('DecisionsArePrivate', suspended, `GET /sessions/${session}`);
  });
});

test('a vote to go public says that it publishes the past, and does; an open feed follows the charter', async () => {
  const feed = await follow(`${town.url}/feed?after=${head()}`, {});
  try {
    const proposal = await town.frozen('Go public', setting(false));
    const { text } = await (await browserOf(town.service, town.mira.id)).open(`/proposals/${proposal}`);
    expect(text).toMatch(/That includes the earlier ones.*Your vote/);
    await town.does(town.oren, `POST /proposals/${proposal}/comments`, { text: 'Said in private.' });
    const whilePrivate = await readUpTo(feed, await addSentinel(town));
    expect(whilePrivate.filter(({ type }) => type.startsWith('governance.proposal'))).toEqual([]);

    await town.votes(proposal);
    await town.passes({ days: 2 });
    expect(await town.reads(town.anybody, `/proposals/${resolution}`)).toMatchObject({ title: marked('We pay Mira') });
    expect(await textAt(town.anybody, `/proposals/${proposal}/comments`)).toContain('Said in private.');
    await town.admitted('In the open');
    const later = await readUpTo(feed, await addSentinel(town));
    expect(later.map(({ type }) => type)).toContain('governance.proposal-admitted.v1');
  } finally {
    feed.close();
    await enacts('Go private again', setting(true));
  }
});
