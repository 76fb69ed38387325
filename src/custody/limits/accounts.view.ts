// Accounts: what parties have taken, or have reserved to take, of what clauses limit, and what that leaves of their quotas; what they have to
// report and what they have reported.
import { clauseKey } from '#community';
import { instantOf, type Instant } from '#kernel';
import { facts, temporal, view, type RowsOf } from '#runtime';
import { correctedMass, type AccountEvent } from './account.events.ts';
import type { Duty, ReportEvent } from './report.ts';
import { yields, type YieldEvent, type Yields } from './yield.ts';

const tables = {
  /** By whose account it is on, and TransferId. */
  taking: temporal(
    {
      party: 'text',
      lot: 'text',
      material: 'text',
      /** Exact decimal, in kilograms. */
      amount: 'text',
      /** The community gave it away. */
      owned: 'boolean',
      /** When it was taken over; null while it is reserved. */
      at: 'instant?',
    },
    [['party']],
  ),
  /** What has come in of what a clause shares out, by protocol and clause. */
  yield: temporal({
    /** Charter revision with which the clause came to say what it says. */
    revision: 'integer',
    from: 'instant',
    /** Kilograms by day. */
    days: 'json',
  }),
  /** Reports that are owed, by party and clause. */
  duty: temporal(
    {
      party: 'text',
      protocol: 'text',
      clause: 'text',
      due: 'instant',
      /** It did not come in time. */
      missed: 'boolean',
    },
    [['party']],
    { ordered: ['due'] },
  ),
  report: facts(
    { party: 'text', protocol: 'text', clause: 'text', statement: 'text', by: 'text', at: 'instant', late: 'boolean' },
    [['party'], ['protocol', 'clause']],
  ),
};

type Rows = RowsOf<typeof tables>;

function owe(rows: Rows, { party, protocol, clause }: Duty, due: Instant | undefined): void {
  const key = `${party} ${protocol} ${clause}`;
  const before = rows.duty.current(key);
  if (due === undefined) return before && rows.duty.close(key);
  if (before) rows.duty.change(key, { due, missed: false });
  else rows.duty.open(key, { party, protocol, clause, due, missed: false });
}

export const accounts = view<AccountEvent | ReportEvent | YieldEvent>()({
  name: 'accounts',
  version: 2,
  tables,
  project: {
    TakingReserved: ({ data: { transfer, party, lot, material, mass, owned = false } }, rows) =>
      rows.taking.open(`${party} ${transfer}`, { party, lot, material, amount: mass.amount, owned, at: null }),
    TakingSettled({ data: { party, transfer, at } }, rows) {
      const key = `${party} ${transfer}`;
      if (at === undefined) rows.taking.close(key);
      else rows.taking.change(key, { at });
    },
    TakingCorrected({ data: { party, transfer, change } }, rows) {
      const key = `${party} ${transfer}`;
      const before = rows.taking.current(key);
      if (before)
        rows.taking.change(key, { amount: correctedMass({ amount: before.amount, unit: 'KGM' }, change).amount });
    },
    YieldEntered(event, rows) {
      const key = clauseKey(event.data.protocol, event.data.clause);
      const before = rows.yield.current(key);
      const { since: revision, days } = yields.evolve(
        before ? { since: before.revision, days: before.days as Yields['days'] } : yields.initial,
        event,
      );
      if (!before) rows.yield.open(key, { revision, from: instantOf(event.time), days });
      else
        rows.yield.change(key, {
          revision,
          days,
          ...(revision > before.revision ? { from: instantOf(event.time) } : {}),
        });
    },
    ReportOwed: ({ data }, rows) => owe(rows, data, data.due),
    ReportFiled({ data, actor, time }, rows) {
      const { due, party, protocol, clause, statement } = data;
      const late = rows.duty.current(`${party} ${protocol} ${clause}`)?.missed ?? false;
      rows.report.add({ party, protocol, clause, statement, by: actor, at: instantOf(time), late });
      owe(rows, data, due);
    },
    ReportMissed: ({ data: { party, protocol, clause } }, rows) =>
      rows.duty.change(`${party} ${protocol} ${clause}`, { missed: true }),
  },
});
