// A member who cannot come names a proxy for one meeting.
import { afterEach, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo, roundsChecked } from '../../../../support/case-file.ts';
import type { Townsperson } from '../../../../support/person.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { election, openAssembly, type Assembly } from '../../../../governance/room/assembly.ts';

let a: Assembly;

afterEach(() => a.town.close());

const open = async (rules: object = {}) => {
  a = await openAssembly({ privateDecisions: false, delegation: { allowed: true, topics: [] }, ...rules });
};
const as = ({ id }: Townsperson) => browserOf(a.town.service, id);
const textOf = async (who: Townsperson, path: string) => (await (await as(who)).open(path)).text;
const names = (who: Townsperson, session: string, { id }: Townsperson) =>
  a.town.does(who, `PUT /sessions/${session}/proxy`, { to: id });

async function decides(session: string, proposal: string, choices: readonly string[]) {
  expect(await a.triesVote(session, proposal, { minutes: 2 })).toBe('opened');
  await a.cast(proposal, choices);
  await a.town.passes({ minutes: 2 });
  return (await a.shown(proposal)).certificate;
}

test('a proxy is named on the meeting’s page, counts there, is in the minutes, and ends with the meeting', async () => {
  await open();
  const [scale, van] = [await a.admitted('Buy a scale'), await a.admitted('Sell the van')];
  const session = await a.calls([scale]);
  const meeting = `/sessions/${session}`;
  const dina = await as(a.dina);
  expect((await dina.open(meeting)).text).toContain('I cannot come Name a proxy');
  expect((await dina.open(`${meeting}/proxy`)).text).toContain('Who votes for you at this meeting?');
  for (const { id } of [a.iva, a.oren])
    expect((await dina.send(`${meeting}/proxy`, { to: id })).location).toBe(meeting);
  expect((await dina.open(meeting)).text).toMatch(/Apologies: Dina\..*Your proxy is Oren/);
  for (const path of ['/delegations', '/my-page']) expect((await dina.open(path)).text).toContain('Only at “Assembly”');
  expect(await textOf(a.oren, meeting)).toContain('Your ballot also counts for Dina');

  await a.opens(session, [a.zara]);
  expect(await textOf(a.zara, meeting)).toMatch(/too few.*But delegated votes count too.*Oren\D* is not present/);
  await a.town.does(a.oren, `PUT ${meeting}/presence`);
  const visitor = new Browser(a.town.url);
  const enough = '2 of 8 members are present. 1 more is represented by proxy. That is enough for an ordinary vote.';
  expect(await textOf(a.zara, meeting)).toContain(enough);
  for (const path of [meeting, `${meeting}/screen`]) {
    const { text } = await visitor.open(path);
    expect(text).toContain(enough);
    expect(text).not.toContain('Dina');
  }

  // The vote outlasts the meeting.
  await a.triesVote(session, scale, { minutes: 5 });
  await a.cast(scale, ['yes', 'yes']);
  await a.town.does(a.zara, `POST ${meeting}/close`);
  expect(await textOf(a.zara, `/proposals/${scale}`)).toContain('1 of the 3 votes was delegated');
  await a.town.passes({ minutes: 5 });
  expect((await a.shown(scale)).certificate).toMatchObject({ outcome: 'passed', yes: 3 });
  expect(await a.town.reads(a.dina, `/proposals/${scale}/delegation`)).toMatchObject({ chain: [a.oren.id] });
  expect(await a.town.reads(a.zara, `/proposals/${scale}/recount`)).toMatchObject({ agrees: true });
  expect(await roundsChecked({ url: a.town.url, token: a.zara.token }, scale)).toEqual(['ballots']);

  const zara = await as(a.zara);
  const { html } = await zara.open(`/case-files/meeting/${session}`);
  const key = await keyShownTo(zara);
  expect(() => verifyCaseFile(Buffer.from(html), key, catalogue)).not.toThrow();
  expect(html).toMatch(/had named a proxy who was present: person . for person .\./);
  expect((await zara.open(`${meeting}/minutes`)).text).toContain('had named a proxy who was present: Oren for Dina.');
  expect((await visitor.open(`${meeting}/minutes`)).text).toContain('had named a proxy who was present.');

  for (const path of ['/delegations', '/my-page']) expect((await dina.open(path)).text).not.toContain('Only at');
  const next = await a.opens(await a.calls([van]), [a.zara, a.oren]);
  await a.triesVote(next, van);
  expect(await a.town.reads(a.dina, `/proposals/${van}/delegation`)).toMatchObject({ standing: 'no-delegation' });
});

test('a proxy follows a meeting that moves, and goes when it is taken back, or the meeting is called off', async () => {
  await open();
  const session = await a.calls();
  const meeting = `/sessions/${session}`;
  const dina = await as(a.dina);
  for (const undo of ['apology/withdrawal', 'proxy/revocation']) {
    await dina.send(`${meeting}/proxy`, { to: a.oren.id });
    expect((await dina.send(`${meeting}/${undo}`)).location).toBe(meeting);
    expect((await dina.open(meeting)).text).not.toContain('Your proxy');
  }
  await names(a.dina, session, a.oren);
  await a.town.does(a.zara, `POST ${meeting}/move`, { beginsAt: a.town.in({ days: 9 }), place: 'The yard' });
  expect((await dina.open(meeting)).text).toContain('Your proxy is Oren');
  await a.town.does(a.zara, `POST ${meeting}/cancellation`, { reason: 'Rain.' });
  expect((await dina.open(meeting)).text).not.toContain('proxy');
  expect((await dina.open('/delegations')).text).toContain('Nobody. You vote yourself.');
});

