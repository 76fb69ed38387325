// Processes that draw a dispute's arbiters, enforce its deadline and apply the remedy if it is upheld.
import type { Instant } from '#kernel';
import { commandToRun, process, type Process } from '#runtime';
import type { AnnulVote, DrawArbiters, LapseDispute, RecountVote } from './dispute.commands.ts';
import type { DisputeEvent } from './dispute.events.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';

type OfDispute = { readonly data: { readonly proposal: string; readonly dispute: string } };
const disputeIdOf = ({ data }: OfDispute): string => data.dispute;
const toDisputeTask = ({ data: { proposal, dispute } }: OfDispute) => ({ key: dispute, data: { proposal, dispute } });
const toDeadlineTask = (event: OfDispute & { readonly data: { readonly until: Instant } }) => ({
  ...toDisputeTask(event),
  due: event.data.until,
});
/** Keyed by proposal, so that a vote is annulled only once even if several disputes are upheld. */
const toAnnulmentTask = ({ data: { proposal, dispute } }: OfDispute) => ({
  key: proposal,
  data: { proposal, dispute },
});

export const arbiterDrawProcess = process<DisputeEvent, DrawArbiters>()({
  name: 'arbiters-drawing',
  version: 1,
  opens: { DisputeOpened: toDisputeTask },
  discharges: { ArbitersDrawn: disputeIdOf, DisputeLapsed: disputeIdOf },
  run: ({ data }) => commandToRun<DrawArbiters>('DrawArbiters', data),
});

export const rulingDeadlineProcess = process<DisputeEvent, LapseDispute>()({
  name: 'ruling-deadline',
  version: 3,
  opens: { DisputeOpened: toDeadlineTask, DisputeJoined: toDeadlineTask, RulingExtended: toDeadlineTask },
  discharges: { DisputeRuled: disputeIdOf, DisputeLapsed: disputeIdOf },
  run: ({ data }) => commandToRun<LapseDispute>('LapseDispute', data),
});

export const recountProcess = process<DisputeEvent, RecountVote>()({
  name: 'recounting',
  version: 1,
  opens: {
    DisputeRuled: (event) =>
      event.data.finding === 'upheld' && event.data.remedy === 'recount' ? toDisputeTask(event) : undefined,
  },
  discharges: { VoteRecounted: disputeIdOf },
  run: ({ data }) => commandToRun<RecountVote>('RecountVote', data),
});

export const annulmentProcess = process<DisputeEvent | ProposalEvent, AnnulVote>()({
  name: 'annulling',
  version: 1,
  opens: {
    DisputeRuled: (event) =>
      event.data.finding === 'upheld' && event.data.remedy === 'annul' ? toAnnulmentTask(event) : undefined,
    VoteRecounted: (event) => (event.data.annuls ? toAnnulmentTask(event) : undefined),
  },
  discharges: { ProposalAnnulled: ({ data }) => data.proposal },
  run: ({ data }) => commandToRun<AnnulVote>('AnnulVote', data),
});

export const disputeProcesses: readonly Process[] = [
  arbiterDrawProcess,
  rulingDeadlineProcess,
  recountProcess,
  annulmentProcess,
];
