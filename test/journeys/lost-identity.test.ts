// Mara loses her phone and her token. Two stewards vouch for her, and a week later she has her account back. The old
// token stops working.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request from 'supertest';
import { journey } from '../support/journey.ts';
import { Person, told } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;
/** The secret URL of her calendar, which is on the lost phone. */
let calendar: string;
/** Mara under her new identity. */
let again: Person;
let code: string;

const path = (of: Person) => `/persons/${of.id}/relinking`;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  mara = await town.member('Mara', ['keeper']);
  calendar = new URL((await mara.posts('/my-page/calendar/addresses')).body.url as string).pathname;
});
afterAll(() => town.close());

/** Claims a person's account with a code, without any token. */
async function claims(of: Person, by: string): Promise<Person> {
  const { body, status } = await town.anybody.posts(`${path(of)}/claim`, { code: by });
  if (status !== 200) throw new Error(`${status} ${body.name}`);
  return new Person(town.service.url, { token: body.token as string, person: body.person as string });
}

describe('given a member who has lost her token', () => {
  test('when Mara goes to Zara, then Zara gives her a code for a new identity, which has no access yet', async () => {
    expect(told(await mara.posts(path(mara)))).toBe('403 StewardRequired');
    const moved = await town.zara.posts(path(mara));
    code = moved.body.code as string;
    expect(told(await town.anybody.posts(`${path(mara)}/claim`, { code: 'x'.repeat(43) }))).toBe(
      '403 RelinkingNotValid',
    );
    again = await claims(mara, code);
    expect(again.id).not.toBe(mara.id);
    expect(told(await again.reads('/my-page'))).toBe('403 NotLinked');
    expect(told(await town.anybody.posts(`${path(mara)}/claim`, { code }))).toBe('409 AlreadyLinked');
  });

  test('when Oren also recognises her, then it is recorded, and whoever has the old token is told', async () => {
    expect(told(await town.zara.posts(`${path(mara)}/confirmation`, { identity: again.id }))).toBe(
      '403 AnotherSteward',
    );
    expect(told(await town.oren.posts(`${path(mara)}/confirmation`, { identity: town.iva.id }))).toBe(
      '409 NoRelinking',
    );
    expect((await town.oren.reads('/my-page', await town.head())).body.waiting.relinkings).toEqual([mara.id]);
    const confirmed = await town.oren.posts(`${path(mara)}/confirmation`, { identity: again.id });
    expect(told(confirmed)).toBe('200 RelinkingConfirmed');
    const { body } = await mara.reads('/my-page', confirmed);
    expect(body).toMatchObject({ relinking: { identity: again.id, effectiveAt: town.in({ days: 7 }) } });
    expect(body.acts.rows).toContainEqual(expect.objectContaining({ what: 'TokenMinted', by: again.id }));
    expect((await town.iva.reads('/relinkings', confirmed)).body.rows).toHaveLength(1);
    expect(told(await again.reads('/my-page'))).toBe('403 NotLinked');
  });

  test('then after a week the new identity has everything that was Mara’s, and the lost token no longer works', async () => {
    expect((await town.anybody.reads(calendar)).status).toBe(200);
    const later = await town.passes({ days: 7 });
    expect(told(await town.anybody.reads(calendar))).toBe('404 NotFound');
    expect((await again.reads('/my-page', later)).body).toMatchObject({
      person: mara.id,
      name: 'Mara',
      roles: ['member', 'keeper'],
      relinking: null,
    });
    expect(told(await again.posts('/materials', { material: 'silk', name: 'Silk', productClass: 'fibre' }))).toBe(
      '200 MaterialRegistered',
    );
    expect(told(await mara.reads('/my-page'))).toBe('401 InvalidToken');
    expect(told(await mara.posts('/membership/resignation'))).toBe('401 InvalidToken');
    const minted = await again.posts('/tokens', { person: mara.id });
    const renewed = new Person(again.url, { token: minted.body.token as string, person: mara.id });
    expect((await renewed.reads('/my-page')).body).toMatchObject({ person: mara.id });
  });

  test('when she loses that identity too, then its token also stops working', async () => {
    const third = await claims(mara, (await town.zara.posts(path(mara))).body.code as string);
    await town.oren.posts(`${path(mara)}/confirmation`, { identity: third.id });
    const later = await town.passes({ days: 7 });
    expect((await third.reads('/my-page', later)).body).toMatchObject({ person: mara.id });
    for (const lost of [mara, again])
      expect(told(await lost.posts('/tokens', { person: lost.id }))).toBe('401 InvalidToken');
  });
});

