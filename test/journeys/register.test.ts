// A town imports its register, all or nothing. Everybody on it becomes a member, and can vote on paper without signing
// in.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request, { type Response } from 'supertest';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let [asta, bela]: Person[] = [];

const brings = async (who: Person, csv: string | Buffer, key: string = randomUUID()): Promise<Response> =>
  request(who.url)
    .post('/register/imports')
    .set('Authorization', `Bearer ${who.token}`)
    .set('Idempotency-Key', key)
    .set('Content-Type', 'text/csv')
    .send(csv);
const faults = async (csv: string | Buffer): Promise<unknown> => {
  const reply = await brings(town.zara, csv);
  expect(told(reply)).toBe('422 InvalidRegister');
  return reply.body.details.faults;
};
const members = async (...known: number[]): Promise<(string | null)[]> =>
  ((await town.zara.reads('/members?limit=500', ...known)).body.rows as { name: string | null }[]).map(
    ({ name }) => name,
  );
const numbered = (number: string, ...known: number[]) => town.zara.reads(`/register/person?number=${number}`, ...known);
const decide = (who: Person, id: string, how = 'confirmation', body: object = {}) =>
  who.posts(`/register/imports/${id}/${how}`, body);
const confirmed = async (id: unknown): Promise<void> => {
  expect(told(await decide(town.oren, id as string))).toBe('200 ImportSupported');
  expect(told(await decide(town.iva, id as string))).toBe('200 ImportConfirmed');
};

const TOWN = 'Number;Street;Name\n4711;Quay 1;Pia Lind\n4712;Quay 2;"Lind, Nils"\n4713;Quay 2;Pia Lind\n';

beforeAll(async () => {
  town = await openTown({ rules: { canvass: { days: 2 }, objections: { days: 1 } } });
  [asta, bela] = await Promise.all(['Asta', 'Bela'].map((name) => town.member(name)));
});
afterAll(() => town.close());

describe('a register with errors', () => {
  test('is refused, with every error listed by line', async () => {
    expect(await faults('number,name\n1,Ada\n,Bo\n3,\n1,Cy\n')).toEqual([
      { line: 3, fault: 'no-number' },
      { line: 4, fault: 'no-name' },
      { line: 5, fault: 'duplicate', sameAs: 2 },
    ]);
    expect(await faults('id,name\n1,Ada\n')).toEqual([{ line: 1, fault: 'no-such-column', columns: ['number'] }]);
    const form = await request(town.zara.url)
      .post('/register/imports')
      .set('Authorization', `Bearer ${town.zara.token}`)
      .set('Idempotency-Key', randomUUID())
      .attach('file', Buffer.from(TOWN), 'town.csv');
    expect(told(form)).toBe('415 UnsupportedMediaType');
    expect(await faults('number,name\n1,Ash, Abe\n2,Zara\n')).toEqual([
      { line: 2, fault: 'malformed' },
      { line: 3, fault: 'namesake', persons: [town.zara.id], text: 'Zara' },
    ]);
    // As `curl -d` sends it.
    for (const nobody of ['', 'number,name1,Ada2,Bo'])
      expect(told(await brings(town.zara, nobody))).toBe('422 EmptyRegister');
    expect(await faults('number,name\n1,ZoÃ«\n')).toEqual([{ line: 2, fault: 'not-utf-8' }]);
    expect(await faults('number,name\n1,"Ada\n2,Bo\n')).toMatchObject([{ fault: 'malformed' }]);
    expect(await members(await town.head())).toHaveLength(5);
  });

  test('that might duplicate a member asks the steward to match them', async () => {
    const unclear = [
      { line: 2, fault: 'namesake', persons: [town.zara.id], text: 'ZARA' },
      { line: 3, fault: 'namesake', persons: [(asta as Person).id], text: 'Asta' },
    ];
    expect(await faults('number,name\n1,ZARA\n2,Asta\n3,Ada\n')).toEqual(unclear);
    expect(await faults(`number,name,member\n1,Zara,${town.zara.id}\n2,Asta,${randomUUID()}\n3,Ada,her\n`)).toEqual(
      [3, 4].map((line) => ({ line, fault: 'no-such-member' })),
    );
    const brought = await brings(town.zara, `number,name,member\n1,Zara,${town.zara.id}\n2,Asta,new\n3,Ada,\n`);
    expect(brought.body).toMatchObject({ persons: 2, known: 1 });
    expect(
      told(await decide(town.oren, brought.body.import as string, 'rejection', { reason: 'There is one Asta.' })),
    ).toBe('200 ImportRejected');
  });
});

