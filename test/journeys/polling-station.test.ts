// A polling station: some people vote on paper and others online, and everybody counts once.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { contentHash } from '#kernel';
import { begin } from '../cli/biolithic.ts';
import { roundsChecked } from '../support/case-file.ts';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let [asta, bela, mara, nils, pia]: Person[] = [];
let proposal: string;

const on = (path: string): string => `/proposals/${proposal}/${path}`;
const voted = (officer: Person | undefined, voter: Person | undefined, station = 'hall') =>
  (officer as Person).puts(on(`stations/${station}/voters/${(voter as Person).id}`), {});
const ballot = (who: Person | undefined, choice: string) => (who as Person).puts(on('ballot'), { choice });
const marked = async (voter: Person | undefined): Promise<void> => {
  expect(told(await voted(asta, voter))).toBe('200 MarkStated');
  expect(told(await voted(bela, voter))).toContain('VoterMarked');
};
const shown = async (...known: number[]) => (await town.anybody.reads(`/proposals/${proposal}`, ...known)).body;

beforeAll(async () => {
  town = await openTown({ rules: { canvass: { days: 2 } } });
  [asta, bela, mara, nils, pia] = await Promise.all(
    ['Asta', 'Bela', 'Mara', 'Nils', 'Pia'].map((name) => town.member(name)),
  );
  proposal = await town.proposal('ferry', []);
  await town.passes({ days: 3 });
});
afterAll(() => town.close());

describe('while the polls are open', () => {
  test('the clerk names two others as the officers of a polling station, and another steward agrees', async () => {
    const officers = [asta, bela].map((one) => (one as Person).id);
    const named = (ids: readonly string[], who: Person = town.zara) =>
      who.puts(on('stations/hall'), { name: 'Town hall', officers: ids });
    expect(told(await named([town.zara.id, ...officers]))).toBe('422 OfficerIsParty');
    expect(told(await named(officers, mara))).toBe('403 StewardRequired');
    expect(told(await named(officers.slice(1)))).toBe('400 MalformedRequest');
    expect(told(await named(officers))).toBe('200 StationProposed');
    expect(told(await named(officers))).toBe('403 AnotherSteward');
    const awaited = async (who: Person) => who.awaits('stations', await town.head());
    expect([await awaited(town.zara), await awaited(mara as Person), await awaited(town.oren)]).toEqual([
      [],
      [],
      [{ proposal, station: 'hall', name: 'Town hall', officers }],
    ]);
    expect(told(await voted(asta, mara))).toBe('404 NoSuchStation');
    expect(told(await named(officers, town.oren))).toBe('200 StationOpened');
    expect(told(await named(officers))).toBe('409 NothingToDo');
    expect(await awaited(town.oren)).toEqual([]);
  });

  test('both officers mark a voter as present; an earlier online ballot is withdrawn, and a later one is refused', async () => {
    await ballot(mara, 'yes');
    await marked(mara);
    expect(told(await ballot(mara, 'no'))).toBe('409 HasVotedOnPaper');
    expect(told(await voted(asta, mara))).toBe('409 HasVotedOnPaper');
    const own = await (mara as Person).reads(on('ballot'), await town.head());
    expect(own.body).toEqual({ choice: null, castAt: null, position: null, standing: 'on-paper' });
    expect((await (mara as Person).reads('/my-page')).body.waiting.ballots).toEqual([]);
  });

  test('one officer cannot mark a voter alone, and nor can anybody else', async () => {
    expect(told(await voted(asta, nils))).toBe('200 MarkStated');
    expect(told(await voted(asta, nils))).toBe('409 SecondOfficerNeeded');
    expect(told(await voted(pia, nils))).toBe('403 NotAnOfficer');
    expect(told(await voted(asta, nils, 'school'))).toBe('404 NoSuchStation');
    expect(told(await ballot(nils, 'yes'))).toBe('200 BallotCast');
  });

  test('when an online ballot and a mark race, one wins, and the person has one vote', async () => {
    await voted(asta, pia);
    const [cast, mark] = await Promise.all([ballot(pia, 'no'), voted(bela, pia)]);
    expect(told(mark)).toContain('VoterMarked');
    expect(['200 BallotCast', '409 HasVotedOnPaper']).toContain(told(cast));
    const { rows } = (await (asta as Person).reads(on('ballots'), await town.head())).body as {
      rows: { voter: string }[];
    };
    expect(rows.map(({ voter }) => voter)).toEqual([(nils as Person).id]);
  });

  test('both officers undo a mistaken mark, and the person votes online', async () => {
    await marked(town.iva);
    const strikes = (officer: Person | undefined) =>
      (officer as Person).deletes(on(`stations/hall/voters/${town.iva.id}`));
    expect(told(await strikes(asta))).toBe('200 MarkStated');
    expect(told(await ballot(town.iva, 'yes'))).toBe('409 HasVotedOnPaper');
    expect(told(await strikes(bela))).toBe('200 VoterMarkStruck');
    expect(told(await ballot(town.iva, 'yes'))).toBe('200 BallotCast');
  });

  test('another steward cannot have the papers counted by his own people', async () => {
    const names = (...officers: (Person | undefined)[]) =>
      town.oren.puts(on('stations/hall'), {
        name: 'Town hall',
        officers: officers.map((one) => (one as Person).id),
      });
    expect([told(await names(nils, pia)), told(await names(asta, bela, nils, pia))]).toEqual([
      '409 OfficersStay',
      '409 OfficersStay',
    ]);
  });
});

