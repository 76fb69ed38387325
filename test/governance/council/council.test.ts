// The stewards decide as a council, and the members keep the last word.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { roundsChecked } from '../../support/case-file.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { handsOver, keeps, openHall, RESOLUTION, type Hall } from './hall.ts';

let h: Hall;
const stateOf = async (proposal: string) => (await h.shown(proposal))['state'];
const pageOf = async ({ id }: { id: string }, path: string) => (await browserOf(h.service, id)).open(path);
const refusesCouncil = async (name: string, measure: object) =>
  h.refuses(name, h.mara, 'POST /proposals', await h.text('council', measure));
const barrier = (material: string, days: number) => ({
  kind: 'raise-barrier',
  scope: { materials: [material], parties: 'all-external', exceptions: [] },
  transit: 'return',
  reasons: 'So.',
  until: h.in({ days }),
});

describe('a council', () => {
  beforeAll(async () => void (h = await openHall()));
  afterAll(() => h.close());

  test('of five decides with three yes votes, which members watch and can recount', async () => {
    const proposal = await h.voting('council');
    await h.refuses('NotOnRoll', h.mara, `PUT /proposals/${proposal}/ballot`, { choice: 'no' });
    await h.votes(proposal, [h.zara, h.oren, h.noor]);
    await h.votes(proposal, [h.iva], 'no');
    await h.passes({});
    const { text } = await pageOf(h.rui, `/proposals/${proposal}`);
    expect(text).toMatch(/Iva\W+No\W+Noor\W+Yes\W+Oren\W+Yes\W+Paz\W+Has not voted yet\W+Zara\W+Yes/);
    await h.passes({ days: 1 });
    expect(await h.shown(proposal)).toMatchObject({
      state: 'enacted',
      decidedBy: 'council',
      certificate: { council: true, roll: 5, yes: 3, no: 1 },
    });
    expect(await roundsChecked({ url: h.url, token: h.rui.token }, proposal)).toEqual(['ballots']);
    expect(await h.reads(h.anybody, `/proposals/${proposal}`)).toMatchObject({ councillors: null });
  });

  test('decides nothing with two yes votes of five, even if nobody says no', async () => {
    const proposal = await h.voting('council');
    await h.votes(proposal, [h.zara, h.oren]);
    await h.votes(proposal, [h.iva, h.noor], 'abstain');
    await h.passes({ days: 1 });
    expect(await stateOf(proposal)).toBe('failed');
    expect((await pageOf(h.mara, `/proposals/${proposal}`)).text).toContain('3 of the 5 councillors had to say yes.');
  });

  test('never decides the charter, a role, or a barrier of more than 90 days', async () => {
    await refusesCouncil('NotForCouncil', handsOver(['barriers']));
    await refusesCouncil('NotForCouncil', { kind: 'grant-role', person: h.rui.id, role: 'steward' });
    await refusesCouncil('CouncilBarrierTooLong', barrier(await h.material(), 91));
  });

  test('cannot change, end or revive what the members decided', async () => {
    const glass = await h.material();
    await h.carries('members', keeps('theirs', glass));
    const resolution = await h.carries('members');
    const raised = await h.carries('members', barrier(glass, 30));
    for (const measure of [
      keeps('theirs', glass, { exceptions: [h.meridian] }),
      { kind: 'repeal-protocol', protocol: 'theirs' },
      { kind: 'lift-barrier', barrier: raised },
      { ...RESOLUTION, ends: resolution },
      { ...RESOLUTION, replaces: resolution },
    ])
      await refusesCouncil('MembersComeFirst', measure);
    await h.carries('members', { kind: 'repeal-protocol', protocol: 'theirs' });
    await refusesCouncil('MembersComeFirst', keeps('theirs', glass));
  });

  test('cannot block a party that the members expressly allowed', async () => {
    const tin = await h.material();
    await h.carries('members', keeps('tin', tin, { exceptions: [h.meridian] }));
    await refusesCouncil('BlocksMembersDecision', keeps('no-tin', tin));
    const quotas = [{ party: h.meridian, quantity: { amount: '1', unit: 'KGM' }, window: { days: 365 } }];
    await refusesCouncil('BlocksMembersDecision', keeps('no-tin', tin, { quotas }));
  });

  test('cannot bring a protocol back after repealing it just ahead of the members', async () => {
    const iron = await h.material();
    const repeal = { kind: 'repeal-protocol', protocol: 'iron' };
    await h.carries('council', keeps('iron', iron));
    await h.votes(await h.voting('council', repeal), h.founders);
    await h.passes({ hours: 1 });
    await h.carries('members', repeal);
    await refusesCouncil('MembersComeFirst', keeps('iron', iron));
  });

  test('sends no proposal of the members back by letting its protocol expire', async () => {
    const brass = await h.material();
    await h.carries('council', { ...keeps('brass', brass), until: h.in({ days: 3 }) });
    const theirs = await h.admitted('members', keeps('brass', brass, { id: 'for-good' }));
    await h.passes({ days: 3 });
    await h.opens(theirs);
    expect(await stateOf(theirs)).toBe('voting');
  });

  test('loses a code to the members, even in the middle of its own vote', async () => {
    const lead = await h.material();
    await h.carries('council', keeps('lead', lead));
    const theirs = await h.voting('members', keeps('lead', lead, { id: 'for-good' }));
    await h.votes(theirs, h.members);
    await h.passes({ hours: 1 });
    const repeal = await h.voting('council', { kind: 'repeal-protocol', protocol: 'lead' });
    await h.votes(repeal, h.founders);
    await h.passes({ days: 1 });
    expect(await h.reads(h.zara, '/protocols/lead')).toMatchObject({ proposal: theirs, decidedBy: 'members' });
  });

  test('cannot escape the members’ vote by changing its protocol or resolution first', async () => {
    const zinc = await h.material();
    await h.carries('council', keeps('zinc', zinc));
    const first = await h.carries('council');
    const repeal = await h.admitted('members', { kind: 'repeal-protocol', protocol: 'zinc' });
    const ending = await h.admitted('members', { ...RESOLUTION, ends: first });
    await h.carries('council', keeps('zinc', zinc, { id: 'again' }));
    const second = await h.carries('council', { ...RESOLUTION, replaces: first });
    for (const proposal of [repeal, ending]) await h.does(h.mara, `POST /proposals/${proposal}/freeze`);
    await h.passes({});
    for (const proposal of [repeal, ending]) await h.votes(proposal, h.members);
    await h.passes({ days: 1 });
    expect([await stateOf(repeal), await stateOf(ending)]).toEqual(['enacted', 'enacted']);
    const { rows } = await h.reads<{ rows: object[] }>(h.zara, '/resolutions?state=ended');
    expect(rows).toContainEqual(expect.objectContaining({ key: second, decidedBy: 'council', endedBy: ending }));
  });

  test('cannot stall a member who asks the members to end its decision', async () => {
    const decision = await h.carries('council', { ...RESOLUTION, once: true });
    const [ending, other] = [
      await h.admitted('members', { ...RESOLUTION, ends: decision }),
      await h.admitted('members'),
    ];
    const { text } = await pageOf(h.rui, `/proposals/${decision}`);
    expect(text).toMatch(/A proposal under way would end or replace it: As told.*Ask the members to end it/);
    expect((await pageOf(h.rui, '/protocols')).text).toMatch(/The stewards are the council.*the members’ apply/);
    await h.does(h.zara, `POST /resolutions/${decision}/completion`, { note: 'So.' });
    await h.refuses('StewardRequired', h.mara, `POST /proposals/${other}/freeze`);
    await h.refuses('VotingTooFar', h.zara, `POST /proposals/${ending}/freeze`, { closesAt: h.in({ days: 60 }) });
    await h.does(h.mara, `POST /proposals/${ending}/freeze`);
  });

  test('cannot be given a proposal that was admitted for the members, but can give one up', async () => {
    const [theirs, own] = [await h.admitted('members'), await h.admitted('council')];
    await h.refuses(
      'StaysWithMembers',
      h.mara,
      `POST /proposals/${theirs}/revisions`,
      await h.text('council', RESOLUTION),
    );
    await h.does(h.mara, `POST /proposals/${own}/revisions`, await h.text('members', RESOLUTION));
    expect(await h.shown(own)).toMatchObject({ decidedBy: 'members' });
  });

  test('votes in the room on its own proposals only, and its minutes count councillors', async () => {
    const [own, theirs] = [await h.admitted('council'), await h.admitted('members')];
    const meeting = { title: 'Council', place: 'The shed', beginsAt: h.in({ hours: 73 }), proposals: [own, theirs] };
    const session = await h.makes(h.zara, 'POST /sessions', { ...meeting, council: true });
    await h.refuses('NoProxyInCouncil', h.paz, `PUT /sessions/${session}/proxy`, { to: h.zara.id });
    await h.passes({ hours: 73 });
    await h.does(h.zara, `POST /sessions/${session}/opening`);
    for (const one of [...h.founders, h.rui]) await h.does(one, `PUT /sessions/${session}/presence`);
    await h.passes({});
    expect((await pageOf(h.zara, `/sessions/${session}`)).text).toContain('3 of 5 councillors are present.');
    await h.refuses('ForTheOtherBody', h.zara, `POST /proposals/${theirs}/room-vote`, { session, textRevision: 1 });
    await h.does(h.zara, `POST /proposals/${own}/room-vote`, { session, textRevision: 1 });
    await h.passes({});
    await h.votes(own, h.founders);
    await h.passes({ minutes: 15 });
    await h.does(h.zara, `POST /sessions/${session}/close`);
    await h.passes({ days: 1 });
    expect([await stateOf(own), await stateOf(theirs)]).toEqual(['enacted', 'deliberation']);
    expect((await pageOf(h.rui, `/sessions/${session}/minutes`)).text).toMatch(/3 of 5 councillors were present/);
  });
});

