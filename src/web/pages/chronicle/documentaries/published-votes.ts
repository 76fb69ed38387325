// A report keeps the votes that were public when it was published, whatever the charter says later.
import { communityView, decisionsArePublic, SELF } from '#community';
import { findCopiedProposal, protocolStatusView, type ProposalRow } from '#governance';
import type { Visit } from '#web/visit.ts';

/** Whether a vote, certified at that log position, was public at the publication. */
export type WasPublic = (proposal: string, certifiedAt: number) => boolean;

/**
 * Undefined if decisions were private at the publication.
 * @param isBefore3 before version 3.0, decisions were public unless the charter said otherwise, also the earlier ones
 */
export async function loadPublishedVotes(visit: Visit, at: number, isBefore3: boolean): Promise<WasPublic | undefined> {
  const { community } = await visit.read(communityView);
  const { proposal: proposals } = await visit.read(protocolStatusView);
  let charter = community.getAt(SELF, at);
  if (!charter || (isBefore3 ? charter.rules.privateDecisions : !decisionsArePublic(charter.rules))) return undefined;
  if (isBefore3) return (_, certifiedAt) => certifiedAt <= at;
  let openedAt = 0;
  while (charter && decisionsArePublic(charter.rules)) {
    openedAt = charter.since;
    charter = community.getAt(SELF, openedAt - 1);
  }
  function wasBegunInPrivate(row: ProposalRow | undefined): boolean {
    if (!row) return false;
    return (
      Boolean(proposals.getAt(row.key, openedAt)) || wasBegunInPrivate(proposals.get(findCopiedProposal(row) ?? ''))
    );
  }
  return (proposal, certifiedAt) => certifiedAt <= at && !wasBegunInPrivate(proposals.get(proposal));
}
