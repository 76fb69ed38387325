// Loads the proposal or protocol that a form is about.
import { proposalFor, protocolStatus } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';

/**
 * Loads the proposal named in the URL.
 * @throws Rejection if the reader may not see it
 */
export async function theProposal(visit: Visit) {
  const id = visit.params['proposal'] ?? '';
  const row = proposalFor(await visit.read(protocolStatus), visit.viewer, id) ?? notFound('proposal', id);
  return { title: row.title, href: `/proposals/${id}`, row };
}

/**
 * Loads the protocol named in the URL.
 * @throws Rejection if it is not in force
 */
export async function theProtocol(visit: Visit) {
  const code = visit.params['protocol'] ?? '';
  const row = (await visit.read(protocolStatus)).protocol.get(code) ?? notFound('protocol', code);
  return { title: row.title, href: `/protocols/${code}`, row };
}