describe('after the close', () => {
  let scan: string;
  const enters = (officer: Person | undefined, papers: object[], more: object = {}, batch = 'b1') =>
    (officer as Person).puts(on(`stations/hall/batches/${batch}`), { papers, scan, ...more });

  test('two officers count the papers independently, and neither can copy the other', async () => {
    expect(
      told(
        await (asta as Person).puts(on('stations/hall/batches/b1'), {
          papers: [{ choice: 'yes', papers: 2 }],
          scan: 'a'.repeat(64),
        }),
      ),
    ).toBe('409 CanvassOver');
    expect(await shown(await town.passes({ days: 7 }))).toMatchObject({ state: 'canvass', certificate: null });
    expect(told(await (asta as Person).deletes(on(`stations/hall/voters/${(mara as Person).id}`)))).toBe(
      '409 MarksStand',
    );
    scan = (await (asta as Person).brings('two papers', 'text/plain')).body.hash as string;
    expect(told(await enters(asta, [{ choice: 'yes', papers: 2 }], { scan: 'a'.repeat(64) }))).toBe(
      '422 EvidenceNotFiled',
    );
    expect(told(await enters(asta, [{ choice: 'yes', papers: 3 }]))).toBe('422 MorePapersThanMarks');
    expect(told(await enters(asta, [{ choice: 'perhaps', papers: 2 }]))).toBe('422 InvalidFigures');
    expect(told(await enters(asta, [{ choice: 'yes', papers: 2 }]))).toBe('200 BatchEntered');
    expect((await (bela as Person).reads('/events?types=governance.batch-entered.v1')).text).toBe('');
    const awaited = async (who: Person | undefined) => (who as Person).awaits('batches', await town.head());
    expect([await awaited(asta), await awaited(bela), await awaited(pia)]).toEqual([
      [],
      [{ proposal, station: 'hall', batch: 'b1', entered: 1, corrects: false }],
      [],
    ]);
    expect(
      told(
        await enters(bela, [
          { choice: 'yes', papers: 1 },
          { choice: 'no', papers: 1 },
        ]),
      ),
    ).toBe('200 BatchEntered');
    expect([await awaited(asta), await awaited(bela)]).toMatchObject([[{ entered: 2 }], [{ entered: 2 }]]);
    expect(told(await (asta as Person).posts(on('canvass/closure')))).toBe('409 CanvassIncomplete');
    expect(
      told(
        await enters(asta, [
          { choice: 'no', papers: 1 },
          { choice: 'yes', papers: 1 },
        ]),
      ),
    ).toBe('200 BatchAgreed');
    expect(await awaited(bela)).toEqual([]);
    expect(told(await enters(asta, [{ choice: 'yes', papers: 1 }], {}, 'b2'))).toBe('409 BatchSettled');
  });

  test('they correct a count that both got wrong, each with a public reason', async () => {
    const corrects = (officer: Person | undefined, yes: number, no: number, reason = 'One no was with the yes.') =>
      (officer as Person).puts(on(`stations/hall/batches/b1/correction`), {
        papers: [
          { choice: 'yes', papers: yes },
          { choice: 'no', papers: no },
        ].filter(({ papers }) => papers > 0),
        scan,
        reason,
      });
    expect(told(await corrects(pia, 2, 0))).toBe('403 NotAnOfficer');
    expect(told(await corrects(asta, 1, 1))).toBe('409 NothingToDo');
    expect(told(await corrects(asta, 2, 0, ''))).toBe('400 MalformedRequest');
    expect(told(await corrects(asta, 2, 0))).toBe('200 CorrectionEntered');
    expect(await (bela as Person).awaits('batches', await town.head())).toMatchObject([
      { batch: 'b1', entered: 1, corrects: true },
    ]);
    expect(told(await corrects(bela, 2, 0, 'So it was.'))).toBe('200 BatchCorrected');
    const batches = async () => (await town.anybody.reads(on('batches'), await town.head())).body.rows;
    expect(await batches()).toMatchObject([
      {
        counted: [{ choice: 'yes', papers: 2 }],
        corrections: [{ reasons: ['One no was with the yes.', 'So it was.'] }],
      },
    ]);
    for (const officer of [asta, bela]) await corrects(officer, 1, 1, 'It was right before.');
    expect(await batches()).toMatchObject([{ papers: 2, corrections: [{}, {}] }]);
  });

  test('the canvass ends when there are as many papers as marks, and the certificate includes them', async () => {
    expect(told(await (pia as Person).posts(on('canvass/closure')))).toBe('403 NotAnOfficer');
    expect(told(await (asta as Person).posts(on('canvass/closure')))).toBe('200 CanvassClosed');
    const certified = await shown(await town.passes({ seconds: 1 }));
    expect(certified).toMatchObject({
      state: 'enacted',
      certificate: {
        yes: 3,
        no: 1,
        abstain: 0,
        roll: 8,
        paper: { stations: 1, marked: 2, papers: 2, invalid: 0, differences: [] },
        outcome: 'passed',
      },
    });
    // Two of the four were on paper.
    const counts = { yes: 3, no: 1, abstain: 0 };
    expect(certified.counts).toEqual(counts);
    const { points } = (await town.anybody.reads(on('tally-over-time?points=2'))).body as { points: object[] };
    expect(points.at(-1)).toMatchObject({ position: certified.certificate.canvassedAt, counts });
    expect((await (nils as Person).reads(on('recount'))).body).toMatchObject({
      agrees: true,
      recounted: { yes: 3, no: 1, paper: certified.certificate.paper },
    });
    const rows = (await town.anybody.reads(on('batches'))).body.rows as object[];
    expect(rows).toMatchObject([
      {
        station: 'hall',
        batch: 'b1',
        scan,
        counted: [
          { choice: 'no', papers: 1 },
          { choice: 'yes', papers: 1 },
        ],
      },
    ]);
  });

  test('when a paper is missing, the canvass ends by itself, and the certificate says where', async () => {
    proposal = await town.proposal('bridge', []);
    await town.passes({ days: 3 });
    await town.opensHall(proposal, asta, bela);
    for (const voter of [mara, pia, nils]) await marked(voter);
    await town.passes({ days: 7 });
    scan = (await (asta as Person).brings('two of three papers', 'text/plain')).body.hash as string;
    for (const officer of [asta, bela]) await enters(officer, [{ choice: 'yes', papers: 1 }], { invalid: 1 });
    const missing = [{ station: 'hall', marked: 3, papers: 2, drawn: 0 }];
    const early = await (asta as Person).posts(on('canvass/closure'));
    expect([told(early), early.body.details]).toEqual([
      '409 CanvassIncomplete',
      { differences: missing, undecided: 0, corrections: 0 },
    ]);
    expect(await shown(await town.passes({ days: 2 }))).toMatchObject({
      state: 'failed',
      certificate: {
        yes: 1,
        no: 0,
        outcome: 'NoQuorum',
        paper: { marked: 3, papers: 1, invalid: 1, differences: missing },
      },
    });
  });

  test('anybody with the log gets the same count', async () => {
    const { stdout } = await begin(['recount', proposal, '--data', town.service.data]).ended;
    expect(stdout).toContain(
      'On paper    1 of 3 who were marked as having voted so, and 1 invalid\n            hall: 3 marked, 2 papers, 0 more drawn by lot',
    );
    expect(stdout).toContain('The certificate agrees.');
  });
});

