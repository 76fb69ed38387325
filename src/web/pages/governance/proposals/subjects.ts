// Loads the proposal or protocol that a form is about.
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';

/**
 * Loads the proposal named in the URL.
 * @throws Rejection if the reader may not see it
 */
export async function loadProposalSubject(visit: Visit) {
  const id = visit.params['proposal'] ?? '';
  const row = findVisibleProposal(await visit.read(protocolStatusView), visit.viewer, id) ?? notFound('proposal', id);
  return { title: row.title, href: `/proposals/${id}`, row };
}

/**
 * Loads the protocol named in the URL.
 * @throws Rejection if it is not in force
 */
export async function loadProtocolSubject(visit: Visit) {
  const code = visit.params['protocol'] ?? '';
  const row = (await visit.read(protocolStatusView)).protocol.get(code) ?? notFound('protocol', code);
  return { title: row.title, href: `/protocols/${code}`, row };
}
