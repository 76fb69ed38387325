// Reads the flows of material into and out of lots and runs. Applies corrections, and leaves out what the viewer may
// not see.
import { add, isNegative, negated, type Quantity, type Viewer } from '#kernel';
import { matchRecoveries } from '../heaps/recoveries.ts';
import { quantityInUnit } from './entries.ts';
import { maySeeBooksOf, maySeeLedgerEntry } from './ledger.queries.ts';
import { withSourceCorrected, type LedgerEntryRow, type LedgerTables } from './ledger.view.ts';
import { ledgerRejections } from './rejections.ts';

export interface Flow {
  readonly entry: LedgerEntryRow;
  /**
   * The sort order, normally the entry's log position. A load that was recorded after a stock count, but explains its
   * difference, sorts just after that count.
   */
  readonly order: number;
  /** True for a handover whose only change in amount comes from a corrected weight. */
  readonly isReweighed: boolean;
  readonly way: 'in' | 'out';
  /** Always positive. `way` gives the direction. */
  readonly quantity: Quantity;
  /** The lot's total amount, including this flow: just after an inflow, or just before an outflow. */
  readonly pool: Quantity;
}

export interface LotFlows {
  readonly flows: readonly Flow[];
  readonly balance: Quantity;
  readonly last: LedgerEntryRow;
}

/** An input or output of a run. `way` is seen from the lot, so a run's input is `out`. */
export type RunFlow = Flow & { readonly mass: Quantity };

const MAX_ENTRIES = 100_000;
/** How many entries to process before letting other requests run. */
export const ENTRIES_PER_TURN = 100;
/**
 * A tiny fraction of one log position. Backdated entries use multiples of it to sort between two log positions, in the
 * order in which they were recorded.
 */
const BACKDATED_STEP = 2 ** -24;

/**
 * Cancels each recovery against its theft. So only what is still missing counts as taken, and what came back keeps its
 * origin. Returns what to add to the change of each such entry, by its key.
 */
function offsetRecoveries(bookings: readonly { key: string; change: Quantity }[]): Map<string, Quantity> {
  const offsets = new Map<string, Quantity>();
  const offset = (key: string, by: Quantity) => offsets.set(key, add(by, offsets.get(key) ?? quantityInUnit(by.unit)));
  for (const { theft, recovery, quantity } of matchRecoveries(bookings)) {
    offset(theft.key, quantity);
    offset(recovery.key, negated(quantity));
  }
  return offsets;
}

export class Flows {
  private readonly tables: LedgerTables;
  private readonly viewer: Viewer;
  private readonly lots = new Map<string, LotFlows | undefined>();
  private readonly runs = new Map<string, readonly RunFlow[]>();
  private readonly byEntry = new Map<string, Flow>();
  private read = 0;

  constructor(tables: LedgerTables, viewer: Viewer) {
    this.tables = tables;
    this.viewer = viewer;
  }

  /** A lot's flows, or undefined if the viewer may see none of its entries. @throws Rejection TraceTooLarge */
  *flowsOfLot(lot: string): Generator<void, LotFlows | undefined> {
    if (!this.lots.has(lot)) this.lots.set(lot, yield* this.readLot(lot));
    return this.lots.get(lot);
  }

  /** A run's flows. Empty unless the viewer may see them all, because the proportions would reveal the hidden ones. */
  *flowsOfRun(run: string): Generator<void, readonly RunFlow[]> {
    const known = this.runs.get(run);
    if (known) return known;
    const lines = [...this.tables.entry.scan({ run })].filter(({ corrects }) => corrects === null);
    const flows: RunFlow[] = [];
    for (const { lot, key } of lines.every((line) => maySeeLedgerEntry(this.viewer, line)) ? lines : []) {
      yield* this.flowsOfLot(lot);
      const flow = this.byEntry.get(key);
      if (flow) flows.push({ ...flow, mass: quantityInUnit('KGM', this.tables.mass.get(`${run} ${lot}`)?.kilograms) });
    }
    this.runs.set(run, flows);
    return flows;
  }

