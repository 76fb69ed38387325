// A mistyped motion, two votes at once, and people who leave in the middle of one.
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo, roundsChecked } from '../../../../support/case-file.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { SharedBrowser } from '../../../../support/shared-phone.ts';
import { openAssembly, type Assembly } from '../../../../governance/room/assembly.ts';

let a: Assembly;
let zara: Browser;
let rosa: Browser;

const as = ({ id }: { id: string }) => browserOf(a.town.service, id);
const textOf = async (reader: Browser, path: string) => (await reader.open(path)).text;
const withdrawal = (proposal: string) => `POST /proposals/${proposal}/room-vote/withdrawal` as const;
const stateOf = async (proposal: string) => (await a.shown(proposal)).state;

beforeAll(async () => {
  a = await openAssembly({ privateDecisions: false });
  [zara, rosa] = [await as(a.zara), await as(a.rosa)];
});
afterAll(() => a.town.close());
afterEach(() => a.town.passes({ hours: 13 }));

/** Rosa moves it, and the first six members are present. */
async function openBallot(title: string) {
  const session = await a.opens(await a.calls(), a.members.slice(0, 6));
  const motion = await a.moves(session, title);
  await a.triesVote(session, motion);
  return { session, motion, meeting: `/sessions/${session}` };
}

describe('a motion from the floor', () => {
  test('is withdrawn by its proposer in the first two minutes, and every page says so', async () => {
    const { motion, meeting } = await openBallot('We spend 500 euros');
    await a.cast(motion, ['yes', 'no']);
    await a.town.passes({ seconds: 119 });
    for (const path of [meeting, '/', `/proposals/${motion}`]) {
      expect(await textOf(rosa, path)).toContain('Withdraw the motion');
      expect(await textOf(zara, path)).not.toContain('Withdraw the motion');
    }
    expect((await rosa.send(`/proposals/${motion}/room-vote/withdrawal`)).location).toBe(meeting);

    await a.town.refuses('VotingNotOpen', a.iva, `PUT /proposals/${motion}/ballot`, { choice: 'yes' });
    await a.town.passes({ minutes: 20 });
    expect(await a.shown(motion)).toMatchObject({ state: 'withdrawn', certificate: null });
    for (const reader of [zara, new Browser(a.town.url)]) {
      for (const path of [meeting, `${meeting}/screen`, `/proposals/${motion}`])
        expect(await textOf(reader, path)).toMatch(/Withdrawn.*Its proposer withdrew it during the ballot/s);
      expect(await textOf(reader, `${meeting}/minutes`)).toMatch(
        /500 euros.*Withdrawn by its proposer during the ballot\. No vote was counted, and anybody can move it again\./s,
      );
    }
    for (const page of ['receipt', 'recount'])
      expect((await zara.open(`/proposals/${motion}/${page}`)).location).toBe(`/proposals/${motion}`);
    expect(await textOf(zara, `/proposals/${motion}`)).not.toContain('How people voted');

    await a.town.does(a.zara, `POST ${meeting}/close`);
    const { html } = await zara.open(meeting.replace('/sessions', '/case-files/meeting'));
    expect(html).toContain('Withdrawn by its proposer during the ballot');
    const key = await keyShownTo(zara);
    expect(() => verifyCaseFile(Buffer.from(html), key, catalogue)).not.toThrow();
    expect(await roundsChecked({ url: a.town.url, token: a.zara.token }, motion)).toEqual([]);
  });

  test('can then be moved again by anybody who is present, in the same words', async () => {
    const { motion, meeting } = await openBallot('We sell the van');
    await a.town.does(a.rosa, withdrawal(motion));
    const bea = await as(a.bea);
    const again = `${meeting}/motions?again=${motion}`;
    expect((await bea.open(meeting)).html).toContain(`href="${again}"`);
    expect((await bea.open(again)).html).toContain('>We sell the van</textarea>');
    const { location } = await bea.send(`${meeting}/motions`, { text: 'We sell the van' });
    expect(await textOf(bea, meeting)).not.toContain('Move it again');
    expect(await a.triesVote(meeting.slice(10), location?.split('#item-')[1] ?? '')).toBe('opened');
  });

  test('is stopped by nobody else, and by nobody after two minutes', async () => {
    const { motion, meeting } = await openBallot('We buy a goat');
    await a.town.refuses('NotTheProposer', a.zara, withdrawal(motion));
    await a.town.passes({ minutes: 2 });
    await a.town.refuses('TooLateToWithdraw', a.rosa, withdrawal(motion));
    expect(await textOf(rosa, meeting)).not.toContain('Withdraw the motion');
  });

  test('of 150 emoji is moved, and shown once on the screen', async () => {
    const session = await a.opens(await a.calls(), a.members.slice(0, 6));
    const { location } = await rosa.send(`/sessions/${session}/motions`, { text: '🙂'.repeat(150) });
    await a.triesVote(session, location?.split('#item-')[1] ?? '');
    expect((await textOf(zara, `/sessions/${session}/screen`)).match(/🙂/g)).toHaveLength(150);
  });
});

