// The idea that its author is making into a change of the charter. Its id travels from page to page as `idea`.
import { findVisibleProposal, proposalRejections, protocolStatusView, type ProposalRow } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';

/** @throws Rejection if the request names a proposal that is not the reader's own */
export async function loadIdea(visit: Visit): Promise<ProposalRow | undefined> {
  const id = visit.submittedField('idea') ?? visit.query['idea'];
  if (id === undefined) return undefined;
  const row = findVisibleProposal(await visit.read(protocolStatusView), visit.viewer, id) ?? notFound('proposal', id);
  if (row.proposer !== visit.viewer.person) throw proposalRejections.NotTheProposer();
  return row;
}

/** What a revision must repeat, so that the idea keeps how it is to be voted on. */
export const votingSettingsOf = ({ topic, privacy, requires }: ProposalRow) => ({
  ...(topic !== null && { topic }),
  ...(privacy !== null && { privacy }),
  ...(Array.isArray(requires) && requires.length > 0 && { requires }),
});
