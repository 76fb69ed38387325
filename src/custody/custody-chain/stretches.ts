// The times during which something was in a lot. A lot can be emptied, and then be recovered or filled again.
import { addAmounts, type Instant } from '#kernel';
import type { LedgerEntryRow } from '../ledger/ledger.view.ts';
import { isDecrease, type AmountChange, type Amounts } from './amounts.ts';

export const FILLINGS = ['taken-in', 'found', 'made', 'refilled', 'recovered'] as const;
export type Filling = (typeof FILLINGS)[number];

export const EMPTYINGS = ['used', 'disposed', 'lost', 'taken', 'counted', 'merged', 'split'] as const;

/** How the last of a lot went. */
export interface Emptying {
  readonly how: (typeof EMPTYINGS)[number];
  /** The lot that it went into, if it was merged or split. */
  readonly into: string | null;
}

export interface Stretch {
  readonly how: Filling;
  /** The entry that began it. */
  readonly entry: LedgerEntryRow;
  readonly from: Instant;
  /** Null while it lasts. */
  readonly to: Instant | null;
  readonly emptied: Emptying | null;
}

function toFilling({ kind }: LedgerEntryRow, isFirst: boolean): Filling {
  if (kind === 'intake') return 'taken-in';
  if (kind === 'merged') return isFirst ? 'taken-in' : 'refilled';
  if (kind === 'taken') return 'recovered';
  return kind === 'made' ? kind : 'found';
}

function toEmptying({ kind, count, otherLot }: LedgerEntryRow): Emptying {
  const how = count === null ? EMPTYINGS.find((one) => one === kind) : 'counted';
  return { how: how ?? 'counted', into: otherLot };
}

/** Within one instant increases come first, so that the order of entering does not matter. */
function compareChanges(a: AmountChange, b: AmountChange): number {
  if (a.at !== b.at) return a.at < b.at ? -1 : 1;
  return Number(isDecrease(a)) - Number(isDecrease(b));
}

/**
 * Oldest first, and empty if all that came in was struck out. Times of day are often guessed, so the amount can fall
 * below zero for some hours. That is no gap.
 */
export function listStretches({ opening, changes }: Amounts): Stretch[] {
  const stretches: Stretch[] = [];
  let open: Pick<Stretch, 'how' | 'entry' | 'from'> | undefined;
  let emptied: Emptying | null = null;
  let balance = '0';
  for (const change of [opening ?? [], changes].flat().toSorted(compareChanges)) {
    const { entry, at, amount } = change;
    balance = addAmounts(balance, amount);
    if (isDecrease(change)) emptied = toEmptying(entry);
    else open ??= { how: toFilling(entry, stretches.length === 0), entry, from: at };
    if (!open || balance !== '0') continue;
    stretches.push({ ...open, to: at, emptied });
    open = undefined;
  }
  return open ? [...stretches, { ...open, to: null, emptied: null }] : stretches;
}

/** What a part inherits: its heap's time since that was last empty. What was recovered is still the same material. */
export function listStretchesBehind(heap: readonly Stretch[], splitAt: Instant): Stretch[] {
  const index = heap.findIndex(({ to }) => to === null || to >= splitAt);
  const untilSplit = index === -1 ? heap : heap.slice(0, index + 1);
  const filled = untilSplit.findLastIndex(({ how }) => how !== 'recovered');
  return untilSplit.slice(Math.max(filled, 0));
}

/** A part's first stretch continues the last one that it inherits. */
export function joinStretches(inherited: readonly Stretch[], own: readonly Stretch[]): Stretch[] {
  const last = inherited.at(-1);
  const [first, ...later] = own;
  if (!last || !first) return [...own];
  const to = first.to !== null && first.to < last.from ? last.from : first.to;
  return [...inherited.slice(0, -1), { ...last, to, emptied: first.emptied }, ...later];
}
