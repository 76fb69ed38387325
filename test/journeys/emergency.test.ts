// An emergency: a blockade at the gate, a barrier within the hour, and the ordinary vote that ratifies it.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { roundsChecked } from '../support/case-file.ts';
import { browserOf } from '../support/plain-browser.ts';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const TWO_THIRDS = { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
const EMERGENCY = {
  conveners: ['steward', 'guardian'],
  notice: { minutes: 30 },
  voting: { minutes: 15 },
  decision: TWO_THIRDS,
  presence: { n: 1, d: 2 },
  effect: { days: 14 },
  every: { days: 2 },
};

let town: TestTown;
let [mara, nils, goro, merle]: Person[] = [];
let meridian: string;
let lot: string;
let session: string;
let barrier: string;

const { stringify } = JSON;
const sealed = () => ({
  kind: 'raise-barrier',
  scope: { materials: 'all', parties: 'all-external' },
  reasons: 'Meridian’s lorries stand across the gate.',
  until: town.in({ days: 60 }),
});
const shown = async (path: string, ...known: number[]) => (await town.anybody.reads(path, ...known)).body;
/** Admits a proposal so that it is ready for a vote, and returns its id. */
const proposed = async (title: string, measure: object): Promise<string> => {
  const drafted = await (mara as Person).posts('/proposals', { title, prose: 'As told.', measure, writtenAgainst: 1 });
  if (drafted.status !== 200) throw new Error(stringify(drafted.body));
  const id = drafted.body.id as string;
  await (mara as Person).posts(`/proposals/${id}/submission`);
  await town.zara.posts(`/proposals/${id}/admission`);
  return id;
};
const calls = (proposals: string[], more: object = {}, who = goro as Person) =>
  who.posts('/sessions', { kind: 'emergency', title: 'The blockade', place: 'Main hall', proposals, ...more });
const votes = (proposal: string, who = goro as Person) => who.posts(`/sessions/${session}/votes`, { proposal });
const casts = (who: Person | undefined, proposal: string, choice: string) =>
  (who as Person).puts(`/proposals/${proposal}/ballot`, { choice });
const asks = () => (merle as Person).posts('/requests', { party: meridian, lot, purpose: 'What is ours.' });

beforeAll(async () => {
  town = await openTown({
    rules: { emergency: EMERGENCY, disputes: { arbiters: 1, ruling: { days: 3 } }, token: { days: 365 } },
  });
  [mara, nils, goro] = [await town.member('Mara', ['keeper']), await town.member('Nils'), await town.member('Goro')];
  await town.elects({ guardian: [goro.id] });
  meridian = await town.party('external', 'Meridian');
  merle = await town.representative(meridian, 'Merle');
  await town.addsMaterial('silk');
  const registered = await mara.posts('/lots', {
    material: 'silk',
    quantity: { amount: '100', unit: 'KGM' },
    method: 'weighed',
    owner: town.community,
    custodian: town.community,
    location: 'Yard',
    provenance: 'Quay 4',
    model: 'segregated',
  });
  lot = registered.body.id as string;
});
afterAll(() => town.close());

describe('given a blockade at the gate', () => {
  test('when Goro calls an emergency session, then he must give the charter’s notice, and name a proposal that an emergency may decide', async () => {
    barrier = await proposed('Nothing leaves the gate', sealed());
    const rules = await proposed('Shorter votes', { kind: 'change-rules', rules: { voting: { hours: 1 } } });
    expect(told(await calls([barrier], {}, nils))).toBe('403 MayNotConvene');
    expect(told(await calls([barrier], { beginsAt: town.in({ minutes: 5 }) }))).toBe('422 NoticeTooShort');
    expect(told(await calls([]))).toBe('422 NothingToDecide');
    expect(told(await calls([barrier, rules]))).toBe('422 NotForEmergency');
    const called = await calls([barrier], {
      items: [{ words: 'Who brings soup?' }],
      reasons: 'Lorries stand across the gate.',
    });
    expect(told(called)).toBe('200 SessionConvened');
    session = called.body.id as string;
    expect(told(await calls([barrier]))).toBe('409 EmergencyTooSoon');
    expect((await town.anybody.reads(`/sessions/${session}/agenda`, called)).text).toContain(
      '**Nothing leaves the gate**',
    );
    expect((await town.anybody.reads('/calendar', called)).text).toContain('SUMMARY:Emergency meeting: The blockade');
    expect(told(await (mara as Person).puts(`/sessions/${session}/presence`, {}))).toBe('409 SessionNotBegun');
    expect((await (nils as Person).reads('/my-page', called)).body.waiting.sessions).toMatchObject([
      { session, kind: 'emergency' },
    ]);
  });

  test('when too few are present, then nothing is decided; when enough are, those present form the roll', async () => {
    await town.passes({ minutes: 30 });
    expect(told(await votes(barrier))).toBe('409 SessionNotOpen');
    expect(told(await (goro as Person).posts(`/sessions/${session}/opening`))).toBe('200 SessionOpened');
    for (const who of [mara, goro])
      expect(told(await (who as Person).puts(`/sessions/${session}/presence`, {}))).toBe('200 CheckedIn');
    expect(told(await (mara as Person).puts(`/sessions/${session}/presence`, {}))).toBe('409 PresentAlready');
    expect(told(await (merle as Person).puts(`/sessions/${session}/presence`, {}))).toBe('403 MembersOnly');
    expect(told(await votes(barrier))).toBe('200 ProposalFrozen');
    expect(await shown(`/proposals/${barrier}`, await town.passes({ seconds: 1 }))).toMatchObject({
      state: 'deliberation',
      frozenAt: null,
    });
    for (const who of [town.zara, town.oren]) await who.puts(`/sessions/${session}/presence`, {});
    expect(told(await votes(barrier))).toBe('200 ProposalFrozen');
    const open = await town.passes({ seconds: 1 });
    expect(await shown(`/proposals/${barrier}`, open)).toMatchObject({
      state: 'voting',
      decisionClass: 'emergency',
      rollSize: 4,
      emergency: { session },
    });
    await (nils as Person).puts(`/sessions/${session}/presence`, {});
    expect(told(await casts(nils, barrier, 'no'))).toBe('403 NotOnRoll');
    expect((await (nils as Person).reads(`/proposals/${barrier}/ballot`, open)).body.standing).toBe('not-present');
    for (const who of [mara, goro, town.zara]) expect(told(await casts(who, barrier, 'yes'))).toBe('200 BallotCast');
    await casts(town.oren, barrier, 'no');
  });

  test('when they have agreed, then the barrier is in force within the hour, and Meridian gets nothing', async () => {
    const decided = await town.passes({ minutes: 15 });
    expect(await shown(`/proposals/${barrier}`, decided)).toMatchObject({
      state: 'enacted',
      certificate: { yes: 3, no: 1, roll: 4 },
    });
    expect((await (mara as Person).reads(`/proposals/${barrier}/recount`, decided)).body).toMatchObject({
      agrees: true,
      recounted: { roll: 4 },
    });
    expect(await roundsChecked(mara as Person, barrier)).toEqual(['ballots']);
    expect((await (mara as Person).reads(`/proposals/${barrier}/roll-entry`, decided)).body).toMatchObject({ size: 4 });
    const stands = await shown(`/barriers/${barrier}`, decided);
    expect([stands.state, Date.parse(stands.until) < Date.parse(stands.ifRatified)]).toEqual(['raised', true]);
    const refused = await asks();
    expect(told(refused)).toBe('422 DeniedByBarrier');
    expect(refused.body.details.barriers).toMatchObject([{ barrier }]);
    expect((await (merle as Person).reads(`/refusals/${refused.body.position}`, refused)).body).toMatchObject({
      name: 'DeniedByBarrier',
      barriers: [{ barrier }],
      clauses: [],
    });
    expect((await (merle as Person).reads('/refused-requests', refused)).body.rows).toMatchObject([
      { barriers: [{ barrier }], clauses: [] },
    ]);
  });

  test('then the minutes say who was there and what was decided, with names for members', async () => {
    const before = await town.head();
    expect(told(await (goro as Person).posts(`/sessions/${session}/close`))).toBe('200 SessionClosed');
    const head = await town.head();
    const own = await (mara as Person).reads(`/sessions/${session}/minutes`, head);
    const others = await town.anybody.reads(`/sessions/${session}/minutes`, head);
    expect(own.text).toContain('5 of 6 members were present: Goro, Mara, Nils, Oren, Zara.');
    expect(others.text).toContain('5 of 6 members were present.');
    expect(others.text).toMatch(
      /Decided: Nothing leaves the gate\n- The members voted on 11 March 2147: 3 yes, 1 no, 0 abstentions\. \(position \d+\)/,
    );
    expect(others.text).toContain('Not voted on: only 2 of 6 were present');
    expect(others.headers['content-type']).toContain('text/markdown');
    expect((await town.anybody.reads(`/sessions/${session}/minutes?asOf=${before}`)).text).toContain(
      'It is still open.',
    );
  });

  test('when they propose the same restriction under a new name, then it is refused until the first is ratified', async () => {
    await town.passes({ days: 2 });
    const clause = { kind: 'untouchable', id: 'gate', materials: ['silk'], parties: [meridian] };
    const renamed = await proposed('A new leaf', {
      kind: 'adopt-protocol',
      protocol: 'new-leaf',
      clauses: [clause],
      until: town.in({ days: 20 }),
    });
    const refused = await calls([renamed]);
    expect([told(refused), refused.body.details]).toEqual(['409 AwaitsRatification', { decision: barrier }]);
  });

  test('when an ordinary vote ratifies it, then it lasts until its stated end, and an unratified decision expires', async () => {
    const unratified = async (known: number) =>
      (await shown('/emergency-decisions?ratified=false', known)).rows.map(({ key }: { readonly key: string }) => key);
    expect(await unratified(await town.head())).toEqual([barrier]);
    const { page, closed } = await town.decides({ kind: 'ratify-emergency', decision: barrier });
    expect(await unratified(closed)).toEqual([]);
    expect(page.state).toBe('enacted');
    expect(await shown(`/barriers/${barrier}`, closed)).toMatchObject({ state: 'raised', ifRatified: null });
    await town.passes({ days: 10 });
    expect(told(await asks())).toBe('422 DeniedByBarrier');
    const rally = await proposed('To the gate', {
      kind: 'mandate-rally',
      purpose: 'Soup and songs',
      place: 'The gate',
      until: town.in({ days: 40 }),
    });
    const lift = await proposed('Open the gate', { kind: 'lift-barrier', barrier });
    const called = await calls([lift, rally]);
    session = called.body.id as string;
    await town.passes({ minutes: 30 });
    await (goro as Person).posts(`/sessions/${session}/opening`);
    const there = [mara, goro, town.zara, town.oren];
    for (const who of there) await (who as Person).puts(`/sessions/${session}/presence`, {});
    for (const proposal of [lift, rally]) expect(told(await votes(proposal))).toBe('200 ProposalFrozen');
    await town.passes({ seconds: 1 });
    for (const who of there) for (const proposal of [lift, rally]) await casts(who, proposal, 'yes');
    const lifted = await town.passes({ minutes: 15 });
    expect(await shown(`/barriers/${barrier}`, lifted)).toMatchObject({ state: 'lifted', liftedBy: lift });
    expect((await shown('/rallies', lifted)).rows).toMatchObject([{ key: rally, place: 'The gate' }]);
    expect(told(await asks())).toBe('200 MaterialRequested');
    const restored = await town.passes({ days: 14 });
    expect(await shown(`/barriers/${barrier}`, restored)).toMatchObject({ state: 'raised', liftedBy: null });
    expect(told(await asks())).toBe('422 DeniedByBarrier');
    expect(await shown(`/barriers/${barrier}`, await town.passes({ days: 40 }))).toMatchObject({
      state: 'ended',
    });
  });

  test('when an absent member disputes the vote, then nothing is delayed, and an annulment ends its effect from then on', async () => {
    await town.elects({ arbiter: [(nils as Person).id] });
    const again = await proposed('Nothing leaves the gate again', sealed());
    session = (await calls([again])).body.id as string;
    await town.passes({ minutes: 30 });
    await (goro as Person).posts(`/sessions/${session}/opening`);
    const there = [mara, goro, town.zara, town.oren];
    for (const who of there) await (who as Person).puts(`/sessions/${session}/presence`, {});
    await votes(again);
    await town.passes({ seconds: 1 });
    for (const who of there) await casts(who, again, who === town.oren ? 'no' : 'yes');
    expect(await shown(`/proposals/${again}`, await town.passes({ minutes: 15 }))).toMatchObject({
      state: 'enacted',
      certificate: { yes: 3, no: 1 },
    });
    const disputed = await town.iva.posts(`/proposals/${again}/disputes`, {
      irregularity: 'procedure',
      affected: 1,
      remedy: 'annul',
      reasons: 'The doors were shut.',
    });
    expect(told(disputed)).toBe('200 DisputeOpened');
    expect(await shown(`/barriers/${again}`, await town.passes({ days: 1 }))).toMatchObject({
      state: 'raised',
    });
    expect(told(await asks())).toBe('422 DeniedByBarrier');
    expect(
      told(
        await (nils as Person).posts(`/proposals/${again}/disputes/${disputed.body.id}/opinions`, {
          finding: 'upheld',
          reasons: 'They were.',
        }),
      ),
    ).toBe('200 OpinionGiven, DisputeRuled');
    const annulled = await town.passes({ seconds: 1 });
    expect(await shown(`/proposals/${again}`, annulled)).toMatchObject({ state: 'annulled' });
    expect(await roundsChecked(town.iva, again)).toEqual(['ballots, annulled']);
    expect(await shown(`/barriers/${again}`, annulled)).toMatchObject({ state: 'ended' });
    const page = await (await browserOf(town.service, town.iva.id)).open(`/barriers/${again}`);
    expect(page.text).toMatch(/Raised by an emergency meeting, .*, 3 to 1 \(annulled\)/);
    expect(
      (await shown('/emergency-decisions', annulled)).rows.map(({ key }: { readonly key: string }) => key),
    ).not.toContain(again);
    expect(told(await asks())).toBe('200 MaterialRequested');
  });
});

test('given no time for a session, when Goro orders a barrier, then it applies at once for three days, and cannot be ordered again', async () => {
  const order = (who: Person | undefined) =>
    (who as Person).posts('/barriers', { title: 'The gate', ...sealed(), kind: undefined });
  expect(told(await order(nils))).toBe('403 GuardianRequired');
  const ordered = await order(goro);
  expect(told(ordered)).toBe('200 BarrierRaised');
  expect(told(await asks())).toBe('422 DeniedByBarrier');
  const id = ordered.body.id as string;
  expect(await shown(`/barriers/${id}`, ordered.body.position as number)).toMatchObject({
    state: 'raised',
    orderedBy: goro?.id,
    until: town.in({ days: 3 }),
  });
  expect(await shown(`/barriers/${id}`, await town.passes({ days: 3 }))).toMatchObject({ state: 'ended' });
  expect(told(await asks())).toBe('200 MaterialRequested');
  expect(told(await order(goro))).toBe('409 AwaitsRatification');
});
