// One vote with online, paper, provisional and delegated ballots, while some people leave. Everybody counts once.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { roundsChecked } from '../support/case-file.ts';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const OVERRIDE = { quorum: { n: 0, d: 1 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 0, d: 1 } };
const RULES = {
  canvass: { days: 2 },
  delegation: { allowed: true, topics: [] },
  lateSwing: { n: 0, d: 1 },
  timelock: { ordinary: { days: 1 } },
  veto: { guardians: 1, grounds: ['unlawful'], window: { days: 1 }, override: OVERRIDE },
};

let town: TestTown;
const people = new Map<string, Person>();
const who = (name: string): Person => people.get(name) as Person;
let proposal: string;
const on = (path: string): string => `/proposals/${proposal}/${path}`;
const votes = async (name: string, choice: string) =>
  expect(told(await who(name).puts(on('ballot'), { choice }))).toBe('200 BallotCast');
const delegates = (name: string, to: string) => who(name).puts('/delegations/all', { to: who(to).id });
const shown = async (...known: number[]) => (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;
const recounted = async (position: number) => (await town.zara.reads(on('recount'), position)).body;

const opensStation = (): Promise<void> => town.opensHall(proposal, who('Asta'), who('Bela'));
const marked = async (name: string): Promise<void> => {
  for (const officer of ['Asta', 'Bela']) await who(officer).puts(on(`stations/hall/voters/${who(name).id}`), {});
};
const counted = async (choice: string): Promise<void> => {
  const scan = (await who('Asta').brings(`a paper on ${proposal}, ${await town.head()}`, 'text/plain')).body
    .hash as string;
  for (const officer of ['Asta', 'Bela'])
    await who(officer).puts(on('stations/hall/batches/b1'), { papers: [{ choice, papers: 1 }], scan });
};

beforeAll(async () => {
  town = await openTown({ rules: RULES });
  people.set('Hugo', await town.member('Hugo'));
  await town.elects({ guardian: [who('Hugo').id] });
  for (const name of ['Asta', 'Bela', 'Cara', 'Dora', 'Emil', 'Finn', 'Gitte'])
    people.set(name, await town.member(name));
});
afterAll(() => town.close());

describe('given an open vote with paper, claims and delegation', () => {
  test('when people vote in every way, and some leave, then each counts once, and the recount agrees', async () => {
    proposal = await town.proposal('ferry', []);
    people.set('Late', await town.member('Late'));
    await town.passes({ days: 3 });
    await opensStation();
    // Cara delegates to Dora, who votes on paper and so carries no votes. Asta delegates to Emil, who votes and leaves.
    // Bela delegates to Late, who is not on the roll.
    await delegates('Cara', 'Dora');
    await delegates('Asta', 'Emil');
    await delegates('Bela', 'Late');
    await delegates('Gitte', 'Finn');
    await votes('Dora', 'no');
    await marked('Dora');
    await votes('Emil', 'yes');
    await votes('Finn', 'yes');
    expect(told(await who('Late').puts(on('provisional-ballot'), { choice: 'yes', grounds: 'I was there.' }))).toBe(
      '200 ProvisionalBallotCast',
    );
    for (const one of ['Emil', 'Gitte'])
      expect(told(await who(one).posts('/membership/resignation'))).toBe('200 MemberLeft');
    await town.passes({ days: 7 });
    await counted('yes');
    for (const steward of [town.zara, town.iva])
      await steward.posts(on(`claims/${who('Late').id}/findings`), { finding: 'upheld', reason: 'So he was.' });
    expect(told(await town.zara.posts(on('canvass/closure')))).toBe('200 CanvassClosed');
    const certified = await town.passes({ seconds: 1 });
    // The five yes votes: Emil, Asta through Emil, Finn, Dora on paper, and Late.
    expect(await shown(certified)).toMatchObject({
      state: 'timelocked',
      certificate: {
        yes: 5,
        no: 0,
        abstain: 0,
        roll: 12,
        delegation: { carried: 1, delegates: 1 },
        paper: { marked: 1, papers: 1 },
        provisional: { upheld: 1 },
      },
    });
    expect(await recounted(certified)).toMatchObject({ agrees: true, recounted: { yes: 5, roll: 12 } });
  });

  test('when it is vetoed, then the override vote accepts every kind of ballot too', async () => {
    expect(
      told(await who('Hugo').posts(on('veto'), { ground: 'unlawful', reasons: 'There is a law against it.' })),
    ).toContain('OverrideVotingOpened');
    await opensStation();
    await votes('Dora', 'yes');
    await marked('Finn');
    expect(told(await who('Late').puts(on('provisional-ballot'), { choice: 'yes', grounds: 'I was there.' }))).toBe(
      '200 ProvisionalBallotCast',
    );
    await town.passes({ days: 7 });
    await counted('no');
    const certified = await town.passes({ days: 2 });
    // The two yes votes are Dora's and Cara's. Finn votes on paper.
    expect(await shown(certified)).toMatchObject({
      certificate: {
        yes: 2,
        no: 1,
        abstain: 0,
        roll: 11,
        override: true,
        provisional: { claimed: 1, upheld: 0 },
        paper: { marked: 1 },
      },
    });
    expect(await recounted(certified)).toMatchObject({ round: 2, agrees: true });
    expect(await roundsChecked(town.zara, proposal)).toEqual(['ballots', 'ballots']);
    expect(await shown(await town.passes({ days: 1 }))).toMatchObject({ state: 'enacted' });
  });
});

test('given a sealed vote, when people vote in every way that there is, then the recount agrees', async () => {
  const drafted = await town.oren.posts('/proposals', {
    title: 'Ferry fares',
    prose: 'Half.',
    privacy: 'sealed',
    measure: { kind: 'resolution' },
  });
  proposal = drafted.body.id as string;
  await town.oren.posts(on('submission'));
  await town.zara.posts(on('admission'));
  expect(told(await town.zara.posts(on('freeze'), { trusteeKeys: [] }))).toBe('200 ProposalFrozen');
  await town.passes({ days: 3 });
  await opensStation();
  const { vote, sealing } = (await town.anybody.reads(on('sealing'))).body as {
    vote: string;
    sealing: Sealing;
  };
  const seals = async (name: string, choice: string) =>
    votes(name, await sealBallot(sealing, { vote, voter: who(name).id }, choice));
  await delegates('Cara', 'Dora');
  await seals('Dora', 'yes');
  await seals('Finn', 'perhaps');
  await seals('Hugo', 'no');
  await marked('Hugo');
  await seals('Late', 'no');
  expect(told(await who('Late').posts('/membership/resignation'))).toBe('200 MemberLeft');
  await town.passes({ days: 7 });
  await counted('no');
  const certified = await town.passes({ days: 2 });
  // Yes: Dora and Cara. No: Late, who has left, Bela through Late, and one paper.
  expect(await shown(certified)).toMatchObject({
    certificate: { yes: 2, no: 3, abstain: 0, spoiled: 1, roll: 10, paper: { marked: 1 }, delegation: { carried: 2 } },
  });
  expect(await recounted(certified)).toMatchObject({ agrees: true, recounted: { yes: 2, no: 3, spoiled: 1 } });
  expect(await roundsChecked(town.zara, proposal)).toEqual(['ballots']);
});
