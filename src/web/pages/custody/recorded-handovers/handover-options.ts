// Decides who a lot can be sold to, and whether it can be returned. The commands still check for themselves.
import {
  chainOfCustody,
  viewerActsFor,
  hasNoAccount,
  type CustodyTables,
  type LotRow,
  type TransferRow,
} from '#custody';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { listActiveParties, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { privateBuyersOf } from '#community';

export const privateBuyersPartyId = ({ community }: Visit): string => privateBuyersOf(community?.community);

export const isKeeper = ({ viewer }: Visit): boolean => viewer.roles.includes('keeper');

export const isCommunityOrFacility = ({ community, people }: Visit, party: string): boolean =>
  party === community?.community || people.party.get(party)?.kind === 'facility';

/** Whether the community or a facility parts with what it owns. Without a price, a gift looks the same. */
export const isSale = (visit: Visit, ends: Pick<TransferRow, 'owner' | 'to' | 'passes'> | undefined): boolean =>
  ends?.passes === 'ownership-and-custody' &&
  isCommunityOrFacility(visit, ends.owner) &&
  !isCommunityOrFacility(visit, ends.to);

/** @param position The log position at which a lot was accepted, or weighed just before that. */
export function isWeightOfSale(visit: Visit, custody: CustodyTables, lot: string, position: number): boolean {
  const link = chainOfCustody(custody, visit.viewer, lot).find(({ since }) => since >= position);
  return isSale(visit, custody.transfer.get(link?.transfer ?? ''));
}

/** Names a weight that a keeper entered after a sale, if it is the buyer's. Otherwise it only corrects her word. */
export const describeLaterWeight = (visit: Visit, transfer: TransferRow | undefined): string | undefined =>
  transfer && isSale(visit, transfer) && transfer.enteredFor?.includes(transfer.to)
    ? visit.words.custody.trade.difference
    : undefined;

/** An empty lot can be free too: it can still be sold for an earlier day. */
const isLotFree = ({ isPast }: Visit, { transfer, container, inTrustFor, mergedInto }: LotRow): boolean =>
  !isPast && [transfer, container, inTrustFor, mergedInto].every((tie) => tie === null);

export const isLotAvailable = (visit: Visit, lot: LotRow): boolean => lot.amount !== '0' && isLotFree(visit, lot);

export interface Buyers {
  readonly listed: readonly Named[];
  /** If false, only the lot's current custodian can buy it. */
  readonly isOpenToAll: boolean;
}

/** Returns undefined if the reader cannot sell the lot to anybody. Without a lot, it is for any that we own and hold. */
export function listBuyers(visit: Visit, lot?: LotRow, isLeftOut?: (party: string) => boolean): Buyers | undefined {
  const { owner = visit.community?.community ?? '', custodian = owner } = lot ?? {};
  if (visit.isPast || (lot && !isLotFree(visit, lot)) || !viewerActsFor(visit, owner, 'transfers')) return undefined;
  const holds = viewerActsFor(visit, custodian, 'transfers');
  const holder =
    custodian === owner || isCommunityOrFacility(visit, custodian)
      ? []
      : [{ id: custodian, name: visit.name(custodian) }];
  if (!isKeeper(visit) || !(holds || hasNoAccount(visit, custodian)))
    return holder.length > 0 ? { listed: holder, isOpenToAll: false } : undefined;
  const shared = privateBuyersPartyId(visit);
  const outside = [...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')].filter(
    ({ id }) => id !== custodian && !isLeftOut?.(id) && (holds || hasNoAccount(visit, id)),
  );
  const first = visit.people.party.get(shared)
    ? outside.filter(({ id }) => id === shared)
    : [{ id: shared, name: visit.words.custody.sales.privateBuyers }];
  return { listed: [...holder, ...first, ...outside.filter(({ id }) => id !== shared)], isOpenToAll: true };
}

export const mayRecordReturn = (visit: Visit, lot: LotRow, mayRecord = isKeeper(visit)): boolean =>
  isLotAvailable(visit, lot) && mayRecord && hasNoAccount(visit, lot.custodian);

/**
 * Whether the reader records the handover as complete, rather than making an offer.
 * @param party The party id that the form's choice (`chosen`) resolved to. A party that was just registered may not be
 * in the views yet.
 */
export const isRecordedOnBehalf = (visit: Visit, chosen: string, party = chosen): boolean =>
  isKeeper(visit) &&
  (visit.people.party.get(party)
    ? hasNoAccount(visit, party)
    : chosen === NEW_OPTION || chosen === privateBuyersPartyId(visit));