test('a member is told that their proxy has left the community, unless the meeting is over', async () => {
  await open();
  const [earlier, later] = [await a.calls(), await a.calls([], 200)];
  await names(a.bea, earlier, a.caio);
  await names(a.dina, later, a.caio);
  await a.town.does(a.zara, `POST /sessions/${await a.opens(earlier, [a.zara])}/close`);
  await a.town.does(a.caio, 'POST /membership/resignation');
  await a.town.passes({ seconds: 1 });
  expect(await textOf(a.bea, '/')).not.toContain('Caio has left');
  expect((await (await as(a.dina)).open('/')).html).toContain(`href="/sessions/${later}/proxy"`);
  expect(await textOf(a.dina, `/sessions/${later}`)).toContain('Name a proxy');
});

test('the line and the count agree on the cap and on somebody who comes after all, and a motion takes no proxies', async () => {
  await open({ delegation: { allowed: true, topics: [], cap: 2 } });
  const scale = await a.admitted('Buy a scale');
  const session = await a.calls([scale]);
  const meeting = `/sessions/${session}`;
  for (const away of [a.iva, a.bea, a.caio, a.dina]) await names(away, session, a.zara);
  await a.town.does(a.dina, 'PUT /delegations/all', { to: a.iva.id });
  await a.opens(session, [a.zara, a.iva]);
  expect(await textOf(a.iva, meeting)).toMatch(
    /2 more are represented.*your own vote counts.*for Bea, Caio,? and Dina.*limit is 2/,
  );
  expect(await decides(session, scale, ['yes', '', 'no'])).toMatchObject({ yes: 3, no: 1 });
  const motion = await a.moves(session, 'Soup', undefined, a.iva);
  expect(await decides(session, motion, Array(5).fill('yes'))).toMatchObject({ yes: 5 });
});

test('a proxy votes in both rounds of an open election', async () => {
  await open({ privacy: { usual: 'open', persons: 'open', allowed: ['open'] } });
  const first = await a.admitted('The board', election([a.rosa, a.joao, a.bea], 2));
  const session = await a.calls([first]);
  await names(a.dina, session, a.zara);
  await a.opens(session, a.members.slice(0, 5));
  expect(await decides(session, first, Array(5).fill('c0'))).toMatchObject({ ballots: 6 });
  const second = await a.town.makes(a.zara, `POST /proposals/${first}/runoff`, { minutes: 2 });
  await a.town.passes({});
  await a.cast(second, Array(5).fill('c1'));
  await a.town.passes({ minutes: 2 });
  expect((await a.shown(second)).certificate).toMatchObject({ ballots: 6 });
});

test('a proxy has no say in overriding a veto', async () => {
  const override = { quorum: { n: 0, d: 1 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
  await open({ veto: { guardians: 1, grounds: ['breaks-charter'], window: { days: 1 }, override } });
  const office = await a.admitted('A guardian', { kind: 'grant-role', person: a.caio.id, role: 'guardian' });
  await decides(await a.opens(await a.calls([office]), a.members), office, Array(8).fill('yes'));
  await a.town.passes({ days: 1 });
  const soup = await a.admitted('Soup');
  const session = await a.calls([soup]);
  await names(a.dina, session, a.zara);
  await a.opens(session, a.members.slice(0, 5));
  expect(await decides(session, soup, Array(5).fill('yes'))).toMatchObject({ yes: 6 });
  await a.town.does(a.caio, `POST /proposals/${soup}/veto`, { ground: 'breaks-charter', reasons: 'No licence.' });
  await a.town.passes({});
  await a.cast(soup, Array(5).fill('yes'));
  expect(await a.town.reads(a.dina, `/proposals/${soup}/delegation`)).toMatchObject({ standing: 'no-delegation' });
  await a.town.passes({ days: 3 });
  expect((await a.shown(soup)).certificate).toMatchObject({ override: true, yes: 5 });
  expect(await a.town.reads(a.zara, `/proposals/${soup}/recount`)).toMatchObject({ agrees: true });
  expect(await roundsChecked({ url: a.town.url, token: a.zara.token }, soup)).toEqual(['ballots', 'ballots']);
});

test('a proxy’s holder is told, and two who name each other are warned', async () => {
  await open();
  const session = await a.calls([await a.admitted('Buy a scale')]);
  await (await as(a.dina)).send(`/sessions/${session}/proxy`, { to: a.oren.id });
  await a.town.passes({});
  expect(await textOf(a.oren, '/')).toMatch(/You are the proxy for \W*Dina/);
  await (await as(a.oren)).send(`/sessions/${session}/proxy`, { to: a.dina.id });
  await a.town.passes({});
  expect(await textOf(a.dina, '/')).toMatch(/Your proxy, \W*Oren\W*, cannot come/);
  expect(await textOf(a.oren, `/sessions/${session}`)).toMatch(/Dina\W* cannot come either/);
});
