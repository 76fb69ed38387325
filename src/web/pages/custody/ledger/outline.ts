// Reduces a trace of any size to a readable outline: the largest parts individually, and the rest as totals.
import type { TraceEnd, TraceStep } from '#custody/ledger/trace.ts';
import { add, type Quantity } from '#kernel';

export type Direction = 'up' | 'down';

export interface Part {
  readonly material: string;
  readonly share: Quantity;
}

/** A node in the outline: a lot or a production run, with the steps that continue from it. */
export interface Fork {
  readonly branches: { readonly step: TraceStep; readonly fork: Fork }[];
  /** The steps that did not fit into the outline. */
  rest: readonly TraceStep[];
}

const MAX_BRANCHES = 5;
const MAX_LEVELS = 6;
const MAX_STEPS = 30;

export const farEndOfStep = ({ from, to }: TraceStep, direction: Direction): string => (direction === 'up' ? from : to);
export const nearEndOfStep = ({ from, to }: TraceStep, direction: Direction): string =>
  direction === 'up' ? to : from;

export const sortLargestFirst = <P extends Part>(parts: readonly P[]): P[] =>
  parts.toSorted((a, b) => Number(b.share.amount) - Number(a.share.amount));

/** Adds up parts of the same material, unit and key. */
export function sumParts<P extends Part>(parts: readonly P[], keyOf: (part: P) => string = () => ''): P[] {
  const groups = Map.groupBy(parts, (part) => `${part.material} ${part.share.unit} ${keyOf(part)}`);
  return sortLargestFirst(
    [...groups.values()].map((group) => group.reduce((sum, { share }) => ({ ...sum, share: add(sum.share, share) }))),
  );
}

export const sumTraceEnds = (ends: readonly TraceEnd[]): TraceEnd[] =>
  sumParts(ends, ({ kind, provenance, party }) => `${kind} ${provenance ?? party}`);

/**
 * Builds the outline breadth first, so the nearest steps get priority. A lot that is reached twice is expanded only
 * once.
 */
export function buildOutline(lot: string, steps: readonly TraceStep[], direction: Direction): Fork {
  const onward = Map.groupBy(sortLargestFirst(steps), (step) => nearEndOfStep(step, direction));
  const root: Fork = { branches: [], rest: [] };
  const queue = [{ id: lot, fork: root, level: 0 }];
  for (const { id, fork, level } of queue) {
    const own = onward.get(id) ?? [];
    onward.delete(id);
    const room = level < MAX_LEVELS && queue.length <= MAX_STEPS ? MAX_BRANCHES : 0;
    fork.rest = own.slice(room);
    for (const step of own.slice(0, room)) {
      const next: Fork = { branches: [], rest: [] };
      fork.branches.push({ step, fork: next });
      queue.push({ id: farEndOfStep(step, direction), fork: next, level: level + 1 });
    }
  }
  return root;
}
