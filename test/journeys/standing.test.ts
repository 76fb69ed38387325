// Mara is suspended just before a vote, votes anyway, appeals, and is reinstated. Nils leaves while he still holds
// lots.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;
let nils: Person;
let arno: Person;
/** Mara's lot, Nils's lot, and the contested proposal. */
let [hers, his, proposal] = ['', '', ''];

const intake = (of: Person) => ({
  material: 'reeds',
  quantity: { amount: '40', unit: 'KGM' },
  method: 'weighed',
  owner: of.id,
  custodian: of.id,
  location: 'shed',
  provenance: 'the weir',
  model: 'segregated',
});
const drafts = async (who: Person): Promise<string> =>
  (
    await who.posts('/proposals', {
      title: 'Sell the weir',
      prose: 'To whoever pays.',
      measure: { kind: 'resolution' },
    })
  ).body.id as string;

beforeAll(async () => {
  town = await openTown({
    rules: {
      token: { days: 365 },
      reading: { days: 1 },
      voting: { days: 5 },
      delegation: { allowed: true, topics: [] },
    },
  });
  [mara, nils, arno] = [await town.member('Mara', ['keeper']), await town.member('Nils'), await town.member('Arno')];
  await town.elects({ arbiter: [arno.id] });
  await town.addsMaterial('reeds');
  [hers, his] = [
    (await mara.posts('/lots', intake(mara))).body.id as string,
    (await nils.posts('/lots', intake(nils))).body.id as string,
  ];
  proposal = await drafts(town.oren);
  await town.oren.posts(`/proposals/${proposal}/submission`);
  await town.zara.posts(`/proposals/${proposal}/admission`);
});
afterAll(() => town.close());

describe('given a member who loudly opposes a proposal', () => {
  const charge = { ground: 'disruption', reasons: 'She shouted the meeting down.' };
  const suspension = () => `/members/${mara.id}/suspension`;

  test('when Zara tries to suspend Mara for her opinions, alone, or for a whole season, then it is refused', async () => {
    const { zara, oren } = town;
    expect(told(await zara.posts(suspension(), { ...charge, ground: 'against-the-proposal' }))).toBe(
      '400 MalformedRequest',
    );
    expect(told(await zara.posts(suspension(), { ...charge, until: town.in({ days: 90 }) }))).toBe(
      '422 SuspensionLimit',
    );
    expect(told(await nils.posts(suspension(), charge))).toBe('403 StewardRequired');
    expect(told(await zara.posts(`/members/${oren.id}/suspension`, charge))).toBe('409 RecalledByVoteOnly');
    const moved = await zara.posts(suspension(), charge);
    expect(told(moved)).toBe('200 SuspensionMoved');
    expect(told(await zara.posts(`${suspension()}/confirmation`, { motion: moved.body.position }))).toBe(
      '403 AnotherSteward',
    );
  });

  test('when Iva moves a one-minute suspension, then Oren still confirms the original: Mara loses her rights, and her lots are held in trust', async () => {
    const { iva, oren } = town;
    const [read] = (await oren.awaits('suspensions', await town.head())) as { motion: number }[];
    expect(told(await iva.posts(suspension(), { ...charge, until: town.in({ minutes: 1 }) }))).toBe(
      '200 SuspensionMoved',
    );
    const suspended = await oren.posts(`${suspension()}/confirmation`, { motion: read?.motion });
    expect(told(suspended)).toBe('200 MemberSuspended');
    const after = await town.passes({ minutes: 1 });
    expect(
      told(await mara.posts('/proposals', { title: 'Keep the weir', prose: 'Ours.', measure: { kind: 'resolution' } })),
    ).toBe('403 MembersOnly');
    expect(told(await mara.posts('/lots', intake(mara)))).toBe('403 MayNotTakeIn');
    expect((await mara.reads('/members', after)).body.rows).toHaveLength(1);
    expect((await town.iva.reads(`/lots/${hers}`, after)).body).toMatchObject({
      owner: mara.id,
      custodian: town.community,
      inTrustFor: mara.id,
    });
    expect((await town.iva.reads('/roles?role=keeper', after)).body.rows).toMatchObject([
      { person: mara.id, resting: true },
    ]);
    expect((await mara.reads('/my-page', after)).body).toMatchObject({
      status: 'suspended',
      suspension: { state: 'suspended', ground: 'disruption' },
    });
  });

  test('when the vote is frozen within the hour, then she is on its roll and votes', async () => {
    await town.zara.posts(`/proposals/${proposal}/freeze`);
    const open = await town.passes({ days: 1 });
    expect((await mara.reads('/my-page', open)).body.waiting.ballots).toMatchObject([{ proposal }]);
    expect(told(await mara.puts(`/proposals/${proposal}/ballot`, { choice: 'no' }))).toBe('200 BallotCast');
    expect((await mara.reads(`/proposals/${proposal}/roll-entry`)).body).toMatchObject({ person: mara.id, size: 6 });
  });

  test('when she appeals, then a drawn judge other than Zara or Oren rules, and her statement stays confidential', async () => {
    expect(told(await nils.posts('/membership/appeal', { statement: 'Let her speak.' }))).toBe('409 NothingToAppeal');
    expect(told(await mara.posts('/membership/appeal', { statement: 'I asked who pays.' }))).toBe(
      '200 SuspensionAppealed',
    );
    const drawn = await town.passes({ minutes: 1 });
    expect((await arno.reads('/my-page', drawn)).body.waiting.suspensions).toMatchObject([
      { person: mara.id, state: 'appealed' },
    ]);
    expect((await arno.reads(suspension(), drawn)).body).toMatchObject({
      statement: 'I asked who pays.',
      lot: { judges: [arno.id] },
    });
    expect((await nils.reads(suspension(), drawn)).body).toMatchObject({
      ground: 'disruption',
      statement: null,
      reasons: null,
    });
    const finding = { finding: 'overturned', reasons: 'To ask is no disruption.' };
    expect(told(await town.zara.posts(`${suspension()}/opinions`, finding))).toBe('403 NotAJudge');
    expect(told(await arno.posts(`${suspension()}/opinions`, finding))).toBe('200 SuspensionJudged, MemberReinstated');
  });

  test('then she is reinstated with her role and her lot, and that week can still be reviewed', async () => {
    const after = await town.passes({ minutes: 1 });
    expect((await town.iva.reads(`/members/${mara.id}`, after)).body).toMatchObject({
      status: 'member',
      roles: ['member', 'keeper'],
    });
    expect((await town.iva.reads(`/lots/${hers}`, after)).body).toMatchObject({
      custodian: mara.id,
      inTrustFor: null,
    });
    const then = (await town.iva.reads(`/members/${mara.id}?asOf=${town.ago(3_600_000)}`)).body;
    expect(then).toMatchObject({ status: 'suspended' });
  });
});

