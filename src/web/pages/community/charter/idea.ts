// The proposal that a change of the charter starts from: an idea of its author's, or an earlier change that failed.
import { findVisibleProposal, proposalRejections, protocolStatusView, type ProposalRow } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';

/** Its id travels from page to page as `idea`. @throws Rejection if that proposal is not the reader's own */
export async function loadIdea(visit: Visit): Promise<ProposalRow | undefined> {
  const id = visit.submittedField('idea') ?? visit.query['idea'];
  if (id === undefined) return undefined;
  const row = findVisibleProposal(await visit.read(protocolStatusView), visit.viewer, id) ?? notFound('proposal', id);
  if (row.proposer !== visit.viewer.person) throw proposalRejections.NotTheProposer();
  return row;
}

/** The change that the address names with `again`. */
export async function loadChangeToRepeat(visit: Visit) {
  const row = findVisibleProposal(await visit.read(protocolStatusView), visit.viewer, visit.query['again'] ?? '');
  return row?.measure.kind === 'change-rules' ? { ...row, rules: row.measure.rules } : undefined;
}

/** What a revision must repeat, so that the idea keeps how it is to be voted on. */
export const votingSettingsOf = ({ topic, privacy, requires }: ProposalRow) => ({
  ...(topic !== null && { topic }),
  ...(privacy !== null && { privacy }),
  ...(Array.isArray(requires) && requires.length > 0 && { requires }),
});
