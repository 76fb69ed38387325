// The accounts view: what is taken or reserved under quotas, shares and rations, and the reports due or filed.
import { clauseKey, type TakingStep } from '#community';
import { instantOf, negated, type Instant, type Quantity } from '#kernel';
import { facts, json, temporal, view, type RowsOf, nullable, oneOf } from '#runtime';
import type { LotEvent } from '../lot-state/lot.events.ts';
import { correctedAmount, reservedTakingOf, type AccountEvent, type Reserved } from './account.events.ts';
import type { Duty, ReportEvent } from './report.ts';
import { yieldDecider, type YieldEvent, type Yields } from './yield.ts';

const tables = {
  /** Keyed by account id and transfer id. */
  taking: temporal(
    {
      party: 'text',
      material: 'text',
      quantity: json<Quantity>(),
      /** The community owned the material and gave it away. */
      owned: 'boolean',
      /** When the lot was accepted. Null while it is only reserved. */
      at: 'instant?',
      /** When it counts against a quota, if not at `at`. */
      countsAt: 'instant?',
      countsUntil: 'instant?',
      step: nullable(oneOf<TakingStep>()),
      /** A double took it. Such a row is out of order, because it was only added when the two were joined. */
      isCarriedOver: 'boolean',
    },
    [['party']],
  ),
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
  rows.duty.put(key, { party, protocol, clause, due, missed: false });
}

function openTaking({ data }: Reserved, rows: Rows): void {
  const { transfer, material, quantity, owned = false, ...terms } = reservedTakingOf(data);
  const { step = null, countsAt = null, countsUntil = null } = terms;
  rows.taking.open(`${data.party} ${transfer}`, {
    party: data.party,
    material,
    quantity,
    owned,
    at: null,
    countsAt,
    countsUntil,
    step,
    isCarriedOver: false,
  });
}

function correctTaking({ taking }: Rows, key: string, change: Quantity): void {
  const before = taking.current(key);
  if (before) taking.change(key, { quantity: correctedAmount(before.quantity, change) });
}

export const accountsView = view<AccountEvent | LotEvent | ReportEvent | YieldEvent>()({
  name: 'accounts',
  version: 8,
  tables,
  project: {
    TakingReserved: openTaking,
    RationReserved: openTaking,
    TakingSettled: ({ data: { party, transfer, at } }, rows) =>
      at === undefined ? rows.taking.close(`${party} ${transfer}`) : rows.taking.change(`${party} ${transfer}`, { at }),
    TakingCorrected: ({ data: { party, transfer, change } }, rows) =>
      correctTaking(rows, `${party} ${transfer}`, change),
    TakingsCarriedOver({ data: { party, takings } }, rows) {
      for (const { transfer, material, mass: quantity, at, countsAt = null, step = null } of takings)
        rows.taking.open(`${party} ${transfer}`, {
          party,
          material,
          quantity,
          owned: false,
          at,
          countsAt,
          countsUntil: null,
          step,
          isCarriedOver: true,
        });
    },
    OfferAccepted: ({ data: { frees } }, rows) =>
      frees && correctTaking(rows, `${frees.party} ${frees.transfer}`, negated(frees.quantity)),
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
