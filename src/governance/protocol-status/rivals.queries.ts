// Finds the votes under way that conflict with a proposal, so that nobody calls a second vote unawares.
import { rulesInForce } from './charter-changes.rows.ts';
import { mayOvertake } from '../proposal-state/charter-changes.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';
import { isForCouncil } from '#community';

/** The states between the freeze and the enactment. */
export const UNDER_WAY: readonly ProposalState[] = [
  'frozen',
  'voting',
  'polls-closed',
  'canvass',
  'voting-closed',
  'unsealing',
  'passed',
  'contestable',
  'timelocked',
  'vetoed',
  'override-voting',
];

/** An emergency decision never holds up an ordinary one, nor the council's one of the members. */
export function findRivals(tables: GovernanceTables, row: ProposalRow): ProposalRow[] {
  const rules = rulesInForce(tables);
  return UNDER_WAY.flatMap((state) => [...tables.proposal.scan({ state })]).filter(
    (other) =>
      other.emergency === null &&
      (isForCouncil(row) || !isForCouncil(other)) &&
      mayOvertake(other.measure, row.measure, rules),
  );
}
