// On a proposal's page: paper votes, objections to the roll, and trustees.
import type { ComponentChildren } from 'preact';
import type { PossibleWithProposal, ProposalRow } from '#governance';
import type { Visit } from '#web/visit.ts';
import { stationsOn } from './papers/on-proposal.page.tsx';
import { inspectionOn, provisionalOn } from './roll/on-proposal.page.tsx';
import { trusteesOn } from '../../privacy/pages/on-proposal.page.tsx';

export async function pollingOn(
  visit: Visit,
  row: ProposalRow,
  possible: PossibleWithProposal,
): Promise<ComponentChildren> {
  return Promise.all([
    provisionalOn(visit, row),
    inspectionOn(visit, row, possible),
    trusteesOn(visit, row),
    stationsOn(visit, row),
  ]);
}
