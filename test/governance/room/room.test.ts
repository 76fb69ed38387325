// When a meeting may vote in the room, what it may decide, and when the vote closes.
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { election, openAssembly, RESOLUTION, type Assembly } from './assembly.ts';

const yes = (count: number) => Array<string>(count).fill('yes');
const newCharter = (text: string) => ({ kind: 'change-charter-text', text, replaces: 'What we reclaim is ours.' });

let a: Assembly;

describe('a meeting', () => {
  beforeAll(async () => {
    a = await openAssembly({ delegation: { allowed: true, topics: [] } });
  });
  afterAll(() => a.town.close());
  afterEach(() => a.town.passes({ hours: 13 }));

  const sitting = async (present: number, proposals: string[] = []) =>
    a.opens(await a.calls(proposals), a.members.slice(0, present));

  test('decides an announced proposal by the ordinary rule, and somebody at home can vote too', async () => {
    const bench = await a.admitted('A bench');
    const session = await sitting(4, [bench]);
    expect(await a.triesVote(session, bench)).toBe('opened');
    const vote = await a.shown(bench);
    expect(vote).toMatchObject({ state: 'voting', room: session, rollSize: 8, closesAt: a.town.in({ minutes: 15 }) });
    expect(vote).toMatchObject({ swingFrom: null, outage: null, canvass: null, earlyClose: null, delegation: {} });
    expect(vote.rule.ofAllMembers).toBeUndefined();

    await a.cast(bench, ['yes', 'yes', '', '', '', '', '', 'no']);
    await a.town.passes({ minutes: 15 });
    expect(await a.shown(bench)).toMatchObject({ state: 'contestable', certificate: { yes: 2, no: 1 } });
    expect((await a.town.reads(a.zara, `/sessions/${session}`))['present']).toBe(4);
  });

  test('carries a motion from the floor only with the majority of all members, and can try again', async () => {
    const session = await sitting(4);
    const soup = await a.moves(session, 'Soup on Fridays');
    await a.triesVote(session, soup);
    expect(await a.shown(soup)).toMatchObject({ shown: 'public', rule: { ofAllMembers: true }, delegation: null });
    await a.cast(soup, yes(4));
    await a.town.passes({ minutes: 2 });
    expect((await a.shown(soup)).state).toBe('deliberation');
    expect(await a.town.reads(a.zara, `/proposals/${soup}/recount`)).toMatchObject({
      agrees: true,
      certificate: { outcome: 'NoMajorityOfAll' },
    });

    await a.town.does(a.joao, `PUT /sessions/${session}/presence`);
    await a.triesVote(session, soup);
    await a.cast(soup, yes(5));
    await a.town.passes({ minutes: 2 });
    expect(await a.shown(soup)).toMatchObject({ outcome: 'passed', round: 2 });
  });

  test('cannot kill a proposal without a quorum, but can vote it down with one', async () => {
    const [thin, bad] = [await a.admitted('Thin'), await a.admitted('Bad')];
    const session = await sitting(2, [thin, bad]);
    for (const proposal of [thin, bad]) await a.triesVote(session, proposal);
    await a.cast(thin, ['no', 'no']);
    await a.cast(bad, ['no', 'no', 'no']);
    await a.town.passes({ minutes: 2 });
    expect([(await a.shown(thin)).state, (await a.shown(bad)).state]).toEqual(['deliberation', 'failed']);
  });

  test('closes its vote once all who were ever present have voted, after two minutes and 30 quiet seconds', async () => {
    const tea = await a.admitted('Tea');
    const session = await sitting(4, [tea]);
    const stateAfter = async (seconds: number) => (await a.town.passes({ seconds }), (await a.shown(tea)).state);
    await a.triesVote(session, tea);
    await a.cast(tea, yes(3));
    await a.town.does(a.zara, `DELETE /sessions/${session}/attendance/${a.rosa.id}`);
    expect(await stateAfter(180)).toBe('voting');

    await a.cast(tea, ['', '', '', 'yes']);
    await a.town.does(a.joao, `PUT /sessions/${session}/presence`);
    expect(await stateAfter(60)).toBe('voting');
    await a.cast(tea, ['', '', '', '', 'yes']);
    expect(await stateAfter(29)).toBe('voting');
    await a.cast(tea, ['', '', '', '', '', 'yes']);
    expect(await stateAfter(29)).toBe('voting');
    expect(await stateAfter(1)).toBe('enacted');
    expect((await a.shown(tea)).certificate).toMatchObject({ yes: 6, closedEarly: true });
  });

  test('keeps its vote open for two minutes, whatever a steward or the proposer does', async () => {
    const jam = await a.admitted('Jam');
    const session = await sitting(8, [jam]);
    await a.triesVote(session, jam);
    await a.town.refuses('VoteCannotBeTakenBack', a.rosa, `POST /proposals/${jam}/correction`);
    await a.town.refuses('NoRemindersInRoom', a.zara, `POST /proposals/${jam}/reminders`);
    await a.cast(jam, yes(8));
    await a.town.refuses('NoEarlyClose', a.zara, `POST /proposals/${jam}/early-close`);
    await a.town.does(a.zara, `POST /sessions/${session}/close`);
    await a.town.passes({ seconds: 119 });
    expect((await a.shown(jam)).state).toBe('voting');
    await a.town.passes({ seconds: 1 });
    expect((await a.shown(jam)).state).toBe('enacted');
  });

  test('votes only if it was called, and last moved, three days ahead, and only while open, for four hours', async () => {
    const pie = await a.admitted('Pie');
    const [hasty, moved, proper] = [await a.calls([pie], 71), await a.calls([pie]), await a.calls([pie])];
    await a.town.passes({ hours: 2 });
    await a.town.does(a.zara, `POST /sessions/${moved}/move`, { beginsAt: a.town.in({ hours: 71 }), place: 'Away' });
    await a.opens(hasty, [], 71);
    await a.opens(moved, [], 0);
    expect(await a.triesVote(hasty, pie)).toBe('CalledTooLate');
    expect(await a.triesVote(moved, pie)).toBe('CalledTooLate');
    expect(await a.triesVote(proper, pie)).toBe('SessionNotOpen');
    await a.opens(proper, [], 4.1);
    expect(await a.triesVote(proper, pie)).toBe('TimeToVoteOver');
  });

  test('counts a proposal as announced only if it was admitted and listed three days ahead, without a break', async () => {
    const [lateAdmitted, lateListed, relisted] = [await a.submitted('A'), await a.admitted('B'), await a.admitted('C')];
    const session = await a.calls([lateAdmitted, relisted]);
    await a.town.passes({ hours: 2 });
    await a.town.does(a.zara, `POST /proposals/${lateAdmitted}/admission`, { textRevision: 1 });
    const all = [lateAdmitted, lateListed, relisted];
    for (const proposals of [[lateAdmitted], all])
      await a.town.does(a.zara, `PUT /sessions/${session}/agenda`, { proposals });
    await a.opens(session, [], 71);
    expect(await a.triesVote(session, lateListed)).toBe('ProposerNotPresent');
    await a.town.does(a.rosa, `PUT /sessions/${session}/presence`);
    for (const proposal of all) {
      await a.triesVote(session, proposal);
      expect((await a.shown(proposal)).rule.ofAllMembers).toBe(true);
    }
  });

  test('needs the majority of all for a text amended after the notice, but an election may gain candidates', async () => {
    const { zara, oren, iva, rosa, bea } = a;
    const text = await a.admitted('Our words', newCharter('One.'));
    const gains = await a.admitted('Board', election([zara, oren, iva], 3));
    const loses = await a.admitted('Other board', election([zara, oren, iva, bea], 3));
    const hides = await a.admitted('Third board', election([zara, oren, iva], 3));
    const session = await sitting(4, [text, gains, loses, hides]);
    const revise = (proposal: string, title: string, measure: object) =>
      a.town.does(rosa, `POST /proposals/${proposal}/revisions`, { title, prose: title, measure });
    await revise(text, 'Our words', newCharter('Two.'));
    await revise(gains, 'Board', election([bea, zara, oren, iva], 3));
    await revise(loses, 'Other board', election([zara, oren, iva], 3));

    const grown = { title: 'Third board', prose: 'Third board', measure: election([zara, oren, iva, bea], 3) };
    await a.town.does(rosa, `POST /proposals/${hides}/revisions`, { ...grown, requires: [text] });
    for (const proposal of [loses, hides]) expect(await a.triesVote(session, proposal)).toBe('ChoicesChanged');
    for (const proposal of [text, gains]) expect(await a.triesVote(session, proposal)).toBe('opened');
    expect((await a.shown(text)).rule).toMatchObject({ ofAllMembers: true, threshold: { n: 2, d: 3 } });
    expect((await a.shown(gains)).rule.ofAllMembers).toBeUndefined();
  });

  test('takes from the floor no change of the charter, nothing about a person, and nothing from the absent', async () => {
    const session = await sitting(4);
    const move = async (name: string, measure: object, by = a.rosa) =>
      a.town.refuses(name, by, `POST /sessions/${session}/motions`, {
        proposal: await a.submitted('Now', measure, by),
      });
    await move('NotFromTheFloor', newCharter('Three.'));
    await move('NotFromTheFloor', { kind: 'recall-role', person: a.iva.id, role: 'steward' });
    await move('MoverNotPresent', RESOLUTION, a.dina);

    const coup = await a.admitted('Coup', { kind: 'expel-member', person: a.dina.id });
    await a.town.does(a.zara, `PUT /sessions/${session}/agenda`, { proposals: [coup] });
    expect(await a.triesVote(session, coup)).toBe('NotFromTheFloor');
  });

  test('leaves admitting and calling to those who may, and holds no sealed vote', async () => {
    const sealed = await a.admitted('Sealed', RESOLUTION, a.rosa, { privacy: 'sealed' });
    const session = await sitting(4, [sealed]);
    const own = await a.moves(session, 'Mine', RESOLUTION, a.zara);
    expect(await a.triesVote(session, own)).toBe('OwnProposal');
    expect(await a.triesVote(session, own, {}, a.rosa)).toBe('StewardRequired');
    expect(await a.triesVote(session, own, { minutes: 1 }, a.oren)).toBe('MalformedRequest');
    expect(await a.triesVote(session, own, { minutes: 60 }, a.oren)).toBe('opened');
    expect(await a.triesVote(session, sealed)).toBe('NotSealedInRoom');
    expect(await a.triesVote(session, await a.admitted('Unlisted'))).toBe('NotOnSessionAgenda');
  });

  test('decides a motion by a show of hands under the same rule', async () => {
    const session = await sitting(6);
    const cake = await a.moves(session, 'Cake');
    await a.triesVote(session, cake, { byHands: true });
    const tellers = [a.joao, a.bea];
    for (const steward of [a.zara, a.oren])
      await a.town.does(steward, `PUT /proposals/${cake}/tellers`, { tellers: tellers.map(({ id }) => id) });
    const count = { present: a.members.slice(0, 6).map(({ id }) => id), yes: 4, no: 2, abstain: 0 };
    for (const teller of tellers) await a.town.does(teller, `PUT /proposals/${cake}/hands`, count);
    expect((await a.shown(cake)).state).toBe('deliberation');
    expect(await a.town.reads(a.zara, `/proposals/${cake}/recount`)).toMatchObject({
      agrees: true,
      certificate: { outcome: 'NoMajorityOfAll', hands: { present: 6 } },
    });
  });
});

