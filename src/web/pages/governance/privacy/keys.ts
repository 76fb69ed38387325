// The keys that members have offered for a sealed vote.
import type { Visit } from '#web/visit.ts';
import { trusteesView } from '#governance/privacy/trustees.view.ts';
import { expectedPrivacyOf } from '#governance/proposal-state/privacy.ts';
import { currentVoteKey, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { SERVICE_TRUSTEE, type Trustee } from '#governance/voting/sealing.ts';

/** Whether the vote will be sealed, because the proposal asks for that or the charter requires it. */
export const willBeSealed = ({ community }: Visit, row: ProposalRow): boolean =>
  expectedPrivacyOf(row, community?.rules ?? {}) === 'sealed';

/**
 * The trustee keys that members have offered for the coming vote. Only each member's newest key counts, because a
 * member who loses a key makes another.
 */
export async function loadOfferedKeys(visit: Visit, row: ProposalRow): Promise<Trustee[]> {
  const { trusteeKey } = await visit.read(trusteesView);
  const newest = new Map([...trusteeKey.scan({ vote: currentVoteKey(row) })].map(({ trustee, key }) => [trustee, key]));
  return [...newest]
    .filter(([trustee]) => visit.people.member.get(trustee)?.status === 'member')
    .map(([trustee, key]) => ({ trustee, key }));
}

/** The trustees whose keys can open a sealed vote that has been called. Empty if the service opens it alone. */
export async function loadVoteTrustees(
  visit: Visit,
  row: ProposalRow,
): Promise<(Trustee & { readonly hasReleased: boolean })[]> {
  const { trusteeKey } = await visit.read(trusteesView);
  return (row.sealing?.trustees ?? [])
    .filter(({ trustee }) => trustee !== SERVICE_TRUSTEE)
    .map((one) => ({ ...one, hasReleased: Boolean(trusteeKey.get(one.key)?.releasedAt) }));
}

export const makeKeyPath = (proposal: string): string => `/proposals/${proposal}/trustee-keys`;
export const releaseKeyPath = (proposal: string): string => `${makeKeyPath(proposal)}/release`;
