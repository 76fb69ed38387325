// Letters on their way: a mailbox that is gone, one that is full, a server that is away for hours, a service that starts again.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { letterIdOf } from '#personal/notices';
import { journey } from '../../support/journey.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { startTestService } from '../../support/service.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { Person, told } from '../../support/person.ts';
import { TestTown } from '../../support/town.ts';
import { openTown } from '../../support/town-builders.ts';
import { until } from '../../support/until.ts';

journey();

let server: SmtpServer;
beforeAll(async () => {
  server = await smtpServer();
});
afterAll(() => server.close());

const mailTo = ({ port }: SmtpServer): string[] => ['--mail', `smtp://127.0.0.1:${port}?from=town@quay.example`];
/** Kinds of letters that an address has got, by their ids. */
const got = (to: string): string[] =>
  server.taken
    .filter((one) => one.to === to)
    .map(({ message }) => /^Message-ID:\s+<([a-z-]+)-[0-9a-f]{12}\./m.exec(message)?.[1] ?? '');
const codeFor = (to: string): string =>
  /: ([0-9a-f]{12})$/m.exec(server.taken.findLast((one) => one.to === to)?.message ?? '')?.[1] ?? '';

describe('given a mail server', () => {
  let town: TestTown;
  let mara: Person;
  const address = 'mara@quay.example';
  const enters = async (): Promise<void> => {
    await mara.puts('/my-page/contact', { address });
    await town.passes({ seconds: 1 });
    expect(told(await mara.posts('/my-page/contact/confirmation', { code: codeFor(address) }))).toBe(
      '200 ContactConfirmed',
    );
  };
  const votes = async (name: string): Promise<void> => {
    await town.proposal(name, []);
    await town.passes({ days: 3 });
  };
  const mine = async () => (await mara.reads('/my-page/notices', await town.head())).body;

  beforeAll(async () => {
    town = await openTown({ argv: mailTo(server) });
    mara = await town.member('Mara');
    await enters();
  });
  afterAll(() => town.close());

  test('when a mailbox asks for a retry, then the letter is sent again, and arrives once', async () => {
    server.answers.set(address, '450 4.2.0 greylisted');
    await votes('first');
    expect(got(address)).toEqual(['confirmation']);
    server.answers.delete(address);
    await town.passes({ minutes: 4 });
    expect(got(address)).toEqual(['confirmation']);
    await town.passes({ minutes: 1 });
    expect(got(address)).toEqual(['confirmation', 'vote-opens']);
    await town.passes({ days: 7 });
    expect(got(address)).toEqual(['confirmation', 'vote-opens', 'vote-closes', 'result']);
  });

  test('when the server is down as a vote opens, then she is notified once it is back, even on the vote’s last day', async () => {
    const before = got(address).length;
    server.busy = true;
    await votes('second');
    await town.passes({ hours: 1 });
    server.busy = false;
    await town.passes({ hours: 1 });
    expect(got(address).slice(before)).toEqual(['vote-opens']);
    await town.passes({ days: 7 });
    const then = got(address).length;
    server.busy = true;
    await votes('third');
    await town.passes({ days: 6, hours: 1 });
    server.busy = false;
    await town.passes({ hours: 1 });
    expect(got(address).slice(then).toSorted()).toEqual(['vote-closes', 'vote-opens']);
    await town.passes({ days: 1 });
  });

  test('when the mailbox is gone, then the cause is recorded and shown to her and to stewards, and nothing more is sent there', async () => {
    const before = got(address).length;
    server.answers.set(address, '550 5.1.1 no mailbox mara@quay.example');
    await votes('fourth');
    expect(await mine()).toMatchObject({
      state: 'refused',
      cause: '550 5.1.1',
      onRecord: [{ kind: 'vote-opens', state: 'failed', cause: '550 5.1.1' }],
    });
    const { rows } = (await town.zara.reads('/notices?state=failed', await town.head())).body;
    expect(rows).toMatchObject([{ person: mara.id, kind: 'vote-opens' }]);
    server.answers.delete(address);
    await town.passes({ days: 7 });
    expect(got(address)).toHaveLength(before);
    await enters();
    expect(await mine()).toMatchObject({ state: 'in-use', cause: null });
  });

  test('when the server refuses letters for a day under its own policy, then her address stays in use', async () => {
    server.answers.set(address, '554 5.7.1 denied by policy');
    await votes('strict');
    await town.passes({ days: 1 });
    server.answers.delete(address);
    expect(await mine()).toMatchObject({ state: 'in-use', cause: null });
    await town.passes({ days: 7 });
    expect(got(address).slice(-2)).toEqual(['vote-closes', 'result']);
  });

  test('when a steward sends a reminder, then she gets it unless she has turned it off, and the page knows which', async () => {
    const reminders = `/proposals/${await town.proposal('benches', [])}/reminders`;
    await town.passes({ days: 3 });
    const zara = await browserOf(town.service, town.zara.id);
    const before = got(address).length;
    const { text, html } = await zara.open(reminders);
    expect(text).toMatch(/reaches 1 person\..* Mara Gets reminders/);
    expect(html).not.toContain(address);
    await zara.send(reminders);
    await town.passes({ days: 1 });
    expect(got(address).slice(before)).toEqual(['vote-closes']);

    await mara.puts('/my-page/notices', { off: ['vote-closes'] });
    expect((await zara.open(reminders)).text).toContain('Mara Tell them yourself');
    expect(told(await town.zara.posts(reminders))).toBe('200 VotersReminded');
    await town.passes({ days: 6 });
    expect(got(address).slice(before)).toEqual(['vote-closes', 'result']);
    await mara.puts('/my-page/notices', { off: [] });
  });

  test('when a session is called and then called off, then she is told of both, and calendars are updated', async () => {
    const before = got(address).length;
    const called = await town.zara.posts('/sessions', {
      title: 'Spring',
      place: 'Main hall',
      beginsAt: town.in({ days: 2 }),
    });
    await town.passes({ seconds: 1 });
    const calendar = async (path: string) => (await town.zara.reads(path, await town.head())).text;
    expect(await calendar('/calendar')).not.toContain('STATUS:');
    await town.zara.posts(`/sessions/${called.body.id}/cancellation`, { reason: 'It rains.' });
    await town.passes({ seconds: 1 });
    expect(got(address).slice(before)).toEqual(['session', 'session-off']);
    for (const path of ['', '/my-page', `/sessions/${called.body.id}`])
      expect(await calendar(`${path}/calendar`)).toContain('STATUS:CANCELLED');
  });

  test('when a gathering that she helps with moves, then she is asked each time, but not for a later end', async () => {
    const plan = (days: number, hours = 6) => ({
      title: 'Fair',
      where: 'Depot',
      startsAt: town.in({ days }),
      endsAt: town.in({ days, hours }),
    });
    const first = plan(5);
    const subject = await town.makes(town.zara, 'POST /gatherings', first);
    const needs = [{ kind: 'hands', what: 'People', amount: 2 }];
    const appeal = { occasion: 'gathering', subject, title: 'Hands', where: 'Depot', until: first.endsAt, needs };
    const call = await town.makes(town.zara, 'POST /calls-for-help', appeal);
    const { code } = await town.reads<{ code: string }>(town.zara, `/calls-for-help/${call}`);
    await town.does(mara, `POST /help/${call}/${code}/pledges`, { need: 1, amount: 1, dueAt: first.startsAt });
    const lettersAfter = async (changed: object) => {
      await town.does(town.zara, `PUT /gatherings/${subject}`, changed);
      await town.passes({ minutes: 1 });
      return got(address).filter((kind) => kind === 'gathering-moved').length;
    };
    expect(await lettersAfter({ ...first, endsAt: plan(5, 8).endsAt })).toBe(0);
    expect(await lettersAfter(plan(12))).toBe(1);
    expect(await lettersAfter({ ...plan(19), where: 'Hall' })).toBe(2);
    expect(server.taken.at(-1)?.message).toMatch(/^Subject: Moved: Fair.*Hall/ms);
  });

  test('when a letter bounces days later, then the operator reports it by its id, once, and she sees it', async () => {
    const letter =
      /^Message-ID:\s+(.*)$/m.exec(server.taken.findLast(({ to }) => to === address)?.message ?? '')?.[1] ?? '';
    const operator = await town.operator();
    const report = (who: Person, id = letter) => who.posts('/notices/returns', { letter: id, status: '5.1.1' });
    // Whoever moves her relinking could else keep her from hearing of it.
    expect(told(await report(town.zara))).toBe('403 OperatorOnly');
    expect(told(await report(operator, letterIdOf({ kind: 'token', subject: 's', since: '' }, mara.id)))).toBe(
      '404 NotFound',
    );
    expect(told(await operator.posts('/notices/returns', { letter, status: '5.7.1' }))).toBe('200 NoticeFailed');
    expect(await mine()).toMatchObject({ state: 'in-use' });
    expect(told(await report(operator))).toBe('200 NoticeFailed');
    expect(told(await report(operator))).toBe('409 ReturnedBefore');
    expect(await mine()).toMatchObject({ state: 'refused', cause: '5.1.1' });
    expect((await mara.reads('/my-page', await town.head())).body.contact).toMatchObject({
      state: 'refused',
      address,
    });
    await town.passes({ days: 1 });
    await enters();
  });

  test('when she follows the unsubscribe link, then a button stops all letters, but opening the link alone does not', async () => {
    await votes('fifth');
    const link =
      /^List-Unsubscribe:\s*<(.*)>$/m.exec(server.taken.findLast(({ to }) => to === address)?.message ?? '')?.[1] ?? '';
    const { pathname } = new URL(link);
    const page = await town.anybody.reads(pathname);
    expect([page.type, page.text.includes('Unsubscribe</button>')]).toEqual(['text/html', true]);
    expect((await mine()).off).toEqual([]);
    const click = (path: string) =>
      fetch(town.service.url + path, {
        method: 'POST',
        headers: { 'content-type': 'application/x-www-form-urlencoded' },
        body: 'List-Unsubscribe=One-Click',
      });
    expect((await click(pathname.replace(/.{4}$/, 'AAAA'))).status).toBe(404);
    const multipart = new FormData();
    multipart.set('List-Unsubscribe', 'One-Click');
    expect((await fetch(town.service.url + pathname, { method: 'POST', body: multipart })).status).toBe(200);
    expect((await mine()).off).not.toEqual([]);
    expect((await click(pathname)).status).toBe(200);
    const { off, optional, state } = await mine();
    expect([off, state]).toEqual([optional, 'in-use']);
    await town.passes({ days: 7 });
    expect(got(address).at(-1)).toBe('vote-opens');
    await mara.puts('/my-page/notices', { off: [] });
    // The link works again after she has turned her notices back on.
    await click(pathname);
    expect((await mine()).off).toEqual(optional);
    await mara.puts('/my-page/notices', { off: [] });
  });

  test('when somebody mints a token in her name, then she is told', async () => {
    const operator = await town.operator();
    expect(told(await operator.posts('/tokens', { person: mara.id }))).toBe('200 TokenMinted');
    await town.passes({ seconds: 1 });
    expect(got(address).at(-1)).toBe('token');
  });
});

test('a restarted service notifies nobody twice', async () => {
  const data = temporaryDirectory();
  const open = () => startTestService({ data: data.path, argv: mailTo(server) });
  let service = await open();
  const town = await TestTown.found(service, { reading: { seconds: 0 }, voting: { days: 1 } });
  const enter = async (person: { readonly token: string }, address: string): Promise<Person> => {
    const one = new Person(service.url, person);
    await one.puts('/my-page/contact', { address });
    await until(() => codeFor(address) !== '');
    return one;
  };
  const zara = await enter(town.zara, 'zara@quay.example');
  await zara.posts('/my-page/contact/confirmation', { code: codeFor('zara@quay.example') });
  await town.proposal('lamps-out', []);
  await until(() => got('zara@quay.example').includes('vote-opens'));
  await service.close();
  service = await open();
  // What is owed is written in the order in which it fell due.
  await enter(town.oren, 'oren@quay.example');
  expect(got('zara@quay.example')).toEqual(['confirmation', 'vote-opens']);
  await service.close();
  data.remove();
});
