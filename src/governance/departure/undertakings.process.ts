// Processes that run when a membership or an arbiter's term ends. They list the person's unfinished business, then
// close each item.
import type { MembershipEvent, OfficeEvent } from '#community';
import { owes, process, type Process } from '#runtime';
import type { ReplaceArbiter } from '../disputes/dispute.commands.ts';
import { BENCHES, type DisputeEvent } from '../disputes/dispute.events.ts';
import { replacementOf } from '../disputes/ruling.ts';
import type { DelegationEvent } from '../delegation/delegation.ts';
import type { ProposalEvent } from '../proposals/proposal.events.ts';
import type { EndDelegation, ListHearings, ListUndertakings, WithdrawAbandoned } from './undertakings.commands.ts';
import { delegationOwed, type UndertakingsEvent } from './undertakings.ts';
import { proposalIdOf } from '../proposals/proposal-id.ts';
import { undertakingKeyOf, type UndertakingEvent } from '../proposals/undertaking.events.ts';

const keyOf = (person: string, endedAt: number): string => `${person} ${endedAt}`;

type Ended = { readonly position: number; readonly data: { readonly person: string } };
const ended = ({ position, data: { person } }: Ended, left: boolean) => ({
  key: keyOf(person, position),
  data: { person, endedAt: position, left },
});

export const undertakingsListing = process<MembershipEvent | UndertakingsEvent>()({
  name: 'undertakings-listing',
  version: 1,
  opens: {
    MemberLeft: (event) => ended(event, event.data.because === undefined),
    MemberExpelled: (event) => ended(event, false),
    UndertakingsListed: ({ data: { person, endedAt, left, next } }) =>
      next === undefined ? undefined : { key: keyOf(person, endedAt), data: { person, endedAt, left, after: next } },
  },
  discharges: { UndertakingsListed: ({ data }) => keyOf(data.person, data.endedAt) },
  run: ({ data }) => owes<ListUndertakings>('ListUndertakings', data as ListUndertakings),
});

const itsScope = ({ data }: { readonly data: { readonly person: string; readonly scope: string } }): string =>
  delegationOwed(data);

/** Ends a former member's delegations. The task is dropped if a new delegation has replaced the old one. */
export const delegationsEnding = process<UndertakingsEvent | DelegationEvent | UndertakingEvent>()({
  name: 'delegations-ending',
  version: 1,
  opens: { UndertakingsListed: ({ data }) => data.delegations.map((one) => ({ key: delegationOwed(one), data: one })) },
  discharges: { DelegationGiven: itsScope, DelegationRevoked: itsScope, UndertakingSettled: undertakingKeyOf },
  run: ({ data }) => owes<EndDelegation>('EndDelegation', data as EndDelegation),
});

/** Withdraws a former member's proposals, except those that were admitted in the meantime. */
export const abandonedWithdrawing = process<UndertakingsEvent | ProposalEvent | UndertakingEvent>()({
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
  run: ({ key }) => owes<WithdrawAbandoned>('WithdrawAbandoned', { proposal: key }),
});

export const hearingsListing = process<OfficeEvent | UndertakingsEvent>()({
  name: 'hearings-listing',
  version: 1,
  opens: {
    OfficeVacated: ({ position, data: { role, person } }) =>
      (BENCHES as readonly string[]).includes(role)
        ? { key: keyOf(person, position), data: { person, vacatedAt: position } }
        : undefined,
  },
  discharges: { HearingsListed: ({ data }) => keyOf(data.person, data.vacatedAt) },
  run: ({ data }) => owes<ListHearings>('ListHearings', data as ListHearings),
});

export const arbitersReplacing = process<UndertakingsEvent | DisputeEvent | UndertakingEvent>()({
  name: 'arbiters-replacing',
  version: 1,
  opens: {
    HearingsListed: ({ data: { person: arbiter, hearings } }) =>
      hearings.map((one) => ({ key: replacementOf({ ...one, arbiter }), data: { ...one, arbiter } })),
  },
  discharges: {
    ArbiterReplaced: ({ data: { dispute, before } }) => replacementOf({ dispute, arbiter: before }),
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data }) => owes<ReplaceArbiter>('ReplaceArbiter', data as ReplaceArbiter),
});

export const departureProcesses: readonly Process[] = [
  undertakingsListing,
  delegationsEnding,
  abandonedWithdrawing,
  hearingsListing,
  arbitersReplacing,
];
