// Starts a new proposal from the text of one that failed or was annulled, or whose protocol has ended.
import { isForCouncil } from '#community';
import { defined, instantOf, msOf } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { isAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import type { ProposedText } from '#governance/proposal-state/measure.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { isProposedAgain } from '#governance/protocol-status/repeats.queries.ts';
import { mayPropose, newProposalPath } from './links.ts';
import type { Sheet } from './fields/sheet.ts';

/** The text that the address names with `again`, with an end that is as far ahead as it was then. */
export function findTextToRepeat({ visit, choices }: Sheet): ProposedText | undefined {
  const row = visit.refused
    ? undefined
    : findVisibleProposal(choices.governance, visit.viewer, visit.query['again'] ?? '');
  if (!row || row.measure.kind === 'change-rules') return undefined;
  const { title, prose, measure, privacy, topic, requires, draftedAt } = row;
  const settings = defined({ privacy: privacy ?? undefined, topic: topic ?? undefined });
  const text = {
    title,
    prose,
    measure,
    requires,
    ...settings,
    ...(isForCouncil(row) && { decidedBy: 'council' as const }),
  };
  if (measure.kind !== 'adopt-protocol' || measure.until === undefined || measure.until > visit.now) return text;
  const until = instantOf(msOf(visit.now) + msOf(measure.until) - msOf(draftedAt));
  return { ...text, measure: { ...measure, until } };
}

function pathToRepeat({ protocol }: GovernanceTables, { key: again, measure }: ProposalRow): string {
  if (measure.kind === 'change-rules') {
    // The form has one rule. Only a program can propose several at once.
    const [rule, another] = Object.keys(measure.rules);
    return rule && !another ? `/charter/rules/${rule}?again=${again}` : '/charter';
  }
  const isChange = measure.kind === 'adopt-protocol' && protocol.get(measure.protocol);
  return isChange ? `/protocols/${measure.protocol}/change?again=${again}` : newProposalPath({ again });
}

export function renderProposeAgain(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  const isOver = row.state === 'failed' || isAnnulled(tables, row.key);
  if (!mayPropose(visit) || !isOver || isProposedAgain(tables, row)) return undefined;
  return (
    <ButtonLink variant="secondary" href={pathToRepeat(tables, row)}>
      {visit.words.decisions.proposeAgain}
    </ButtonLink>
  );
}
