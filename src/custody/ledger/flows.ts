// What went into and out of each lot and run, as corrected since, and as far as one viewer may see it.
import { add, isNegative, negated, type Quantity, type Viewer } from '#kernel';
import { amountIn } from './entries.ts';
import { seesBooksOf, seesEntry } from './ledger.queries.ts';
import { withSourceCorrected, type EntryRow, type LedgerTables } from './ledger.view.ts';
import { ledgerRejections } from './rejections.ts';

export interface Flow {
  readonly entry: EntryRow;
  /** Its log position or, for a late load, just after that of the count it explains. */
  readonly order: number;
  /** A handover that only changes the amount because its weight was corrected. */
  readonly isReweighed: boolean;
  readonly way: 'in' | 'out';
  /** Positive. */
  readonly quantity: Quantity;
  /** All that was in the lot together with it: just after it came, or just before it left. */
  readonly pool: Quantity;
}

export interface LotFlows {
  readonly flows: readonly Flow[];
  readonly balance: Quantity;
  readonly last: EntryRow;
}

/** An input or output of a run. `way` is that of its lot: an input goes out. */
export type RunFlow = Flow & { readonly mass: Quantity };

const MOST_ENTRIES = 100_000;
/** Entries worked on before other requests get a turn. */
export const TURN = 100;
/** Small enough to fit backdated entries between two positions, in the order they were recorded. */
const BACKDATED_STEP = 2 ** -24;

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

  /** Undefined if the viewer may see none of its entries. @throws Rejection TraceTooLarge */
  *ofLot(lot: string): Generator<void, LotFlows | undefined> {
    if (!this.lots.has(lot)) this.lots.set(lot, yield* this.readLot(lot));
    return this.lots.get(lot);
  }

  /** Empty unless the viewer may see all of the run, since its proportions would give away the rest. */
  *ofRun(run: string): Generator<void, readonly RunFlow[]> {
    const known = this.runs.get(run);
    if (known) return known;
    const lines = [...this.tables.entry.scan({ run })].filter(({ corrects }) => corrects === null);
    const flows: RunFlow[] = [];
    for (const { lot, key } of lines.every((line) => seesEntry(this.viewer, line)) ? lines : []) {
      yield* this.ofLot(lot);
      const flow = this.byEntry.get(key);
      if (flow) flows.push({ ...flow, mass: amountIn('KGM', this.tables.mass.get(`${run} ${lot}`)?.kilograms) });
    }
    this.runs.set(run, flows);
    return flows;
  }

  private *inOrder(lot: string): Generator<void, Pick<Flow, 'entry' | 'order'>[]> {
    const counts = new Map([...this.tables.backdated.scan({ lot })].map(({ entry, count }) => [entry, count]));
    const entries = [];
    for (const entry of this.tables.entry.scan({ lot })) {
      if (++this.read > MOST_ENTRIES) throw ledgerRejections.TraceTooLarge();
      if (this.read % TURN === 0) yield;
      const position = counts.get(entry.since) ?? entry.since;
      entries.push({
        entry: withSourceCorrected(this.tables, entry),
        order: position + (entry.since - position) * BACKDATED_STEP,
      });
    }
    return entries.toSorted((a, b) => a.order - b.order);
  }

  /** By the position that they amend. For an outsider, a correction of an entry from before their time amends what they received. */
  private amendmentsOf(lot: string, entries: readonly EntryRow[]) {
    const visible = [...this.tables.amendment.scan({ lot })].filter(({ owner, custodian }) =>
      seesBooksOf(this.viewer, owner, custodian),
    );
    const hidden = new Set(entries.filter((entry) => !seesEntry(this.viewer, entry)).map(({ since }) => since));
    const receipts = entries
      .filter((entry) => !hidden.has(entry.since) && !this.sawBefore(entry))
      .map(({ since }) => since);
    return Map.groupBy(visible, ({ entry, since }) =>
      hidden.has(entry) ? receipts.findLast((receipt) => receipt < since) : entry,
    );
  }

  private *readLot(lot: string): Generator<void, LotFlows | undefined> {
    const ordered = yield* this.inOrder(lot);
    const amendments = this.amendmentsOf(
      lot,
      ordered.map(({ entry }) => entry),
    );
    // Positions of the corrections that are already counted in the entry they correct.
    const applied = new Set<number>();
    const flows: Flow[] = [];
    let result: LotFlows | undefined;
    for (const [index, { entry, order }] of ordered.entries()) {
      if (index % TURN === TURN - 1) yield;
      if (!seesEntry(this.viewer, entry) || applied.has(entry.since)) continue;
      const before = result?.balance ?? amountIn(entry.unit);
      let change = this.changeIn(entry, before);
      const isReweighed = entry.kind === 'handed-over' && change.amount === '0';
      for (const { amount, since } of amendments.get(entry.since) ?? []) {
        change = add(change, amountIn(entry.unit, amount));
        applied.add(since);
      }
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

  /** For an outsider, a lot begins when it reaches them and ends when they pass it on. */
  private changeIn(entry: EntryRow, before: Quantity): Quantity {
    const { owner, custodian, unit } = entry;
    if (!seesBooksOf(this.viewer, owner, custodian)) return negated(before);
    return amountIn(unit, this.sawBefore(entry) ? entry.amount : entry.balance);
  }

  private sawBefore({ owner, custodian, formerOwner, formerCustodian }: EntryRow): boolean {
    return seesBooksOf(this.viewer, formerOwner ?? owner, formerCustodian ?? custodian);
  }
}
