// Keeps the queues as they stood on some days up to the last payday, so that only what has happened or changed since is
// read again. They are a cache: with or without them, every figure is the same.
import { msOf, msOfDuration } from '#kernel';
import { nextStep, runInSteps } from '#runtime';
import { findPaydayOfLoad } from './coverage.ts';
import { Division, START, type Standing } from './division.ts';
import { rulesOf } from './editions.ts';
import type { PaydayTerms } from './payday.events.ts';
import type { PaydayRow } from './paydays.view.ts';
import type { Step } from './step.ts';
import { readSteps, type StockTables } from './steps.ts';

export interface Checkpoint {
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

export class Checkpoints {
  /** Oldest first. */
  all: readonly Checkpoint[];
  private readonly recorded: readonly PaydayRow[];
  private readonly paydays: readonly PaydayTerms[];

  /** Drops those of paydays that do not stand. */
  constructor(kept: readonly Checkpoint[], recorded: readonly PaydayRow[]) {
    const standing = new Set(recorded.map(({ key }) => key));
    this.all = kept.filter(({ books }) => standing.has(books.payday));
    this.recorded = recorded;
    this.paydays = recorded.map(({ terms }) => terms);
  }

  /** The latest checkpoint before which nothing has changed, and the steps that follow it in these books. */
  async findLatest(books: StockTables): Promise<{ from: Checkpoint; steps: Step[] }> {
    let steps: Step[] = [];
    for (const from of this.all.toReversed()) {
      const isOutdated = () => steps.some((step) => isOutdatedBy(step, from, this.paydays));
      if (isOutdated()) continue;
      steps = await runInSteps(readSteps(books, from.laterAfter));
      if (!isOutdated()) return { from, steps: listLater(steps, from.time) };
    }
    return { from: BEGINNING, steps: await runInSteps(readSteps(books, 0)) };
  }

  /** Divides the last payday's books from a checkpoint on, under that payday's rules, and makes the later ones anew. */
  async divideAsPaid(books: StockTables, from = BEGINNING) {
    const { key: payday, at, terms } = this.recorded.at(-1)!;
    const { until } = terms;
    const division = new Division(rulesOf(terms), from.standing, this.paydays);
    const steps = listLater(await runInSteps(readSteps(books, from.laterAfter)), from.time);
    const uncoveredFrom = steps.find((step) => !division.covers(step))?.time ?? Infinity;
    const times = listTimesToKeep(Math.min(msOf(at), uncoveredFrom));
    const kept = this.all.filter(({ time }) => time <= from.time && times.includes(time));
    let rest = steps;
    for (const time of times.filter((one) => one > from.time)) {
      await runInSteps(division.count(rest.filter((step) => step.time < time)));
      await nextStep();
      rest = listLater(rest, time);
      // From its first short run on, the first edition's queues differ from today's.
      if (!division.rules.doRunsWait && division.shortRuns.size > 0) break;
      const laterAfter = rest.reduce((least, { written }) => Math.min(least, written[0] - 1), until);
      kept.push({ time, standing: division.save(), books: { payday, until }, laterAfter });
    }
    this.all = kept;
    await runInSteps(division.count(rest));
    return { division: await runInSteps(division.close()), steps };
  }
}
