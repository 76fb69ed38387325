// Where members go to keep a protocol that is about to end.
import type { Visit } from '#web/visit.ts';
import { listCoursesUnderWay, listProposedProtocols } from '#governance/protocol-status/courses.queries.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';

export interface Renewal {
  readonly href: string;
  readonly action: string;
}

/** Leads to an admitted proposal that would make it last longer, if there is one, so that nobody starts a second. */
export function findRenewal({ words }: Visit, tables: GovernanceTables, code: string): Renewal {
  const end = tables.protocol.get(code)?.until ?? '';
  const proposed = [...listCoursesUnderWay(tables)].find(({ proposal }) =>
    listProposedProtocols(tables.proposal.require(proposal)).some(
      ({ protocol, until }) => protocol === code && (until === undefined || until > end),
    ),
  );
  return proposed
    ? { href: `/proposals/${proposed.proposal}`, action: words.decisions.amending.seeRenewal }
    : { href: `/protocols/${code}/renewal`, action: words.decisions.forms.renew.title };
}
