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
import { foundTown, openTown } from '../support/town-builders.ts';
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
let earlyReport: string;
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
  const year = town.in({}).slice(0, 4);
  const period = { from: `${year}-01-01`, to: `${year}-12-31` };
  earlyReport = await makes(chio, 'POST /documentaries', { title: 'So far', ...period });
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
  const agreement = await makes(zara, `POST /sessions/${held}/agreements`, { text: marked('Bowls'), who: oren.id });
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
  const documentary = await makes(chio, 'POST /documentaries', { title: 'The year', stories: [story], ...period });
  await town.readsAll(mira, '/proposals', '/record');
  ids = {
    proposal: [resolution, discussed, afterExpulsion],
    session: [held, ahead],
    agreement: [agreement],
    comment: [comment],
    amendment: [amendment],
    revision: ['1'],
    protocol: ['copper'],
    story: [story],
    documentary: [earlyReport, documentary],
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
  const searches = [
    `/proposals?search=${MARK}&limit=1`,
    '/record?about={proposal}',
    '/record?about={session}',
    '/documentaries/{documentary}/report',
  ];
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
async function pagesWithMark(browser: Browser, ...starts: string[]): Promise<string[]> {
  const queue = new Set([
    ...starts,
    '/',
    '/?wall',
    `/?asOf=${whilePublic}`,
    '/proposals?all=1',
    '/protocols/copper/share',
  ]);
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
    expect(await pagesWithMark(new Browser(town.url), `/record?about=protocol:${resolution}`)).toEqual([]);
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

  test('a report keeps the votes that were public when it was published', async () => {
    const { text } = await new Browser(town.url).open(`/documentaries/${earlyReport}/report`);
    expect(text).toContain('A result worth a story');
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

describe('once decisions are opened up again', () => {
  let idea: string;
  let pending: string;
  let opening: string;
  let fresh: string;
  let meeting: string;
  let series: string;
  /** The types of the events on a visitor's feed, which was opened while decisions were private. */
  let heard: { whilePrivate: string[]; later: string[] };

  async function openUp(): Promise<void> {
    const feed = await follow(`${town.url}/feed?after=${head()}`, {});
    const readTypes = async () => (await readUpTo(feed, await addSentinel(town))).map(({ type }) => type);
    try {
      opening = await town.frozen(marked('Go public'), setting(false));
      const whilePrivate = await readTypes();
      await town.votes(opening);
      await town.passes({ days: 2 });
      fresh = await town.admitted('In the open', { kind: 'resolution', ends: resolution });
      heard = { whilePrivate, later: await readTypes() };
    } finally {
      feed.close();
    }
  }

  /** A public meeting takes up a private proposal, private minutes and a private agreement. */
  async function meetInPublic(): Promise<string[]> {
    const { zara, oren, mira, makes, does } = town;
    const [[held], [old]] = [ids['session']!, ids['agreement']!];
    meeting = await makes(zara, 'POST /sessions', { title: 'Open day', place: 'Hall', proposals: [pending, fresh] });
    const at = `/sessions/${meeting}`;
    await does(zara, `POST ${at}/opening`);
    for (const one of [oren, mira]) await does(one, `PUT ${at}/presence`, {});
    const { revision } = await town.reads(mira, `/sessions/${held}/approval`);
    await does(mira, `POST /sessions/${held}/approval`, { approvedIn: meeting, revision });
    await does(zara, `POST ${at}/notes`, { itemId: pending, note: marked('Still in doubt.') });
    await does(zara, `POST ${at}/notes`, { itemId: fresh, note: 'All agree.' });
    const replaces = { session: held, agreement: old };
    const open = await makes(zara, `POST ${at}/agreements`, { itemId: fresh, text: 'Cups will do.', replaces });
    const kept = await makes(zara, `POST ${at}/agreements`, { itemId: pending, text: marked('Ask'), who: oren.id });
    await does(zara, `PUT ${at}/agreements/${kept}`, { text: marked('Ask again'), who: oren.id });
    return [open, kept];
  }

  beforeAll(async () => {
    const { zara, mira, oren, makes, does } = town;
    idea = await town.drafted(marked('An idea'));
    pending = await town.admitted(marked('Tin'), { kind: 'adopt-protocol', protocol: 'tin', clauses: [] });
    const weekly = { title: marked('Weekly'), place: MARK, items: [{ words: MARK }], repeats: 'weekly' };
    const first = await makes(zara, 'POST /sessions', { ...weekly, beginsAt: town.in({ days: 4 }) });
    await openUp();
    await town.passes({ days: 3 });
    series = String((await town.reads(mira, `/sessions/${first}`))['followedBy']);
    await does(mira, `POST /proposals/${idea}/submission`);
    await does(zara, `POST /proposals/${idea}/admission`);
    await does(oren, `POST /proposals/${pending}/comments`, { text: marked('Said later.') });
    const before = head();
    const agreements = await meetInPublic();
    await town.readsAll(mira, '/proposals', '/sessions', '/record');
    ids['proposal']?.push(idea, pending, opening, fresh);
    ids['session']?.push(series, meeting);
    ids['agreement']?.push(...agreements);
    // Proofs have the audience of their events, and `/events` covers all the earlier ones.
    ids['position'] = Array.from({ length: head() - before }, (_, i) => String(before + i + 1));
  });

  test('a visitor finds no earlier word on any route, now or in the past', async () => {
    expect(await pathsWithMark(town.anybody)).toEqual([]);
  });

  test('nor on any page, although a member does', async () => {
    const ofMeeting = ['', '/minutes'].map((part) => `/sessions/${meeting}${part}`);
    const starts = [...ofMeeting, `/proposals/${fresh}`, `/agreements/${ids['agreement']?.[1]}`, '/dashboard'];
    const searches = ['Weekly', 'doubt', 'Ask', 'Tin', 'Bowls'].map((word) => `/search?q=${word}`);
    expect(await pagesWithMark(new Browser(town.url), ...starts, ...searches, '/sessions/new')).toEqual([]);
    for (const path of [...starts, ...searches]) expect(await textAt(town.mira, path, 'text/html')).toContain(MARK);
  });

  test('what is begun afterwards is public, and an open feed follows the charter', async () => {
    expect(await textAt(town.anybody, `/sessions/${meeting}/minutes`)).toMatch(/In the open.*All agree.*Cups/s);
    expect(await town.reads(town.anybody, '/agreements')).toMatchObject({ rows: [{ text: 'Cups will do.' }] });
    expect(heard.whilePrivate.filter((type) => type.startsWith('governance.proposal'))).toEqual([]);
    expect(heard.later.filter((type) => type.startsWith('governance.proposal'))).toEqual([
      'governance.proposal-admitted.v1',
    ]);
  });

  test('no cursor and no count gives an earlier proposal away', async () => {
    const { rows, next, total } = await town.reads(town.anybody, '/proposals?limit=1');
    expect({ rows, next, total }).toEqual({ rows: [expect.objectContaining({ key: fresh })], total: 1 });
    expect(await town.reads(town.anybody, `/proposals?limit=1&search=${MARK}`)).not.toHaveProperty('next');
    const { rows: votes } = await town.reads<{ rows: { amount: string }[] }>(town.anybody, '/series?measure=votes');
    expect(new Set(votes.map(({ amount }) => amount))).toEqual(new Set(['0']));
  });

  test('a form says that its text will be public only where it will', async () => {
    const browser = await browserOf(town.service, town.zara.id);
    const countNotes = async (path: string) => (await browser.open(path)).text.split('will be public').length - 1;
    expect(await countNotes(`/proposals/${fresh}`)).toBeGreaterThan(0);
    expect(await countNotes(`/proposals/${pending}`)).toBe(0);
    expect(await countNotes(`/sessions/${series}`)).toBe(0);
    expect(await countNotes(`/sessions/${meeting}/agreements?item=${fresh}`)).toBe(1);
    expect(await countNotes(`/sessions/${meeting}/agreements?item=${pending}`)).toBe(0);
  });
});

test('a community that has chosen nothing keeps its minutes to members', async () => {
  const own = await openTown({ rules: { privateDecisions: undefined } });
  try {
    const session = await own.makes(own.zara, 'POST /sessions', { title: 'Round', place: 'Hall' });
    await own.refuses('DecisionsArePrivate', own.anybody, `GET /sessions/${session}/minutes`);
    expect((await new Browser(own.url).open('/charter')).text).toContain('Only members can read proposals');
  } finally {
    await own.close();
  }
});
