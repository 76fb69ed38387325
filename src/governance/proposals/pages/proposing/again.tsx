// Starts a new proposal from the text of one that failed, or whose protocol has ended.
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposedText } from '../../../proposal-state/measure.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '../../../protocol-status/protocol-status.queries.ts';
import { mayPropose, newProposalPath } from './links.ts';
import type { Sheet } from './fields/sheet.ts';

/** The text that the address names with `again`, without an end that has passed. */
export function findTextToRepeat({ visit, choices }: Sheet): ProposedText | undefined {
  const row = visit.refused
    ? undefined
    : findVisibleProposal(choices.governance, visit.viewer, visit.query['again'] ?? '');
  if (!row || row.measure.kind === 'change-rules') return undefined;
  const { title, prose, measure } = row;
  if (measure.kind !== 'adopt-protocol') return { title, prose, measure };
  const { until, ...lasting } = measure;
  return { title, prose, measure: until !== undefined && until <= visit.now ? lasting : measure };
}

function pathToRepeat({ protocol }: GovernanceTables, { key: again, measure }: ProposalRow): string {
  if (measure.kind === 'change-rules') return '/charter';
  const isChange = measure.kind === 'adopt-protocol' && protocol.get(measure.protocol);
  return isChange ? `/protocols/${measure.protocol}/change?again=${again}` : newProposalPath({ again });
}

export function renderProposeAgain(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  if (!mayPropose(visit) || row.state !== 'failed') return undefined;
  return (
    <ButtonLink variant="secondary" href={pathToRepeat(tables, row)}>
      {visit.words.decisions.proposeAgain}
    </ButtonLink>
  );
}
