// The form that admits a proposal, and can open its vote in the same tap.
import { IsBoolean, IsString } from 'class-validator';
import { msOfDuration } from '#kernel';
import { Optional } from '#validation';
import type { Visit } from '#web/visit.ts';
import { expiresBy } from '#governance/proposal-state/measure.ts';
import { expectedEnactmentTime } from '#governance/proposals/freezing.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { sessionKindsCallableBy } from '#governance/sessions/possible.ts';
import { willBeSealed } from '../privacy/keys.ts';
import { requiredTrustees } from '../privacy/on-proposal.page.tsx';
import { isBasedOnOutdatedCharter } from '#governance/protocol-status/charter-changes.rows.ts';
import { AdmitProposal } from '#governance/proposals/proposal.commands.ts';
import { FilledFreeze } from './freeze.form.ts';
import { rulesFor } from '#community';

/** The name of the button that also opens the vote. */
export const OPENS_VOTE = 'opensVote:boolean';
/** The name of the button that leads on to calling an emergency meeting. */
export const IS_URGENT = 'isUrgent:boolean';

export class FilledAdmission extends FilledFreeze {
  @Optional()
  @IsBoolean()
  readonly opensVote?: boolean;

  @Optional()
  @IsBoolean()
  readonly isUrgent?: boolean;

  /** The agenda item whose place it takes. */
  @Optional()
  @IsString()
  readonly item?: string;
}

/** If the steward cannot call an emergency meeting, the proposal's page says who can. */
export const pathAfterAdmission = ({ viewer, community }: Visit, { proposal, isUrgent }: FilledAdmission): string =>
  isUrgent && community && sessionKindsCallableBy(viewer, community.rules).includes('emergency')
    ? `/sessions/new?kind=emergency&proposal=${proposal}`
    : `/proposals/${proposal}`;

export const toAdmitProposal = ({ proposal, textRevision }: FilledAdmission): AdmitProposal =>
  Object.assign(new AdmitProposal(), { proposal, textRevision });

/** Whether the vote could open as soon as the proposal is admitted, with nothing to wait for and nothing to choose. */
export function canOpenOnAdmission(visit: Visit, tables: GovernanceTables, row: ProposalRow): boolean {
  const { community, now } = visit;
  if (!community) return false;
  const rules = rulesFor(row, community.rules);
  const { measure } = row;
  return (
    msOfDuration(rules.reading) === 0 &&
    msOfDuration(rules.objections ?? {}) === 0 &&
    !(willBeSealed(visit, row) && requiredTrustees(visit, row) > 0) &&
    !isBasedOnOutdatedCharter(tables, row) &&
    !expiresBy(measure, expectedEnactmentTime(row, community.rules, now))
  );
}
