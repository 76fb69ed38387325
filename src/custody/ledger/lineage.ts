// Tracks a lot's former owners and the heap it was merged into. A correction must adjust the account of every owner who
// passed on the wrong amount.
import type { Entry, LedgerEvent } from './entries.ts';

export interface FormerOwner {
  readonly owner: string;
  /** The log position at which the owner gave up the lot. */
  readonly until: number;
}

export interface Lineage {
  readonly mergedInto: string | null;
  readonly mergedAt: number | null;
  /** Oldest first. */
  readonly formerOwners: readonly FormerOwner[];
}

const NEW_LOT: Lineage = { mergedInto: null, mergedAt: null, formerOwners: [] };

export function lineageAfter(
  { type, data }: LedgerEvent,
  position: number,
  { lot, formerOwner, cancels }: Entry,
  before = NEW_LOT,
): Lineage {
  if (type === 'LotMerged' && data.lot === lot) return { ...before, mergedInto: data.into, mergedAt: position };
  if (cancels !== undefined)
    return { ...before, formerOwners: before.formerOwners.filter(({ until }) => until !== cancels) };
  return formerOwner === undefined
    ? before
    : { ...before, formerOwners: [...before.formerOwners, { owner: formerOwner, until: position }] };
}

/** For a correction, the owners who have passed the material on since the corrected entry, oldest first. */
export function ownersSinceCorrectedEntry(
  { type, data }: LedgerEvent,
  lineageOf: (lot: string) => Lineage | undefined,
): FormerOwner[] {
  if (type !== 'QuantityBooked') return [];
  const givers: FormerOwner[] = [];
  let since = data.settles?.position ?? data.corrects;
  if (since === undefined) return [];
  // A count may have been typed after the lot had left its owner.
  const { owner } = data.settles ?? data;
  const left = lineageOf(data.load ?? data.lot)?.formerOwners.findLast((one) => one.owner === owner)?.until;
  if (owner !== data.owner && left !== undefined) since = Math.min(since, left);
  for (let lot: string | null = data.load ?? data.lot; lot !== null;) {
    const { formerOwners, mergedInto, mergedAt }: Lineage = lineageOf(lot) ?? NEW_LOT;
    for (const giver of formerOwners) if (giver.until >= since) givers.push(giver);
    [lot, since] = [lot === data.lot ? null : mergedInto, mergedAt ?? since];
  }
  return givers;
}
