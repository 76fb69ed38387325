// The parts by which the first edition divided each sale's money. Whole millionths can give an odd cent to another
// member, so a sale that it paid is divided by these for as long as it takes the same loads.
import { runInSteps } from '#runtime';
import { isAboutEqual, roundOff } from './apportion.ts';
import { Division, START, type Sale } from './division.ts';
import { MILLIONTHS, UNROUNDED_FIRST_EDITION } from './editions.ts';
import type { PaydayTerms } from './payday.events.ts';
import { readSteps, type StockTables } from './steps.ts';

type Parts = ReadonlyMap<string, bigint>;

/** In millionths, by sold line and then by member. */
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
