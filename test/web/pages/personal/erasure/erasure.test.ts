// Erasing a person: asked for on My page, carried out by a steward or the operator.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { personIdForNumber, REGISTER_KEY } from '#community';
import { wordsIn } from '#web/site/words.ts';
import { biolithic } from '../../../../cli/biolithic.ts';
import { roundsChecked } from '../../../../support/case-file.ts';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf, fieldsOfLink, signInUrl } from '../../../../support/plain-browser.ts';
import { told, type Person } from '../../../../support/person.ts';
import { charterNow, done } from '../../../../support/requests.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { until } from '../../../../support/until.ts';

journey();

const ADDRESS = 'marisol@quay.example';
const COMMENT = 'My back is too bad for night shifts.';

let town: TestTown;
let zara: Browser;
let oren: Browser;
let iva: Browser;

const service = () => town.service;
const pageOf = (person: string): string => `/persons/${person}/erasure`;
/** Searches in another process: closing a database file in this one would drop the service's locks on it. */
const filesWith = (...search: string[]): string[] =>
  spawnSync('grep', ['-rl', ...search], { encoding: 'utf8' })
    .stdout.split('\n')
    .slice(0, -1);
const lettersTo = (address: string): string[] =>
  filesWith('--include=*.eml', '-F', `To: ${address}`, join(service().data, 'mail'));

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  const signedIn = ({ id }: Person) => browserOf(service(), id);
  [zara, oren, iva] = await Promise.all([signedIn(town.zara), signedIn(town.oren), signedIn(town.iva)]);
});
afterAll(() => town.close());

describe('a member who asks for erasure', () => {
  let marisol: Person;
  let phone: Browser;
  let proposal: string;
  let calendar: string;
  let before: number;

  beforeAll(async () => {
    const { url } = service();
    const does = async ({ token }: Person, method: string, path: string, body?: object) =>
      (await done(url, method, path, { token, body })).body;
    marisol = await town.member('Marisol Quist');
    phone = await browserOf(service(), marisol.id);
    await does(marisol, 'PUT', `/persons/${marisol.id}/name`, { name: 'Marisol Quistgaard' });
    await does(marisol, 'PUT', '/my-page/contact', { address: ADDRESS });
    await does(town.iva, 'PUT', '/my-page/contact', { address: 'iva@quay.example' });
    await town.passes({ seconds: 1 });
    const body = readFileSync(lettersTo(ADDRESS)[0]!, 'latin1')
      .replace(/^.*?\r\n\r\n/s, '')
      .replaceAll('=\r\n', '');
    await does(marisol, 'POST', '/my-page/contact/confirmation', { code: /[0-9a-f]{12}/.exec(body)?.[0] });
    await marisol.reads('/my-page');
    await new Browser(url).send('/sign-in/letters', { address: ADDRESS });
    await until(() => lettersTo(ADDRESS).length === 2, 'a code and a link');
    calendar = new URL((await does(marisol, 'POST', '/my-page/calendar/addresses', {}))['url'] as string).pathname;

    const measure = { kind: 'grant-role', person: marisol.id, role: 'guardian' };
    const text = { title: 'A member becomes a guardian', prose: 'We need one.', measure };
    const drafted = await does(town.oren, 'POST', '/proposals', { ...text, writtenAgainst: await charterNow(url) });
    proposal = drafted['id'] as string;
    await does(town.oren, 'POST', `/proposals/${proposal}/submission`);
    await does(town.zara, 'POST', `/proposals/${proposal}/admission`);
    await does(marisol, 'POST', `/proposals/${proposal}/comments`, { text: COMMENT });
    await does(town.zara, 'POST', `/proposals/${proposal}/freeze`);
    await town.passes({ days: 3 });
    for (const voter of [marisol, town.zara, town.iva])
      await does(voter, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'no' });
    before = await town.passes({});
  });

  const placesOfHerName = () =>
    [
      '/members',
      '/members?search=Quistgaard',
      `/members/${marisol.id}`,
      `/proposals/${proposal}`,
      '/proposals',
      `/record?about=${marisol.id}`,
    ].map((path) => `${path}${path.includes('?') ? '&' : '?'}asOf=${before}`);

  test('downloads her data, with her own texts readable', async () => {
    expect((await phone.open('/my-page')).html).toContain('href="/my-page/data"');
    const { name, entries } = JSON.parse((await phone.open('/my-page/data')).html);
    expect(name).toBe('Marisol Quistgaard');
    expect(entries).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ type: 'ContactEntered', data: expect.objectContaining({ address: ADDRESS }) }),
        expect.objectContaining({ type: 'CommentMade', data: expect.objectContaining({ text: COMMENT }) }),
        expect.objectContaining({ type: 'MemberAdmitted', by: town.zara.id }),
      ]),
    );
    expect((await town.zara.reads('/my-page/data')).text).not.toContain('Marisol');
  });

  test('cannot be erased by stewards before she asks', async () => {
    expect((await zara.open(pageOf(marisol.id))).text).toContain(wordsIn('en').refusals('StillAMember'));
    expect((await zara.send(pageOf(marisol.id))).status).toBe(409);
    expect((await phone.open(pageOf(town.zara.id))).status).toBe(403);
    for (const path of placesOfHerName())
      expect([path, (await zara.open(path)).text]).toEqual([path, expect.stringContaining('Marisol')]);
  });

  test('reads what will remain before asking, and only stewards learn of the request', async () => {
    expect((await phone.open('/my-page')).html).toContain(`href="${pageOf(marisol.id)}"`);
    expect((await phone.open(pageOf(marisol.id))).text).toMatch(/What remains.*Leave and ask for erasure/);
    expect((await phone.send(`${pageOf(marisol.id)}-request`)).location).toBe(pageOf(marisol.id));
    expect((await phone.open(pageOf(marisol.id))).text).toContain('Withdraw the request');
    expect((await marisol.reads('/my-page')).body.status).toBe('left');
    expect((await zara.open(pageOf(marisol.id))).html).toMatch(
      /href="\/search\?q=Marisol\+Quistgaard".*Comments are not searched/s,
    );
    expect((await zara.open('/')).text).toContain('A request to erase Marisol Quistgaard is waiting');
    expect((await town.zara.reads('/events')).text).toContain('erasure-requested');
    expect((await (await town.member('Nils')).reads('/events')).text).not.toContain('erasure-requested');
  });

  test('is erased by a steward, also from the past', async () => {
    expect((await zara.open(pageOf(marisol.id))).text).toContain('Erase Marisol Quistgaard for good');
    await zara.send(pageOf(marisol.id));
    expect((await zara.open(pageOf(marisol.id))).text).toContain('Zara erased this person’s name');
    const present = placesOfHerName().map((path) => path.replace(/.asOf=.*/, ''));
    for (const path of [...placesOfHerName(), ...present, '/', '/members?status=left', '/record']) {
      const { status, html } = await zara.open(path);
      expect([path, status, /Marisol|night shifts/.test(html)]).toEqual([path, 200, false]);
    }
    for (const path of ['/members', '/events', `/proposals/${proposal}/comments`]) {
      const { status, text } = await town.zara.reads(path);
      expect([path, status, /Marisol|night shifts/.test(text)]).toEqual([path, 200, false]);
    }
  });

  test('still counts in the vote that was open, whose case file verifies', async () => {
    await town.passes({ days: 7 });
    expect((await town.zara.reads(`/proposals/${proposal}`)).text).toContain('"no":3');
    expect(await roundsChecked(town.zara, proposal)).toEqual(['turnout']);
  });

  test('can no longer sign in', async () => {
    expect(told(await marisol.puts('/my-page/contact', { address: ADDRESS }))).toBe('401 InvalidToken');
    expect((await phone.open('/my-page')).location).toMatch(/^\/sign-in/);
    expect((await town.anybody.reads(calendar)).status).toBe(404);
    expect((await phone.send('/sign-in', fieldsOfLink(signInUrl(service(), marisol.id)))).status).toBe(403);
    expect(told(await (await town.operator()).posts('/tokens', { person: marisol.id }))).toMatch(/PersonNotLinked/);
  });

  test('leaves nothing readable on disk, and other people keep their letters', async () => {
    await until(() => lettersTo(ADDRESS).length === 0);
    expect(filesWith('-iE', 'marisol|night shifts', service().data)).toEqual([]);
    expect(lettersTo('iva@quay.example')).toHaveLength(1);
  });
});

