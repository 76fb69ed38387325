// The section of a proposal's page for closing its vote early, or for deciding it by a show of hands.
import type { ComponentChildren } from 'preact';
import type { Visit } from '#web/visit.ts';
import type { AllowedProposalActions } from '../../proposals/possible.ts';
import type { ProposalRow } from '../../protocol-status/protocol-status.queries.ts';
import { renderMeetingOffer } from '../../room/pages/on-proposal.page.tsx';
import { awaitsShowOfHands } from '../../show-of-hands/show-of-hands.queries.ts';
import { renderPendingShowOfHands, renderShowOfHandsOffer } from '../../show-of-hands/pages/hands.page.tsx';
import { canDecideByShowOfHands } from '../../show-of-hands/pages/hands.ts';
import { renderEarlyCloseOffer } from './early-close.page.tsx';

export function renderWaysToDecide(
  visit: Visit,
  row: ProposalRow,
  possible: AllowedProposalActions,
): Promise<ComponentChildren> {
  if (awaitsShowOfHands(row)) return renderPendingShowOfHands(visit, row);
  const mayCall = possible.freeze && visit.actsAs('steward');
  if (mayCall && visit.community?.rules.roomVotes) return renderMeetingOffer(visit, row);
  return mayCall && canDecideByShowOfHands(visit, row)
    ? renderShowOfHandsOffer(visit, row)
    : renderEarlyCloseOffer(visit, row);
}
