// Guardians veto a proposal that has passed, and the same roll votes on whether to override them.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { rootFromRollEntry } from '#governance/voting/roll.ts';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const RULES = {
  contest: { ordinary: { days: 2 } },
  disputes: { arbiters: 0, ruling: { days: 1 } },
  timelock: { ordinary: { days: 4 } },
  veto: {
    guardians: 2,
    grounds: ['unlawful', 'irreversible-harm'],
    window: { days: 3 },
    override: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  },
};

let town: TestTown;
let [gerda, gustav, mara]: Person[] = [];
let proposal: string;

const vote = (who: Person | undefined, choice: string) =>
  (who as Person).puts(`/proposals/${proposal}/ballot`, { choice });
const veto = (who: Person | undefined, ground = 'irreversible-harm') =>
  (who as Person).posts(`/proposals/${proposal}/veto`, {
    ground,
    reasons: 'The bed of the estuary does not grow back.',
  });
const shown = async (...known: number[]) => (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;

beforeAll(async () => {
  town = await openTown({ rules: RULES });
  [gerda, gustav, mara] = [await town.member('Gerda'), await town.member('Gustav'), await town.member('Mara')];
  await town.elects({ guardian: [gerda.id, gustav.id] });
});
afterAll(() => town.close());

const carried = async (name: string): Promise<void> => {
  proposal = await town.proposal(name, []);
  await town.passes({ days: 3 });
  for (const voter of [town.zara, town.oren, mara]) await vote(voter, 'yes');
  expect(await shown(await town.passes({ days: 7 }))).toMatchObject({
    state: 'contestable',
    contestableUntil: town.in({ days: 2 }),
    certificate: { yes: 3 },
  });
  expect(told(await veto(gerda))).toBe('409 WrongPhase');
  const waits = {
    state: 'timelocked',
    timelockedUntil: town.in({ days: 6 }),
    vetoUntil: town.in({ days: 5 }),
  };
  expect(await shown(await town.passes({ days: 2 }))).toMatchObject(waits);
};

describe('given a proposal that has passed, under a charter with a contest period, a timelock and a veto', () => {
  test('when nobody disputes or vetoes it, then it is enacted at the end of the timelock, and not before', async () => {
    await carried('clean-slips');
    expect(told(await veto(gerda))).toBe('200 VetoCast');
    expect(told(await veto(gerda))).toBe('409 VetoedAlready');
    expect(told(await veto(mara))).toBe('403 GuardianRequired');
    await town.passes({ days: 3 });
    expect(told(await veto(gustav))).toBe('409 VetoWindowOver');
    const enacted = await town.passes({ days: 1 });
    expect(await shown(enacted)).toMatchObject({
      state: 'enacted',
      vetoes: [{ guardian: (gerda as Person).id, ground: 'irreversible-harm' }],
    });
    expect((await town.anybody.reads('/protocols/clean-slips', enacted)).body).toMatchObject({ proposal });
  });

  test('when enough guardians veto it, then it is not enacted, and the same roll votes again', async () => {
    await carried('dredge-the-bed');
    const late = await town.member('Late');
    expect(told(await veto(gerda, 'flawed-procedure'))).toBe('422 GroundNotListed');
    expect(told(await veto(gerda))).toBe('200 VetoCast');
    expect(told(await veto(gustav))).toBe('200 VetoCast, ProposalVetoed, OverrideVotingOpened');
    const position = await town.passes({ seconds: 1 });
    // The override is a separate vote, so the first one's deadlines are cleared.
    expect(await shown(position)).toMatchObject({
      state: 'override-voting',
      opensAt: town.in({ seconds: -1 }),
      timelockedUntil: null,
      vetoUntil: null,
      contestableUntil: null,
    });
    expect(await shown(position)).toMatchObject({
      certificate: null,
      counts: null,
      vetoedCertificate: { yes: 3 },
      round: 2,
    });
    expect((await (mara as Person).reads('/my-page', position)).body.waiting.ballots).toMatchObject([{ proposal }]);
    expect(told(await vote(late, 'yes'))).toBe('403 NotOnRoll');
    const { body: entry } = await (mara as Person).reads(`/proposals/${proposal}/roll-entry`);
    expect([entry.root, rootFromRollEntry(entry)]).toEqual(Array.from({ length: 2 }, () => entry.root));
    expect((await shown()).rollRoot).toBe(entry.root);
    expect((await (mara as Person).reads(`/proposals/${proposal}/recount`)).body).toMatchObject({
      round: 1,
      agrees: true,
      recounted: { yes: 3 },
    });
  });

  test('when two thirds vote to override the veto, then the proposal waits once more and is enacted', async () => {
    for (const voter of [town.zara, town.oren, mara]) expect(told(await vote(voter, 'yes'))).toBe('200 BallotCast');
    for (const voter of [gerda, gustav]) await vote(voter, 'no');
    await town.passes({ days: 6, hours: 12 });
    await vote(town.iva, 'yes');
    // Her late ballot makes it two thirds, so the vote is extended.
    expect(await shown(await town.passes({ hours: 12 }))).toMatchObject({
      state: 'override-voting',
      extended: 'LateSwing',
      closesAt: town.in({ hours: 16, minutes: 48, seconds: -1 }),
    });
    const decided = await town.passes({ hours: 16, minutes: 48 });
    expect(await shown(decided)).toMatchObject({
      state: 'timelocked',
      vetoUntil: null,
      certificate: { yes: 4, no: 2, override: true, extended: 'LateSwing', outcome: 'passed' },
    });
    expect((await (mara as Person).reads(`/proposals/${proposal}/recount`, decided)).body).toMatchObject({
      round: 2,
      agrees: true,
      recounted: { yes: 4, no: 2 },
    });
    expect(told(await veto(gerda))).toBe('409 NoVeto');
    expect(await shown(await town.passes({ days: 4 }))).toMatchObject({ state: 'enacted' });
  });

  test('when fewer than two thirds vote to override, then the veto is final', async () => {
    await carried('dam-the-mouth');
    for (const guardian of [gerda, gustav]) await veto(guardian);
    await vote(town.zara, 'yes');
    const upheld = await town.passes({ days: 7 });
    expect(await shown(upheld)).toMatchObject({
      state: 'veto-upheld',
      outcome: 'NoQuorum',
      certificate: { yes: 1, override: true },
    });
    expect((await town.anybody.reads('/protocols/dam-the-mouth', upheld)).status).toBe(404);
  });
});
