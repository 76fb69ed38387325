// The accounts view: what is taken or reserved under quotas, shares and rations, and the reports due or filed.
import { clauseKey } from '#community';
import { instantOf, type Instant, type Quantity } from '#kernel';
import { facts, json, temporal, view, type RowsOf } from '#runtime';
import { correctedAmount, type AccountEvent } from './account.events.ts';
import type { Duty, ReportEvent } from './report.ts';
import { yieldDecider, type YieldEvent, type Yields } from './yield.ts';

const tables = {
  /** Keyed by account id and transfer id. */
  taking: temporal(
    {
      party: 'text',
      lot: 'text',
      material: 'text',
      /** Exact decimal, in kilograms. */
      amount: 'text',
      /** The community owned the material and gave it away. */
      owned: 'boolean',
      /** When the lot was accepted. Null while it is only reserved. */
      at: 'instant?',
    },
    [['party']],
  ),
  /** What members have taken under rations, keyed by member and transfer id. `at` is null while it is only reserved. */
  ration: temporal({ member: 'text', material: 'text', quantity: json<Quantity>(), at: 'instant?' }, [['member']]),
  /** The intake of the materials that a clause shares out, keyed by protocol and clause. */
  yield: temporal({
    /** The charter revision that introduced the clause's current wording. */
    revision: 'integer',
    from: 'instant',
    /** Kilograms by day. */
    days: json<Yields['days']>(),
  }),
  /** Outstanding reports, keyed by party and clause. */
  duty: temporal(
    {
      party: 'text',
      protocol: 'text',
      clause: 'text',
      due: 'instant',
      /** The report's deadline was missed. */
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

function setReportDeadline(rows: Rows, { party, protocol, clause }: Duty, due: Instant | undefined): void {
  const key = `${party} ${protocol} ${clause}`;
  const before = rows.duty.current(key);
  if (due === undefined) return before && rows.duty.close(key);
  if (before) rows.duty.change(key, { due, missed: false });
  else rows.duty.open(key, { party, protocol, clause, due, missed: false });
}

export const accountsView = view<AccountEvent | ReportEvent | YieldEvent>()({
  name: 'accounts',
  version: 3,
  tables,
  project: {
    TakingReserved: ({ data: { transfer, party, lot, material, mass, owned = false } }, rows) =>
      rows.taking.open(`${party} ${transfer}`, { party, lot, material, amount: mass.amount, owned, at: null }),
    RationReserved: ({ data: { transfer, party: member, material, quantity } }, rows) =>
      rows.ration.open(`${member} ${transfer}`, { member, material, quantity, at: null }),
    TakingSettled({ data: { party, transfer, at } }, rows) {
      const key = `${party} ${transfer}`;
      for (const table of [rows.taking, rows.ration].filter((one) => one.current(key))) {
        if (at === undefined) table.close(key);
        else table.change(key, { at });
      }
    },
    TakingCorrected({ data: { party, transfer, change } }, rows) {
      const key = `${party} ${transfer}`;
      const [before, ration] = [rows.taking.current(key), rows.ration.current(key)];
      if (ration) rows.ration.change(key, { quantity: correctedAmount(ration.quantity, change) });
      if (before)
        rows.taking.change(key, { amount: correctedAmount({ amount: before.amount, unit: 'KGM' }, change).amount });
    },
    YieldEntered(event, rows) {
      const key = clauseKey(event.data.protocol, event.data.clause);
      const before = rows.yield.current(key);
      const { since: revision, days } = yieldDecider.evolve(
        before ? { since: before.revision, days: before.days } : yieldDecider.initial,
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
    ReportOwed: ({ data }, rows) => setReportDeadline(rows, data, data.due),
    ReportFiled({ data, actor, time }, rows) {
      const { due, party, protocol, clause, statement } = data;
      const late = rows.duty.current(`${party} ${protocol} ${clause}`)?.missed ?? false;
      rows.report.add({ party, protocol, clause, statement, by: actor, at: instantOf(time), late });
      setReportDeadline(rows, data, due);
    },
    ReportMissed: ({ data: { party, protocol, clause } }, rows) =>
      rows.duty.change(`${party} ${protocol} ${clause}`, { missed: true }),
  },
});
