// The large stores of the benchmarks. Filling one and building its views takes minutes, so `--keep` saves it for later runs.
import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { addDays, dayOf } from '#kernel';
import { type BenchOptions, sized } from './harness.ts';
import { TIME_ZONE } from './history.ts';
import { copyOf, filledStore, startProduct, Voters } from './product.ts';
import { refusals } from './refusals.ts';
import { DAYS, MEMBERS, yearOf } from './year.ts';

/** Has room for 120,000 votes. */
export const TOWN = { members: 2_000, open: 60 };
export const VILLAGE = { members: 100, open: 10, hasOutsider: true };
export const TODAY = dayOf(Date.now(), TIME_ZONE);

const HISTORIES = {
  town: (events: number) => filledStore({ ...TOWN, events }),
  village: (events: number) => filledStore({ ...VILLAGE, events }),
  refusals: (events: number) => filledStore({ members: 10, open: 0, events: 0 }, refusals(events)),
  year(events: number) {
    const foundedAt = Date.parse(`${addDays(TODAY, -DAYS)}T12:00:00Z`);
    const size = { members: MEMBERS, open: 0, events: 0, foundedAt };
    // A report has figures only if the charter publishes them.
    const rules = { publicity: { totals: true, outflows: true, names: false, pictures: false } };
    return filledStore({ ...size, rules }, (sealedText) => yearOf(events, foundedAt, sealedText));
  },
};

/** Leaves a store as a service that has run for a while does: with its views built, and its log hashed into the tree. */
export async function settle(data: string): Promise<string> {
  const headers = { authorization: `Bearer ${(await Voters.of(data, 1)).token(0)}` };
  const service = await startProduct(data);
  const response = await fetch(`http://127.0.0.1:${service.port}/record/checkpoint`, { headers });
  const answer = await response.text();
  await service.stop();
  if (!response.ok) throw new Error(`the log was not hashed: ${answer}`);
  return data;
}

/** A settled store that the caller may change. Without `keep`, it is made anew. */
export async function prepareStore(
  history: keyof typeof HISTORIES,
  asked: number,
  keep?: BenchOptions['keep'],
): Promise<string> {
  const events = sized(asked, history === 'town' ? 15_000 : 3_000);
  const make = async () => settle(await HISTORIES[history](events));
  // A year ends today, so yesterday's is of no use.
  return keepStore(history === 'year' ? `year-${events}-${TODAY}` : `${history}-${events}`, make, keep);
}

/** A copy of the store that is kept under this name. It is made first if there is none. */
export async function keepStore(
  name: string,
  make: () => Promise<string>,
  keep: BenchOptions['keep'],
): Promise<string> {
  if (keep === undefined) return make();
  const kept = join(keep, name);
  if (!existsSync(kept)) {
    const made = await make();
    rmSync(`${kept}.part`, { recursive: true, force: true });
    cpSync(made, `${kept}.part`, { recursive: true });
    renameSync(`${kept}.part`, kept);
    rmSync(made, { recursive: true });
  }
  return copyOf(kept);
}