describe('a council whose powers were taken back', () => {
  beforeAll(async () => void (h = await openHall()));
  afterAll(() => h.close());

  test('enacts nothing more, and its proposals offer the members instead', async () => {
    const [waiting, off] = [await h.admitted('council'), await h.voting('members', handsOver([]))];
    expect(await h.shown(off)).toMatchObject({ decisionClass: 'ordinary' });
    await h.votes(off, h.members);
    await h.passes({ hours: 1 });
    const late = await h.voting('council');
    await h.votes(late, h.founders);
    await h.passes({ days: 1 });
    expect(await h.shown(late)).toMatchObject({ state: 'enactment-failed' });
    await h.refuses('NotForCouncil', h.zara, `POST /proposals/${waiting}/freeze`);
    expect((await pageOf(h.mara, `/proposals/${waiting}`)).text).toContain('Put it to the members');
  });
});

describe('a council’s result', () => {
  const override = { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
  beforeAll(async () => {
    const veto = { guardians: 1, grounds: ['unlawful'], window: { days: 1 }, override };
    h = await openHall({ contest: { close: { days: 2 } }, veto, disputes: { arbiters: 3, ruling: { days: 3 } } });
    await h.carries('members', { kind: 'grant-role', person: h.lee.id, role: 'guardian' });
    await h.passes({ days: 3 });
  });
  afterAll(() => h.close());

  test('waits however clear it is, and any member can dispute it before judges who are no stewards', async () => {
    const proposal = await h.carries('council');
    expect(await stateOf(proposal)).toBe('contestable');
    const claim = { irregularity: 'roll', affected: 3, remedy: 'annul', reasons: 'So.' };
    const dispute = await h.makes(h.rui, `POST /proposals/${proposal}/disputes`, claim);
    await h.passes({});
    const { lot } = await h.reads<{ lot: { arbiters: string[] } }>(h.rui, `/proposals/${proposal}/disputes/${dispute}`);
    expect(lot.arbiters.length).toBeGreaterThan(0);
    expect([h.kim, h.lee].map(({ id }) => id)).toEqual(expect.arrayContaining(lot.arbiters));
  });

  test('cannot be replaced by the council while a guardian has suspended it', async () => {
    const tin = await h.material();
    await h.carries('council', keeps('tin', tin));
    await h.passes({ days: 2 });
    await h.passes({ days: 1 });
    await h.does(h.lee, 'POST /protocols/tin/clauses/stays/suspension', { ground: 'endangers-people' });
    await refusesCouncil('MembersComeFirst', keeps('tin', tin, { id: 'again' }));
  });

  test('is stopped for good by a guardian’s veto', async () => {
    const proposal = await h.carries('council');
    await h.passes({ days: 2 });
    await h.does(h.lee, `POST /proposals/${proposal}/veto`, { ground: 'unlawful', reasons: 'So.' });
    await h.passes({});
    expect(await stateOf(proposal)).toBe('veto-upheld');
    expect((await pageOf(h.rui, `/proposals/${proposal}`)).text).toContain('The council cannot override a veto');
  });
});
