// Email notices: confirming an address, votes that open and close, disputes, and people who cannot be reached.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const RULES = {
  delegation: { allowed: true, topics: [] },
  contest: { ordinary: { days: 2 } },
  disputes: { arbiters: 3, ruling: { days: 5 } },
};

let town: TestTown;
let mara: Person;
let nils: Person;
let proposal: string;

/** The letters that the service has written to its mail directory for an address, decoded. */
function letters(to: string): { readonly file: string; readonly subject: string; readonly text: string }[] {
  const directory = join(town.service.data, 'mail');
  return readdirSync(directory)
    .toSorted()
    .flatMap((file) => {
      const raw = readFileSync(join(directory, file), 'utf8').replaceAll('\r\n', '\n');
      if (!raw.includes(`To: ${to}`)) return [];
      const [head = '', ...rest] = raw.split('\n\n');
      const decoded = (text: string) =>
        text
          .replaceAll(/=\n/g, '')
          .replaceAll(/(?:=[0-9A-F]{2})+/g, (bytes) => Buffer.from(bytes.replaceAll('=', ''), 'hex').toString('utf8'));
      return [{ file, subject: /^Subject: (.*(?:\n .*)*)/m.exec(head)?.[1] ?? '', text: decoded(rest.join('\n\n')) }];
    });
}
const kinds = (to: string): string[] => letters(to).map(({ file }) => file.replace(/-[0-9a-f]{12}\..*$/, ''));
const codeIn = (to: string): string =>
  /[0-9a-f]{12}/.exec(letters(to).findLast(({ file }) => file.startsWith('confirmation'))?.text ?? '')?.[0] ?? '';

const enters = async (who: Person, address: string): Promise<void> => {
  expect(told(await who.puts('/my-page/contact', { address }))).toBe('200 ContactEntered');
  await town.passes({ seconds: 1 });
  expect(told(await who.posts('/my-page/contact/confirmation', { code: codeIn(address) }))).toBe(
    '200 ContactConfirmed',
  );
};

beforeAll(async () => {
  town = await openTown({ rules: RULES });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  const arbiters = await Promise.all(['Aino', 'Bo', 'Cato'].map((name) => town.member(name)));
  await town.elects({ arbiter: arbiters.map(({ id }) => id) });
});
afterAll(() => town.close());

describe('given an email address', () => {
  test('when Mara enters it, then she confirms it with a code sent there; nobody else can read it, and no event contains it', async () => {
    expect(told(await mara.puts('/my-page/contact', { address: 'mara' }))).toBe('400 MalformedRequest');
    expect(told(await mara.posts('/my-page/contact/confirmation', { code: '000000000000' }))).toBe(
      '409 NothingToConfirm',
    );
    expect(told(await mara.deletes('/my-page/contact'))).toBe('409 NoContact');
    const entered = await mara.puts('/my-page/contact', { address: 'mara@quay.example' });
    await town.passes({ seconds: 1 });
    expect((await mara.reads('/my-page/notices', entered)).body).toMatchObject({
      state: 'none',
      awaiting: { address: 'mara@quay.example' },
    });
    expect(told(await mara.posts('/my-page/contact/confirmation', { code: '000000000000' }))).toBe('403 WrongCode');
    const confirmed = await mara.posts('/my-page/contact/confirmation', { code: codeIn('mara@quay.example') });
    expect((await mara.reads('/my-page/notices', confirmed)).body).toMatchObject({
      state: 'in-use',
      address: 'mara@quay.example',
      awaiting: null,
    });
    for (const who of [mara, town.zara]) expect((await who.reads('/events')).text).not.toContain('quay.example');
    expect((await town.zara.reads('/events')).text).not.toContain('contact-entered');
    expect(told(await mara.reads('/notices'))).toBe('403 RoleRequired');
  });

  test('when somebody enters one address after another, then they are stopped at five a day', async () => {
    for (const n of [1, 2, 3, 4, 5]) await nils.puts('/my-page/contact', { address: `nils${n}@quay.example` });
    expect(told(await nils.puts('/my-page/contact', { address: 'nils6@quay.example' }))).toBe('409 TooManyAddresses');
    await town.passes({ days: 1 });
    await enters(nils, 'nils@quay.example');
  });
});

