// The sections of a proposal's page for provisional ballots, objections to the roll, trustees and polling stations.
import type { ComponentChildren } from 'preact';
import type { Visit } from '#web/visit.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { renderFirstTrusteeLink, renderTrusteesSection } from '../privacy/on-proposal.page.tsx';
import { renderStationsSection } from './papers/on-proposal.page.tsx';
import { mayAddStation, newStationPath } from './papers/stations.page.tsx';
import { renderRollInspection, renderProvisionalBallots } from './roll/on-proposal.page.tsx';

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

/** The links that start a procedure which most votes do without. */
export const listPollingLinks = async (visit: Visit, row: ProposalRow): Promise<ComponentChildren[]> => [
  mayAddStation(visit, row) && <a href={newStationPath(row)}>{visit.words.polling.stations.add.title}</a>,
  await renderFirstTrusteeLink(visit, row),
];
