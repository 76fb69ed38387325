// What the first edition paid, where today's division would differ from it without a reason.
import { runInSteps } from '#runtime';
import { isAboutEqual, roundOff } from './apportion.ts';
import { Division, START, type Sale, type Standing } from './division.ts';
import { MILLIONTHS, UNROUNDED_FIRST_EDITION, type Rules } from './editions.ts';
import type { Replay } from './past-changes.ts';
import type { PaydayTerms } from './payday.events.ts';
import { readSteps, type StockTables } from './steps.ts';

type Parts = ReadonlyMap<string, bigint>;

/**
 * The parts by which it divided each sale's money, in millionths, by sold line and then by member. Whole millionths can
 * give an odd cent to another member, so a sale that it paid is divided by these for as long as it takes the same loads.
 */
export type FirstParts = ReadonlyMap<string, Parts>;

/** This reads all history up to the last of these paydays. */
export async function readFirstParts(books: StockTables, paydays: readonly PaydayTerms[]): Promise<FirstParts> {
  const division = new Division(UNROUNDED_FIRST_EDITION, START, paydays);
  await runInSteps(division.count(await runInSteps(readSteps(books, 0))));
  const { sales } = await runInSteps(division.close());
  const places = UNROUNDED_FIRST_EDITION.places - MILLIONTHS;
  const round = (taken: Parts) => new Map(Array.from(taken, ([member, parts]) => [member, roundOff(parts, places)]));
  return new Map([...sales].flatMap(([key, { payday, taken }]) => (payday < 0 ? [] : [[key, round(taken)] as const])));
}

const isAlike = (one: Parts, other: Parts): boolean =>
  [...one.keys(), ...other.keys()].every((member) => isAboutEqual(one.get(member) ?? 0n, other.get(member) ?? 0n));

export function choosePartsOf({ line, taken }: Sale, first: FirstParts): Parts {
  const paid = first.get(line.key);
  return paid && isAlike(paid, taken) ? paid : taken;
}

/**
 * An opening payday says that its sales were paid in full, by no rule of ours. So a new rule finds nothing to correct in
 * them: they count as paid as it would have divided them. Run it with `runInSteps`.
 */
export function* keepOpeningPaid({ division, steps }: Replay, from: Standing, rules: Rules): Generator<void, void> {
  const isNewRule = rules.doRunsWait !== division.rules.doRunsWait && division.shortRuns.size > 0;
  if (!isNewRule || !division.paydays[0]?.paidUntil) return;
  const anew = new Division(rules, from, division.paydays);
  yield* anew.count(steps);
  for (const [key, sale] of (yield* anew.close()).sales) if (sale.payday === 0) division.sales.set(key, sale);
}
