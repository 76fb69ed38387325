// Processes that run when a membership status changes. One lists the member's lots, the other moves each lot into or
// out of trust.
import type { MembershipEvent } from '#community';
import { commandToRun, process, type Process } from '#runtime';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { KeepTrust, ListHoldings } from './trust.commands.ts';
import type { HoldingsEvent } from './trust.ts';

const listingKey = (person: string, changedAt: number): string => `${person} ${changedAt}`;

type MembershipChange = { readonly position: number; readonly data: { readonly person: string } };
const listingTask = ({ position, data: { person } }: MembershipChange) => ({
  key: listingKey(person, position),
  data: { person, changedAt: position },
});

const holdingsListingProcess = process<MembershipEvent | HoldingsEvent, ListHoldings>()({
  name: 'holdings-listing',
  version: 1,
  opens: {
    MemberSuspended: listingTask,
    MemberReinstated: listingTask,
    MemberLeft: listingTask,
    MemberExpelled: listingTask,
    MemberAdmitted: (event) => (event.data.again ? listingTask(event) : undefined),
    HoldingsListed: ({ data: { person, changedAt, next } }) =>
      next === undefined ? undefined : { key: listingKey(person, changedAt), data: { person, changedAt, after: next } },
  },
  discharges: { HoldingsListed: ({ data }) => listingKey(data.person, data.changedAt) },
  run: ({ data }) => commandToRun<ListHoldings>('ListHoldings', data),
});

const trustKey = (lot: string, person: string): string => `${lot} ${person}`;

const trustKeepingProcess = process<HoldingsEvent | LotEvent, KeepTrust>()({
  name: 'trust-keeping',
  version: 1,
  opens: {
    HoldingsListed: ({ data: { lots, person } }) =>
      lots.map((lot) => ({ key: trustKey(lot, person), data: { lot, person } })),
  },
  discharges: { TrustSettled: ({ data }) => trustKey(data.lot, data.person) },
  run: ({ data }) => commandToRun<KeepTrust>('KeepTrust', data),
});

export const trustProcesses: readonly Process[] = [holdingsListingProcess, trustKeepingProcess];
