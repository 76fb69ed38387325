// Processes that update accounts. A reservation is settled as soon as the lot is accepted, or released when it expires.
import type { AttemptEvent } from '../enforcement/attempt.events.ts';
import { instantOf } from '#kernel';
import { commandToRun, process } from '#runtime';
import type { NoteAttempt, SettleTaking } from './account.commands.ts';
import type { AccountEvent, Reserved } from './account.events.ts';
import type { LotEvent } from '../lot-state/lot.events.ts';

const settlementTask = (data: SettleTaking) => ({ key: `${data.party} ${data.transfer}`, data });

const releaseTask = ({ data: { party, lot, transfer, until } }: Reserved) => ({
  ...settlementTask({ party, lot, transfer }),
  due: until,
});

export const takingSettlementProcess = process<AccountEvent | LotEvent, SettleTaking>()({
  name: 'settling-takings',
  version: 1,
  opens: {
    TakingReserved: releaseTask,
    RationReserved: releaseTask,
    OfferAccepted: ({ data: { lot, transfer, reserved = [] } }) =>
      reserved.map((party) => settlementTask({ party, lot, transfer })),
  },
  discharges: { TakingSettled: ({ data: { party, transfer } }) => `${party} ${transfer}` },
  run: ({ data }) => commandToRun<SettleTaking>('SettleTaking', data),
});

/** Notes a siphon attempt on the party's account, if a clause counts attempts. */
export const attemptCountingProcess = process<AttemptEvent | AccountEvent, NoteAttempt>()({
  name: 'noting-attempts',
  version: 1,
  opens: {
    SiphonAttempted: ({ data: { party, attempt, counts }, time }) =>
      counts ? { key: attempt, data: { party, attempt, at: instantOf(time) } } : undefined,
  },
  discharges: { AttemptNoted: ({ data }) => data.attempt },
  run: ({ data }) => commandToRun<NoteAttempt>('NoteAttempt', data),
});