test('an announced proposal cannot be withdrawn during its ballot, even after an amendment', async () => {
  const [bench, roof] = [await a.admitted('A bench'), await a.admitted('A roof')];
  const session = await a.opens(await a.calls([bench, roof]), a.members.slice(0, 6));
  const text = { title: 'A tin roof', prose: 'Tin.', measure: { kind: 'resolution' } };
  await a.town.does(a.rosa, `POST /proposals/${roof}/revisions`, text);
  for (const proposal of [bench, roof]) {
    await a.triesVote(session, proposal);
    await a.town.refuses('NotAFloorMotion', a.rosa, withdrawal(proposal));
  }
  expect(await textOf(rosa, `/sessions/${session}`)).not.toContain('Withdraw the motion');
  await a.town.does(a.zara, `PUT /sessions/${session}/agenda`, { proposals: [] });
  await a.town.refuses('NotAFloorMotion', a.rosa, withdrawal(roof));
});

test('Vote now warns of a vote that is running, and of an amendment that waits', async () => {
  const shed = await a.admitted('A shed');
  const session = await a.opens(await a.calls([shed]), a.members.slice(0, 6));
  const form = `/proposals/${shed}/room-vote`;
  expect(await textOf(zara, form)).not.toMatch(/is still open|suggested change/);
  const text = { title: 'A big shed', prose: 'Big.', measure: { kind: 'resolution' }, against: 1 };
  await a.town.does(a.bea, `POST /proposals/${shed}/amendments`, text);
  await a.triesVote(session, await a.moves(session, 'Soup'));
  expect(await textOf(zara, form)).toMatch(
    /The vote on “Soup” is still open.*A suggested change has not been answered/s,
  );
});

test('the next person on a shared phone gets the same ballot, although an earlier one is open', async () => {
  const { session, meeting } = await openBallot('We spend 900 euros');
  const meant = await a.moves(session, 'We spend 90 euros');
  await a.triesVote(session, meant);
  const phone = await SharedBrowser.of(a.town.service, { [a.joao.id]: '1111', [a.bea.id]: '2222' });
  const ballot = `/proposals/${meant}/ballot`;
  const { location } = await phone.submit(`/proposals/${meant}`, ballot, { choice: 'yes' });
  const to = new URL(location ?? '', a.town.url).searchParams.get('to') ?? '';
  await phone.unlock(a.joao.id, '1111');
  expect(to).toContain(meeting);
  expect((await phone.open(to)).html).toContain(`action="${ballot}"`);
});

describe('once five of the six in the room have voted', () => {
  async function openWithoutBea() {
    const vote = await openBallot('Jam');
    await a.cast(vote.motion, Array(5).fill('yes'));
    await a.town.passes({ minutes: 3 });
    return vote;
  }

  test('the vote closes 30 seconds after the sixth has checked out', async () => {
    const { motion, meeting } = await openWithoutBea();
    await a.town.does(a.bea, `DELETE ${meeting}/presence`);
    await a.town.passes({ seconds: 29 });
    expect(await stateOf(motion)).toBe('voting');
    await a.town.passes({ seconds: 1 });
    expect((await a.shown(motion)).certificate).toMatchObject({ closedEarly: true, yes: 5 });
  });

  test('it waits for her if she has come back', async () => {
    const { motion, meeting } = await openWithoutBea();
    await a.town.does(a.bea, `DELETE ${meeting}/presence`);
    await a.town.does(a.bea, `PUT ${meeting}/presence`);
    await a.town.passes({ minutes: 5 });
    expect(await stateOf(motion)).toBe('voting');
  });

  test('it waits for her if a steward unticks her, also after she had left and been ticked again', async () => {
    const { motion, meeting } = await openWithoutBea();
    await a.town.does(a.bea, `DELETE ${meeting}/presence`);
    for (const method of ['PUT', 'DELETE'] as const)
      await a.town.does(a.zara, `${method} ${meeting}/attendance/${a.bea.id}`);
    await a.town.passes({ minutes: 5 });
    expect(await stateOf(motion)).toBe('voting');
  });

  test('it waits for somebody who was ticked in the minutes, and then unticked', async () => {
    const { motion, meeting } = await openWithoutBea();
    for (const present of [true, false])
      await a.town.does(a.zara, `PUT ${meeting}/attendees/${a.caio.id}`, { present });
    await a.town.does(a.bea, `PUT /proposals/${motion}/ballot`, { choice: 'no' });
    await a.town.passes({ minutes: 5 });
    expect(await stateOf(motion)).toBe('voting');
  });

  test('a result of 5 to 0 is not called close, and says why it waits', async () => {
    const { motion, meeting } = await openWithoutBea();
    await a.town.passes({ minutes: 15 });
    for (const path of [`${meeting}/screen`, `/proposals/${motion}`]) {
      const text = await textOf(zara, path);
      expect(text).toContain(
        'It needed 5 yes votes, the majority of all 8 members, and got 5. One ballot might have changed',
      );
      expect(text).not.toMatch(/\bclose\b/);
    }
  });
});
