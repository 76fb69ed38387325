// Who delegates a vote learns how it was used: as it stood at the closing time, whatever has become of the delegation since.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Commons, told, type Person } from './people.ts';

let commons: Commons;
let [mara, nils, asta]: Person[] = [];

beforeAll(async () => {
  commons = await Commons.found({ rules: { delegation: { allowed: true, topics: [], cap: 1 } } });
  [mara, nils, asta] = [await commons.member('Mara'), await commons.member('Nils'), await commons.member('Asta')];
});
afterAll(() => commons.close());

test('given a delegate who may carry one vote, when two people delegate to them, then they see how the delegate voted, and that one vote is lost', async () => {
  const proposal = await commons.town.proposal('ferry', []);
  const [carrier, owner] = [nils as Person, mara as Person];
  const carried = async (...known: number[]) => (await owner.reads(`/proposals/${proposal}/delegation`, ...known)).body;
  await commons.place.passes({ days: 3 });
  for (const one of [owner, asta as Person])
    expect(told(await one.puts('/delegations/all', { to: carrier.id }))).toBe('200 DelegationGiven');
  expect(told(await carrier.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('200 BallotCast');
  expect(await carried(await commons.place.head())).toEqual({
    standing: 'carried',
    chain: [carrier.id],
    choice: 'yes',
  });
  const [outlook, grown] = [
    await carrier.reads(`/proposals/${proposal}/outlook`),
    await carrier.reads(`/proposals/${proposal}/tally-over-time?points=2`),
  ];
  expect([outlook.body.yes, grown.body.points.at(-1).counts.yes]).toEqual([2, 2]);
  expect(told(await commons.place.anybody.reads(`/proposals/${proposal}/delegates`))).toBe('409 NotCertified');
  const closed = await commons.place.passes({ days: 8 });
  expect((await commons.place.anybody.reads(`/proposals/${proposal}`, closed)).body).toMatchObject({
    certificate: { yes: 2, delegation: { carried: 1 } },
  });
  const { rows } = (await commons.place.anybody.reads(`/proposals/${proposal}/delegates`)).body;
  expect(rows).toEqual([{ person: carrier.id, carried: 1, beyond: 1 }]);
  expect(told(await owner.deletes('/delegations/all'))).toBe('200 DelegationRevoked');
  expect(await carried(await commons.place.head())).toEqual({
    standing: 'over-cap',
    chain: [carrier.id],
    choice: 'yes',
  });
});

test('given two people who had delegated, when one votes and the other leaves, then comparing moments does not reveal their delegate', async () => {
  const [carrier, votes, leaves] = [
    await commons.member('Carl'),
    await commons.member('Vera'),
    await commons.member('Lena'),
  ];
  const proposal = await commons.town.proposal('bridge', []);
  const direct = async (asOf?: number) => {
    const { rows } = (
      await commons.place.anybody.reads(`/delegates?scope=all${asOf === undefined ? '' : `&asOf=${asOf}`}`)
    ).body;
    return (rows as { person: string; direct: number }[]).find(({ person }) => person === carrier.id)?.direct ?? 0;
  };
  for (const one of [votes, leaves])
    expect(told(await one.puts('/delegations/all', { to: carrier.id }))).toBe('200 DelegationGiven');
  await commons.place.passes({ days: 7 });
  expect(told(await carrier.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('200 BallotCast');
  const before = await commons.place.head();
  expect(told(await votes.puts(`/proposals/${proposal}/ballot`, { choice: 'no' }))).toBe('200 BallotCast');
  expect(told(await leaves.posts('/membership/resignation'))).toBe('200 MemberLeft');
  const after = await commons.place.passes({ seconds: 1 });
  const loads = async (asOf: number) => told(await carrier.reads(`/proposals/${proposal}/delegates?asOf=${asOf}`));
  expect([await loads(before), await loads(after)]).toEqual(['409 NotCertified', '409 NotCertified']);
  const closed = await commons.place.passes({ days: 7 });
  expect(await loads(before)).toBe('409 NotCertified');
  expect([await direct(before), await direct(after), await direct()]).toEqual([0, 0, 0]);
  expect((await carrier.reads(`/proposals/${proposal}/delegates`, closed)).body).toEqual({ rows: [] });
});
