// What forms about decisions refer to.
import { proposalFor, protocolStatus } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';

/** The proposal in the path. @throws Rejection if the reader may not see it */
export async function theProposal(visit: Visit) {
  const id = visit.params['proposal'] ?? '';
  const row = proposalFor(await visit.read(protocolStatus), visit.viewer, id) ?? notFound('proposal', id);
  return { title: row.title, href: `/proposals/${id}`, row };
}

/** The protocol in the path. @throws Rejection if it is not in force */
export async function theProtocol(visit: Visit) {
  const code = visit.params['protocol'] ?? '';
  const row = (await visit.read(protocolStatus)).protocol.get(code) ?? notFound('protocol', code);
  return { title: row.title, href: `/protocols/${code}`, row };
}
