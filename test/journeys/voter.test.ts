// A voter casts, changes and withdraws a ballot, and tries ballots that are refused.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Response } from 'supertest';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;
let proposal: string;
let cast: Response;

const vote = (who: Person, choice: string, headers: Record<string, string> = {}) =>
  who.puts(`/proposals/${proposal}/ballot`, { choice }, { headers });
const shown = async (who: Person, ...known: (number | Response)[]) =>
  (await who.reads(`/proposals/${proposal}`, ...known)).body;

beforeAll(async () => {
  town = await openTown();
  mara = await town.member('Mara', ['keeper']);
  proposal = await town.proposal('quiet-nights', []);
  await shown(mara, await town.head());
});
afterAll(() => town.close());

describe('given a frozen proposal', () => {
  test('when Mara votes before the vote is open, then she is told when it will be', async () => {
    const early = await vote(mara, 'yes');
    expect([told(early), early.body.details]).toEqual([
      '409 VotingNotOpen',
      { phase: 'frozen', opensAt: (await shown(mara)).opensAt },
    ]);
  });

  test('when Nils becomes a member after the freeze, then he cannot vote on it', async () => {
    const nils = await town.member('Nils');
    const open = await town.passes({ days: 3 });
    expect((await nils.reads('/my-page', open)).body.waiting.ballots).toEqual([]);
    expect(told(await vote(nils, 'yes'))).toBe('403 NotOnRoll');
  });
});

describe('given an open vote', () => {
  test('then it is a task on Mara’s page until she has voted', async () => {
    expect((await mara.reads('/my-page', await town.head())).body.waiting.ballots).toEqual([
      { proposal, title: 'quiet-nights', closesAt: town.in({ days: 7 }) },
    ]);
    cast = await vote(mara, 'no');
    expect(told(cast)).toBe('200 BallotCast');
    expect((await mara.reads('/my-page', cast)).body.waiting.ballots).toEqual([]);
  });

  test('when she repeats her ballot or sends an invalid choice, then nothing changes', async () => {
    expect(told(await vote(mara, 'no'))).toBe('409 SameChoice');
    expect(told(await vote(mara, 'maybe'))).toBe('422 InvalidChoice');
    expect(told(await vote(town.anybody, 'yes'))).toBe('401 TokenRequired');
  });

  test('when she votes as the community’s keeper, then it is refused: one member, one vote', async () => {
    expect(told(await vote(mara, 'yes', { 'Biolithic-On-Behalf-Of': town.community }))).toBe('403 VotesInOwnName');
    expect(told(await vote(mara, 'yes', { 'Biolithic-On-Behalf-Of': town.zara.id }))).toBe('403 NotRepresentative');
  });

  test('when she changes her mind, then the later ballot is the one that counts', async () => {
    const changed = await vote(mara, 'yes');
    expect(changed.body.events[0].data).toMatchObject({ choice: 'yes', replaces: 0 });
    expect((await shown(mara, changed)).counts).toEqual({ yes: 1, no: 0, abstain: 0 });
  });

  test('when she sends a ballot based on outdated data, then If-Match refuses it', async () => {
    const stale = await vote(mara, 'abstain', { 'If-Match': `"${cast.body.position}"` });
    expect(told(stale)).toBe('412 StreamChanged');
    expect(told(await vote(mara, 'abstain', { 'If-Match': 'the last one' }))).toBe('400 InvalidPrecondition');
  });

  test('when she withdraws her ballot, then it no longer counts, and she may vote again', async () => {
    const withdrawn = await mara.deletes(`/proposals/${proposal}/ballot`);
    expect(told(withdrawn)).toBe('200 BallotWithdrawn');
    expect(told(await mara.deletes(`/proposals/${proposal}/ballot`))).toBe('409 NoBallot');
    expect((await shown(mara, withdrawn)).counts).toEqual({ yes: 0, no: 0, abstain: 0 });
    expect(told(await vote(mara, 'abstain'))).toBe('200 BallotCast');
  });

  test('then members see who voted how, and others see only that a vote is open', async () => {
    const known = await vote(town.zara, 'no');
    const ballots = (await town.oren.reads(`/proposals/${proposal}/ballots`, known)).body.rows;
    expect(ballots.map(({ voter, choice }: Record<string, string>) => ({ voter, choice }))).toEqual(
      expect.arrayContaining([
        { voter: mara.id, choice: 'abstain' },
        { voter: town.zara.id, choice: 'no' },
      ]),
    );
    const meridian = await town.representative(await town.party('external', 'Meridian'), 'Rana');
    expect(told(await meridian.reads(`/proposals/${proposal}/ballots`))).toBe('403 MembersOnly');
    expect(await shown(town.anybody, known)).toMatchObject({ state: 'voting', counts: null });
  });

  test('when the closing time has passed, then no more ballots are accepted', async () => {
    await town.passes({ days: 6, hours: 23, minutes: 59, seconds: 59 });
    expect(told(await vote(town.oren, 'yes'))).toBe('200 BallotCast');
    const closed = await town.passes({ seconds: 1 });
    expect(told(await vote(town.iva, 'yes'))).toBe('409 VotingNotOpen');
    expect(await shown(town.anybody, closed)).toMatchObject({
      state: 'failed',
      outcome: 'NotApproved',
      counts: { yes: 1, no: 1, abstain: 1 },
    });
  });
});

describe('given the result', () => {
  test('then the count as it stood at any moment can be read', async () => {
    const { body } = await mara.reads(`/proposals/${proposal}?asOf=${cast.body.position}`);
    expect(body).toMatchObject({ state: 'voting', counts: { yes: 0, no: 1, abstain: 0 } });
  });

  test('when too few of the roll vote yes or no, then the vote fails for lack of a quorum, however they voted', async () => {
    proposal = await town.proposal('early-market', []);
    await town.passes({ days: 3 });
    // Five are on the roll. One yes or no is less than a third of them, and abstentions do not count.
    await vote(town.zara, 'yes');
    await vote(town.oren, 'abstain');
    const closed = await town.passes({ days: 7 });
    expect(await shown(mara, closed)).toMatchObject({ state: 'failed', outcome: 'NoQuorum', rollSize: 5 });
  });
});