describe('a valid register', () => {
  let id: string;
  const key = randomUUID();

  test('is uploaded by one steward, and imported once however often it is sent', async () => {
    expect(told(await brings(asta as Person, TOWN))).toBe('403 StewardRequired');
    const first = await brings(town.zara, TOWN, key);
    expect(first.body).toMatchObject({ persons: 3, known: 0 });
    id = first.body.import as string;
    expect((await brings(town.zara, TOWN, key)).body).toEqual(first.body);
    expect(told(await brings(town.zara, `${TOWN}4714;Quay 3;Ola\n`, key))).toBe('422 IdempotencyKeyReused');
    expect(told(await brings(town.oren, TOWN))).toBe('409 ImportUnderWay');
    expect(await members(first.body.position as number)).toHaveLength(5);
  });

  test('needs more than two stewards to confirm it, and can be rejected until it takes effect', async () => {
    expect(told(await decide(town.zara, id))).toBe('403 OwnImport');
    expect(told(await decide(asta as Person, id))).toBe('403 StewardRequired');
    expect(await Promise.all([town.zara, asta as Person, town.oren].map((who) => who.awaits('imports')))).toEqual([
      [],
      [],
      [{ import: id, persons: 3 }],
    ]);
    expect(told(await decide(town.oren, randomUUID()))).toBe('409 NoSuchImport');
    const { body: staged } = await town.oren.reads(`/register/imports/${id}/persons`);
    expect([(staged.rows as { name: string }[]).map(({ name }) => name), staged.next]).toEqual([
      ['Pia Lind', 'Lind, Nils', 'Pia Lind'],
      null,
    ]);
    expect(told(await town.oren.reads(`/register/imports/${id}/persons.csv`))).toBe('404 NoSpreadsheet');
    expect(told(await (asta as Person).reads(`/register/imports/${id}/persons`))).toBe('403 StewardRequired');
    expect(told(await town.oren.reads(`/register/imports/${randomUUID()}/persons`))).toBe('404 NotFound');
    expect(told(await decide(town.oren, id))).toBe('200 ImportSupported');
    expect(told(await decide(town.oren, id))).toBe('403 OwnImport');
    expect(await members(await town.passes({ days: 30 }))).toHaveLength(5);
    expect(await Promise.all([town.oren, town.iva].map((who) => who.awaits('imports')))).toEqual([
      [],
      [{ import: id, persons: 3 }],
    ]);
    expect(told(await decide(town.iva, id))).toBe('200 ImportConfirmed');
    expect(told(await decide(town.iva, id, 'rejection', { reason: 'That is the register of last year.' }))).toBe(
      '200 ImportRejected',
    );
    expect(await town.oren.awaits('imports', await town.head())).toEqual([]);
    const again = await brings(town.zara, TOWN);
    await confirmed(again.body.import);
    expect(await members(await town.passes({ hours: 23 }))).toHaveLength(5);
    expect((await members(await town.passes({ hours: 1 }))).slice(5)).toEqual(['Pia Lind', 'Lind, Nils', 'Pia Lind']);
    expect(told(await decide(town.iva, again.body.import as string, 'rejection', { reason: 'Too late.' }))).toBe(
      '409 NoSuchImport',
    );
  });

  test('adds only new people the next time', async () => {
    const known = await brings(town.zara, TOWN);
    expect([told(known), known.body.details]).toEqual(['409 NobodyNew', { known: 3 }]);
    const more = await brings(town.zara, `${TOWN}4714;Quay 3;Ola Berg\n`);
    expect(more.body).toMatchObject({ persons: 1, known: 3 });
    await confirmed(more.body.import);
    expect(await members(await town.passes({ days: 1 }))).toHaveLength(9);
  });

  test('finds everybody by their card number, however the card or the next register formats it', async () => {
    const { person } = (await numbered('4711')).body as { person: string };
    for (const written of ['04711', '47-11', '47 11'])
      expect((await numbered(written)).body).toMatchObject({ person, name: 'Pia Lind' });
    expect(told(await brings(town.zara, 'number,name\n04711,Pia Lind\n04712,Nils Lind\n'))).toBe('409 NobodyNew');
  });

  test('does not duplicate a member whose number has changed', async () => {
    const [pia, nils, other] = await Promise.all(
      ['4711', '4712', '4713'].map(async (number) => (await numbered(number)).body.person as string),
    );
    const asked = (csv: string) =>
      faults(csv).then((all) =>
        (all as { line: number; fault: string; persons: string[] }[]).map(({ line, fault, persons }) => [
          line,
          fault,
          persons.toSorted(),
        ]),
      );
    const bothPias = [pia, other].toSorted();
    expect(await asked('number,name\nA-1,Pia Lind\nA-2,Nils Lind\nA-3,Pia Lind\n')).toEqual([
      [2, 'namesake', bothPias],
      [3, 'namesake', [nils]],
      [4, 'namesake', bothPias],
    ]);
    // A member who is matched by their old number cannot be matched by another line.
    expect(await asked('number,name\n4711,Pia Lind\nA-3,Pia Lind\n')).toEqual([[3, 'namesake', [other]]]);
    const more = await brings(town.zara, `${TOWN}4715;Quay 4;Pia Lind\n`);
    expect(more.body).toMatchObject({ persons: 1, known: 3 });
    await decide(town.oren, more.body.import as string, 'rejection', { reason: 'She is to come next year.' });
  });

  test('links people who were invited earlier or had another number, so they are found by their card number', async () => {
    const ash = asta as Person;
    const nils = (await numbered('4712')).body.person as string;
    expect(told(await numbered('0100'))).toBe('404 NotFound');
    const known = await brings(
      town.zara,
      `number,name,member\n4711,Pia Lind,\nA-2,Nils Lind,${nils}\n0100,Asta,${ash.id}\n`,
    );
    expect(known.body).toMatchObject({ persons: 0, known: 3 });
    const { rows } = (await town.oren.reads(`/register/imports/${known.body.import as string}/persons`)).body as {
      rows: object[];
    };
    expect(rows).toEqual([
      { person: nils, name: 'Nils Lind', change: 'number', before: null },
      { person: ash.id, name: 'Asta', change: 'number', before: null },
    ]);
    await confirmed(known.body.import);
    const entered = await town.passes({ days: 1 });
    expect([(await numbered('0100', entered)).body, (await numbered('a2')).body]).toMatchObject([
      { person: ash.id, name: 'Asta' },
      { person: nils, name: 'Lind, Nils' },
    ]);
    expect(await members(entered)).toHaveLength(9);
    // The next register does not need to repeat the match.
    const again = await brings(town.zara, 'number,name\nA-2,Nils Lind\n0100,Asta\n');
    expect([told(again), again.body.details]).toEqual(['409 NobodyNew', { known: 2 }]);
  });

  test('does not duplicate an applicant with the same name: a steward must say whether it is the same person', async () => {
    const { body } = await town.zara.posts('/invitations');
    const ola = await town.anybody.accepts(body.invitation as string, body.code as string, 'Berg Ola');
    await town.passes({ minutes: 1 });
    const admission = `/members/${ola.id}/admission`;
    expect(told(await (asta as Person).posts(admission))).toBe('403 StewardRequired');
    const unclear = await town.zara.posts(admission);
    expect([told(unclear), unclear.body.details]).toEqual([
      '409 NamedAsRegistered',
      { persons: [(await numbered('4714')).body.person] },
    ]);
    expect(told(await town.zara.posts(admission, { member: 'new' }))).toBe('200 MemberAdmitted');
    expect(told(await ola.posts('/membership/resignation'))).toBe('200 MemberLeft');
  });

  test('does not duplicate somebody who applies while it awaits stewards or objections', async () => {
    const { body } = await town.zara.posts('/invitations');
    const ulf = await town.anybody.accepts(body.invitation as string, body.code as string, 'Ulf Ek');
    await town.passes({ minutes: 1 });
    const brought = await brings(town.zara, 'number,name,member\n4716,Ulf Ek,new\n4717,Ida Ek,\n');
    const { rows } = (await town.oren.reads(`/register/imports/${brought.body.import as string}/persons`)).body as {
      rows: { person: string; name: string }[];
    };
    const persons = rows.flatMap(({ person, name }) => (name === 'Ulf Ek' ? [person] : []));
    const admits = async (): Promise<unknown> => {
      const admitted = await town.zara.posts(`/members/${ulf.id}/admission`);
      return [told(admitted), admitted.body.details];
    };
    expect(await admits()).toEqual(['409 NamedAsRegistered', { persons }]);
    await confirmed(brought.body.import);
    expect(await admits()).toEqual(['409 NamedAsRegistered', { persons }]);
    await decide(town.oren, brought.body.import as string, 'rejection', { reason: 'They live in the next town.' });
    expect(await admits()).toEqual(['200 MemberAdmitted', undefined]);
    expect(told(await ulf.posts('/membership/resignation'))).toBe('200 MemberLeft');
  });

  test('includes paper voters, who are found by number at the polling station', async () => {
    expect(told(await (asta as Person).reads('/register/person?number=1'))).toBe('404 NotFound');
    const { person, name } = (await numbered('4712')).body as { person: string; name: string };
    expect(name).toBe('Lind, Nils');
    // Being struck off during a vote does not change its frozen roll.
    const struck = ((await numbered('4711')).body as { person: string }).person;
    expect(told(await town.zara.posts(`/members/${struck}/striking`, { because: 'moved-away' }))).toBe(
      '200 StrikingMoved',
    );
    expect(told(await town.oren.posts(`/members/${struck}/striking/confirmation`))).toBe('200 StrikingConfirmed');
    await town.passes({ days: 12 });
    const proposal = (
      await town.oren.posts('/proposals', { title: 'Ferry', prose: 'At night.', measure: { kind: 'resolution' } })
    ).body.id as string;
    await town.oren.posts(`/proposals/${proposal}/submission`);
    await town.passes({ hours: 1 });
    for (const step of ['admission', 'provisional-roll']) await town.zara.posts(`/proposals/${proposal}/${step}`);
    await town.passes({ days: 1 });
    expect(told(await town.zara.posts(`/proposals/${proposal}/freeze`))).toBe('200 ProposalFrozen');
    await town.passes({ days: 3 });
    await town.opensHall(proposal, asta, bela);
    for (const voter of [person, struck]) {
      expect(told(await (asta as Person).puts(`/proposals/${proposal}/stations/hall/voters/${voter}`, {}))).toBe(
        '200 MarkStated',
      );
      expect(told(await (bela as Person).puts(`/proposals/${proposal}/stations/hall/voters/${voter}`, {}))).toBe(
        '200 VoterMarked',
      );
    }
    expect((await town.anybody.reads(`/proposals/${proposal}`, await town.head())).body).toMatchObject({ rollSize: 9 });
    await town.passes({ days: 9 });
    expect((await town.zara.reads(`/proposals/${proposal}/recount`, await town.head())).body).toMatchObject({
      agrees: true,
      recounted: { roll: 9 },
    });
  });

  test('lets somebody struck off by mistake get back on the roll by an objection', async () => {
    const { person } = (await numbered('4711')).body as { person: string };
    const proposal = (
      await town.oren.posts('/proposals', {
        title: 'Bridge',
        prose: 'Over the quay.',
        measure: { kind: 'resolution' },
      })
    ).body.id as string;
    const on = (path: string): string => `/proposals/${proposal}/${path}`;
    await town.oren.posts(on('submission'));
    for (const step of ['admission', 'provisional-roll']) await town.zara.posts(on(step));
    const objection = await (asta as Person).posts(on('objections'), {
      person,
      says: 'missing',
      grounds: 'She lives at the quay, as ever.',
    });
    expect(told(objection)).toBe('200 ObjectionMade');
    for (const steward of [town.zara, town.iva])
      await steward.posts(on(`objections/${objection.body.id}/findings`), {
        finding: 'upheld',
        reason: 'So she does.',
      });
    await town.passes({ days: 1 });
    expect(told(await town.zara.posts(on('freeze')))).toBe('200 RollCorrected, ProposalFrozen');
    await town.passes({ days: 3 });
    await town.opensHall(proposal, asta, bela);
    expect(told(await (asta as Person).puts(on(`stations/hall/voters/${person}`), {}))).toBe('200 MarkStated');
    expect((await town.anybody.reads(`/proposals/${proposal}`, await town.head())).body).toMatchObject({ rollSize: 9 });
  });
});

