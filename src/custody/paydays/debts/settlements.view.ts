// The settlements of debts, and what became of them. Callers must check that the reader is a member.
import { defined, instantOf } from '#kernel';
import { json, nullable, oneOf, temporal, view, type Read, type ReaderOf } from '#runtime';
import type { Debt, PaydayEvent, SettledDebt } from '../payday.events.ts';
import type { DebtSettlement, SettlementEvent, SettlementWay } from './settlement.events.ts';

export const SETTLEMENT_STATES = ['waiting', 'confirmed', 'withdrawn', 'settled', 'fallen'] as const;
export type SettlementState = (typeof SETTLEMENT_STATES)[number];

const tables = {
  settlement: temporal(
    {
      at: 'instant',
      position: 'integer',
      by: 'text',
      member: 'text',
      amount: 'text',
      currency: 'text',
      way: oneOf<SettlementWay>(),
      against: nullable(json<Debt>()),
      reason: 'text',
      state: oneOf<SettlementState>(),
      confirmedBy: 'text?',
      withdrawnBy: 'text?',
      payday: 'text?',
      counted: nullable(json<Omit<SettledDebt, 'settlement'>>()),
    },
    [['state']],
  ),
  /** Only for a payday that has any. */
  payday: temporal({ settlements: json<readonly string[]>() }),
} as const;

export type SettlementTables = ReaderOf<typeof tables>;
export type SettlementRow = Read<typeof tables.settlement.columns>;

export const settlementsView = view<SettlementEvent | PaydayEvent>()({
  name: 'debt-settlements',
  version: 1,
  tables,
  project: {
    DebtSettlementEntered({ data: { settlement, against = null, ...terms }, time, actor, position }, rows) {
      const later = { confirmedBy: null, withdrawnBy: null, payday: null, counted: null };
      const entered = { at: instantOf(time), position, by: actor };
      rows.settlement.open(settlement, { ...entered, ...terms, against, state: 'waiting', ...later });
    },
    DebtSettlementConfirmed: ({ data, actor }, rows) =>
      rows.settlement.change(data.settlement, { state: 'confirmed', confirmedBy: actor }),
    DebtSettlementWithdrawn: ({ data, actor }, rows) =>
      rows.settlement.change(data.settlement, { state: 'withdrawn', withdrawnBy: actor }),
    PaydayRecorded({ data: { payday, settled } }, rows) {
      if (!settled) return;
      rows.payday.open(payday, { settlements: settled.map(({ settlement }) => settlement) });
      for (const { settlement, ...counted } of settled)
        rows.settlement.change(settlement, { state: 'settled', payday, counted });
    },
    PaydayStruckOut({ data }, rows) {
      for (const settlement of rows.payday.current(data.payday)?.settlements ?? [])
        rows.settlement.change(settlement, { state: 'fallen' });
    },
  },
});

const oldestFirst = (rows: readonly SettlementRow[]) => rows.toSorted((a, b) => a.position - b.position);

/** The terms of those in one state, oldest first. */
export const listSettlementTerms = ({ settlement }: SettlementTables, state: SettlementState): DebtSettlement[] =>
  oldestFirst([...settlement.scan({ state })]).map(({ key, member, amount, currency, way, against }) => ({
    settlement: key,
    member,
    amount,
    currency,
    way,
    ...defined({ against: against ?? undefined }),
  }));

/** Those that no payday has taken into account yet, each with what it counts for in this preview. */
export function listOpenSettlements({ settlement }: SettlementTables, settled: readonly SettledDebt[] = []) {
  const confirmed = settled.map(({ settlement: key, ...counted }) => ({ ...settlement.require(key), counted }));
  return oldestFirst([...settlement.scan({ state: 'waiting' }), ...confirmed]);
}

/** Those that fell with a payday after a log position, unless that debt is being settled again. */
export function listFallenSettlements({ settlement }: SettlementTables, after: number, open: readonly SettlementRow[]) {
  const isRenewed = ({ member, currency }: SettlementRow) =>
    open.some((one) => one.member === member && one.currency === currency);
  return oldestFirst([...settlement.scan({ state: 'fallen' })].filter((row) => row.since > after && !isRenewed(row)));
}

export const listSettlementsOf = ({ settlement, payday }: SettlementTables, id: string): SettlementRow[] =>
  oldestFirst((payday.get(id)?.settlements ?? []).map((key) => settlement.require(key)));
