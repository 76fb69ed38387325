// The siphoning view: what each outside party requested, was refused and received, and what members reported about it.
import type { CharterEvent, PartyEvent } from '#community';
import type { AttemptEvent, LotEvent, MovementEvent, RequestEvent } from '#custody';
import { instantOf, msOf, negated, quantityOf, subtract, type Instant, type Quantity, type Recorded } from '#kernel';
import { redactRows, view, type Row, type RowsOf } from '#runtime';
import { addEntry, removeEntry, setTimeZone } from '../day-counts/index.ts';
import type { AttemptReportEvent } from './report.ts';
import { siphoningTables, tallyKey, type Entry } from './siphoning.tables.ts';
import { sumCounts, sumQuantities } from './sums.ts';

/** A handover is linked to an earlier refusal of the same material if it happens within this many days. */
export const FOLLOW_UP_DAYS = 30;
const FOLLOW_UP_MS = FOLLOW_UP_DAYS * 86_400_000;

type SiphoningEvent =
  | CharterEvent
  | PartyEvent
  | LotEvent
  | MovementEvent
  | RequestEvent
  | AttemptEvent
  | AttemptReportEvent;
type RecordedOfType<T extends SiphoningEvent['type']> = Recorded<Extract<SiphoningEvent, { type: T }>>;
type Rows = RowsOf<typeof siphoningTables>;
type Tally = Row<typeof siphoningTables.tally.columns>;
type Report = Row<typeof siphoningTables.report.columns>;
type Handover = Row<typeof siphoningTables.handover.columns>;

const EMPTY_TALLY = {
  asked: 0,
  refused: 0,
  rules: {},
  received: [],
  fromOutsiders: {},
  firstRefused: null,
  lastAsked: null,
  lastRefusal: null,
};

function changeTally(rows: Rows, party: string, material: string, change: (before: Tally) => Partial<Tally>): void {
  const key = tallyKey(party, material);
  const before = rows.tally.current(key);
  const empty = { ...EMPTY_TALLY, party, material };
  if (before) rows.tally.change(key, change(before));
  else rows.tally.open(key, { ...empty, ...change(empty) });
}

/**
 * Updates an outside party's last activity, and optionally one of its counters. Returns false, changing nothing, for
 * any other party.
 */
function recordOutsiderActivity(rows: Rows, party: string, time: number, counted?: 'refused' | 'reports'): boolean {
  const before = rows.outsider.current(party);
  if (before)
    rows.outsider.change(party, { activeAt: instantOf(time), ...(counted && { [counted]: before[counted] + 1 }) });
  return before !== undefined;
}

const lotQuantityOf = (rows: Rows, lot: string): Quantity => quantityOf(rows.lot.require(lot));

function addToReceived(rows: Rows, { party, from, material }: Handover, ...amounts: readonly Quantity[]): void {
  const withAmountsAdded = (before: readonly Quantity[] = []) => sumQuantities([...before, ...amounts]);
  changeTally(rows, party, material, ({ received, fromOutsiders: givers }) => ({
    received: withAmountsAdded(received),
    fromOutsiders: rows.outsider.current(from) ? { ...givers, [from]: withAmountsAdded(givers[from]) } : givers,
  }));
}

function recordRequest({ data, position, time }: RecordedOfType<'MaterialRequested'>, rows: Rows): void {
  const { request: id, party, material, lot = '' } = data;
  if (!recordOutsiderActivity(rows, party, time)) return;
  const quantity = data.quantity ?? lotQuantityOf(rows, lot);
  rows.asking.add({ kind: 'request', id, party, material, quantity, at: instantOf(time) });
  changeTally(rows, party, material, ({ asked }) => ({ asked: asked + 1, lastAsked: position }));
}

function recordRefusal({ data, position, time }: RecordedOfType<'SiphonAttempted'>, rows: Rows): void {
  const { attempt: id, party, material, quantity, clauses, barriers = [] } = data;
  if (!recordOutsiderActivity(rows, party, time, 'refused')) return;
  const entry = { kind: 'refusal', id, party, quantity, at: instantOf(time) } as const;
  const rules = [...clauses.map(({ protocol }) => protocol), ...barriers.map(({ barrier }) => barrier)];
  rows.asking.add({ ...entry, material });
  const refusal = rows.tally.cell(tallyKey(party, material), 'lastRefusal');
  if (refusal) rows.earlier.open(id, { refusal });
  changeTally(rows, party, material, (before) => ({
    asked: before.asked + 1,
    refused: before.refused + 1,
    rules: sumCounts([before.rules, Object.fromEntries(rules.map((rule) => [rule, 1]))]),
    firstRefused: before.firstRefused ?? position,
    lastAsked: position,
    lastRefusal: { ...entry, position },
  }));
  const parties = listPartiesRefusedMaterial(rows, material);
  if (parties.length === 0) rows.refusedTo.open(material, { parties: [party] });
  else if (!parties.includes(party)) rows.refusedTo.change(material, { parties: [...parties, party] });
}

const listPartiesRefusedMaterial = (rows: Rows, material: string) => rows.refusedTo.cell(material, 'parties') ?? [];

/**
 * The member responsible for a handover: the one who held the lot, or else the owner who sold it. Undefined if neither
 * is a member.
 */
