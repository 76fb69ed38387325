// Processes that update accounts. A reservation is settled as soon as the lot is accepted, or released when it expires.
import type { AttemptEvent } from '../enforcement/attempt.events.ts';
import { instantOf } from '#kernel';
import { owes, process } from '#runtime';
import type { NoteAttempt, SettleTaking } from './account.commands.ts';
import type { AccountEvent } from './account.events.ts';
import type { LotEvent } from '../lots/lot.events.ts';

const owed = (data: SettleTaking) => ({ key: `${data.party} ${data.transfer}`, data });

export const settlingTakings = process<AccountEvent | LotEvent>()({
  name: 'settling-takings',
  version: 1,
  opens: {
    TakingReserved: ({ data: { party, lot, transfer, until } }) => ({ ...owed({ party, lot, transfer }), due: until }),
    OfferAccepted: ({ data: { lot, transfer, reserved = [] } }) =>
      reserved.map((party) => owed({ party, lot, transfer })),
  },
  discharges: { TakingSettled: ({ data: { party, transfer } }) => `${party} ${transfer}` },
  run: ({ data }) => owes<SettleTaking>('SettleTaking', data as SettleTaking),
});

/** Notes a siphon attempt on the party's account, if a clause counts attempts. */
export const notingAttempts = process<AttemptEvent | AccountEvent>()({
  name: 'noting-attempts',
  version: 1,
  opens: {
    SiphonAttempted: ({ data: { party, attempt, counts }, time }) =>
      counts ? { key: attempt, data: { party, attempt, at: instantOf(time) } } : undefined,
  },
  discharges: { AttemptNoted: ({ data }) => data.attempt },
  run: ({ data }) => owes<NoteAttempt>('NoteAttempt', data as NoteAttempt),
});
