// What the pages and emails say about votes in the room, and what can be done with one afterwards.
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { election, openAssembly, type Assembly } from '../../../../governance/room/assembly.ts';

let a: Assembly;
let zara: Browser;
let rosa: Browser;

const as = ({ id }: { id: string }) => browserOf(a.town.service, id);

beforeAll(async () => {
  a = await openAssembly({ privateDecisions: false });
  [zara, rosa] = [await as(a.zara), await as(a.rosa)];
});
afterAll(() => a.town.close());
afterEach(() => a.town.passes({ hours: 13 }));

const sitting = async (present: number, proposals: string[] = []) =>
  a.opens(await a.calls(proposals), a.members.slice(0, present));

const textOf = async (reader: Browser, path: string) => (await reader.open(path)).text;

test('an agenda says which items can be decided, and Today names them to every member', async () => {
  const [bench, board] = [await a.admitted('A bench'), await a.submitted('Board', election(a.members.slice(0, 4), 3))];
  const session = await a.calls([bench, board]);
  await a.town.does(a.rosa, `POST /sessions/${session}/items`, { words: 'The roof' });
  expect(await textOf(rosa, `/sessions/${session}`)).toMatch(
    /A bench.*This meeting can decide it.*Board.*it must be admitted by.*The roof.*Make it a proposal by/s,
  );
  expect(await textOf(await as(a.dina), '/')).toMatch(/To be decided at “Assembly”.* A bench/s);

  await a.opens(session, a.members.slice(0, 3));
  const page = await textOf(zara, `/sessions/${session}`);
  expect(page).toMatch(/Board.*For discussion only: it was not announced in time/s);
  expect(page).toContain(
    '3 of 8 members are present. That is enough for an ordinary vote. A change of the charter takes 4.',
  );
});

test('a meeting that was called too late says that it cannot vote', async () => {
  expect(await textOf(rosa, `/sessions/${await a.calls([], 1)}`)).toContain(
    'This meeting cannot vote, because it was called or moved less than 3 days before it begins.',
  );
});

test('a motion that is sent twice is moved once, and a steward learns who else can open her own', async () => {
  const session = await sitting(4);
  const form = { text: 'We paint the shed', 'idempotency-key': 'once' };
  const { location } = await zara.send(`/sessions/${session}/motions`, form);
  expect((await zara.send(`/sessions/${session}/motions`, form)).location).toBe(location);
  expect((await a.town.reads(a.zara, `/sessions/${session}`))['agenda']).toHaveLength(1);
  expect(await textOf(zara, `/proposals/${location?.split('#item-')[1]}/room-vote`)).toContain(
    'Iva or Oren can start the vote.',
  );
});

test('a motion by somebody who is not there keeps its words, and leaves no proposal', async () => {
  const session = await sitting(2);
  const { text } = await rosa.send(`/sessions/${session}/motions`, { text: 'We sell the van' });
  expect(text).toMatch(/Check in first.*We sell the van/s);
  expect((await a.town.reads(a.zara, '/proposals?search=van'))['rows']).toEqual([]);
});

test('a proposal that was written on its own form can be moved from its preview', async () => {
  const session = await sitting(4);
  const draft = {
    title: 'A dealer',
    prose: 'New.',
    measure: { kind: 'register-party', partyKind: 'external', name: 'Ed' },
  };
  const proposal = await a.town.makes(a.rosa, 'POST /proposals', draft);
  expect(await textOf(rosa, `/proposals/${proposal}/preview`)).toContain('Move it at the meeting');
  await rosa.send(`/sessions/${session}/motions`, { proposal });
  expect(await a.triesVote(session, proposal)).toBe('opened');
});

test('the screen shows turnout but no count, and a returned motion says why, also to visitors and in the past', async () => {
  const session = await sitting(4);
  const soup = await a.moves(session, 'Soup');
  await a.triesVote(session, soup);
  await a.cast(soup, ['yes', 'yes', 'yes']);
  const during = await a.town.passes({});
  const screen = await textOf(zara, `/sessions/${session}/screen`);
  expect(screen).toMatch(/Soup.*It needs 5 yes votes.*3 members have voted. 4 are present.*15:00/s);
  expect(screen).not.toMatch(/Zara|Yes|You/);

  await a.town.passes({ minutes: 15 });
  for (const reader of [rosa, new Browser(a.town.url)])
    for (const path of [`/sessions/${session}`, `/proposals/${soup}`])
      expect(await textOf(reader, path)).toMatch(
        /Not decided.*It lacked the majority of all members.*back to discussion/s,
      );
  expect(await textOf(zara, `/sessions/${session}?asOf=${during}`)).toMatch(/The vote is open.*3 members have voted/s);
  expect(await textOf(rosa, `/sessions/${session}/minutes`)).toContain('lacked the majority of all members (3 yes');
});

