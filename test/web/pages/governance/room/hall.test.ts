// What keeps a full hall's phones from asking for a page at every ballot, and how a meeting is prepared.
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { hiddenFields } from '../../../../support/shared-phone.ts';
import { listen } from '../../../../support/sse.ts';
import { until } from '../../../../support/until.ts';
import { election, openAssembly, type Assembly } from '../../../../governance/room/assembly.ts';

let a: Assembly;
let zara: Browser;
let rosa: Browser;

beforeAll(async () => {
  a = await openAssembly();
  [zara, rosa] = [await browserOf(a.town.service, a.zara.id), await browserOf(a.town.service, a.rosa.id)];
});
afterAll(() => a.town.close());
afterEach(() => a.town.passes({ days: 5 }));

test('a member’s pages follow the quiet feed and show no turnout, and a steward’s follow everything', async () => {
  const session = await a.opens(await a.calls(), a.members.slice(0, 4));
  await a.triesVote(session, await a.moves(session, 'Soup'));
  for (const path of [`/sessions/${session}`, '/']) {
    const [member, steward] = [await rosa.open(path), await zara.open(path)];
    expect([member, steward].map(({ html }) => / data-follows="(\w+)"/.exec(html)?.[1])).toEqual(['quiet', 'closely']);
    expect([member, steward].map(({ text }) => text.includes('Nobody has voted.'))).toEqual([false, true]);
  }
});

test('the quiet feed is silent at other people’s ballots, check-ins, sign-ins and joining, and speaks of one’s own', async () => {
  const session = await a.opens(await a.calls(), a.members.slice(0, 4));
  const jam = await a.moves(session, 'Jam');
  const before = await a.town.passes({});
  await a.triesVote(session, jam);
  const opened = await a.town.passes({});
  await a.cast(jam, ['yes', 'no', 'yes']);
  await a.town.does(a.bea, `PUT /sessions/${session}/presence`);
  await browserOf(a.town.service, a.caio.id);
  await a.town.does(a.zara, `PUT /sessions/${session}/attendees/${a.dina.id}`, { present: true });
  await a.town.member('Edna');
  const follow = (after: number) => listen(`${a.town.url}/feed?quiet=true&after=${after}`, { cookie: rosa.cookie });
  const [upToDate, behind] = [await follow(opened), await follow(before)];

  // The reader that missed the opening connected last, so the other has had its turn too.
  await until(() => behind.events.length > 0);
  expect(upToDate.events).toEqual([]);
  await a.town.does(a.rosa, `PUT /proposals/${jam}/ballot`, { choice: 'yes' });
  await until(() => upToDate.events.length > 0);
  for (const feed of [upToDate, behind]) feed.close();
});

test('the quiet feed names the position of its news, so later ballots do not make a page look out of date', async () => {
  const session = await a.opens(await a.calls(), a.members.slice(0, 4));
  const tea = await a.moves(session, 'Tea');
  const before = await a.town.passes({});
  await a.triesVote(session, tea);
  const opened = await a.town.passes({});
  await a.cast(tea, ['yes', 'no', 'yes']);
  const feed = await listen(`${a.town.url}/feed?quiet=true&after=${before}`, { cookie: rosa.cookie });

  await until(() => feed.events.length > 0);
  expect(feed.events).toMatchObject([{ id: String(opened), data: opened }]);
  feed.close();
});

test('an item becomes a proposal, which the admitting steward puts in its place', async () => {
  const session = await a.calls([], 100);
  for (const words of ['Welcome', 'The roof', 'Cake'])
    await a.town.does(a.bea, `POST /sessions/${session}/items`, { words });
  const { html } = await rosa.open(`/sessions/${session}`);
  const link = /href="([^"]*title=The\+roof[^"]*)"/.exec(html)?.[1]?.replaceAll('&amp;', '&') ?? '';
  const writing = await rosa.open(link);
  expect(writing.html).toMatch(/name="title"[^>]* value="The roof"/);
  const text = { title: 'Buy new tiles', prose: 'It leaks.' };
  const { location } = await rosa.send('/proposals', { ...hiddenFields(writing, '/proposals'), ...text });
  const roof = location?.split('/')[2] ?? '';
  await rosa.send(`/proposals/${roof}/submission`);

  const review = await zara.open(`/proposals/${roof}`);
  expect(review.text).not.toContain('Admit and open the vote');
  const item =
    /<option selected value="([^"]+)"|<option value="([^"]+)" selected/.exec(review.html)?.slice(1).find(Boolean) ?? '';
  const form = { item, 'textRevision:number': '1', 'idempotency-key': 'once' };
  for (let n = 0; n < 2; n += 1) expect((await zara.send(`/proposals/${roof}/admission`, form)).status).toBe(303);
  expect((await a.town.reads(a.zara, `/sessions/${session}`))['agenda']).toMatchObject([
    { words: 'Welcome', by: a.bea.id },
    { proposal: roof },
    { words: 'Cake', by: a.bea.id },
  ]);
  expect((await rosa.open(`/sessions/${session}`)).text).toMatch(/Buy new tiles.*This meeting can decide it/s);

  const rival = await a.submitted('A new roof');
  expect((await zara.send(`/proposals/${rival}/admission`, { ...form, 'idempotency-key': 'late' })).status).toBe(422);
  expect((await a.shown(rival)).state).toBe('submitted');
});

test('the printed notice has each wording and the candidates', async () => {
  const bench = await a.admitted('A bench', undefined, a.rosa, { prose: 'Of oak, by the gate.' });
  const board = await a.admitted('Board', election(a.members.slice(3, 6), 2));
  const { html } = await rosa.open(`/sessions/${await a.calls([bench, board])}`);
  const printed = [...html.matchAll(/<div class="on-paper">(.*?)<\/div><\/div>/gs)].map(([, text]) => text);
  expect(printed[0]).toContain('Of oak, by the gate.');
  expect(printed[1]).toMatch(/Bea.*João.*Rosa|Rosa.*João.*Bea/);
});

test('a crowd behind one address can answer the poster at once', async () => {
  const { invitation, code } = (await a.town.does(a.zara, 'POST /invitations', { several: true })).body;
  const answer = (n: number) =>
    new Browser(a.town.url).send(`/join/${invitation}`, { code: String(code), name: `Guest ${n}` });
  const answers = await Promise.all(Array.from({ length: 120 }, (_, n) => answer(n)));
  expect(new Set(answers.map(({ location }) => location))).toEqual(new Set(['/my-page']));
});
