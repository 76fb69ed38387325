// When a double is joined to a party that has a quota, what the double took counts against that quota. Nothing was
// reserved for it, since no protocol named the double.
import {
  charter,
  CHARTER_STREAM,
  coversMaterial,
  isKnownParty,
  party,
  partyStream,
  protocolBindingsAt,
  type PartyEvent,
} from '#community';
import { accept, decider, instantOf, massOf, msOf, subtractAmounts, defined, type Act, type Instant } from '#kernel';
import { commandToRun, process, type Load } from '#runtime';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import {
  accountFold,
  MAX_WINDOW,
  type Account,
  type AccountEvent,
  type CarriedTaking,
} from '../limits/account.events.ts';
import { accountStream } from '../lot-state/lot.events.ts';
import { salesView } from '../trade/sales.view.ts';
import type { CarryOverTakings } from './name.commands.ts';
import { stepOf } from '../limits/step.ts';
import type { Holder } from '../lot-state/holder.ts';

/** The clauses whose quota the party can use, each with the time from which a taking can still matter to a late sale. */
function loadQuotaPeriods(id: string, now: Instant, load: Load) {
  const isSharedWith = (named: string): boolean => {
    const known = load(party, partyStream(named));
    return named === id || (isKnownParty(known) && known.affiliates.includes(id));
  };
  return protocolBindingsAt(load(charter, CHARTER_STREAM), now).flatMap(({ clauses, since }) =>
    clauses.flatMap((clause) => {
      const quotas = clause.kind === 'untouchable' ? (clause.quotas ?? []) : [];
      const enacted = msOf(since?.[clause.id] ?? now);
      const from = instantOf(Math.max(enacted, msOf(now) - MAX_WINDOW));
      return quotas.some((quota) => isSharedWith(quota.party)) ? [{ clause, from }] : [];
    }),
  );
}

/** The double's handovers that would have counted, had they gone to the party. */
export async function loadTakingsOfDouble(command: CarryOverTakings, load: Load, { now }: Act) {
  const periods = loadQuotaPeriods(command.party, now, load);
  const accepted = await load.closedSet(materialCustodyView, command.joinedAt, ({ transfer }) => [
    ...transfer.scan({ to: command.double, state: 'accepted' }),
  ]);
  // What it took as an affiliate is in its own account, and still counts from there.
  const counted = new Set(load(accountFold, accountStream(command.double)).takings.map(({ transfer }) => transfer));
  const takings = await load.closedSet(salesView, command.joinedAt, ({ line }) =>
    accepted.flatMap(({ key: transfer, lot, material, settledAt: at, ...handover }): CarriedTaking[] => {
      // A sale's line follows corrections of its load.
      const { arrived, refused, unit } = line.get(transfer) ?? handover;
      const mass = massOf({ amount: subtractAmounts(arrived ?? '0', refused ?? '0'), unit });
      const countsAt = (handover.enteredFor?.includes(command.double) && handover.arrivedAt) || undefined;
      const byId = (id: string): Holder => ({ kind: 'unknown', id });
      const step = stepOf(
        { custodian: byId(handover.from), owner: byId(handover.owner) },
        command.double,
        handover.passes,
      );
      const counts =
        at !== null && periods.some(({ clause, from }) => coversMaterial(clause, material) && (countsAt ?? at) >= from);
      return mass && counts && !counted.has(transfer)
        ? [{ lot, transfer, material, mass, at, ...defined({ countsAt, step }) }]
        : [];
    }),
  );
  return { takings };
}

export const carryingOverDecider = decider<AccountEvent, Account>()({
  ...accountFold,
  decide: {
    CarryOverTakings: (
      { party: id, double }: CarryOverTakings,
      _,
      { takings }: { readonly takings: readonly CarriedTaking[] } & Act,
    ) => accept<AccountEvent>({ type: 'TakingsCarriedOver', data: { party: id, double, takings } }),
  },
});

export const carryingOverProcess = process<PartyEvent | AccountEvent, CarryOverTakings>()({
  name: 'carrying-over-takings',
  version: 1,
  opens: {
    PartyJoined: ({ data: { party: double, into }, position }) => ({
      key: double,
      data: { party: into, double, joinedAt: position },
    }),
  },
  discharges: { TakingsCarriedOver: ({ data }) => data.double },
  run: ({ data }) => commandToRun<CarryOverTakings>('CarryOverTakings', data),
});
