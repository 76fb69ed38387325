// The law: once everything is typed, each day's figures are what typing in true order gives, and no day is negative.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { ledgerView } from '#custody/ledger/ledger.view.ts';
import { sumMaterials } from '#custody/ledger/figures.queries.ts';
import { addDays } from '#kernel';
import { SEED } from '../../support/seed.ts';
import { THOROUGH } from '../../support/thorough.ts';
import { DAYS, FIRST_MORNING, NO_FIGURES, notebooks, reckon, succeeds, Typist, type Slip } from './notebook.ts';

function readDays({ town }: Typist) {
  const days = Array.from({ length: DAYS }, (_, n) => addDays(FIRST_MORNING.slice(0, 10), n));
  const steps = days.map((day) => ({ from: day, to: day }));
  return sumMaterials(town.tables(ledgerView), steps, { material: 'biosilk' }).map(([figures]) =>
    Object.fromEntries(Object.keys(NO_FIGURES).map((name) => [name, Number(figures?.[name as 'lost'] ?? 0)])),
  );
}

interface Job {
  readonly turn: number;
  readonly name: string;
  readonly run: () => Promise<unknown>;
}

/** A mistake that is refused is noticed at once, and the slip is typed rightly. */
function listJobs(typist: Typist, slip: Slip): Job[] {
  const { kind, kilograms, mistyped, turn, delay } = slip;
  const right = { turn, name: `${kind} of ${kilograms}`, run: () => typist.types(slip, kilograms) };
  if (mistyped === undefined) return [right];
  let mend: ((right: number) => Promise<void>) | undefined;
  const wrong = { ...right, run: () => succeeds(typist.types(slip, mistyped).then((how) => (mend = how))) };
  const mending = { turn: turn + delay, name: `mending the ${right.name}` };
  const isCancelled = kind === 'sale' && (mistyped < kilograms || delay % 2 === 0);
  if (isCancelled) return [wrong, { ...mending, run: async () => mend?.(0) }, { ...right, turn: turn + 2 * delay }];
  return [wrong, { ...mending, run: () => (mend ? mend(kilograms) : right.run()) }];
}

/** Returns the jobs that were refused, with the reasons. */
async function work(typist: Typist, jobs: readonly Job[]) {
  const refused: Job[] = [];
  const reasons: string[] = [];
  for (const job of jobs) {
    if (!(await succeeds(job.run(), reasons))) refused.push(job);
    if (job.turn % 3 === 0) await typist.checksCounts();
    expect(readDays(typist).filter(({ inStock = 0 }) => inStock < 0)).toEqual([]);
  }
  return { refused, reasons };
}

test('the books do not depend on the order in which a notebook is typed, or on mistakes that are mended', async () => {
  const law = fc.asyncProperty(notebooks, async (slips) => {
    const typist = await Typist.begin();
    const jobs = slips.flatMap((slip) => listJobs(typist, slip)).toSorted((a, b) => a.turn - b.turn);
    let { refused, reasons } = await work(typist, jobs);
    for (let before = Infinity; (await typist.checksCounts()) || refused.length < before;) {
      before = refused.length;
      ({ refused, reasons } = await work(typist, refused));
    }
    expect(refused.map(({ name }, index) => `${name}: ${reasons[index]}`)).toEqual([]);
    expect(typist.lines().filter(({ outcome }) => outcome === 'waiting')).toEqual([]);
    expect(readDays(typist)).toEqual(reckon(slips));
  });
  await fc.assert(law, { seed: SEED, numRuns: THOROUGH ? 400 : 100 });
});