test('a vote on a person is secret, including paper and provisional ballots', async () => {
  const measure = { kind: 'grant-role', person: (pia as Person).id, role: 'keeper' };
  proposal = (await town.oren.posts('/proposals', { title: 'Pia', prose: 'She knows the yard.', measure })).body
    .id as string;
  await town.oren.posts(on('submission'));
  for (const step of ['admission', 'freeze']) await town.zara.posts(on(step));
  const late = await town.member('Late');
  const other = await town.member('Other');
  await town.passes({ days: 3 });
  await town.opensHall(proposal, asta, bela);
  await marked(mara);
  expect(told(await late.puts(on('provisional-ballot'), { choice: 'no', grounds: 'I was there before.' }))).toBe(
    '200 ProvisionalBallotCast',
  );
  expect(told(await other.puts(on('provisional-ballot'), { choice: 'no', grounds: 'I was there before him.' }))).toBe(
    '200 ProvisionalBallotCast',
  );
  // Somebody who has left is on no roll any more, but has still voted.
  await (mara as Person).posts('/membership/resignation', {});
  expect(
    told(await (mara as Person).puts(on('provisional-ballot'), { choice: 'no', grounds: 'I was a member for years.' })),
  ).toBe('409 HasVotedOnPaper');
  // Even somebody who has not voted was on the roll, and counts towards its size.
  await (nils as Person).posts('/membership/resignation', {});
  expect(
    told(await (nils as Person).puts(on('provisional-ballot'), { choice: 'no', grounds: 'I was a member for years.' })),
  ).toBe('409 OnRollAlready');
  for (const who of [town.zara, town.oren, town.iva]) await ballot(who, 'yes');
  await town.passes({ days: 7 });
  // The scan is not uploaded, because every member could read it.
  const scan = 'b'.repeat(64);
  for (const officer of [asta, bela])
    await (officer as Person).puts(on('stations/hall/batches/b1'), { papers: [{ choice: 'yes', papers: 1 }], scan });
  for (const steward of [town.zara, town.iva])
    await steward.posts(on(`claims/${late.id}/findings`), { finding: 'upheld', reason: 'So he was.' });
  for (const steward of [town.zara, town.iva])
    await steward.posts(on(`claims/${other.id}/findings`), { finding: 'rejected', reason: 'He was not.' });
  expect(told(await town.zara.posts(on('canvass/closure')))).toBe('200 CanvassClosed');
  expect((await town.zara.reads('/events?types=governance.claim-settled.v1')).text).not.toContain('"choice":"no"');
  expect(await shown(await town.passes({ seconds: 1 }))).toMatchObject({
    state: 'enacted',
    certificate: { yes: 4, no: 1, roll: 9, provisional: { claimed: 2, upheld: 1, rejected: 1 } },
  });
  const { rows } = (await town.anybody.reads(on('batches'))).body as { rows: Record<string, unknown>[] };
  expect(rows).toMatchObject([{ counted: null, invalid: 0 }]);
  // The certificate's hash covers only the public parts of the batches. Otherwise the few possible counts could be
  // guessed.
  const { station, batch, invalid, drawn } = rows[0] ?? {};
  const hashOf = (counted: unknown) => contentHash([{ station, batch, counted, invalid, drawn, scan }]);
  const { hash } = (await shown()).certificate.paper as { hash: string };
  expect(['yes', 'no', 'abstain'].map((choice) => hashOf([{ choice, papers: 1 }]))).not.toContain(hash);
  expect(hashOf(null)).toBe(hash);
  expect((await town.oren.reads(on('recount'))).body).toMatchObject({ agrees: true });
  expect(await roundsChecked(town.oren, proposal)).toEqual(['turnout']);
});