test('a vote waits for those whom only the secretary has ticked, and the page asks a steward to count them', async () => {
  const session = await sitting(5);
  await a.town.does(a.zara, `PUT /sessions/${session}/secretary`, { who: a.rosa.id });
  await rosa.send(`/sessions/${session}/attendance`, {
    'inMinutes:boolean': 'true',
    [`present.${a.bea.id}:boolean`]: 'true',
  });
  expect(await textOf(zara, `/sessions/${session}`)).toMatch(/5 of 8 members are present.*Only the minutes list Bea/s);
  const jam = await a.moves(session, 'Jam');
  await a.triesVote(session, jam);
  await a.cast(jam, Array(5).fill('yes'));
  await a.town.passes({ minutes: 5 });
  expect((await a.shown(jam)).state).toBe('voting');

  await a.town.does(a.zara, `PUT /sessions/${session}/attendance/${a.bea.id}`);
  expect(await textOf(zara, `/sessions/${session}/minutes`)).not.toContain('Present from then on');
  await a.town.does(a.zara, `POST /sessions/${session}/close`);
  await a.town.passes({ minutes: 10 });
  expect(await textOf(zara, `/sessions/${session}/screen`)).toContain('The meeting is over.');
});

test('a teller reads what the figures mean before they count, and is suggested again next time', async () => {
  const session = await sitting(6);
  const [cake, tart] = [await a.moves(session, 'Cake'), await a.moves(session, 'Tart')];
  await a.triesVote(session, cake, { byHands: true });
  for (const steward of [a.zara, a.oren])
    await a.town.does(steward, `PUT /proposals/${cake}/tellers`, { tellers: [a.joao.id, a.bea.id] });
  const present = Object.fromEntries(a.members.slice(0, 6).map(({ id }) => [`present.${id}`, 'true']));
  for (const teller of [await as(a.joao), await as(a.bea)]) {
    const send = (more: object) =>
      teller.send(`/proposals/${cake}/hands`, { ...present, no: '2', abstain: '0', ...more });
    const { text, html } = await send({ yes: '4' });
    expect(text).toContain('Not carried: 4 for, 2 against, 0 abstentions. It lacked the majority of all members.');
    const confirmed = /name="confirmed" value="([^"]*)"/.exec(html)?.[1];
    expect((await send({ yes: '1', confirmed })).text).toContain('Not carried: 1 for');
    expect((await send({ yes: '4', confirmed })).location).toBe(`/sessions/${session}`);
  }
  await a.triesVote(session, tart, { byHands: true });
  const { html } = await zara.open(`/proposals/${tart}/tellers`);
  expect([...html.matchAll(/name="tellers\.([^"]+)"[^>]* checked/g)].map(([, id]) => id).toSorted()).toEqual(
    [a.joao.id, a.bea.id].toSorted(),
  );
});

test('the form names a member without a sign-in, whose ballot can be entered only while she is present', async () => {
  const { location } = await zara.send('/register/persons', { name: 'Edna' });
  for (const steward of [a.oren, a.iva])
    await (await as(steward)).send(location?.replace(/persons$/, 'confirmation') ?? '');
  const edna = /\/persons\/([^/]+)\/relinking/.exec((await zara.open('/register/sign-ins')).html)?.[1];
  const session = await sitting(4);
  const tea = await a.moves(session, 'Tea');
  expect(await textOf(zara, `/proposals/${tea}/room-vote`)).toContain('Edna cannot vote on a phone.');
  await a.triesVote(session, tea);
  const entry = `PUT /proposals/${tea}/ballot-entries/${edna}`;
  await a.town.refuses('VoterNotPresent', a.zara, entry, { choice: 'yes' });
  await a.town.does(a.zara, `PUT /sessions/${session}/attendance/${edna}`);
  for (const steward of [a.zara, a.oren]) await a.town.does(steward, entry, { choice: 'yes' });
  await a.cast(tea, ['yes', 'yes', 'yes', 'yes']);
  await a.town.passes({ minutes: 14 });
  expect((await a.shown(tea)).state).toBe('voting');
  await a.town.passes({ minutes: 1 });
  expect((await a.shown(tea)).certificate).toMatchObject({ outcome: 'passed', yes: 5, entered: 1 });
  expect(await textOf(zara, `/sessions/${session}/screen`)).toContain('Stewards entered one vote');

  // Nobody confirms her next ballot. She has voted all the same.
  const coffee = await a.moves(session, 'Coffee');
  await a.triesVote(session, coffee);
  await a.town.does(a.zara, `PUT /proposals/${coffee}/ballot-entries/${edna}`, { choice: 'no' });
  await a.cast(coffee, ['yes', 'yes', 'yes', 'yes']);
  await a.town.passes({ minutes: 15 });
  for (const reader of [rosa, new Browser(a.town.url)])
    for (const path of [`/sessions/${session}/screen`, `/proposals/${coffee}`])
      expect(await textOf(reader, path)).toMatch(/Not counted 1 Not voted 4.*no second steward has confirmed it/s);
});
