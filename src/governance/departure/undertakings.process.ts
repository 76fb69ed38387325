// Processes that run when a membership or an arbiter's term ends. They list the person's unfinished business, then
// close each item.
import type { MembershipEvent, OfficeEvent } from '#community';
import { commandToRun, process, type Process } from '#runtime';
import type { ReplaceArbiter } from '../disputes/dispute.commands.ts';
import { BENCHES, type DisputeEvent } from '../disputes/dispute.events.ts';
import { arbiterReplacementKey } from '../disputes/ruling.ts';
import type { DelegationEvent } from '../delegation/delegation.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { EndDelegation, ListHearings, ListUndertakings, WithdrawAbandoned } from './undertakings.commands.ts';
import { delegationTaskKey, type UndertakingsEvent } from './undertakings.ts';
import { proposalIdOf } from '../proposal-state/proposal-id.ts';
import { undertakingKeyOf, type UndertakingEvent } from '../proposal-state/undertaking.events.ts';

const departureKey = (person: string, endedAt: number): string => `${person} ${endedAt}`;

type Ended = { readonly position: number; readonly data: { readonly person: string } };
const toListingTask = ({ position, data: { person } }: Ended, left: boolean) => ({
  key: departureKey(person, position),
  data: { person, endedAt: position, left },
});

export const listUndertakingsProcess = process<MembershipEvent | UndertakingsEvent, ListUndertakings>()({
  name: 'undertakings-listing',
  version: 1,
  opens: {
    MemberLeft: (event) => toListingTask(event, event.data.because === undefined),
    MemberExpelled: (event) => toListingTask(event, false),
    UndertakingsListed: ({ data: { person, endedAt, left, next } }) =>
      next === undefined
        ? undefined
        : { key: departureKey(person, endedAt), data: { person, endedAt, left, after: next } },
  },
  discharges: { UndertakingsListed: ({ data }) => departureKey(data.person, data.endedAt) },
  run: ({ data }) => commandToRun<ListUndertakings>('ListUndertakings', data),
});

const delegationTaskKeyOf = ({ data }: DelegationEvent): string => delegationTaskKey(data);

/** Ends the delegations from and to a former member. A task is dropped if a new delegation has replaced the old one. */
export const endDelegationsProcess = process<UndertakingsEvent | DelegationEvent | UndertakingEvent, EndDelegation>()({
  name: 'delegations-ending',
  version: 1,
  opens: {
    UndertakingsListed: ({ data }) => data.delegations.map((one) => ({ key: delegationTaskKey(one), data: one })),
  },
  discharges: {
    DelegationGiven: delegationTaskKeyOf,
    DelegationRevoked: delegationTaskKeyOf,
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data }) => commandToRun<EndDelegation>('EndDelegation', data),
});

/** Withdraws a former member's proposals, except those that were admitted in the meantime. */
export const withdrawAbandonedProcess = process<UndertakingsEvent | ProposalEvent | UndertakingEvent>()({
  name: 'abandoned-withdrawing',
  version: 1,
  opens: { UndertakingsListed: ({ data }) => data.proposals.map((key) => ({ key })) },
  discharges: {
    ProposalWithdrawn: proposalIdOf,
    ProposalAdmitted: proposalIdOf,
    ProposalRebased: proposalIdOf,
    ProposalLapsed: proposalIdOf,
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ key }) => commandToRun<WithdrawAbandoned>('WithdrawAbandoned', { proposal: key }),
});

export const listHearingsProcess = process<OfficeEvent | UndertakingsEvent, ListHearings>()({
  name: 'hearings-listing',
  version: 2,
  opens: {
    // A member without an office can have been drawn too.
    UndertakingsListed: ({ data: { person, endedAt, isLast } }) =>
      isLast && { key: departureKey(person, endedAt), data: { person, vacatedAt: endedAt } },
    OfficeVacated: ({ position, data: { role, person } }) =>
      BENCHES.some((bench) => bench === role)
        ? { key: departureKey(person, position), data: { person, vacatedAt: position } }
        : undefined,
  },
  discharges: { HearingsListed: ({ data }) => departureKey(data.person, data.vacatedAt) },
  run: ({ data }) => commandToRun<ListHearings>('ListHearings', data),
});

export const replaceArbitersProcess = process<UndertakingsEvent | DisputeEvent | UndertakingEvent, ReplaceArbiter>()({
  name: 'arbiters-replacing',
  version: 1,
  opens: {
    HearingsListed: ({ data: { person: arbiter, hearings } }) =>
      hearings.map((one) => ({ key: arbiterReplacementKey({ ...one, arbiter }), data: { ...one, arbiter } })),
  },
  discharges: {
    ArbiterReplaced: ({ data: { dispute, before } }) => arbiterReplacementKey({ dispute, arbiter: before }),
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data }) => commandToRun<ReplaceArbiter>('ReplaceArbiter', data),
});

export const departureProcesses: readonly Process[] = [
  listUndertakingsProcess,
  endDelegationsProcess,
  withdrawAbandonedProcess,
  listHearingsProcess,
  replaceArbitersProcess,
];