describe('given two people who try to impersonate a member', () => {
  test('when somebody else asks to be relinked as Nils, then he stops it within the week', async () => {
    const nils = await town.member('Nils');
    const { body } = await town.zara.posts(path(nils));
    const thief = await claims(nils, body.code as string);
    await town.oren.posts(`${path(nils)}/confirmation`, { identity: thief.id });
    expect(told(await town.oren.posts(path(nils)))).toBe('409 RelinkingUnderWay');
    expect(told(await nils.deletes(path(nils)))).toBe('200 RelinkingStopped');
    expect(told(await nils.deletes(path(nils)))).toBe('409 NoRelinking');
    const later = await town.passes({ days: 8 });
    expect((await nils.reads('/my-page', later)).body).toMatchObject({ person: nils.id, relinking: null });
    expect(told(await thief.reads('/my-page'))).toBe('403 NotLinked');
  });
});

describe('given somebody on the town’s register who has never signed in', () => {
  test('when Pia shows her passport to two stewards, then she is a member at once, and can vote online on rolls fixed from then on', async () => {
    const { zara, oren, iva } = town;
    const brought = await request(zara.url)
      .post('/register/imports')
      .set('Authorization', `Bearer ${zara.token}`)
      .set('Idempotency-Key', 'town')
      .set('Content-Type', 'text/csv')
      .send('number,name\n4711,Pia Lind\n');
    for (const other of [oren, iva])
      await other.posts(`/register/imports/${brought.body.import as string}/confirmation`);
    const entered = await town.passes({ minutes: 1 });
    const found = (await zara.reads('/register/person?number=4711', entered)).body as { person: string };
    const frozen = async (title: string): Promise<string> => {
      const proposal = (
        await oren.posts('/proposals', { title, prose: 'By the quay.', measure: { kind: 'resolution' } })
      ).body.id as string;
      await oren.posts(`/proposals/${proposal}/submission`);
      for (const step of ['admission', 'freeze']) await zara.posts(`/proposals/${proposal}/${step}`);
      return proposal;
    };
    const before = await frozen('A bench');

    const registered = new Person(zara.url, { person: found.person });
    const { body } = await zara.posts(path(registered));
    const pia = await claims(registered, body.code as string);
    expect(told(await pia.reads('/my-page'))).toBe('403 NotLinked');
    expect(told(await oren.posts(`${path(registered)}/confirmation`, { identity: pia.id }))).toBe(
      '200 RelinkingConfirmed',
    );
    await town.passes({ minutes: 1 });
    const proposal = await frozen('A lamp');
    const open = await town.passes({ days: 3 });
    expect((await pia.reads('/my-page', open)).body).toMatchObject({
      person: found.person,
      name: 'Pia Lind',
      status: 'member',
      roles: ['member'],
      waiting: { ballots: [{ proposal }] },
    });
    expect(told(await pia.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('200 BallotCast');
    expect(told(await pia.puts(`/proposals/${before}/ballot`, { choice: 'yes' }))).toBe('403 VotesOnPaper');
    const { size } = (await pia.reads(`/proposals/${proposal}/roll-entry`)).body as { size: number };
    expect((await zara.reads('/members?status=member&limit=100', open)).body.rows).toHaveLength(size);
  });
});
