// The sections of a proposal's page for provisional ballots, objections to the roll, trustees and polling stations.
import type { ComponentChildren } from 'preact';
import type { AllowedProposalActions, ProposalRow } from '#governance';
import type { Visit } from '#web/visit.ts';
import { renderStationsSection } from './papers/on-proposal.page.tsx';
import { renderRollInspection, renderProvisionalBallots } from './roll/on-proposal.page.tsx';
import { renderTrusteesSection } from '../../privacy/pages/on-proposal.page.tsx';

export async function renderPollingSections(
  visit: Visit,
  row: ProposalRow,
  possible: AllowedProposalActions,
): Promise<ComponentChildren> {
  return Promise.all([
    renderProvisionalBallots(visit, row),
    renderRollInspection(visit, row, possible),
    renderTrusteesSection(visit, row),
    renderStationsSection(visit, row),
  ]);
}
