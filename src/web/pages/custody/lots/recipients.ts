// Lists who a lot can be offered to: the community's facilities first, then carriers, outside parties and members.
import { PARTY_KINDS } from '#community';
import type { LotRow } from '#custody';
import { listExpelledParties } from '#web/kit/expelled.tsx';
import { areManyMembers, listActiveParties, searchMembersWithSignIn } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { withRationsLeft } from '../limits/rations.ts';
import { loadRefusedBuyerTest } from './refused-buyers.ts';

interface Recipient {
  readonly id: string;
  readonly name: string;
}

export interface Recipients {
  readonly groups: readonly {
    readonly label: string;
    readonly isMembers?: true;
    readonly recipients: readonly Recipient[];
  }[];
  /** True if there are too many members to list, so the user must search by name. */
  readonly areMany: boolean;
}

/**
 * @param closed parties that a rule bars from receiving the material, each with the rule's title
 * @param lot if given, members are listed with what their rations let them take of it
 */
export async function listRecipients(
  visit: Visit,
  custodian: string,
  closed: ReadonlyMap<string, string>,
  search: string | undefined,
  lot?: LotRow,
): Promise<Recipients> {
  const { community, viewer } = visit;
  const { offer, refused } = visit.words.materials;
  const sortedWithoutCustodian = (some: readonly Recipient[]): Recipient[] =>
    sortByName(some.filter(({ id }) => id !== custodian));
  const isRefusedBuyer = await loadRefusedBuyerTest(visit);
  const parties = PARTY_KINDS.flatMap((kind) =>
    listActiveParties(visit, kind).map((party) => ({ ...party, kind })),
  ).filter(({ id }) => !isRefusedBuyer(id));
  const allowedPartiesOfKind = (kind: string): Recipient[] =>
    sortedWithoutCustodian(parties.filter((one) => one.kind === kind && !closed.has(one.id)));
  const areMany = viewer.member && areManyMembers(visit);
  const found = viewer.member && (!areMany || search !== undefined) ? await searchMembersWithSignIn(visit, search) : [];
  const members = lot ? await withRationsLeft(visit, lot, found) : found;
  const store = community ? [{ id: community.community, name: viewer.member ? offer.store : community.name }] : [];
  const groups = [
    {
      label: offer.ours,
      recipients: [...store.filter(({ id }) => id !== custodian), ...allowedPartiesOfKind('facility')],
    },
    { label: offer.carriers, recipients: allowedPartiesOfKind('carrier') },
    { label: offer.outside, recipients: allowedPartiesOfKind('external') },
    { label: offer.members, isMembers: true as const, recipients: sortedWithoutCustodian(members) },
    ...[...new Set(closed.values())].map((title) => ({
      label: offer.closed({ title }),
      recipients: sortedWithoutCustodian(parties.filter(({ id }) => closed.get(id) === title)),
    })),
    { label: refused.expelled.group, recipients: sortedWithoutCustodian(listExpelledParties(visit)) },
  ];
  return { groups: groups.filter(({ recipients }) => recipients.length > 0), areMany };
}