  private *readEntriesInOrder(lot: string): Generator<void, Pick<Flow, 'entry' | 'order'>[]> {
    const counts = new Map([...this.tables.backdated.scan({ lot })].map(({ entry, count }) => [entry, count]));
    const entries = [];
    for (const entry of this.tables.entry.scan({ lot })) {
      if (++this.read > MAX_ENTRIES) throw ledgerRejections.TraceTooLarge();
      if (this.read % ENTRIES_PER_TURN === 0) yield;
      const position = counts.get(entry.since) ?? entry.since;
      entries.push({
        entry: withSourceCorrected(this.tables, entry),
        order: position + (entry.since - position) * BACKDATED_STEP,
      });
    }
    return entries.toSorted((a, b) => a.order - b.order);
  }

  /**
   * Groups a lot's corrections by the log position of the entry that they correct. An outsider may not be allowed to
   * see that entry. The correction is then grouped under the entry in which the outsider received the lot.
   */
  private groupCorrectionsByEntry(lot: string, entries: readonly LedgerEntryRow[]) {
    const visible = [...this.tables.amendment.scan({ lot })].filter(({ owner, custodian }) =>
      maySeeBooksOf(this.viewer, owner, custodian),
    );
    const hidden = new Set(entries.filter((entry) => !maySeeLedgerEntry(this.viewer, entry)).map(({ since }) => since));
    const receipts = entries
      .filter((entry) => !hidden.has(entry.since) && !this.couldSeeLotBefore(entry))
      .map(({ since }) => since);
    return Map.groupBy(visible, ({ entry, since }) =>
      hidden.has(entry) ? receipts.findLast((receipt) => receipt < since) : entry,
    );
  }

  private *readLot(lot: string): Generator<void, LotFlows | undefined> {
    const ordered = yield* this.readEntriesInOrder(lot);
    const amendments = this.groupCorrectionsByEntry(
      lot,
      ordered.map(({ entry }) => entry),
    );
    // Positions of the corrections already applied to the entries that they correct.
    const applied = new Set<number>();
    function withCorrections({ since, unit }: LedgerEntryRow, change: Quantity): Quantity {
      const corrections = amendments.get(since) ?? [];
      for (const correction of corrections) applied.add(correction.since);
      return corrections.map(({ amount }) => quantityInUnit(unit, amount)).reduce(add, change);
    }
    const offsets = offsetRecoveries(
      ordered
        .filter(
          ({ entry }) => entry.kind === 'taken' && entry.corrects === null && maySeeLedgerEntry(this.viewer, entry),
        )
        .map(({ entry }) => ({
          key: entry.key,
          change: withCorrections(entry, quantityInUnit(entry.unit, entry.amount)),
        })),
    );
    const flows: Flow[] = [];
    let result: LotFlows | undefined;
    for (const [index, { entry, order }] of ordered.entries()) {
      if (index % ENTRIES_PER_TURN === ENTRIES_PER_TURN - 1) yield;
      if (!maySeeLedgerEntry(this.viewer, entry) || applied.has(entry.since)) continue;
      const before = result?.balance ?? quantityInUnit(entry.unit);
      const entered = this.visibleChange(entry, before);
      const isReweighed = entry.kind === 'handed-over' && entered.amount === '0';
      const change = add(withCorrections(entry, entered), offsets.get(entry.key) ?? quantityInUnit(entry.unit));
      result = { flows, balance: add(before, change), last: entry };
      if (change.amount === '0') continue;
      const flow: Flow = isNegative(change)
        ? { entry, order, isReweighed, way: 'out', quantity: negated(change), pool: before }
        : { entry, order, isReweighed, way: 'in', quantity: change, pool: result.balance };
      flows.push(flow);
      this.byEntry.set(entry.key, flow);
    }
    return result;
  }

  /**
   * The change as the viewer sees it. For an outsider, a lot starts when they receive it and ends when they pass it on.
   */
  private visibleChange(entry: LedgerEntryRow, before: Quantity): Quantity {
    const { owner, custodian, unit } = entry;
    if (!maySeeBooksOf(this.viewer, owner, custodian)) return negated(before);
    return quantityInUnit(unit, this.couldSeeLotBefore(entry) ? entry.amount : entry.balance);
  }

  private couldSeeLotBefore({ owner, custodian, formerOwner, formerCustodian }: LedgerEntryRow): boolean {
    return maySeeBooksOf(this.viewer, formerOwner ?? owner, formerCustodian ?? custodian);
  }
}
