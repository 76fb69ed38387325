// Related proposals: one waits for another, one supersedes another, and one renews a protocol that is ending.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;

const measure = (protocol: string, more: object = {}) => ({ kind: 'adopt-protocol', protocol, clauses: [], ...more });
const drafts = async (title: string, more: object, by = mara): Promise<string> => {
  const drafted = await by.posts('/proposals', { title, prose: 'As told.', ...more });
  if (drafted.status !== 200) throw new Error(told(drafted));
  return drafted.body.id as string;
};
const freezes = async (proposal: string): Promise<void> => {
  await mara.posts(`/proposals/${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await town.zara.posts(`/proposals/${proposal}/${step}`);
};
const carries = async (...proposals: readonly string[]): Promise<number> => {
  await town.passes({ days: 3 });
  for (const one of proposals)
    for (const voter of [town.zara, town.oren, town.iva])
      await voter.puts(`/proposals/${one}/ballot`, { choice: 'yes' });
  return town.passes({ days: 7 });
};
const shown = async (proposal: string, ...known: number[]) =>
  (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  mara = await town.member('Mara');
});
afterAll(() => town.close());

describe('given a bridge that needs a toll house', () => {
  let [house, bridge]: string[] = [];

  test('when Mara proposes the bridge, then it can require the house, but the house cannot also require the bridge', async () => {
    house = await drafts('A toll house', { measure: { kind: 'resolution' } });
    bridge = await drafts('A bridge', { measure: { kind: 'resolution' }, requires: [house] });
    const words = { title: 'A toll house', prose: 'As told.', measure: { kind: 'resolution' } };
    expect(told(await mara.posts(`/proposals/${house}/revisions`, { ...words, requires: [bridge] }))).toBe(
      '422 RequiredInACircle',
    );
    expect(told(await mara.posts('/proposals', { ...words, requires: ['00000000-0000-5000-8000-000000000009'] }))).toBe(
      '422 CannotBeRequired',
    );
    expect(told(await mara.posts('/proposals', { ...words, requires: [house, house] }))).toBe('400 MalformedRequest');
  });

  test('when the bridge passes first, then it waits, and is enacted on the same day as the house', async () => {
    await freezes(bridge as string);
    expect(await shown(bridge as string, await carries(bridge as string))).toMatchObject({
      state: 'passed',
      requires: [house],
    });
    await freezes(house as string);
    const both = await carries(house as string);
    const settled = await town.passes({ minutes: 5 });
    expect([await shown(house as string, both), await shown(bridge as string, settled)]).toMatchObject([
      { state: 'enacted' },
      { state: 'enacted' },
    ]);
  });

  test('when the required proposal is withdrawn, then the one waiting for it ends, with the cause', async () => {
    const gate = await drafts('A gate', { measure: { kind: 'resolution' } });
    const fence = await drafts('A fence', { measure: { kind: 'resolution' }, requires: [gate] });
    await freezes(fence);
    expect(await shown(fence, await carries(fence))).toMatchObject({ state: 'passed' });
    await mara.posts(`/proposals/${gate}/withdrawal`);
    expect(await shown(fence, await town.passes({ minutes: 5 }))).toMatchObject({
      state: 'enactment-failed',
      failure: 'CannotBeRequired',
    });
  });
});

describe('given two proposals of the same text', () => {
  test('when both pass, then one is enacted and supersedes the other', async () => {
    const first = await drafts('Quiet nights', { measure: measure('quiet') });
    const second = await drafts('Quiet nights', { measure: measure('quiet') });
    for (const one of [first, second]) await freezes(one);
    const closed = await carries(first, second);
    expect([await shown(first, closed), await shown(second, closed)]).toMatchObject([
      { state: 'enacted' },
      { state: 'superseded', supersededBy: first, touched: 'protocol quiet' },
    ]);
  });
});

describe('given a protocol for a hundred days', () => {
  let renewed: string;
  const waiting = async (...known: number[]) => (await mara.reads('/my-page', ...known)).body.waiting.sunsets;

  test('when its end comes near, then everybody is told, and any member can propose to renew it', async () => {
    const ends = town.in({ days: 110 });
    const proposal = await drafts('Lanterns', { measure: measure('lanterns', { until: ends }) });
    await freezes(proposal);
    const enacted = await carries(proposal);
    expect(await waiting(enacted)).toEqual([]);
    const near = await town.passes({ days: 70 });
    expect(await waiting(near)).toEqual([{ protocol: 'lanterns', title: 'Lanterns', until: ends }]);
    expect(told(await mara.posts('/protocols/no-such/renewal'))).toBe('422 ProtocolNotInForce');
    expect(told(await mara.posts('/protocols/lanterns/renewal', { until: town.ago(1) }))).toBe('422 SunsetTooEarly');
    const drafted = await mara.posts('/protocols/lanterns/renewal', { until: town.in({ days: 400 }) });
    expect(told(drafted)).toBe('200 ProposalDrafted');
    renewed = drafted.body.id as string;
    expect((await mara.reads(`/proposals/${renewed}`, drafted)).body).toMatchObject({
      state: 'draft',
      title: 'Lanterns',
      renews: proposal,
    });
  });

  test('when it ends before the renewal vote is over, then the renewal still puts it back in force', async () => {
    await town.passes({ days: 25 });
    await freezes(renewed);
    const closed = await carries(renewed);
    expect(await shown(renewed, closed)).toMatchObject({ state: 'enacted' });
    expect((await town.anybody.reads('/protocols/lanterns', closed)).body).toMatchObject({
      proposal: renewed,
      title: 'Lanterns',
      announcedAt: null,
    });
  });

  test('when a draft is left alone for a year, then it has expired', async () => {
    const forgotten = await drafts('Someday', { measure: { kind: 'resolution' } }, town.zara);
    await town.passes({ days: 364 });
    expect((await town.zara.reads(`/proposals/${forgotten}`, await town.passes({ hours: 1 }))).body).toMatchObject({
      state: 'draft',
    });
    expect((await town.zara.reads(`/proposals/${forgotten}`, await town.passes({ days: 1 }))).body).toMatchObject({
      state: 'expired',
    });
  });
});
