// The loser of a vote disputes it. Randomly drawn arbiters order a recount, let it stand, or annul it.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { FOUNDING_RULES, drawCandidates } from '#community';
import { matchesCommitment, computeDrawSeed } from '#governance/counting/draw-secrets.ts';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const RULES = { contest: { ordinary: { days: 2 } }, disputes: { arbiters: 3, ruling: { days: 5 } } };
const CLAIM = {
  irregularity: 'miscount',
  affected: 1,
  remedy: 'recount',
  reasons: 'The tellers were three of one household.',
};

let town: TestTown;
let [mara, nils]: Person[] = [];
let arbiters: Person[] = [];
let proposal: string;
let dispute: string;

const shown = async (...known: number[]) => (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;
const opens = (who: Person | undefined, claim: object = CLAIM) =>
  (who as Person).posts(`/proposals/${proposal}/disputes`, claim);
const page = async (...known: number[]) =>
  (await (mara as Person).reads(`/proposals/${proposal}/disputes/${dispute}`, ...known)).body;
const panel = async (): Promise<Person[]> => {
  const drawn = (await page(await town.passes({ seconds: 1 }))).lot.arbiters as string[];
  return drawn.map((id) => arbiters.find((one) => one.id === id) as Person);
};
const finds = (who: Person | undefined, finding: string) =>
  (who as Person).posts(`/proposals/${proposal}/disputes/${dispute}/opinions`, {
    finding,
    reasons: 'As the books say.',
  });

beforeAll(async () => {
  town = await openTown({ rules: RULES });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  arbiters = await Promise.all(['Aino', 'Bo', 'Cato', 'Dora'].map((name) => town.member(name)));
  await town.elects({ arbiter: arbiters.map(({ id }) => id) });
});
afterAll(() => town.close());

/** Holds a vote that ends three to two. */
const decided = async (name: string): Promise<void> => {
  proposal = await town.proposal(name, []);
  await town.passes({ days: 3 });
  for (const voter of [town.zara, town.oren, town.iva])
    await voter.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
  for (const voter of [mara, nils]) await (voter as Person).puts(`/proposals/${proposal}/ballot`, { choice: 'no' });
  expect(await shown(await town.passes({ days: 7 }))).toMatchObject({
    state: 'contestable',
    certificate: { yes: 3, no: 2 },
  });
};
const opened = async (claim: object = CLAIM): Promise<void> => {
  const reply = await opens(mara, claim);
  expect(told(reply)).toBe('200 DisputeOpened');
  dispute = reply.body.id as string;
};

describe('given a vote that was lost by one', () => {
  test('when Mara disputes the count, then three arbiters are drawn, and anybody can reproduce the draw', async () => {
    await decided('lamps-out');
    const late = await town.member('Late');
    expect(told(await opens(late))).toBe('403 NoStanding');
    expect(told(await opens(mara, { ...CLAIM, affected: 0 }))).toBe('400 MalformedRequest');
    await opened();
    expect(told(await opens(mara))).toBe('409 DisputedAlready');
    const joins = await opens(nils);
    expect(told(joins)).toBe('200 DisputeJoined');
    expect(
      (await (mara as Person).reads(`/proposals/${proposal}/disputes/${joins.body.id}`, joins)).body,
    ).toMatchObject({ state: 'joined', heardIn: dispute, by: (nils as Person).id, reasons: CLAIM.reasons });
    const drawn = await panel();
    const { lot, reasons } = await page();
    expect(reasons).toBe(CLAIM.reasons);
    const { text } = await (nils as Person).reads('/events?types=governance.dispute-opened.v1');
    expect(text).not.toContain('household');
    const { rollRoot } = await shown();
    const { text: contest } = await (nils as Person).reads('/events?types=governance.proposal-contestable.v1');
    expect(
      matchesCommitment(
        (JSON.parse(contest.trim().split('\n').at(-1) as string) as { data: { lot: string } }).data.lot,
        lot.secret,
        1,
      ),
    ).toBe(true);
    expect(lot.seed).toBe(computeDrawSeed(rollRoot, lot.secret, dispute));
    expect(drawn.map(({ id }) => id)).toEqual(
      drawCandidates(
        lot.seed,
        arbiters.map(({ id }) => id),
        3,
      ),
    );
  });

  test('when two of them order a recount, then it happens, and a passed proposal waits only until then', async () => {
    const drawn = await panel();
    const waiting = async (who: Person | undefined, ...known: number[]) =>
      ((await (who as Person).reads('/my-page', ...known)).body.waiting.disputes as { dispute: string }[]).map(
        (one) => one.dispute,
      );
    expect([await waiting(drawn[0]), await waiting(mara)]).toEqual([[dispute], []]);
    expect(await shown(await town.passes({ days: 3 }))).toMatchObject({ state: 'contestable', disputes: 1 });
    expect(
      told(
        await finds(
          arbiters.find((one) => !drawn.includes(one)),
          'upheld',
        ),
      ),
    ).toBe('403 NotAnArbiter');
    expect(told(await finds(drawn[0], 'upheld'))).toBe('200 OpinionGiven');
    expect(await waiting(drawn[0], await town.head())).toEqual([]);
    expect(told(await finds(drawn[0], 'upheld'))).toBe('409 OpinionGivenAlready');
    expect(told(await finds(drawn[1], 'rejected'))).toBe('200 OpinionGiven');
    expect(told(await finds(drawn[2], 'upheld'))).toBe('200 OpinionGiven, DisputeRuled');
    const recounted = await town.passes({ seconds: 1 });
    expect(await page(recounted)).toMatchObject({
      state: 'upheld',
      recount: { recounted: { yes: 3, no: 2, abstain: 0, roll: 9, outcome: 'passed' }, agrees: true },
    });
    expect(await shown(recounted)).toMatchObject({ state: 'enacted', disputes: 0 });
    // The public event must not reveal the ballots, which only members may read.
    const { text } = await town.anybody.reads('/events?types=governance.vote-recounted.v1');
    expect(text).toContain('"agrees":true');
    expect(text).not.toContain('ballotsHash');
  });

  test('when no ruling comes in time, then the decision stands', async () => {
    await decided('lamps-on');
    await opened();
    const [first] = await panel();
    expect(told(await finds(first, 'rejected'))).toBe('200 OpinionGiven');
    expect(told(await opens(nils))).toBe('200 DisputeJoined');
    // Nils has joined, so an arbiter who gave an opinion before can confirm it.
    expect(told(await finds(first, 'rejected'))).toBe('200 OpinionGiven');
    expect(await page(await town.head())).toMatchObject({ state: 'open', joinedAt: expect.any(String) });
    expect(await shown(await town.passes({ days: 4 }))).toMatchObject({ state: 'contestable', disputes: 1 });
    const lapsed = await town.passes({ days: 1 });
    expect(await page(lapsed)).toMatchObject({ state: 'lapsed' });
    expect(await shown(lapsed)).toMatchObject({ state: 'enacted' });
    expect(told(await finds(first, 'upheld'))).toBe('409 DisputeSettled');
    expect(told(await opens(nils))).toBe('409 NotContestable');
  });

  test('when enough ballots were affected to change the outcome, then the vote can be annulled, and is not enacted', async () => {
    await decided('lamps-dimmed');
    await opened({ ...CLAIM, irregularity: 'undue-influence', remedy: 'annul' });
    const [first, second] = await panel();
    await finds(first, 'upheld');
    expect(told(await finds(second, 'upheld'))).toBe('200 OpinionGiven, DisputeRuled');
    const annulled = await town.passes({ days: 9 });
    expect(await shown(annulled)).toMatchObject({ state: 'annulled', disputes: 0, certificate: { outcome: 'passed' } });
    expect((await town.anybody.reads('/protocols/lamps-dimmed', annulled)).status).toBe(404);
  });

  test('when the vote was not that close, then nobody can ask for annulment', async () => {
    proposal = await town.proposal('lamps-green', []);
    await town.passes({ days: 3 });
    for (const voter of [town.zara, town.oren, town.iva, nils, ...arbiters])
      await (voter as Person).puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
    await town.passes({ days: 7 });
    const refused = await opens(mara, { ...CLAIM, affected: 3, remedy: 'annul' });
    expect(told(refused)).toBe('422 CouldNotChangeOutcome');
    expect(refused.body.details).toEqual({ least: 4 });
    expect(told(await opens(mara, { ...CLAIM, affected: 4, remedy: 'annul' }))).toBe('200 DisputeOpened');
  });

  test('when an arbiter resigns before the ruling, then the next person in the draw rules', async () => {
    await decided('lamps-red');
    await opened();
    const [first, second, third] = await panel();
    const fourth = arbiters.find((one) => ![first, second, third].includes(one));
    expect(told(await (first as Person).posts('/roles/arbiter/resignation'))).toBe('200 RoleLaidDown');
    expect(await panel()).toEqual([fourth, second, third]);
    expect(told(await finds(first, 'upheld'))).toBe('403 NotAnArbiter');
    await finds(second, 'upheld');
    expect(told(await finds(fourth, 'upheld'))).toBe('200 OpinionGiven, DisputeRuled');
  });
});

test('given a young community without arbiters, when a vote is lost by one, then it waits and an uninvolved steward rules; a clear result does not wait', async () => {
  const young = await openTown({ rules: { contest: FOUNDING_RULES.contest } });
  const { zara, oren, iva } = young;
  const votes = async (protocol: string, last: string): Promise<string> => {
    const of = await young.proposal(protocol, []);
    await young.passes({ days: 3 });
    for (const [voter, choice] of [
      [zara, 'yes'],
      [oren, 'yes'],
      [iva, last],
    ] as const)
      await voter.puts(`/proposals/${of}/ballot`, { choice });
    return of;
  };
  const stateOf = async (of: string, known: number) =>
    (await young.anybody.reads(`/proposals/${of}`, known)).body.state;
  const clear = await votes('lamps-lit', 'yes');
  expect(await stateOf(clear, await young.passes({ days: 7 }))).toBe('enacted');
  const close = await votes('lamps-unlit', 'no');
  expect(await stateOf(close, await young.passes({ days: 7 }))).toBe('contestable');
  const { body } = await iva.posts(`/proposals/${close}/disputes`, CLAIM);
  const drawn = await young.passes({ days: 3 });
  expect((await iva.reads(`/proposals/${close}/disputes/${body.id}`, drawn)).body.lot).toMatchObject({
    office: 'steward',
    arbiters: [zara.id],
  });
  expect(
    told(
      await zara.posts(`/proposals/${close}/disputes/${body.id}/opinions`, {
        finding: 'rejected',
        reasons: 'I have counted.',
      }),
    ),
  ).toBe('200 OpinionGiven, DisputeRuled');
  expect(await stateOf(close, await young.passes({ seconds: 1 }))).toBe('enacted');
  await young.close();
});

test('given two officers who falsely mark all opponents as paper voters, when the vote passes clearly as a result, then it waits, and an uninvolved person annuls it', async () => {
  const young = await openTown({ rules: { contest: FOUNDING_RULES.contest, canvass: { days: 2 } } });
  const { zara, oren, iva } = young;
  const [asta, bela, ...others] = await Promise.all(
    ['Asta', 'Bela', 'Mara', 'Nils', 'Pia', 'Kim'].map((name) => young.member(name)),
  );
  const of = await young.proposal('lamps-sold', []);
  await young.passes({ days: 3 });
  await young.opensHall(of, asta, bela);
  const officers = [asta, bela] as Person[];
  const against = [iva, ...others];
  for (const voter of [zara, oren, ...officers]) await voter.puts(`/proposals/${of}/ballot`, { choice: 'yes' });
  for (const voter of against) await voter.puts(`/proposals/${of}/ballot`, { choice: 'no' });
  for (const voter of against)
    for (const officer of officers) await officer.puts(`/proposals/${of}/stations/hall/voters/${voter.id}`, {});
  await young.passes({ days: 7 });
  const stands = async (known: number) => (await young.anybody.reads(`/proposals/${of}`, known)).body;
  expect(await stands(await young.passes({ days: 2 }))).toMatchObject({
    state: 'contestable',
    certificate: { yes: 4, no: 0, paper: { marked: 5, papers: 0 } },
  });
  const { body } = await (others[0] as Person).posts(`/proposals/${of}/disputes`, {
    ...CLAIM,
    irregularity: 'procedure',
    affected: 5,
    remedy: 'annul',
  });
  const drawn = await young.passes({ seconds: 1 });
  // Zara and Oren have named the officers, so members come before their fellow steward.
  const judges = others.slice(1) as Person[];
  expect((await iva.reads(`/proposals/${of}/disputes/${body.id}`, drawn)).body.lot).toMatchObject({
    office: 'member',
    candidates: judges.map(({ id }) => id).toSorted(),
  });
  for (const judge of judges.slice(0, 2))
    await judge.posts(`/proposals/${of}/disputes/${body.id}/opinions`, {
      finding: 'upheld',
      reasons: 'I was at home.',
    });
  expect(await stands(await young.passes({ seconds: 1 }))).toMatchObject({ state: 'annulled' });
  await young.close();
});