describe('given a vote', () => {
  test('when it opens, then people on its roll are notified in their language and the community’s time, unless they opted out', async () => {
    const chosen = await nils.puts('/my-page/notices', { off: ['vote-opens'], language: 'de' });
    expect(told(chosen)).toBe('200 NoticesChosen');
    expect(told(await nils.puts('/my-page/notices', { off: ['arbiter'] }))).toBe('400 MalformedRequest');
    proposal = await town.proposal('lamps-out', []);
    await town.passes({ days: 3 });
    expect(kinds('mara@quay.example')).toEqual(['confirmation', 'vote-opens']);
    const [, opened] = letters('mara@quay.example');
    expect(opened?.text).toContain(`/proposals/${proposal}`);
    expect(opened?.text).toContain('/my-page/notices');
    expect(kinds('nils@quay.example')).toEqual(['confirmation']);
  });

  test('when it closes soon, then only people who have not voted are reminded, once', async () => {
    for (const voter of [town.zara, town.oren, town.iva, mara])
      await voter.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
    await town.passes({ days: 6, hours: 1 });
    expect(kinds('mara@quay.example')).toEqual(['confirmation', 'vote-opens']);
    expect(kinds('nils@quay.example')).toEqual(['confirmation', 'vote-closes']);
    expect(letters('nils@quay.example')[1]?.text).toContain('noch keine Stimme');
  });

  test('when it has been counted, then both members are told the result, and until when they can dispute it', async () => {
    await town.passes({ days: 1 });
    const [mine, his] = ['mara@quay.example', 'nils@quay.example'].map(
      (to) => letters(to).find(({ file }) => file.startsWith('result'))?.text,
    );
    expect(mine).toMatch(/passed \(4 yes, 0 no, 0 abstentions\)\. .* dispute it until /);
    expect(his).toMatch(/angenommen \(4 Ja, 0 Nein, 0 Enthaltungen\)\. .* anfechten\./);
  });

  test('when it is disputed, then its proposer and the arbiters are notified, and anybody not reached is recorded by name', async () => {
    const claim = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'As told.' };
    expect(told(await nils.posts(`/proposals/${proposal}/disputes`, claim))).toBe('200 DisputeOpened');
    const known = await town.passes({ seconds: 1 });
    const { rows } = (await town.zara.reads('/notices?state=failed', known)).body as {
      rows: { kind: string; cause: string }[];
    };
    expect(rows.map(({ kind, cause }) => `${kind} ${cause}`).toSorted()).toEqual([
      'arbiter NoAddress',
      'arbiter NoAddress',
      'arbiter NoAddress',
      'hearing NoAddress',
    ]);
  });

  test('when the dispute ends, then the person who opened it is notified', async () => {
    await town.passes({ days: 5 });
    expect(kinds('nils@quay.example')).toContain('ruling');
    expect(kinds('mara@quay.example')).not.toContain('ruling');
  });

  test('when Mara removes her address, then she gets no more notices', async () => {
    expect(told(await mara.deletes('/my-page/contact'))).toBe('200 ContactWithdrawn');
    await town.proposal('lamps-on', []);
    await town.passes({ days: 10 });
    expect(kinds('mara@quay.example')).toEqual(['confirmation', 'result', 'vote-opens']);
  });
});

describe('given a calendar app, which cannot send a token', () => {
  const opens = async (url: string) => town.anybody.reads(new URL(url).pathname);

  test('when Nils creates a secret link, then it shows his calendar and nothing else about him, and cannot be guessed', async () => {
    const given = await nils.posts('/my-page/calendar/addresses', { label: 'phone' });
    expect(told(given)).toBe('200 CalendarAddressGiven');
    const { url } = given.body as { url: string };
    await town.proposal('lamps-blue', []);
    const head = await town.passes({ days: 3 });
    const shown = await opens(url);
    const own = await nils.reads('/my-page/calendar', head);
    expect(shown.type).toBe('text/calendar');
    expect(shown.text).toContain('Waiting for your vote: lamps-blue');
    expect(shown.text).toBe(own.text);
    expect(JSON.stringify(given.body.events)).not.toContain(/\.(.{43})\.ics$/.exec(url)?.[1]);
    expect(told(await opens(url.replace(/.{5}\.ics$/, 'AAAAA.ics')))).toBe('404 NotFound');
    expect((await nils.reads('/my-page/calendar/addresses', given)).body).toEqual([
      { address: given.body.id, label: 'phone' },
    ]);
    expect((await mara.reads('/my-page/calendar/addresses', given)).body).toEqual([]);
  });

  test('when he revokes it, then it stops working at once, and his other links still work', async () => {
    const first = await nils.posts('/my-page/calendar/addresses');
    const second = await nils.posts('/my-page/calendar/addresses');
    const path = `/my-page/calendar/addresses/${first.body.id}`;
    expect(told(await mara.deletes(path))).toBe('404 NoSuchCalendarAddress');
    expect(told(await nils.deletes(path))).toBe('200 CalendarAddressRevoked');
    expect([told(await opens(first.body.url)), (await opens(second.body.url)).status]).toEqual(['404 NotFound', 200]);
    for (let n = 0; n < 8; n += 1) await nils.posts('/my-page/calendar/addresses');
    expect(told(await nils.posts('/my-page/calendar/addresses'))).toBe('409 TooManyCalendarAddresses');
  });
});

