// Mara is elected for a term, and later recalled. Also the limits on what such votes can do.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Known, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;
let nils: Person;
let term: string;

const WORDS = { title: 'Who keeps the yard', prose: 'One of us, for a time.', writtenAgainst: 1 };

/** Drafts a proposal, has a steward admit and freeze it, and returns its id. */
async function proposes(who: Person, measure: object, steward = town.zara): Promise<string> {
  const drafted = await who.posts('/proposals', { ...WORDS, measure });
  if (drafted.status !== 200) throw new Error(told(drafted));
  const proposal = drafted.body.id as string;
  await who.posts(`/proposals/${proposal}/submission`);
  for (const step of ['admission', 'freeze'])
    expect((await steward.posts(`/proposals/${proposal}/${step}`)).status).toBe(200);
  return proposal;
}

/** Holds the whole vote, with three days to read and seven to vote. Returns the proposal afterwards. */
async function decides(proposal: string, voters: readonly Person[] = [town.zara, town.oren, town.iva]) {
  await town.passes({ days: 3 });
  for (const voter of voters)
    expect(told(await voter.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('200 BallotCast');
  const closed = await town.passes({ days: 7 });
  return { closed, page: (await town.zara.reads(`/proposals/${proposal}`, closed)).body };
}

const holders = async (role: string, ...known: Known[]) =>
  ((await town.oren.reads(`/roles?role=${role}`, ...known)).body.rows as { person: string }[]).map(
    ({ person }) => person,
  );

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  term = town.in({ days: 60 });
});
afterAll(() => town.close());

describe('given a candidate', () => {
  let proposal: string;

  test('when Mara proposes herself as keeper until summer, then it goes to an ordinary vote, and she has no keeper’s rights yet', async () => {
    const measure = { kind: 'grant-role', person: mara.id, role: 'keeper', until: term };
    expect(told(await mara.posts('/materials', { material: 'silk', name: 'Silk', productClass: 'fibre' }))).toBe(
      '403 NotACataloguer',
    );
    proposal = await proposes(mara, measure);
    expect((await town.anybody.reads(`/proposals/${proposal}`, await town.head())).body).toMatchObject({
      measure,
      decisionClass: 'ordinary',
    });
  });

  test('when it passes, then she is a keeper from then on, by that vote and for that term, but not before', async () => {
    const { closed, page } = await decides(proposal);
    expect(page).toMatchObject({ state: 'enacted', outcome: 'passed', failure: null, certificate: { yes: 3, no: 0 } });
    const ballots = (await mara.reads(`/proposals/${proposal}/ballots`, closed)).body.rows as {
      voter: string;
      choice: string | null;
    }[];
    expect(ballots.map(({ choice }) => choice)).toEqual([null, null, null]);
    expect((await town.oren.reads(`/members/${mara.id}`, closed)).body).toMatchObject({
      roles: ['member', 'keeper'],
      terms: [{ role: 'keeper', until: term }],
    });
    expect((await town.oren.reads('/roles?role=keeper', closed)).body.rows).toEqual([
      {
        role: 'keeper',
        person: mara.id,
        name: 'Mara',
        grantedAt: expect.any(String),
        until: term,
        proposal,
        resting: false,
        endedAt: null,
      },
    ]);
    const before = page.certificate.pollsClosedAt as number;
    expect((await town.oren.reads(`/roles?role=keeper&asOf=${before}`)).body.rows).toEqual([]);
    expect((await mara.reads('/my-page', closed)).body).toMatchObject({
      roles: ['member', 'keeper'],
      terms: [{ role: 'keeper', until: term }],
    });
    expect(told(await mara.posts('/materials', { material: 'silk', name: 'Silk', productClass: 'fibre' }))).toBe(
      '200 MaterialRegistered',
    );
    expect(told(await town.anybody.reads('/roles'))).toBe('401 TokenRequired');
  });

  test('when the same is proposed again, or for a stranger, or for a past term, then the proposal is refused', async () => {
    const grant = (rest: object) =>
      nils.posts('/proposals', { ...WORDS, measure: { kind: 'grant-role', person: mara.id, role: 'keeper', ...rest } });
    expect(told(await grant({ until: term }))).toBe('422 RoleHeldAlready');
    expect(told(await grant({ person: town.community }))).toBe('422 NotAMember');
    expect(told(await grant({ until: town.ago(1) }))).toBe('422 SunsetTooEarly');
    expect(told(await grant({ role: 'member' }))).toBe('400 MalformedRequest');
    expect(
      told(
        await nils.posts('/proposals', { ...WORDS, measure: { kind: 'recall-role', person: nils.id, role: 'keeper' } }),
      ),
    ).toBe('422 RoleNotHeld');
  });
});

