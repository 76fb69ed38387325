// Provisional ballots: somebody who was wrongly left off the roll votes anyway, and counts once if their claim is
// upheld.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let [mara, early, late, other, rex]: Person[] = [];
let proposal: string;

const on = (path: string): string => `/proposals/${proposal}/${path}`;
const claims = (who: Person | undefined, choice = 'yes') =>
  (who as Person).puts(on('provisional-ballot'), { choice, grounds: 'I was admitted at the spring meeting.' });
const finds = (steward: Person, of: Person | undefined, finding = 'upheld') =>
  steward.posts(on(`claims/${(of as Person).id}/findings`), { finding, reason: 'The minutes say so.' });
const shown = async (...known: number[]) => (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;

beforeAll(async () => {
  town = await openTown({
    rules: {
      canvass: { days: 2 },
      contest: { ordinary: { days: 1 }, close: {} },
      disputes: { arbiters: 1, ruling: { days: 1 } },
    },
  });
  mara = await town.member('Mara');
  proposal = await town.proposal('ferry', []);
  [early, late, other, rex] = [
    await town.member('Early'),
    await town.member('Late'),
    await town.member('Other'),
    await town.member('Rex'),
  ];
  await town.passes({ days: 3 });
});
afterAll(() => town.close());

test('while the polls are open, people wrongly left off the roll cast provisional ballots, which nobody can read', async () => {
  expect(told(await (late as Person).puts(on('ballot'), { choice: 'yes' }))).toBe('403 NotOnRoll');
  expect(told(await claims(late, 'no'))).toBe('200 ProvisionalBallotCast');
  expect(told(await claims(late))).toBe('200 ProvisionalBallotCast');
  for (const one of [other, rex]) await claims(one, 'no');
  expect(told(await claims(mara))).toBe('409 OnRollAlready');
  expect(told(await claims(late, 'perhaps'))).toBe('422 InvalidChoice');
  for (const one of [town.zara, town.oren]) await one.puts(on('ballot'), { choice: 'yes' });
  await town.iva.puts(on('ballot'), { choice: 'no' });
  const { text } = await town.zara.reads('/events?types=governance.provisional-ballot-cast.v1');
  expect(text).toContain('secret.');
  expect(text).not.toMatch(/"(yes|no)"|spring meeting/);
  expect((await town.zara.reads(`/proposals/${proposal}`, await town.head())).body.counts).toEqual({
    yes: 2,
    no: 1,
    abstain: 0,
  });
});

const standing = async (who: Person | undefined) =>
  (await (who as Person).reads(on('ballot'), await town.head())).body.standing as string;

test('a claim can be decided before anybody knows how close the vote is, and its ballot then counts like any other', async () => {
  await claims(early, 'no');
  expect(await town.iva.awaits('claims', await town.head())).toContainEqual({
    proposal,
    voter: (early as Person).id,
  });
  expect(told(await finds(town.zara, early))).toBe('200 ClaimJudged');
  expect(told(await finds(town.iva, early))).toBe('200 ClaimJudged, ClaimSettled');
  expect(await standing(early)).toBe('counts');
  expect(told(await claims(early, 'yes'))).toBe('200 ProvisionalBallotCast');
  expect((await (mara as Person).reads('/events?types=governance.provisional-ballot-cast.v1')).text).toContain(
    '"choice":"yes"',
  );
});

test('after the close two stewards decide each claim, never in their own case', async () => {
  expect(await standing(late)).toBe('provisional');
  expect(await shown(await town.passes({ days: 7 }))).toMatchObject({ state: 'canvass' });
  expect(told(await claims(late))).toBe('409 VotingNotOpen');
  expect(told(await (late as Person).reads(on('claims')))).toBe('403 StewardRequired');
  expect((await town.oren.reads(on('claims'))).body.rows).toHaveLength(4);
  // It is Oren's proposal.
  expect(
    await Promise.all(
      [town.zara, town.iva, town.oren, mara as Person].map(async (who) => (await who.awaits('claims')).length),
    ),
  ).toEqual([3, 3, 0, 0]);
  expect(told(await finds(mara as Person, late))).toBe('403 StewardRequired');
  expect(told(await finds(town.zara, mara))).toBe('404 NoSuchClaim');
  expect(told(await finds(town.zara, late))).toBe('200 ClaimJudged');
  expect(told(await finds(town.zara, late))).toBe('409 ClaimIsSettled');
  // It is his proposal.
  expect(told(await finds(town.oren, late))).toBe('403 OwnCase');
  expect(told(await finds(town.iva, late, 'rejected'))).toBe('200 ClaimJudged');
  // The steward with the deciding finding cannot use a dry run to see the ballot first.
  const tried = await town.iva.posts(
    on(`claims/${(late as Person).id}/findings`),
    { finding: 'upheld', reason: 'So it is.' },
    { headers: { 'Biolithic-Dry-Run': 'true' } },
  );
  expect(tried.text).toContain('ClaimSettled');
  expect(tried.text).not.toMatch(/"choice":"(yes|no)"/);
  expect(told(await finds(town.iva, late))).toBe('200 ClaimJudged, ClaimSettled');
  expect(told(await finds(town.zara, late, 'rejected'))).toBe('409 ClaimIsSettled');
  for (const steward of [town.zara, town.iva]) await finds(steward, other, 'rejected');
  expect(await town.zara.awaits('claims', await town.head())).toEqual([{ proposal, voter: (rex as Person).id }]);
  const early = await town.zara.posts(on('canvass/closure'));
  expect([told(early), early.body.details]).toEqual([
    '409 CanvassIncomplete',
    { differences: [], undecided: 1, corrections: 0 },
  ]);
  expect((await (late as Person).reads(on('provisional-ballot'), await town.head())).body).toMatchObject({
    state: 'upheld',
    grounds: 'I was admitted at the spring meeting.',
    findings: [{ reason: 'The minutes say so.' }, { finding: 'rejected' }, {}],
  });
  expect((await town.zara.reads('/events?types=governance.claim-judged.v1')).text).not.toContain('minutes');
});

test('an upheld ballot counts and its voter joins the roll, and the certificate lists the other claims by outcome', async () => {
  const certified = await shown(await town.passes({ days: 2 }));
  expect(certified).toMatchObject({
    rollSize: 4,
    certificate: {
      yes: 4,
      no: 1,
      abstain: 0,
      roll: 6,
      provisional: { claimed: 4, upheld: 2, rejected: 1 },
      outcome: 'passed',
    },
  });
  const became = async (who: Person | undefined) =>
    (await (who as Person).reads(on('provisional-ballot'))).body.state as string;
  expect([await became(late), await became(other), await became(rex)]).toEqual(['upheld', 'rejected', 'undecided']);
  expect([await standing(late), await standing(other), await standing(rex)]).toEqual([
    'counts',
    'claim-rejected',
    'claim-undecided',
  ]);
  expect((await (mara as Person).reads(on('recount'))).body).toMatchObject({
    agrees: true,
    recounted: { roll: 6, provisional: { upheld: 2 } },
  });
  const dispute = await (other as Person).posts(on('disputes'), {
    irregularity: 'ballot-refused',
    affected: 1,
    remedy: 'recount',
    reasons: 'The minutes are wrong.',
  });
  expect(told(dispute)).toBe('200 DisputeOpened');
  expect(told(await finds(town.zara, rex))).toBe('409 CanvassOver');
});

test('if every claim is decided by the close, there is no wait for a canvass', async () => {
  proposal = await town.proposal('quay', []);
  const last = await town.member('Last');
  await town.passes({ days: 3 });
  for (const one of [town.zara, town.oren, town.iva]) await one.puts(on('ballot'), { choice: 'yes' });
  await claims(last, 'no');
  for (const steward of [town.zara, town.iva]) await finds(steward, last);
  expect(await shown(await town.passes({ days: 7 }))).toMatchObject({
    state: 'contestable',
    certificate: { yes: 3, no: 1, provisional: { claimed: 1, upheld: 1 } },
  });
});