describe('given a vote that is sealed until the close', () => {
  const seals = async (who: Person | undefined, choice: string): Promise<string> => {
    const { vote, sealing } = (await town.anybody.reads(on('sealing'))).body as {
      vote: string;
      sealing: Sealing;
    };
    return sealBallot(sealing, { vote, voter: (who as Person).id }, choice);
  };

  test.each([
    ['trustees', true],
    ['the service', false],
  ])(
    'when it is opened by %s, then papers are counted with the sealed ballots, and a mark replaces a sealed ballot',
    async (who, hasTrustees) => {
      const kim = await town.member(`Kim, before ${who}`);
      const drafted = await town.oren.posts('/proposals', {
        title: 'Ferry',
        prose: 'At dawn.',
        measure: { kind: 'resolution' },
        privacy: 'sealed',
      });
      proposal = drafted.body.id as string;
      await town.oren.posts(on('submission'));
      await town.zara.posts(on('admission'));
      const keys = hasTrustees
        ? [town.oren, town.iva, town.zara].map((trustee) => [trustee, newPrivateKey()] as const)
        : [];
      for (const [trustee, key] of keys) await trustee.posts(on('trustee-keys'), { key: publicKeyOf(key) });
      expect(told(await town.zara.posts(on('freeze'), { trusteeKeys: keys.map(([, key]) => publicKeyOf(key)) }))).toBe(
        '200 ProposalFrozen',
      );
      const late = await town.member(`Late, before ${who}`);
      await town.passes({ days: 3 });
      await town.opensHall(proposal, asta, bela);
      for (const [voter, choice] of [
        [kim, 'no'],
        [town.zara, 'yes'],
        [town.oren, 'yes'],
        [town.iva, 'perhaps'],
      ] as const) {
        expect(told(await ballot(voter, await seals(voter, choice)))).toBe('200 BallotCast');
      }
      await marked(kim);
      await marked(pia);
      expect(told(await ballot(kim, await seals(kim, 'no')))).toBe('409 HasVotedOnPaper');
      expect(told(await late.puts(on('provisional-ballot'), { choice: 'no', grounds: 'I was there before.' }))).toBe(
        '409 NoProvisionalBallots',
      );
      expect(await shown(await town.passes({ days: 7 }))).toMatchObject({
        state: 'canvass',
        certificate: null,
      });
      const scan = (await (asta as Person).brings(`papers of ${proposal}`, 'text/plain')).body.hash as string;
      for (const officer of [asta, bela])
        await (officer as Person).puts(on('stations/hall/batches/b1'), {
          papers: [
            { choice: 'yes', papers: 1 },
            { choice: 'no', papers: 1 },
          ],
          scan,
        });
      expect(told(await (bela as Person).posts(on('canvass/closure')))).toBe('200 CanvassClosed');
      await town.passes({ seconds: 1 });
      for (const [trustee, privateKey] of keys.slice(1))
        expect(told(await trustee.posts(on('trustee-keys/release'), { privateKey }))).toBe('200 TrusteeKeyReleased');
      const certified = await shown(await town.passes({ seconds: 1 }));
      expect(certified).toMatchObject({
        state: 'enacted',
        certificate: {
          yes: 3,
          no: 1,
          abstain: 0,
          spoiled: 1,
          paper: { marked: 2, papers: 2, differences: [] },
          outcome: 'passed',
        },
      });
      expect((await (pia as Person).reads(on('recount'), await town.head())).body).toMatchObject({
        agrees: true,
        recounted: { yes: 3, no: 1, spoiled: 1 },
      });
      expect((await town.anybody.reads(on('batches'))).body.rows).toMatchObject([
        {
          counted: [
            { choice: 'no', papers: 1 },
            { choice: 'yes', papers: 1 },
          ],
        },
      ]);
    },
  );
});