test('somebody who has left is erased by two stewards', async () => {
  const tomas = await town.member('Tomas');
  await tomas.posts('/membership/resignation');
  expect((await zara.open(`/members/${tomas.id}`)).html).toContain(`href="${pageOf(tomas.id)}"`);
  await zara.send(`${pageOf(tomas.id)}-request`);
  expect((await zara.send(pageOf(tomas.id))).text).toContain(wordsIn('en').refusals('AnotherSteward'));
  await iva.send(`${pageOf(tomas.id)}-request/end`);
  expect((await oren.send(pageOf(tomas.id))).status).toBe(409);

  await zara.send(`${pageOf(tomas.id)}-request`);
  expect((await oren.open('/')).text).toContain('A request to erase Tomas is waiting');
  await oren.send(pageOf(tomas.id));
  expect((await iva.open(`/members/${tomas.id}`)).text).toContain(wordsIn('en').erasure.wasErased);
});

describe('the operator', () => {
  const erase = (...args: string[]) => biolithic('erase', ...args, '--data', service().data, '--url', service().url);
  const register = (...lines: string[]) =>
    zara.send('/register', { kept: gzipSync(['number,name', ...lines].join('\n')).toString('base64') });

  test('erases a member from a register, by id only, and the next register does not bring the name back', async () => {
    const address = ((await register('1,Ola Berg', '2,Pia Lind')).location ?? '').replace('/persons', '');
    for (const steward of [oren, iva]) await steward.send(`${address}/confirmation`);
    await town.passes({ seconds: 1 });
    const ola = personIdForNumber(service().service.stores.secrets.key(REGISTER_KEY), '1');

    expect(await erase('Ola', '--yes')).toMatchObject({ code: 1, stderr: expect.stringContaining(`${ola} --yes`) });
    expect((await zara.open('/members')).text).toContain('Ola Berg');
    expect(await erase(ola, '--yes')).toMatchObject({ code: 0 });
    expect((await town.zara.reads(`/members/${ola}`)).body).toMatchObject({ name: null, status: 'left' });
    expect((await register('1,Ola Berg', '2,Pia Lind')).status).toBe(409);
    expect((await zara.open('/members')).text).toContain('Pia Lind');
    expect((await zara.open(`${address}/persons`)).text).not.toContain('Ola Berg');
  });
});
