// Lists the entries since the last payday that changed a material's past, by comparing the steps of then and now.
import { isDeepStrictEqual } from 'node:util';
import { inBaseUnit, type Day } from '#kernel';
import { materialKey } from '../ledger/figures.ts';
import { withoutRejects } from '../runs/recording/run.ts';
import type { Division } from './division.ts';
import { PAST_CHANGE_KINDS, type PastChange, type PastChangeKind } from './payday.events.ts';
import type { Change, Goods, Run, SoldLine, Step } from './step.ts';

/** One side of the comparison. Both begin at the same checkpoint, and a step that stops counting stays as void or 0. */
export interface Replay {
  readonly division: Division;
  readonly steps: readonly Step[];
}

type Counted = Change | SoldLine | Run;

/** So that a notebook of years still fits into a payday's append. */
const MOST_DAYS = 60;

const LATE = { load: 'late-load', sale: 'late-sale', loss: 'late-loss', find: 'late-find', run: 'late-run' } as const;

const toGoods = ({ material, quantity }: Run['figures']['inputs'][number]): Goods => ({
  material,
  unit: inBaseUnit(quantity).unit,
});

/** A return changes a sale's amounts too, and a new amount its value. Only the first cause is named. */
function compareSales(was: SoldLine, is: SoldLine): PastChangeKind[] {
  if (was.returned !== is.returned) return ['return'];
  if (was.gone !== is.gone || (was.sold !== is.sold && was.sold !== '0' && is.sold !== '0')) return ['sale-corrected'];
  return was.sold === is.sold && isDeepStrictEqual(was.value, is.value) ? [] : ['new-price'];
}

function compare(was: Counted, is: Step): PastChangeKind[] {
  if (was.kind === 'sale') return is.kind === 'sale' ? compareSales(was, is) : ['sale-cancelled'];
  if (was.kind === 'run') {
    const linesOf = (step: Step) => step.kind === 'run' && [step.figures.inputs, step.figures.outputs];
    return isDeepStrictEqual(linesOf(was), linesOf(is)) ? [] : ['run-corrected'];
  }
  const { amount, member, isBought } = 'member' in is ? is : { ...was, amount: '0' };
  if (was.kind !== 'load') return amount === was.amount ? [] : ['stock-corrected'];
  const kinds: PastChangeKind[] = amount === was.amount ? [] : ['load-corrected'];
  if (member !== was.member) kinds.push(isBought === was.isBought ? 'load-moved' : 'load-priced');
  return kinds;
}

function* listChangedSteps(before: Replay, now: Replay): Generator<void, { step: Counted; kind: PastChangeKind }[]> {
  const isCounted = (step: Step): step is Counted => step.kind !== 'void' && before.division.covers(step);
  const lastDay = before.division.paydays.at(-1)?.day ?? '';
  const lastOutflow = before.steps.findLast((step) => isCounted(step) && step.kind !== 'load')?.time ?? -Infinity;
  const hasNewRule = now.division.rules.doRunsWait && !before.division.rules.doRunsWait;

  function listKinds(was: Step | undefined, is: Step): PastChangeKind[] {
    if (was && isCounted(was)) {
      const waitsNow = hasNewRule && before.division.shortRuns.has(was.key);
      return waitsNow ? [...compare(was, is), 'run-takes-later-loads'] : compare(was, is);
    }
    if (!isCounted(is) || ('amount' in is && is.amount === '0')) return [];
    if (is.day >= lastDay && is.time >= lastOutflow) return [];
    return [is.kind === 'sale' && was ? 'sale-accepted' : LATE[is.kind]];
  }

  const old = new Map<string, Step>();
  for (const step of before.steps) yield void old.set(step.key, step);
  const changed = [];
  for (const is of now.steps) {
    yield;
    const was = old.get(is.key);
    const step = was && isCounted(was) ? was : is;
    if (isCounted(step)) changed.push(...listKinds(was, is).map((kind) => ({ step, kind })));
  }
  return changed;
}

/** What was made of a material from a day on, and of that in turn. */
function listProducts(runs: readonly Run[], material: string, from: Day): string[] {
  const reached = new Set([material]);
  for (const { day, figures } of runs)
    if (day >= from && figures.inputs.some((input) => reached.has(input.material)))
      for (const output of withoutRejects(figures.outputs)) reached.add(output.material);
  return [...reached].slice(1).toSorted();
}

/** Run it with `runInSteps`. */
export function* listPastChanges(before: Replay, now: Replay): Generator<void, PastChange[]> {
  const entries = (yield* listChangedSteps(before, now)).flatMap(({ step, kind }) =>
    (step.kind === 'run' ? step.figures.inputs.map(toGoods) : [step]).map(({ material, unit }) => ({
      goods: { material, unit },
      kind,
      day: step.day,
    })),
  );
  const runs = [...before.steps, ...now.steps].filter((step) => step.kind === 'run').sort((a, b) => a.time - b.time);
  const orderOf = ({ goods, kind }: (typeof entries)[number]) =>
    `${materialKey(goods)} ${String(PAST_CHANGE_KINDS.indexOf(kind)).padStart(2, '0')}`;
  const groups = [...Map.groupBy(entries, orderOf)].toSorted(([a], [b]) => (a < b ? -1 : 1));
  return groups.map(([, group]) => {
    const { goods, kind } = group[0]!;
    const days = [...new Set(group.map(({ day }) => day))].toSorted();
    const products = listProducts(runs, goods.material, days[0]!);
    return {
      ...goods,
      kind,
      days: days.slice(0, MOST_DAYS),
      ...(days.length > MOST_DAYS && { moreDays: days.length - MOST_DAYS }),
      ...(products.length > 0 && { products }),
    };
  });
}
