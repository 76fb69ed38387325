// Keeps the queues as they stood on some days up to the last payday, so that only what has happened or changed since is
// read again. They are a cache in memory: with or without them, every figure is the same.
import { msOf, msOfDuration } from '#kernel';
import { runInSteps } from '#runtime';
import { findPaydayOfLoad } from './coverage.ts';
import { Division, START, type Standing } from './division.ts';
import { rulesOf } from './editions.ts';
import type { PaydayTerms } from './payday.events.ts';
import type { PaydayRow } from './paydays.view.ts';
import type { Step } from './step.ts';
import { readSteps, type StockTables } from './steps.ts';

interface Checkpoint {
  /** It has all steps before this time, which is a midnight in UTC. */
  readonly time: number;
  readonly standing: Standing;
  /** The payday whose books it is made from, and their log position. */
  readonly books: { readonly payday: string; readonly until: number };
  /** All later steps were written after this log position. */
  readonly laterAfter: number;
}

const BEGINNING: Checkpoint = { time: -Infinity, standing: START, books: { payday: '', until: 0 }, laterAfter: 0 };

const DAY = msOfDuration({ days: 1 });

/** Oldest first. */
let checkpoints: readonly Checkpoint[] = [];

/** A payday's id alone could come again after a restore. */
export const identifyPayday = ({ key, at, terms }: PaydayRow): string => `${key} ${at} ${terms.until}`;

function listCheckpoints(recorded: readonly PaydayRow[]): Checkpoint[] {
  const standing = new Set(recorded.map(identifyPayday));
  return checkpoints.filter(({ books }) => standing.has(books.payday));
}

export function forgetCheckpoints(): void {
  checkpoints = [];
}

export const hasCheckpoints = (recorded: readonly PaydayRow[]): boolean => listCheckpoints(recorded).length > 0;

/** The last two multiples of 1, 2, 4, … days. So the further back a change lies, the further apart they are. */
function listTimesToKeep(latest: number): number[] {
  const spans = Array.from({ length: 14 }, (_, n) => 2 ** n * DAY);
  const times = spans.flatMap((span) => [0, 1].map((back) => (Math.floor(latest / span) - back) * span));
  return [...new Set(times)].toSorted((a, b) => a - b);
}

const listLater = (steps: readonly Step[], time: number): Step[] => steps.filter((step) => step.time >= time);

/** An amount is divided again among all loads that shared it, so a change to any of them outdates the others too. */
function isOutdatedBy(step: Step, { time, books, standing }: Checkpoint, paydays: readonly PaydayTerms[]): boolean {
  if (step.written[1] <= books.until) return false;
  return step.time < time || (step.kind === 'load' && standing.sharedBy.has(findPaydayOfLoad(paydays, step)));
}

/** The latest checkpoint before which nothing has changed, and the steps that follow it in these books. */
export async function findCheckpoint(books: StockTables, recorded: readonly PaydayRow[]) {
  const paydays = recorded.map(({ terms }) => terms);
  let steps: Step[] = [];
  for (const from of listCheckpoints(recorded).toReversed()) {
    const isOutdated = () => steps.some((step) => isOutdatedBy(step, from, paydays));
    if (isOutdated()) continue;
    steps = await runInSteps(readSteps(books, from.laterAfter));
    if (!isOutdated()) return { from, steps: listLater(steps, from.time) };
  }
  return { from: BEGINNING, steps: await runInSteps(readSteps(books, 0)) };
}

/**
 * Divides the books of the last payday from a checkpoint on, under that payday's rules, and keeps new checkpoints.
 * @param recorded At least one.
 */
export async function divideAsPaid(books: StockTables, recorded: readonly PaydayRow[], from = BEGINNING) {
  const last = recorded.at(-1)!;
  const { until } = last.terms;
  const paydays = recorded.map(({ terms }) => terms);
  const division = new Division(rulesOf(last.terms), from.standing, paydays);
  const steps = listLater(await runInSteps(readSteps(books, from.laterAfter)), from.time);
  const uncoveredFrom = steps.find((step) => !division.covers(step))?.time ?? Infinity;
  const times = listTimesToKeep(Math.min(msOf(last.at), uncoveredFrom));
  const kept = listCheckpoints(recorded).filter(({ time }) => time <= from.time && times.includes(time));
  let rest = steps;
  for (const time of times.filter((one) => one > from.time)) {
    await runInSteps(division.count(rest.filter((step) => step.time < time)));
    rest = listLater(rest, time);
    // From its first short run on, the first edition's queues differ from today's.
    if (!division.rules.doRunsWait && division.shortRuns.size > 0) break;
    const laterAfter = rest.reduce((least, { written }) => Math.min(least, written[0] - 1), until);
    kept.push({ time, standing: division.save(), books: { payday: identifyPayday(last), until }, laterAfter });
  }
  checkpoints = kept;
  await runInSteps(division.count(rest));
  return { division: await runInSteps(division.close()), steps };
}
