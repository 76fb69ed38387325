// Processes that run when a membership status changes. One lists the member's lots, the other moves each lot into or
// out of trust.
import type { MembershipEvent } from '#community';
import { owes, process, type Process } from '#runtime';
import type { LotEvent } from '../lots/lot.events.ts';
import type { KeepTrust, ListHoldings } from './trust.commands.ts';
import type { HoldingsEvent } from './trust.ts';

const keyOf = (person: string, changedAt: number): string => `${person} ${changedAt}`;

type Changed = { readonly position: number; readonly data: { readonly person: string } };
const changed = ({ position, data: { person } }: Changed) => ({
  key: keyOf(person, position),
  data: { person, changedAt: position },
});

export const holdingsListing = process<MembershipEvent | HoldingsEvent>()({
  name: 'holdings-listing',
  version: 1,
  opens: {
    MemberSuspended: changed,
    MemberReinstated: changed,
    MemberLeft: changed,
    MemberExpelled: changed,
    MemberAdmitted: (event) => (event.data.again ? changed(event) : undefined),
    HoldingsListed: ({ data: { person, changedAt, next } }) =>
      next === undefined ? undefined : { key: keyOf(person, changedAt), data: { person, changedAt, after: next } },
  },
  discharges: { HoldingsListed: ({ data }) => keyOf(data.person, data.changedAt) },
  run: ({ data }) => owes<ListHoldings>('ListHoldings', data as ListHoldings),
});

const ofLot = (lot: string, person: string): string => `${lot} ${person}`;

export const trustKeeping = process<HoldingsEvent | LotEvent>()({
  name: 'trust-keeping',
  version: 1,
  opens: {
    HoldingsListed: ({ data: { lots, person } }) =>
      lots.map((lot) => ({ key: ofLot(lot, person), data: { lot, person } })),
  },
  discharges: { TrustSettled: ({ data }) => ofLot(data.lot, data.person) },
  run: ({ data }) => owes<KeepTrust>('KeepTrust', data as KeepTrust),
});

export const trustProcesses: readonly Process[] = [holdingsListing, trustKeeping];
