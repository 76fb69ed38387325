// Paths, permissions and look-ups for the reports that parties must file.
import type { Clause } from '#community';
import { viewerActsFor, hasNoAccount, type Duty } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Visit } from '#web/visit.ts';
import { isKeeper } from '../recorded-handovers/handover-options.ts';

export const MAX_DUTIES = 200;

export const filingPath = ({ party, protocol, clause }: Duty): string => `/reports/due/${party}/${protocol}/${clause}`;

/** A keeper may also file on behalf of a party that has no account. */
export const mayFileReport = (visit: Visit, party: string): boolean =>
  !visit.isPast && (viewerActsFor(visit, party, 'transfers') || (isKeeper(visit) && hasNoAccount(visit, party)));

export const clauseOfDuty = (governance: GovernanceTables, { protocol, clause }: Duty): Clause | undefined =>
  governance.protocol.get(protocol)?.clauses.find(({ id }) => id === clause);

export const protocolTitleOfDuty = (governance: GovernanceTables, { protocol }: Duty): string =>
  governance.protocol.get(protocol)?.title ?? protocol;
