// A member who delegates learns how their vote was used, as of the closing time, whatever happens to the delegation
// later.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

let town: TestTown;
let [mara, nils, asta]: Person[] = [];

beforeAll(async () => {
  town = await openTown({ rules: { delegation: { allowed: true, topics: [], cap: 1 } } });
  [mara, nils, asta] = [await town.member('Mara'), await town.member('Nils'), await town.member('Asta')];
});
afterAll(() => town.close());

test('given a delegate who may carry one vote, when two people delegate to them, then they see how the delegate voted, and that one vote is lost', async () => {
  const proposal = await town.proposal('ferry', []);
  const carrier = nils as Person;
  const owner = mara as Person;
  const carried = async (...known: number[]) => (await owner.reads(`/proposals/${proposal}/delegation`, ...known)).body;
  await town.passes({ days: 3 });
  for (const one of [owner, asta as Person])
    expect(told(await one.puts('/delegations/all', { to: carrier.id }))).toBe('200 DelegationGiven');
  expect(told(await carrier.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('200 BallotCast');
  expect(await carried(await town.head())).toEqual({
    standing: 'carried',
    chain: [carrier.id],
    choice: 'yes',
  });
  const outlook = await carrier.reads(`/proposals/${proposal}/outlook`);
  const grown = await carrier.reads(`/proposals/${proposal}/tally-over-time?points=2`);
  expect([outlook.body.yes, grown.body.points.at(-1).counts.yes]).toEqual([2, 2]);
  expect(told(await town.anybody.reads(`/proposals/${proposal}/delegates`))).toBe('409 NotCertified');
  const closed = await town.passes({ days: 8 });
  expect((await town.anybody.reads(`/proposals/${proposal}`, closed)).body).toMatchObject({
    certificate: { yes: 2, delegation: { carried: 1 } },
  });
  const { rows } = (await town.anybody.reads(`/proposals/${proposal}/delegates`)).body;
  expect(rows).toEqual([{ person: carrier.id, carried: 1, beyond: 1 }]);
  expect(told(await owner.deletes('/delegations/all'))).toBe('200 DelegationRevoked');
  expect(await carried(await town.head())).toEqual({
    standing: 'over-cap',
    chain: [carrier.id],
    choice: 'yes',
  });
});

test('given two people who had delegated, when one votes and the other leaves, then comparing the counts over time does not reveal their delegate', async () => {
  const carrier = await town.member('Carl');
  const votes = await town.member('Vera');
  const leaves = await town.member('Lena');
  const proposal = await town.proposal('bridge', []);
  const direct = async (asOf?: number) => {
    const { rows } = (await town.anybody.reads(`/delegates?scope=all${asOf === undefined ? '' : `&asOf=${asOf}`}`))
      .body;
    return (rows as { person: string; direct: number }[]).find(({ person }) => person === carrier.id)?.direct ?? 0;
  };
  for (const one of [votes, leaves])
    expect(told(await one.puts('/delegations/all', { to: carrier.id }))).toBe('200 DelegationGiven');
  await town.passes({ days: 7 });
  expect(told(await carrier.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' }))).toBe('200 BallotCast');
  const before = await town.head();
  expect(told(await votes.puts(`/proposals/${proposal}/ballot`, { choice: 'no' }))).toBe('200 BallotCast');
  expect(told(await leaves.posts('/membership/resignation'))).toBe('200 MemberLeft');
  const after = await town.passes({ seconds: 1 });
  const loads = async (asOf: number) => told(await carrier.reads(`/proposals/${proposal}/delegates?asOf=${asOf}`));
  expect([await loads(before), await loads(after)]).toEqual(['409 NotCertified', '409 NotCertified']);
  const closed = await town.passes({ days: 7 });
  expect(await loads(before)).toBe('409 NotCertified');
  expect([await direct(before), await direct(after), await direct()]).toEqual([0, 0, 0]);
  expect((await carrier.reads(`/proposals/${proposal}/delegates`, closed)).body).toEqual({ rows: [] });
});