describe('given a delegated vote', () => {
  test('when the delegate leaves, then the delegator is told by letter and on their page, and nobody else learns whose vote it was', async () => {
    const carrier = await town.member('Carrier');
    const other = await town.member('Another');
    expect(told(await nils.puts('/delegations/all', { to: carrier.id, named: false }))).toBe('200 DelegationGiven');
    await carrier.posts('/membership/resignation', {});
    const known = await town.passes({ seconds: 1 });
    expect(kinds('nils@quay.example')).toContain('delegate-gone');
    expect(await nils.awaits('delegations', known)).toEqual([
      { scope: 'all', to: carrier.id, endedOn: expect.any(String) },
    ]);
    expect((await town.zara.reads('/events')).text).not.toContain('delegate-gone');
    const again = await nils.puts('/delegations/all', { to: other.id, named: false });
    expect(await nils.awaits('delegations', again)).toEqual([]);
    await other.posts('/membership/resignation', {});
    await town.passes({ seconds: 1 });
    expect(kinds('nils@quay.example').filter((kind) => kind === 'delegate-gone')).toHaveLength(2);
    expect(await nils.awaits('delegations', await town.passes({ days: 30 }))).toEqual([]);
  });
});

describe('given a secret election', () => {
  test('when it opens, then the email warns that delegations do not count; its result says that the winner has left', async () => {
    const [edda, finn] = [await town.member('Edda'), await town.member('Finn')];
    await enters(edda, 'edda@quay.example');
    const options = Object.entries({ edda, finn }).map(([option, { id }]) => ({
      option,
      title: option,
      prose: option,
      measure: { kind: 'grant-role', role: 'auditor', person: id },
    }));
    const text = {
      title: 'An auditor',
      prose: 'We need one.',
      measure: { kind: 'choose-one', method: 'approval', options },
    };
    const path = `/proposals/${await town.makes(town.oren, 'POST /proposals', text)}`;
    await town.does(town.oren, `POST ${path}/submission`);
    for (const step of ['admission', 'freeze']) await town.does(town.zara, `POST ${path}/${step}`);
    await town.passes({ days: 3 });
    const textOf = (kind: string) => letters('edda@quay.example').find(({ file }) => file.startsWith(kind))?.text;
    expect(textOf('vote-opens')).toContain('This vote is secret, so delegations do not count.');

    for (const voter of [town.zara, town.oren, town.iva, edda])
      await town.does(voter, `PUT ${path}/ballot`, { choice: 'finn' });
    await town.does(finn, 'POST /membership/resignation');
    await town.passes({ days: 7 });
    expect(textOf('result')).toContain('Somebody who won a seat has left the community');
  });
});

describe('given a protocol that ends by itself', () => {
  test('when its end is near, then members are told, and so are representatives of the parties it binds', async () => {
    const yard = await town.representative(await town.party('external', 'Boatyard'), 'Yard');
    await enters(yard, 'yard@quay.example');
    const clause = { kind: 'untouchable', id: 'all', materials: 'all', parties: 'all-external', exceptions: [] };
    await town.decides({
      kind: 'adopt-protocol',
      protocol: 'lanterns',
      clauses: [clause],
      until: town.in({ days: 110 }),
    });
    expect(kinds('yard@quay.example')).toEqual(['confirmation']);
    await town.passes({ days: 75 });
    expect(kinds('yard@quay.example')).toEqual(['confirmation', 'sunset']);
    expect(kinds('nils@quay.example')).toContain('sunset');
  });
});
