// Says how a protocol stands. Used in the rule book and on the protocol's page.
import { isAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import type { ProtocolTextRow } from '#governance/deliberation/texts.queries.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';

export type ProtocolRow = NonNullable<ReturnType<GovernanceTables['protocol']['get']>>;

/** For example: `It ends on 1 May. One clause is suspended.` Empty if it simply applies. */
export function describeProtocolLimits({ words, say }: Visit, row: ProtocolRow): string {
  const { protocols } = words.decisions;
  return [
    row.until !== null && protocols.ends({ day: say.end.day(row.until) }),
    row.suspended.length > 0 && protocols.suspendedCount({ count: row.suspended.length }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** For example: `Repealed on 3 May`. */
export function describeProtocolEnd(visit: Visit, { ending, endedAt, proposal }: ProtocolTextRow): string {
  const how = ending === 'repealed' ? 'repealed' : isAnnulled(visit.governance, proposal) ? 'annulled' : 'ended';
  return endedAt === null ? '' : visit.words.decisions.protocols[how]({ day: visit.say.day(endedAt) });
}
