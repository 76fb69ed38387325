// A vote that flips at the last moment is extended once, so that others can respond. The losers can verify the result.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { rootFromRollEntry } from '#governance/voting/roll.ts';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let [mara, nils]: Person[] = [];
let proposal: string;
let closed: number;

const vote = (who: Person | undefined, choice: string) =>
  (who as Person).puts(`/proposals/${proposal}/ballot`, { choice });
const shown = async (...known: number[]) => (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;

beforeAll(async () => {
  town = await openTown();
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  proposal = await town.proposal('night-barges', []);
  await town.passes({ days: 3 });
});
afterAll(() => town.close());

describe('given a seven-day vote whose outcome is stable until the last hours', () => {
  test('when two voters flip it in the last tenth of its time, then it is extended by a tenth', async () => {
    for (const voter of [town.zara, town.oren, mara]) expect(told(await vote(voter, 'no'))).toBe('200 BallotCast');
    await vote(town.iva, 'yes');
    await town.passes({ days: 6, hours: 12 });
    for (const voter of [town.oren, mara]) expect(told(await vote(voter, 'yes'))).toBe('200 BallotCast');
    const wouldHaveClosed = await town.passes({ hours: 12 });
    // A tenth of seven days: 16 hours and 48 minutes.
    expect(await shown(wouldHaveClosed)).toMatchObject({
      state: 'voting',
      extended: 'LateSwing',
      closesAt: town.in({ hours: 16, minutes: 48 }),
      certificate: null,
    });
    expect((await (nils as Person).reads('/my-page', wouldHaveClosed)).body.waiting.ballots).toMatchObject([
      { proposal },
    ]);
  });

  test('when the extension is announced, then people can still vote or change their ballots', async () => {
    expect(told(await vote(nils, 'no'))).toBe('200 BallotCast');
    expect(told(await vote(town.oren, 'no'))).toBe('200 BallotCast');
    expect(told(await vote(town.iva, 'yes'))).toBe('409 SameChoice');
  });

  test('when the second close comes, then it closes for good, even if the outcome flipped again', async () => {
    closed = await town.passes({ hours: 16, minutes: 48 });
    expect(told(await vote(town.iva, 'no'))).toBe('409 VotingNotOpen');
    expect(await shown(closed)).toMatchObject({
      state: 'failed',
      outcome: 'NotApproved',
      certificate: { yes: 2, no: 3, abstain: 0, roll: 5, extended: 'LateSwing' },
    });
  });
});

describe('given a result that some members doubt', () => {
  test('then anybody can see that it flipped late, and members can see which way, every ballot, and the outcome at any moment', async () => {
    const { text } = await town.anybody.reads(`/events?types=governance.voting-extended.v1&asOf=${closed}`);
    const extension = JSON.parse(text) as { position: number; data: object };
    expect(extension.data).toMatchObject({ proposal, reason: 'LateSwing' });
    const ballots = (await town.oren.reads(`/proposals/${proposal}/ballots`, closed)).body.rows as {
      choice: string;
    }[];
    expect(ballots.map(({ choice }) => choice).toSorted()).toEqual(['no', 'no', 'no', 'yes', 'yes']);
    const then = (await town.oren.reads(`/proposals/${proposal}?asOf=${extension.position - 1}`)).body;
    expect(then).toMatchObject({ state: 'polls-closed', counts: { yes: 3, no: 1, abstain: 0 } });
    const before = (await town.oren.reads(`/proposals/${proposal}?asOf=${then.swingFrom}`)).body;
    expect(before).toMatchObject({ state: 'voting', counts: { yes: 1, no: 3, abstain: 0 } });
  });

  test('when they ask for a recount, then the log confirms the certificate, and gives the result under another rule', async () => {
    const recount = (query = '') => (nils as Person).reads(`/proposals/${proposal}/recount${query}`);
    const { body } = await recount();
    expect(body).toMatchObject({
      agrees: true,
      recounted: { yes: 2, no: 3, abstain: 0, roll: 5, outcome: 'NotApproved' },
      certificate: { outcome: 'NotApproved' },
    });
    expect((await town.anybody.reads(`/proposals/${proposal}`)).body.certificateHash).toBe(body.certificateHash);
    expect(body.otherwise).toBeUndefined();
    expect((await recount('?quorum=4/5&floor=2/5')).body).toMatchObject({
      recounted: body.recounted,
      otherwise: { outcome: 'NotApproved', rule: { quorum: { n: 4, d: 5 } } },
    });
    expect(told(await recount('?threshold=1/3'))).toBe('422 InvalidRules');
    expect(told(await recount('?threshold=half'))).toBe('400 MalformedRequest');
    expect(told(await town.anybody.reads(`/proposals/${proposal}/recount`))).toBe('401 TokenRequired');
  });

  test('when Mara asks what happened to her ballot, then she is told, and a late voter is told they were too late', async () => {
    const { body: entry } = await (mara as Person).reads(`/proposals/${proposal}/roll-entry`);
    expect(entry).toMatchObject({ person: (mara as Person).id, size: 5, root: (await shown(closed)).rollRoot });
    expect(rootFromRollEntry(entry)).toBe(entry.root);
    const own = async (who: Person | undefined) =>
      (await (who as Person).reads(`/proposals/${proposal}/ballot`, await town.head())).body;
    expect(await own(mara)).toMatchObject({ choice: 'yes', standing: 'counts' });
    const late = await town.member('Noor');
    expect(await own(late)).toEqual({ choice: null, castAt: null, position: null, standing: 'too-late-a-member' });
    expect(told(await late.reads(`/proposals/${proposal}/roll-entry`))).toBe('403 NotOnRoll');
    const rana = await town.representative(await town.party('external', 'Meridian'), 'Rana');
    expect(await own(rana)).toMatchObject({ standing: 'no-member' });
  });
});

describe('given another vote that is open', () => {
  test('then members are told how it stands, what it needs, and how it would stand under another rule', async () => {
    proposal = await town.proposal('day-barges', []);
    expect(told(await town.oren.reads(`/proposals/${proposal}/outlook`, await town.head()))).toBe('409 VotingNotOpen');
    await town.passes({ days: 3 });
    await vote(town.oren, 'no');
    const cast = await vote(mara, 'no');
    // Six are on the roll and two have voted no, so three of the other four must vote yes.
    const outlook = async (query = '') => (await town.oren.reads(`/proposals/${proposal}/outlook${query}`, cast)).body;
    expect(await outlook()).toMatchObject({
      yes: 0,
      no: 2,
      abstain: 0,
      roll: 6,
      outcome: 'NotApproved',
      outstanding: 4,
      yesNeeded: 3,
    });
    expect(await outlook('?threshold=2/3')).toMatchObject({ yesNeeded: 4 });
    expect(await outlook('?threshold=3/4')).toMatchObject({ yesNeeded: null });
    expect(told(await town.anybody.reads(`/proposals/${proposal}/outlook`))).toBe('401 TokenRequired');
    expect(told(await town.oren.reads(`/proposals/${proposal}/recount`))).toBe('409 NotCertified');
  });
});

describe('given an open vote between options', () => {
  const garden = { option: 'garden', title: 'A garden', prose: 'Herbs.', measure: { kind: 'resolution' } };
  const berths = { option: 'berths', title: 'More berths', prose: 'For barges.', measure: { kind: 'resolution' } };

  test('then members see how the options stand, and after certification everybody sees how the result was reached', async () => {
    const measure = { kind: 'choose-one', method: 'ranked', options: [garden, berths] };
    proposal = (await town.oren.posts('/proposals', { title: 'The quay', prose: 'What becomes of it?', measure })).body
      .id as string;
    await town.oren.posts(`/proposals/${proposal}/submission`);
    for (const step of ['admission', 'freeze']) await town.zara.posts(`/proposals/${proposal}/${step}`);
    await town.passes({ days: 3 });
    await vote(town.oren, 'garden>berths>status-quo');
    await town.passes({ days: 2 });
    await vote(mara, 'berths');
    const cast = await vote(nils, 'berths>status-quo');
    const outlook = (await town.oren.reads(`/proposals/${proposal}/outlook`, cast)).body;
    expect(outlook).toMatchObject({
      ballots: 3,
      abstain: 0,
      roll: 6,
      outstanding: 3,
      outcome: 'passed',
      election: {
        elected: 'berths',
        pairwise: [
          [0, 1, 1],
          [2, 0, 3],
          [1, 0, 0],
        ],
      },
    });
    expect(told(await town.anybody.reads(`/proposals/${proposal}/tally-over-time`))).toBe('403 MembersOnly');

    const certified = await town.passes({ days: 5 });
    const { points } = (await town.anybody.reads(`/proposals/${proposal}/tally-over-time?points=8`, certified))
      .body as { points: { election: { elected?: string } }[] };
    expect(points.map(({ election }) => election.elected)).toEqual([undefined, undefined, ...Array(6).fill('berths')]);
    expect(points.at(-1)?.election).toEqual((await shown(certified)).certificate.election);
  });
});
