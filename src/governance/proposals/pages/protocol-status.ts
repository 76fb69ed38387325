// Says how a protocol stands. Used in the rule book and on the protocol's page.
import { isAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import type { ProtocolTextRow } from '../../deliberation/texts.queries.ts';
import type { GovernanceTables } from '../../protocol-status/protocol-status.queries.ts';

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
export function describeProtocolEnd(
  { words, say, governance }: Visit,
  { ending, endedAt, proposal }: ProtocolTextRow,
): string {
  if (endedAt === null) return '';
  const how = ending === 'repealed' ? 'repealed' : isAnnulled(governance, proposal) ? 'annulled' : 'ended';
  return words.decisions.protocols[how]({ day: say.day(endedAt) });
}