describe('given a member who wants to leave', () => {
  test('when Nils votes and leaves, then his ballot stays, and he cannot cast another', async () => {
    await town.iva.puts('/delegations/all', { to: nils.id });
    expect(told(await nils.puts(`/proposals/${proposal}/ballot`, { choice: 'no' }))).toBe('200 BallotCast');
    const draft = await drafts(nils);
    expect(told(await nils.posts('/membership/resignation'))).toBe('200 MemberLeft');
    const after = await town.passes({ minutes: 1 });
    expect(told(await nils.posts('/membership/resignation'))).toBe('422 NotAMember');
    expect(told(await nils.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('403 NotOnRoll');
    expect((await town.iva.reads(`/proposals/${proposal}`, after)).body.counts).toEqual({
      yes: 0,
      no: 2,
      abstain: 0,
    });
    expect((await nils.reads(`/proposals/${proposal}/ballot`, after)).body).toMatchObject({
      choice: 'no',
      standing: 'counts',
    });
    expect((await town.iva.reads(`/proposals/${draft}`, after)).body).toMatchObject({ state: 'withdrawn' });
    // Iva delegated to him before the close, so his ballot still carries her vote.
    expect((await town.iva.reads('/delegations', after)).body.rows).toEqual([]);
    expect((await town.iva.reads(`/proposals/${proposal}/delegation`, after)).body).toEqual({
      standing: 'carried',
      chain: [nils.id],
      choice: 'no',
    });
  });

  test('then his token shows only what strangers see, and the community holds his reeds until he fetches them', async () => {
    expect(told(await nils.reads(`/proposals/${proposal}/ballots`))).toBe('403 MembersOnly');
    expect((await nils.reads(`/lots/${his}`)).body).toMatchObject({
      owner: nils.id,
      custodian: town.community,
      inTrustFor: nils.id,
    });
    const offered = await mara.posts(`/lots/${his}/offers`, { to: nils.id, passes: 'custody' });
    expect(told(offered)).toBe('200 CustodyOffered');
    expect(told(await nils.posts(`/lots/${his}/offers/${offered.body.id as string}/acceptance`, {}))).toBe(
      '200 OfferAccepted',
    );
    expect(told(await mara.posts(`/lots/${hers}/offers`, { to: nils.id, passes: 'custody' }))).toBe('422 CannotHold');
  });

  test('when the founders leave one after the other, then the last steward cannot', async () => {
    const { zara, oren, iva } = town;
    for (const founder of [zara, oren])
      expect(told(await founder.posts('/membership/resignation'))).toBe('200 MemberLeft');
    expect(told(await iva.posts('/membership/resignation'))).toBe('409 RoleMinimum');
  });

  test('when Nils changes his mind, then he applies again, and is on the next roll but not this one', async () => {
    expect(told(await nils.posts('/membership/application'))).toBe('200 MembershipApplied');
    expect(told(await town.iva.posts(`/members/${nils.id}/admission`))).toBe('200 MemberAdmitted');
    expect(told(await nils.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('403 NotOnRoll');
    const closed = await town.passes({ days: 5 });
    expect((await town.anybody.reads(`/proposals/${proposal}`, closed)).body).toMatchObject({
      state: 'failed',
      certificate: { no: 3, roll: 6 },
    });
  });
});
