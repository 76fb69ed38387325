// Before the freeze, members can object that somebody is missing from the roll or should not be on it. Two stewards
// decide.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let [mara, nils, newcomer, packed]: Person[] = [];
let proposal: string;
const made: Record<string, string> = {};

const on = (path: string): string => `/proposals/${proposal}/${path}`;
const objects = (who: Person | undefined, about: Person | undefined, says: string) =>
  (who as Person).posts(on('objections'), { person: (about as Person).id, says, grounds: 'I was at the meeting.' });
const finds = (steward: Person, objection: string | undefined, finding = 'upheld') =>
  steward.posts(on(`objections/${objection}/findings`), { finding, reason: 'The minutes say so.' });
const freezes = () => town.zara.posts(on('freeze'));
const roll = async (...known: number[]): Promise<Record<string, boolean>> => {
  const { rows } = (await (mara as Person).reads(on('provisional-roll'), ...known)).body as {
    rows: { name: string; onRoll: boolean }[];
  };
  return Object.fromEntries(rows.map(({ name, onRoll }) => [name, onRoll]));
};

beforeAll(async () => {
  town = await openTown({ rules: { objections: { days: 2 }, membershipBeforeFreeze: { days: 10 } } });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  await town.passes({ days: 20 });
  newcomer = await town.member('Newcomer');
  proposal = (
    await town.oren.posts('/proposals', { title: 'Ferry', prose: 'At night.', measure: { kind: 'resolution' } })
  ).body.id as string;
  await town.oren.posts(on('submission'));
  await town.zara.posts(on('admission'));
});
afterAll(() => town.close());

test('a steward opens the roll for objections; members see who would have a vote, and object', async () => {
  expect(told(await freezes())).toBe('409 RollNotLaidOpen');
  expect(told(await (mara as Person).reads(on('provisional-roll'), await town.head()))).toBe('409 RollNotLaidOpen');
  expect(told(await (mara as Person).posts(on('provisional-roll')))).toBe('403 StewardRequired');
  expect(told(await town.zara.posts(on('provisional-roll')))).toBe('200 RollLaidOpen');
  expect(await roll(await town.head())).toMatchObject({ Zara: true, Mara: true, Nils: true, Newcomer: false });
  for (const [who, about, says] of [
    [newcomer, newcomer, 'missing'],
    [mara, nils, 'not-entitled'],
    [nils, mara, 'not-entitled'],
  ] as const) {
    const reply = await objects(who, about, says);
    expect(told(reply)).toBe('200 ObjectionMade');
    made[(about as Person).id] = reply.body.id as string;
  }
  expect(told(await objects(mara, nils, 'not-entitled'))).toBe('409 ObjectedAlready');
  packed = await town.member('Packed');
});

test('two stewards decide each objection, and the freeze waits for them for a limited time', async () => {
  const of = (who: Person | undefined): string | undefined => made[(who as Person).id];
  expect(told(await finds(town.oren, of(newcomer)))).toBe('403 OwnCase');
  expect(told(await finds(town.zara, of(newcomer)))).toBe('200 ObjectionJudged');
  expect(told(await finds(town.zara, of(newcomer)))).toBe('409 ObjectionIsSettled');
  const head = await town.head();
  expect(
    await Promise.all(
      [town.zara, town.iva, town.oren, mara as Person].map(
        async (who) => (await who.awaits('objections', head)).length,
      ),
    ),
  ).toEqual([2, 3, 0, 0]);
  expect(await town.iva.awaits('objections')).toContainEqual({ proposal, objection: of(newcomer) });
  expect(told(await finds(town.iva, of(newcomer)))).toBe('200 ObjectionJudged, ObjectionSettled');
  for (const steward of [town.zara, town.iva]) await finds(steward, of(nils));
  expect(told(await freezes())).toBe('409 ObjectionsOpen');
  await town.passes({ days: 2 });
  expect(told(await objects(mara, packed, 'not-entitled'))).toBe('409 RollNotLaidOpen');
  const waits = await freezes();
  expect([told(waits), waits.body.details]).toEqual([
    '409 ObjectionsOpen',
    { undecided: 1, until: town.in({ days: 2 }) },
  ]);
  await town.passes({ days: 2 });
  expect(told(await freezes())).toBe('200 RollCorrected, ProposalFrozen');
});

test('the roll reflects their rulings, and everybody can check their own entry', async () => {
  await town.passes({ days: 3 });
  const votes = async (who: Person | undefined): Promise<string> =>
    told(await (who as Person).puts(on('ballot'), { choice: 'yes' }));
  expect([await votes(newcomer), await votes(mara), await votes(nils), await votes(packed)]).toEqual([
    '200 BallotCast',
    '200 BallotCast',
    '403 NotOnRoll',
    '403 NotOnRoll',
  ]);
  for (const founder of [town.zara, town.oren]) await votes(founder);
  expect((await (newcomer as Person).reads(on('roll-entry'), await town.head())).body).toMatchObject({
    size: 5,
    person: (newcomer as Person).id,
  });
  expect((await (nils as Person).reads(on('ballot'))).body.standing).toBe('struck-off');
  await town.passes({ days: 7 });
  expect((await (mara as Person).reads(on('recount'), await town.head())).body).toMatchObject({
    agrees: true,
    recounted: { yes: 4, roll: 5 },
  });
  // Only members may see who was struck off.
  const page = `/proposals/${proposal}`;
  expect((await (mara as Person).reads(page)).body.corrections).toEqual({
    added: [(newcomer as Person).id],
    struck: [(nils as Person).id],
  });
  expect((await town.anybody.reads(page)).body.corrections).toBeNull();
  expect((await (mara as Person).reads(on('objections'))).body.rows).toMatchObject([
    { state: 'upheld', findings: [{ reason: 'The minutes say so.' }, {}] },
    { state: 'upheld' },
    { state: 'undecided' },
  ]);
});

test('objections to a roll that was not fixed in time stay undecided, and are no longer a task for stewards', async () => {
  proposal = (
    await town.oren.posts('/proposals', { title: 'Bridge', prose: 'By day.', measure: { kind: 'resolution' } })
  ).body.id as string;
  await town.oren.posts(on('submission'));
  for (const step of ['admission', 'provisional-roll']) await town.zara.posts(on(step));
  expect(told(await objects(mara, packed, 'not-entitled'))).toBe('200 ObjectionMade');
  expect(await town.iva.awaits('objections', await town.head())).toHaveLength(1);
  await town.passes({ days: 6 });
  expect(told(await town.zara.posts(on('provisional-roll')))).toBe('200 RollLaidOpen');
  expect(await town.iva.awaits('objections', await town.head())).toEqual([]);
  expect((await (mara as Person).reads(on('objections'))).body.rows).toMatchObject([{ state: 'undecided' }]);
});