describe('given a keeper whom people want to recall', () => {
  test('when the recall passes, then she loses the role long before her term ends', async () => {
    const proposal = await proposes(nils, { kind: 'recall-role', person: mara.id, role: 'keeper' });
    const { closed, page } = await decides(proposal, [town.zara, town.oren, mara]);
    expect(page).toMatchObject({ state: 'enacted', certificate: { yes: 3 } });
    expect(await holders('keeper', closed)).toEqual([]);
    expect((await mara.reads('/my-page', closed)).body).toMatchObject({ roles: ['member'], terms: [] });
    expect(told(await mara.posts('/materials', { material: 'moss', name: 'Moss', productClass: 'fibre' }))).toBe(
      '403 NotACataloguer',
    );
  });

  test('when two recalls of the same person pass, then the second has nothing left to do, and says so', async () => {
    const elected = await decides(await proposes(nils, { kind: 'grant-role', person: mara.id, role: 'guardian' }));
    expect(elected.page.state).toBe('enacted');
    const recall = { kind: 'recall-role', person: mara.id, role: 'guardian' };
    const first = await proposes(nils, recall);
    const second = await proposes(town.oren, recall);
    await town.passes({ days: 3 });
    for (const voter of [town.zara, town.oren, town.iva])
      for (const one of [first, second]) await voter.puts(`/proposals/${one}/ballot`, { choice: 'yes' });
    const closed = await town.passes({ days: 7 });
    const shown = async (one: string) => (await town.zara.reads(`/proposals/${one}`, closed)).body;
    expect([await shown(first), await shown(second)]).toMatchObject([
      { state: 'enacted' },
      { state: 'enactment-failed', outcome: 'passed', failure: 'RoleNotHeld' },
    ]);
  });
});

describe('given a proposal about a steward', () => {
  test('when Oren is to be recalled, then he cannot admit or freeze the proposal, but he can vote', async () => {
    const { oren, zara } = town;
    const { body } = await nils.posts('/proposals', {
      ...WORDS,
      measure: { kind: 'recall-role', person: oren.id, role: 'steward' },
    });
    const proposal = body.id as string;
    await nils.posts(`/proposals/${proposal}/submission`);
    expect(told(await oren.posts(`/proposals/${proposal}/admission`))).toBe('403 OwnCase');
    await zara.posts(`/proposals/${proposal}/admission`);
    expect(told(await oren.posts(`/proposals/${proposal}/freeze`))).toBe('403 OwnCase');
    await zara.posts(`/proposals/${proposal}/freeze`);
    const { closed, page } = await decides(proposal, [zara, oren, town.iva]);
    expect(page.state).toBe('enacted');
    expect((await holders('steward', closed)).toSorted()).toEqual([zara.id, town.iva.id].toSorted());
  });

  test('when all stewards and the proposer stand for election, then sponsors admit it, and after 30 days Nils freezes it himself', async () => {
    const stewards = [town.zara, town.iva];
    const until = town.in({ days: 365 });
    const options = [...stewards, nils].map(({ id: person }, n) => ({
      option: `candidate-${n}`,
      title: `Candidate ${n}`,
      prose: 'Of us.',
      measure: { kind: 'grant-role', person, role: 'steward', until },
    }));
    const { body } = await nils.posts('/proposals', {
      ...WORDS,
      measure: { kind: 'choose-one', method: 'approval', options },
    });
    const path = `/proposals/${body.id}`;
    await nils.posts(`${path}/submission`);
    for (const sponsor of [mara, town.oren]) await sponsor.puts(`${path}/sponsorship`, {});
    const admitted = await town.passes({ minutes: 1 });
    expect(await nils.awaits('ownFreezes', admitted)).toMatchObject([{ proposal: body.id }]);
    for (const one of stewards) expect(told(await one.posts(`${path}/freeze`))).toBe('403 OwnCase');
    expect(told(await nils.posts(`${path}/freeze`))).toBe('403 StewardRequired');
    await town.passes({ days: 30 });
    for (const one of stewards) expect(told(await one.posts(`${path}/freeze`))).toBe('403 OwnCase');
    expect(told(await nils.posts(`${path}/freeze`))).toBe('200 ProposalFrozen');
  });

  test('when only one steward is left, then that steward can neither resign nor be recalled', async () => {
    const { zara, iva } = town;
    const recall = await proposes(nils, { kind: 'recall-role', person: zara.id, role: 'steward' }, iva);
    const gone = await iva.posts('/roles/steward/resignation');
    expect(told(gone)).toBe('200 RoleLaidDown');
    expect(told(await iva.posts('/roles/steward/resignation'))).toBe('422 RoleNotHeld');
    expect(told(await zara.posts('/roles/steward/resignation'))).toBe('409 RoleMinimum');
    expect((await decides(recall)).page).toMatchObject({ state: 'passed' });
    const given = await town.passes({ days: 30 });
    expect((await nils.reads(`/proposals/${recall}`, given)).body).toMatchObject({
      state: 'enactment-failed',
      failure: 'RoleMinimum',
    });
    expect(await holders('steward', given)).toEqual([zara.id]);
  });
});

describe('given a minimum of two keepers', () => {
  test('when Mara’s term ends and nobody can replace her, then she stays in office until somebody can', async () => {
    await decides(await proposes(nils, { kind: 'change-rules', rules: { roleMinimum: { keeper: 2 } } }), [
      town.zara,
      town.oren,
      town.iva,
      mara,
      nils,
    ]);
    const until = town.in({ days: 30 });
    for (const person of [mara, nils])
      await decides(await proposes(town.iva, { kind: 'grant-role', person: person.id, role: 'keeper', until }));
    const over = await town.passes({ days: 20 });
    expect((await holders('keeper', over)).toSorted()).toEqual([mara.id, nils.id].toSorted());
    const { closed } = await decides(
      await proposes(nils, { kind: 'grant-role', person: town.oren.id, role: 'keeper' }),
    );
    const held = await holders('keeper', closed);
    expect(held).toHaveLength(2);
    expect(held).toContain(town.oren.id);
  });
});
