// A tour of voting on paper, of entered and provisional ballots, and of objections to the roll.
import { AUDITORS, DECISION_READERS, MEMBERS, STEWARDS_AND_AUDITORS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const paperVotes: CastTour = {
  sight: {
    RollCorrected: MEMBERS,
    StationProposed: MEMBERS,
    StationOpened: DECISION_READERS,
    BatchEntered: { ...AUDITORS, persons: ['officer'] },
    BatchAgreed: DECISION_READERS,
    CorrectionEntered: { ...AUDITORS, persons: ['officer'] },
    BatchCorrected: DECISION_READERS,
    BallotEntered: MEMBERS,
    MarkStated: MEMBERS,
    VoterMarked: MEMBERS,
    VoterMarkStruck: MEMBERS,
    ProvisionalBallotCast: { ...STEWARDS_AND_AUDITORS, persons: ['voter'] },
    ClaimJudged: { ...STEWARDS_AND_AUDITORS, persons: ['voter'] },
    ClaimSettled: { ...MEMBERS, persons: ['voter'] },
    RollLaidOpen: MEMBERS,
    ObjectionMade: MEMBERS,
    ObjectionJudged: MEMBERS,
    ObjectionSettled: MEMBERS,
    CanvassExtended: DECISION_READERS,
    CanvassClosed: DECISION_READERS,
  },

  rules: { canvass: { days: 1 }, enteredBallots: true },

  async walk(town) {
    await onPaper(town);
    await enteredBallots(town);
    await objections(town);
  },
};

/** A voter is marked by mistake, and then comes after all. The count waits for the end of an outage. */
async function onPaper(town: WatchedTown): Promise<void> {
  const { zara, oren, goro, kaito, apollo, does, readsAll } = town;
  const path = `/proposals/${await town.frozen('On paper')}`;
  const station = `${path}/stations/hall`;
  const officers = [goro, kaito];
  const stewards = [zara, oren];
  for (const steward of stewards)
    await does(steward, `PUT ${station}`, { name: 'Town hall', officers: [goro.id, kaito.id] });
  for (const method of ['PUT', 'DELETE', 'PUT'])
    for (const officer of officers)
      await does(officer, `${method} ${station}/voters/${oren.id}`, method === 'PUT' ? { assisted: true } : undefined);
  const grounds = town.personal('I was waved in at the spring fair.');
  await does(apollo, `PUT ${path}/provisional-ballot`, { choice: 'no', grounds });
  await town.passes({ days: 1 });
  await town.sleeps({ days: 2 });

  for (const steward of stewards)
    await does(steward, `POST ${path}/claims/${apollo.id}/findings`, { finding: 'upheld', reason: 'So it was.' });
  const { hash: scan } = (await town.uploads(zara, '/evidence', 'text/plain', 'a paper')).body;
  for (const officer of officers)
    await does(officer, `PUT ${station}/batches/one`, { papers: [{ choice: 'yes', papers: 1 }], scan });
  const correction = { papers: [{ choice: 'no', papers: 1 }], scan, reason: 'Read upside down.' };
  for (const officer of officers) await does(officer, `PUT ${station}/batches/one/correction`, correction);
  await does(goro, `POST ${path}/canvass/closure`);
  await town.passes({ days: 2 });
  await readsAll(
    zara,
    ...['', '/stations', '/batches', '/voters-on-paper', '/claims', '/recount'].map((part) => path + part),
  );
  await readsAll(apollo, `${path}/provisional-ballot`);
}

/** A member is added by name. Her ballot is first entered wrongly, and then rightly. */
async function enteredBallots(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, does, makes, reads, readsAll } = town;
  const added = await makes(zara, 'POST /register/persons', { name: town.personal('Philippa Dunlin') });
  const { rows } = await reads<{ rows: { person: string }[] }>(oren, `/register/imports/${added}/persons`);
  for (const steward of [oren, iva]) await does(steward, `POST /register/imports/${added}/confirmation`);
  await town.passes({ minutes: 1 });
  const path = `/proposals/${await town.frozen('By word of mouth')}`;
  const entry = `${path}/ballot-entries/${rows[0]?.person}`;
  await does(zara, `PUT ${entry}`, { choice: 'no' });
  await readsAll(iva, '/my-page');
  for (const steward of [zara, iva]) await does(steward, `PUT ${entry}`, { choice: 'yes' });
  await town.passes({ days: 7 });
  await readsAll(zara, path, `${path}/ballots`, `${path}/recount`);
}

/** Two people are said to be missing from the roll, and one of them is put on it. */
async function objections(town: WatchedTown): Promise<void> {
  const { zara, oren, kaito, apollo, does, makes, readsAll, personal } = town;
  await town.approves({ kind: 'change-rules', rules: { objections: { hours: 1 } } });
  const path = `/proposals/${await town.admitted('Whoever is missing')}`;
  const late = await town.applicant('Late');
  await does(zara, `POST ${path}/provisional-roll`);
  const grounds = personal('They came before the frost.');
  const reason = personal('We looked in the frost book.');
  for (const [{ id }, finding] of [
    [apollo, 'upheld'],
    [late, 'rejected'],
  ] as const) {
    const objection = await makes(kaito, `POST ${path}/objections`, { person: id, says: 'missing', grounds });
    for (const steward of [zara, oren])
      await does(steward, `POST ${path}/objections/${objection}/findings`, { finding, reason });
  }
  await readsAll(zara, `${path}/objections`, `${path}/provisional-roll`);
  await town.passes({ hours: 1 });
  await does(zara, `POST ${path}/freeze`);
}
