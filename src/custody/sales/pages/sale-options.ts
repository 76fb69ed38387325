// Decides who a lot can be sold to, and whether it can be returned. The commands still check for themselves.
import { viewerActsFor, hasNoAccount, type LotRow } from '#custody';
import { derivedId } from '#kernel';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { listActiveParties, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';

/**
 * The id of the command that registers the "private buyers" party. All private buyers use that one party, because party
 * names are public. The id is fixed, so the party is registered only once.
 */
export const privateBuyersCommandId = ({ community }: Visit): string =>
  derivedId(community?.community ?? '', 'private buyers');

export const privateBuyersPartyId = (visit: Visit): string => derivedId(privateBuyersCommandId(visit));

export const isKeeper = ({ viewer }: Visit): boolean => viewer.roles.includes('keeper');

export const isCommunityOrFacility = ({ community, people }: Visit, party: string): boolean =>
  party === community?.community || people.party.get(party)?.kind === 'facility';

export const isLotAvailable = ({ isPast }: Visit, { amount, transfer, container, inTrustFor }: LotRow): boolean =>
  !isPast && amount !== '0' && transfer === null && container === null && inTrustFor === null;

export interface Buyers {
  readonly listed: readonly Named[];
  /** If false, only the lot's current custodian can buy it. */
  readonly isOpenToAll: boolean;
}

/** Returns undefined if the reader cannot sell the lot to anybody. */
export function listBuyers(visit: Visit, lot: LotRow, isLeftOut?: (party: string) => boolean): Buyers | undefined {
  const { owner, custodian } = lot;
  if (!isLotAvailable(visit, lot) || !viewerActsFor(visit, owner, 'transfers')) return undefined;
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

export const mayRecordReturn = (visit: Visit, lot: LotRow): boolean =>
  isLotAvailable(visit, lot) && isKeeper(visit) && hasNoAccount(visit, lot.custodian);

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
