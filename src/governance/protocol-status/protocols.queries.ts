// Protocols as the API returns them: those in force, and those that have ended, with their last text.
import { mapPage, toPageOptions, type Page, type RequestedPage } from '#runtime';
import { ENACTED_STATES, type EnactedState } from './courses.rows.ts';
import type { GovernanceTables } from './protocol-status.queries.ts';

type ProtocolRow = NonNullable<ReturnType<GovernanceTables['protocol']['get']>>;
export type ProtocolWithState = ProtocolRow & { readonly state: EnactedState };

export const STATE_FILTERS = [...ENACTED_STATES, 'all'] as const;
export type StateFilter = (typeof STATE_FILTERS)[number];

const withState = (row: ProtocolRow): ProtocolWithState => ({
  ...row,
  state: row.suspended.length > 0 ? 'suspended' : 'in-force',
});

/** A protocol with a suspended clause is still in force. */
export function findEnforcedProtocol({ protocol }: GovernanceTables, code: string): ProtocolWithState | undefined {
  const row = protocol.get(code);
  return row && withState(row);
}

/** In the order in which their codes first came into force. Without `state`, lists those that have not ended. */
export function listProtocolsByState(
  tables: GovernanceTables,
  { state, ...page }: RequestedPage & { readonly state?: StateFilter },
): Page<ProtocolWithState> {
  if (state === undefined) return mapPage(tables.protocol.list(toPageOptions(page)), withState);
  const where = { kind: 'protocol' as const, ...(state === 'all' ? {} : { state }) };
  return mapPage(
    tables.course.list({ ...toPageOptions(page), where }),
    ({ rule: key, since, lastText, state: ending }) =>
      findEnforcedProtocol(tables, key) ?? { ...(lastText as ProtocolRow), key, since, state: ending },
  );
}
