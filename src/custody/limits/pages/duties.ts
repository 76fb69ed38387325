// Paths, permissions and look-ups for the reports that parties must file.
import type { Clause } from '#community';
import { actsAs, hasNoAccount, type Duty } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Visit } from '#web/visit.ts';
import { isKeeper } from '../../sales/pages/possible.ts';

export const MOST_DUTIES = 200;

export const filingPath = ({ party, protocol, clause }: Duty): string => `/reports/due/${party}/${protocol}/${clause}`;

/** A keeper may also file on behalf of a party that has no account. */
export const mayFile = (visit: Visit, party: string): boolean =>
  !visit.isPast && (actsAs(visit, party, 'transfers') || (isKeeper(visit) && hasNoAccount(visit, party)));

export const clauseOf = (governance: GovernanceTables, { protocol, clause }: Duty): Clause | undefined =>
  (governance.protocol.get(protocol)?.clauses as readonly Clause[] | undefined)?.find(({ id }) => id === clause);

export const titleOf = (governance: GovernanceTables, { protocol }: Duty): string =>
  governance.protocol.get(protocol)?.title ?? protocol;