describe('the next year’s register', () => {
  const before = 'Nr.;Nachname;Vorname\n1-01;Lind;Pia\n1-02;Berg;Nils\n1-03;Ode;Kim\n';
  const next = 'Nr.;Nachname;Vorname\n101;Berg;Pia\n102;Berg;Nils\n104;Ito;Mara\n';
  let town: TestTown;
  const bring = (csv: string, headers: Record<string, string> = {}) =>
    request(town.zara.url)
      .post('/register/imports?missing=strike-off')
      .set('Authorization', `Bearer ${town.zara.token}`)
      .set({ 'Idempotency-Key': randomUUID(), 'Content-Type': 'text/csv', ...headers })
      .send(csv);
  const confirms = async (id: unknown): Promise<void> => {
    for (const steward of [town.oren, town.iva]) expect((await decide(steward, id as string)).status).toBe(200);
  };

  beforeAll(async () => {
    town = await openTown();
    await confirms((await bring(before)).body.import);
    await town.passes({ minutes: 1 });
  });
  afterAll(() => town.close());

  test('is previewed first, showing who is new, renamed or missing, and how many people a vote will then need', async () => {
    const head = await town.head();
    const tried = await bring(next, { 'Biolithic-Dry-Run': 'true' });
    expect(tried.body).toMatchObject({
      import: null,
      persons: 1,
      known: 2,
      renamed: 1,
      missing: 1,
      members: { now: 6, afterwards: 6 },
      quorum: { now: 2, afterwards: 2 },
      names: { new: ['Mara Ito'], renamed: [{ from: 'Pia Lind', to: 'Pia Berg' }], missing: ['Kim Ode'] },
    });
    // Five members who add thirty can no longer decide alone.
    const many = Array.from({ length: 30 }, (_, n) => `2${n + 10};Person;${n}`).join('\n');
    expect((await bring(`${before}${many}\n`, { 'Biolithic-Dry-Run': 'true' })).body).toMatchObject({
      members: { now: 6, afterwards: 36 },
      quorum: { now: 2, afterwards: 12 },
    });
    expect(told(await bring(before, { 'Biolithic-Dry-Run': 'true' }))).toBe('409 NobodyNew');
    expect(await town.head()).toBe(head);
  });

  test('applies all its changes at once after three stewards approve, and a member who is missing from it can stop their removal', async () => {
    const { body } = await bring(next);
    expect(body).toMatchObject({ persons: 1, renamed: 1, missing: 1, names: null });
    expect((await town.oren.reads(`/register/imports/${body.import}`, body.position)).body).toMatchObject({
      by: [town.zara.id],
      persons: 1,
      renamed: 1,
      missing: 1,
      entersAt: null,
      quorum: { afterwards: 2 },
    });
    const person = expect.any(String) as unknown;
    expect((await town.oren.reads(`/register/imports/${body.import}/persons`)).body.rows).toEqual([
      { person, name: 'Kim Ode', change: 'missing', before: null },
      { person, name: 'Pia Berg', change: 'renamed', before: 'Pia Lind' },
      { person, name: 'Mara Ito', change: 'new', before: null },
    ]);
    await confirms(body.import);
    const entered = await town.passes({ minutes: 1 });
    const here = async (...known: number[]) =>
      (
        (await town.zara.reads('/members?status=member&limit=500', ...known)).body.rows as {
          name: string;
          endsAt: string | null;
        }[]
      ).map(({ name, endsAt }) => (endsAt === null ? name : `${name} until ${endsAt.slice(0, 10)}`));
    expect((await here(entered)).slice(3).toSorted()).toEqual([
      'Kim Ode until 2147-03-15',
      'Mara Ito',
      'Nils Berg',
      'Pia Berg',
    ]);
    expect((await here(await town.passes({ days: 14 }))).slice(3).toSorted()).toEqual([
      'Mara Ito',
      'Nils Berg',
      'Pia Berg',
    ]);
    expect((await town.zara.reads('/register/person?number=1 01')).body.name).toBe('Pia Berg');
  });
});
