// The recorded paydays and their statements. Callers must check that the reader is a member.
import { instantOf } from '#kernel';
import { facts, json, temporal, view, type Read, type ReaderOf } from '#runtime';
import type {
  Debt,
  PastChange,
  PaydayEvent,
  PaydayTerms,
  PaydayTotal,
  Statement,
  StatementGoods,
  StatementPay,
} from './payday.events.ts';

const tables = {
  payday: temporal({
    at: 'instant',
    by: 'text',
    terms: json<PaydayTerms>(),
    totals: json<readonly PaydayTotal[]>(),
    changes: json<readonly PastChange[]>(),
    statementCount: 'integer',
    struckOutAt: 'instant?',
    struckOutBy: 'text?',
  }),
  /** Keyed by payday. */
  owed: temporal({ debts: json<readonly Debt[]>() }),
  statement: facts(
    { payday: 'text', member: 'text', goods: json<readonly StatementGoods[]>(), pay: json<readonly StatementPay[]>() },
    [['payday'], ['member']],
  ),
} as const;

export type PaydayTables = ReaderOf<typeof tables>;
export type PaydayRow = Read<typeof tables.payday.columns>;

export const paydaysView = view<PaydayEvent>()({
  name: 'paydays',
  version: 2,
  tables,
  project: {
    PaydayRecorded({ data: { payday, terms, totals, debts, changes = [], statements }, time, actor }, rows) {
      const recorded = { at: instantOf(time), by: actor, terms, totals, changes, statementCount: statements };
      rows.payday.open(payday, { ...recorded, struckOutAt: null, struckOutBy: null });
      rows.owed.open(payday, { debts });
    },
    MemberPaid: ({ data: { payday, member, goods, pay } }, rows) => rows.statement.add({ payday, member, goods, pay }),
    PaydayStruckOut: ({ data, time, actor }, rows) =>
      rows.payday.change(data.payday, { struckOutAt: instantOf(time), struckOutBy: actor }),
  },
});

/** Those that are not struck out, oldest first. */
export const listStandingPaydays = ({ payday }: PaydayTables): PaydayRow[] =>
  [...payday.scan()].filter(({ struckOutAt }) => struckOutAt === null).toSorted((a, b) => a.since - b.since);

export const listStatements = ({ statement }: PaydayTables, payday: string): Statement[] =>
  Array.from(statement.scan({ payday }), ({ member, goods, pay }) => ({ member, goods, pay }));