function responsibleMember(
  { from, owner, passes }: RecordedOfType<'OfferAccepted'>['data'],
  rows: Rows,
): string | undefined {
  const givers = passes === 'custody' ? [from] : [from, owner];
  return givers.find((id) => !rows.ours.current(id) && !rows.outsider.current(id));
}

/** A sale that is entered late can have happened before the latest refusals. */
function findLastRefusalBy(rows: Rows, tally: string, at: Instant): Entry | undefined {
  let refusal = rows.tally.cell(tally, 'lastRefusal') ?? undefined;
  while (refusal && refusal.at > at) refusal = rows.earlier.cell(refusal.id, 'refusal');
  return refusal;
}

function recordHandover({ data, position, time }: RecordedOfType<'OfferAccepted'>, rows: Rows): void {
  const { transfer, lot, material, from, to, arrival, occurredAt: at = instantOf(time) } = data;
  // Skip the handover if a party buys a lot that it already holds, since no material moves. Also skip it if the
  // receiver is not an outside party.
  if (from === to || !recordOutsiderActivity(rows, to, time)) return;
  const quantity = lotQuantityOf(rows, lot);
  const turnedAway = arrival?.refused ?? null;
  const handover = { party: to, from, material, quantity, turnedAway, position, at };
  rows.handover.open(transfer, handover);
  addToReceived(rows, handover, quantity);

  const member = responsibleMember(data, rows);
  if (member === undefined) return;
  for (const party of listPartiesRefusedMaterial(rows, material)) {
    const refusal = findLastRefusalBy(rows, tallyKey(party, material), at);
    if (refusal && msOf(at) - msOf(refusal.at) <= FOLLOW_UP_MS)
      rows.followed.add({ party, receiver: to, material, refusal, transfer, member });
  }
}

function correctHandover(transfer: string, arrived: Quantity, rows: Rows): void {
  const before = rows.handover.current(transfer);
  if (!before) return;
  const quantity = before.turnedAway ? subtract(arrived, before.turnedAway) : arrived;
  rows.handover.change(transfer, { quantity });
  addToReceived(rows, before, quantity, negated(before.quantity));
}

function recordQuantityChange({ data: { lot, left, reweighed } }: RecordedOfType<'QuantityBooked'>, rows: Rows): void {
  rows.lot.change(lot, left);
  if (reweighed) correctHandover(reweighed.transfer, reweighed.arrived, rows);
}

function removeHandover({ data: { transfer } }: RecordedOfType<'TransferCancelled'>, rows: Rows): void {
  const handover = rows.handover.require(transfer);
  rows.handover.close(transfer);
  addToReceived(rows, handover, negated(handover.quantity));
}

const toCountedReport = (id: string, { party, occurredAt }: Pick<Report, 'party' | 'occurredAt'>) =>
  ({ kind: 'report', id, time: msOf(occurredAt), group: { party: party ?? undefined } }) as const;

function recordReport({ data, time }: RecordedOfType<'AttemptReported'>, rows: Rows): void {
  const reportedAt = instantOf(time);
  const { report, party = null, material = null, occurredAt = reportedAt, ...said } = data;
  rows.report.open(report, { ...said, party, material, occurredAt, reportedAt });
  addEntry(rows, toCountedReport(report, { party, occurredAt }));
  if (party !== null) recordOutsiderActivity(rows, party, time, 'reports');
}

function removeReport({ data: { report } }: RecordedOfType<'AttemptReportWithdrawn'>, rows: Rows): void {
  const withdrawn = rows.report.require(report);
  rows.report.close(report);
  removeEntry(rows, toCountedReport(report, withdrawn));
  const { party } = withdrawn;
  const before = party && rows.outsider.current(party);
  if (before) rows.outsider.change(party, { reports: before.reports - 1 });
}

export const siphoningView = view<SiphoningEvent>()({
  name: 'siphoning',
  version: 5,
  tables: siphoningTables,
  withoutWithdrawn: (past, present, { person }) => ({
    report: redactRows(past.report, (row) =>
      row.reporter === person || present.report.get(row.key) ? row : undefined,
    ),
  }),
  project: {
    CommunityFounded({ data }, rows) {
      rows.ours.open(data.community, {});
      setTimeZone(rows, data.timeZone);
    },
    PartyRegistered({ data: { party, kind } }, rows) {
      if (kind === 'facility') rows.ours.open(party, {});
      else rows.outsider.open(party, { refused: 0, reports: 0, activeAt: null });
    },

    LotRegistered: ({ data }, rows) => rows.lot.open(data.lot, data.quantity),
    LotSplit({ data: { lot, left, part, quantity, neverLeft } }, rows) {
      rows.lot.change(lot, left);
      rows.lot.open(part, quantity);
      if (neverLeft?.arrived) correctHandover(neverLeft.transfer, neverLeft.arrived, rows);
    },
    LotMerged({ data: { lot, into, total } }, rows) {
      rows.lot.change(lot, { amount: '0' });
      rows.lot.change(into, total);
    },
    QuantityBooked: recordQuantityChange,

    MaterialRequested: recordRequest,
    SiphonAttempted: recordRefusal,
    OfferAccepted: recordHandover,
    TransferCancelled: removeHandover,
    AttemptReported: recordReport,
    AttemptReportWithdrawn: removeReport,
  },
});