test('a meeting votes only if the charter says so, and nothing is announced before it does', async () => {
  a = await openAssembly({ roomVotes: false });
  const bench = await a.admitted('A bench');
  const [early, late] = [await a.calls([bench]), await a.calls([bench], 75)];
  const allow = await a.admitted('Allow it', { kind: 'change-rules', rules: { roomVotes: true } });
  await a.town.does(a.zara, `POST /proposals/${allow}/freeze`, { textRevision: 1, closesAt: a.town.in({ hours: 74 }) });
  await a.town.passes({});
  await a.cast(allow, yes(8));
  expect(await a.triesVote(await a.opens(early, []), bench)).toBe('NoRoomVotes');
  await a.triesVote(await a.opens(late, [a.rosa], 2), bench);
  expect((await a.shown(bench)).rule.ofAllMembers).toBe(true);
  await a.town.close();
});

test('a veto of a vote in the room is overridden by a vote of the usual length', async () => {
  const override = { quorum: { n: 0, d: 1 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
  const veto = { guardians: 1, grounds: ['breaks-charter'], window: { days: 1 }, override };
  a = await openAssembly({ veto });
  const office = await a.admitted('A guardian', { kind: 'grant-role', person: a.dina.id, role: 'guardian' });
  await a.triesVote(await a.opens(await a.calls([office]), a.members), office);
  await a.cast(office, yes(8));
  for (const time of [{ minutes: 2 }, { days: 1 }]) await a.town.passes(time);
  const session = await a.opens(await a.calls(), a.members);
  const soup = await a.moves(session, 'Soup');
  await a.triesVote(session, soup);
  await a.cast(soup, yes(8));
  await a.town.passes({ minutes: 2 });
  await a.town.does(a.dina, `POST /proposals/${soup}/veto`, { ground: 'breaks-charter', reasons: 'No licence.' });
  await a.town.passes({});
  await a.cast(soup, yes(8));
  await a.town.passes({ hours: 1 });
  const vote = await a.shown(soup);
  expect(vote).toMatchObject({ state: 'override-voting', room: null, closesAt: a.town.in({ hours: 71 }) });
  expect(vote.rule).toEqual(override);
  await a.town.close();
});
