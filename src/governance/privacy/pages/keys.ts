// The keys that members have offered for a sealed vote.
import {
  presentVote,
  privacyOf,
  type Measure,
  SERVICE,
  trusteesView,
  type ProposalRow,
  type Sealing,
  type Trustee,
} from '#governance';
import type { Visit } from '#web/visit.ts';

/** Whether a proposal asks for a sealed vote, or gets one by the charter. */
export const willBeSealed = ({ community }: Visit, { privacy, title, prose, measure }: ProposalRow): boolean =>
  (privacy ?? privacyOf({ title, prose, measure: measure as Measure }, community?.rules ?? {})) === 'sealed';

/** What a freeze can name: each member's newest key, since somebody who lost theirs makes another. */
export async function keysOffered(visit: Visit, row: ProposalRow): Promise<Trustee[]> {
  const { trusteeKey } = await visit.read(trusteesView);
  const newest = new Map([...trusteeKey.scan({ vote: presentVote(row) })].map(({ trustee, key }) => [trustee, key]));
  return [...newest]
    .filter(([trustee]) => visit.people.member.get(trustee)?.status === 'member')
    .map(([trustee, key]) => ({ trustee, key }));
}

/** The people whose keys a frozen vote is sealed for. None if the service opens it alone. */
export async function trusteesIn(
  visit: Visit,
  row: ProposalRow,
): Promise<(Trustee & { readonly hasReleased: boolean })[]> {
  const { trusteeKey } = await visit.read(trusteesView);
  return ((row.sealing as Sealing | null)?.trustees ?? [])
    .filter(({ trustee }) => trustee !== SERVICE)
    .map((one) => ({ ...one, hasReleased: Boolean(trusteeKey.get(one.key)?.releasedAt) }));
}

export const makeKeyPath = (proposal: string): string => `/proposals/${proposal}/trustee-keys`;
export const releaseKeyPath = (proposal: string): string => `${makeKeyPath(proposal)}/release`;
