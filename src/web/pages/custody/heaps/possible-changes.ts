// Works out which changes to a lot the page offers to the reader. The commands make their own checks.
import { findTheftFromLot, heapsView, isEmptiedHeap, maySeePlace, type PlaceRow, type TheftRow } from '#custody/heaps';
import { loansView, viewerActsFor, type CustodyTables, type LotRow } from '#custody';
import { isPositive } from '#kernel';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { CHANGES, type ChangeForm } from './change.form.ts';

const isInternalParty = ({ people }: Visit, party: string): boolean =>
  (people.party.get(party)?.kind ?? 'facility') === 'facility';

function isUnlocked(visit: Visit, { transfer, container, mergedInto, inTrustFor }: LotRow): boolean {
  const isKept = inTrustFor !== null && visit.people.member.get(inTrustFor)?.status === 'suspended';
  return transfer === null && container === null && mergedInto === null && !isKept;
}

export interface LotSituation {
  readonly theft: TheftRow | undefined;
  readonly isOnLoan: boolean;
  /** An emptied heap can still be written off, for an earlier day. */
  readonly isEmptied: boolean;
}

export async function loadLotSituation(visit: Visit, lot: LotRow): Promise<LotSituation> {
  const heaps = await visit.read(heapsView);
  return {
    theft: findTheftFromLot(heaps, visit.viewer, lot),
    isOnLoan: (await visit.read(loansView)).loan.get(lot.key) !== undefined,
    isEmptied: isEmptiedHeap(heaps, lot),
  };
}

export function possibleChanges(
  visit: Visit,
  lot: LotRow,
  { theft, isOnLoan = false, isEmptied = false }: Partial<LotSituation> = {},
): readonly ChangeForm[] {
  if (visit.isPast || !isUnlocked(visit, lot)) return [];
  if (isOnLoan && viewerActsFor(visit, lot.owner, 'transfers')) return ['lost', 'taken'];
  if (!viewerActsFor(visit, lot.custodian, 'transfers')) return [];
  if (isOnLoan) return ['split', 'move'];
  const isFilled = lot.amount !== '0';
  const isMissing = theft !== undefined && isPositive(theft.missing);
  const isAtOurFacility =
    lot.owner === visit.community?.community && visit.people.party.get(lot.custodian)?.kind === 'facility';
  const mayWriteOff = isFilled || isEmptied;
  const mayConsume = mayWriteOff && (isAtOurFacility || viewerActsFor(visit, lot.owner, 'transfers'));
  const possible: Record<ChangeForm, boolean> = {
    split: isFilled,
    move: isFilled,
    lost: mayWriteOff,
    taken: mayWriteOff,
    used: mayConsume,
    disposed: mayConsume,
    merge: isFilled && lot.model !== 'identity-preserved',
    found: !isMissing && isInternalParty(visit, lot.custodian),
    recovered: isMissing,
  };
  return CHANGES.filter((change) => possible[change]);
}

/** The places that the reader may see, sorted by name. */
export const visiblePlaces = ({ viewer }: Visit, { place }: CustodyTables): readonly PlaceRow[] =>
  sortByName(place.scan()).filter((row) => maySeePlace(viewer, row));

export function possibleDestinations(
  visit: Visit,
  tables: CustodyTables,
  { place, custodian }: LotRow,
): readonly PlaceRow[] {
  const needsNoHandover = (party: string): boolean =>
    party === custodian || (isInternalParty(visit, party) && isInternalParty(visit, custodian));
  return visiblePlaces(visit, tables).filter(({ key, party }) => key !== place && needsNoHandover(party));
}
