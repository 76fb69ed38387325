// Traces where a lot's material came from and where it went.
// A lot is treated as evenly mixed, so each outflow takes a proportional part of everything in it. A run passes
// material on in proportion to mass. The same calculation serves both directions, walking the flows forwards or
// backwards in log order.
import { add, compare, scaleInProportion, isPositive, subtract, type Quantity, type Viewer } from '#kernel';
import { CAUSES } from '../lot-state/movement.events.ts';
import { quantityInUnit } from './entries.ts';
import { Flows, ENTRIES_PER_TURN, type Flow, type RunFlow } from './flows.ts';
import type { LedgerEntryRow, LedgerTables } from './ledger.view.ts';

export const STEP_KINDS = ['split', 'merged', 'used', 'made'] as const;
export const END_KINDS = [
  'intake',
  'found',
  'made',
  'received',
  'held',
  'used',
  'disposed',
  'given',
  'lost',
  'taken',
  'run-loss',
  'corrected',
] as const;

/** Material passing between two lots, or between a lot and a run: `used` leads to a run, and `made` comes from one. */
export interface TraceStep {
  readonly kind: (typeof STEP_KINDS)[number];
  readonly from: string;
  readonly to: string;
  readonly material: string;
  readonly quantity: Quantity;
  /** How much of `quantity` belongs to this trace. */
  readonly share: Quantity;
  readonly position: number;
  readonly at: string;
}

/** An end point of a trace: where material entered the books, where it left them, or where it is now. */
export interface TraceEnd {
  readonly kind: (typeof END_KINDS)[number];
  readonly lot: string;
  readonly material: string;
  readonly share: Quantity;
  readonly provenance: string | null;
  readonly party: string;
}

export interface TraceSide {
  readonly steps: TraceStep[];
  readonly ends: TraceEnd[];
}

export interface Trace {
  readonly lot: string;
  readonly material: string;
  readonly up: TraceSide;
  readonly down: TraceSide;
}

/**
 * A flow along which the trace leaves a lot or a run. For a run, `whole` is the total mass of its inputs when tracing
 * downstream, and of its outputs when tracing upstream.
 */
type Exit =
  | { readonly flow: Flow; readonly next: string | null }
  | { readonly flow: Flow; readonly run: string; readonly whole: Quantity };

const totalMass = (lines: readonly RunFlow[], way: Flow['way']): Quantity =>
  lines.filter((line) => line.way === way).reduce((sum, { mass }) => add(sum, mass), quantityInUnit('KGM'));

/**
 * Returns `amount * part / whole`, but never more than `amount`. `part` can exceed `whole`, because a late correction
 * may reduce a lot below the quantity that has already been taken out of it.
 */
const cappedProportion = (amount: Quantity, part: Quantity, whole: Quantity): Quantity =>
  compare(part, whole) >= 0 ? amount : scaleInProportion(amount, part, whole);

function classifyTraceEnd({ entry, way, isReweighed }: Flow): TraceEnd['kind'] {
  if (entry.corrects !== null) return 'corrected';
  // A correction can turn a count's shortfall into a surplus, or the other way round.
  if (entry.kind === 'lost' || entry.kind === 'found' || isReweighed) return way === 'in' ? 'found' : 'lost';
  // This is a recovery for which the viewer sees no theft.
  if (entry.kind === 'taken' && way === 'in') return 'found';
  return CAUSES.find((cause) => cause === entry.kind) ?? (way === 'in' ? 'received' : 'given');
}

/** Walks a trace in one direction: upstream along the inflows, or downstream along the outflows. */
class TraceWalk {
  private readonly flows: Flows;
  private readonly root: string;
  private readonly way: Flow['way'];
  private readonly side: TraceSide = { steps: [], ends: [] };
  /**
   * How much of the traced material is in each lot or run at the current point of the walk. For a run, this is a mass.
   */
  private readonly traced = new Map<string, Quantity>();

  constructor(flows: Flows, root: string, way: Flow['way']) {
    this.flows = flows;
    this.root = root;
    this.way = way;
  }

  *walk(): Generator<void, TraceSide> {
    const exits = (yield* this.findReachableExits()).toSorted(
      (a, b) => this.walkOrderOf(a.flow) - this.walkOrderOf(b.flow),
    );
    for (const [index, exit] of exits.entries()) {
      if (index % ENTRIES_PER_TURN === 0) yield;
      if ('run' in exit) this.followFlowFromRun(exit.flow, exit.run, exit.whole);
      else yield* this.followFlowFromLot(exit.flow, exit.next);
    }
    if (this.way === 'out') yield* this.addHeldEnds();
    return this.side;
  }

  private walkOrderOf({ order }: Flow): number {
    return this.way === 'out' ? order : -order;
  }

  /** Lists each exit that the material may have taken, without duplicates. */
  private *findReachableExits(): Generator<void, Exit[]> {
    const exits: Exit[] = [];
    const earliest = new Map<string, number>();
    const runs = new Set<string>();
    const arrivals = [{ lot: this.root, rank: -Infinity }];
    for (const { lot, rank } of arrivals) {
      const covered = earliest.get(lot) ?? Infinity;
      if (rank >= covered) continue;
      earliest.set(lot, rank);
      const { flows = [] } = (yield* this.flows.flowsOfLot(lot)) ?? {};
      const ahead = flows.filter(
        (flow) => flow.way === this.way && this.walkOrderOf(flow) > rank && this.walkOrderOf(flow) < covered,
      );
      for (const flow of this.way === 'out' ? ahead : ahead.toReversed()) {
        const { otherLot, run, corrects } = flow.entry;
        const lines = run === null || corrects !== null ? [] : yield* this.flows.flowsOfRun(run);
        exits.push({ flow, next: lines.length > 0 ? run : otherLot });
        if (otherLot !== null) arrivals.push({ lot: otherLot, rank: this.walkOrderOf(flow) });
        if (run !== null && lines.length > 0 && !runs.has(run)) {
          runs.add(run);
          const whole = totalMass(lines, this.way);
          const beyond = lines.filter(({ way }) => way !== this.way);
          exits.push(...beyond.map((line) => ({ flow: line, run, whole })));
          arrivals.push(...beyond.map((line) => ({ lot: line.entry.lot, rank: this.walkOrderOf(line) })));
        }
      }
    }
    return exits;
  }

  private *followFlowFromLot(flow: Flow, next: string | null): Generator<void> {
    const { entry, quantity, pool } = flow;
    const traced = this.traced.get(entry.lot) ?? quantityInUnit(entry.unit);
    // The traced lot's own flows count in full, so a part that returns to the lot is not counted again.
    const share = entry.lot === this.root ? quantity : cappedProportion(traced, quantity, pool);
    if (!isPositive(share)) return;
    this.traced.set(entry.lot, subtract(traced, share));
    if (next === null) return this.addEnd(classifyTraceEnd(flow), entry, share);
    this.addStep(flow, entry.lot, next, share);
    if (entry.run === null) return this.addTracedAmount(next, share);
    const lines = yield* this.flows.flowsOfRun(next);
    const mass = cappedProportion(
      lines.find((line) => line.entry === entry)?.mass ?? quantityInUnit('KGM'),
      share,
      quantity,
    );
    this.addTracedAmount(next, mass);
    if (this.way === 'out')
      this.addEnd(
        'run-loss',
        entry,
        subtract(mass, cappedProportion(mass, totalMass(lines, 'in'), totalMass(lines, 'out'))),
      );
  }

  private followFlowFromRun(flow: Flow, run: string, whole: Quantity): void {
    const mass = this.traced.get(run);
    if (!mass) return;
    const share = cappedProportion(flow.quantity, mass, whole);
    this.addStep(flow, run, flow.entry.lot, share);
    this.addTracedAmount(flow.entry.lot, share);
  }

  private *addHeldEnds(): Generator<void> {
    for (const id of new Set([this.root, ...this.traced.keys()])) {
      const lot = yield* this.flows.flowsOfLot(id);
      const traced = id === this.root ? undefined : this.traced.get(id);
      if (lot) this.addEnd('held', lot.last, traced && compare(traced, lot.balance) < 0 ? traced : lot.balance);
    }
  }

  private addTracedAmount(to: string, share: Quantity): void {
    this.traced.set(to, add(share, this.traced.get(to) ?? quantityInUnit(share.unit)));
  }

  private addStep(
    { entry: { kind, material, since, at }, quantity }: Flow,
    near: string,
    far: string,
    share: Quantity,
  ): void {
    const [from, to] = this.way === 'out' ? [near, far] : [far, near];
    this.side.steps.push({ kind: kind as TraceStep['kind'], from, to, material, quantity, share, position: since, at });
  }

  private addEnd(
    kind: TraceEnd['kind'],
    { lot, material, provenance, custodian, formerCustodian }: LedgerEntryRow,
    share: Quantity,
  ): void {
    if (!isPositive(share)) return;
    const party = kind === 'received' ? (formerCustodian ?? custodian) : custodian;
    this.side.ends.push({ kind, lot, material, share, provenance: this.way === 'in' ? provenance : null, party });
  }
}

/**
 * Traces a lot in both directions. Returns undefined if the lot does not exist or the viewer may see none of its
 * history.
 * @throws Rejection TraceTooLarge
 */
export function* traceLot(tables: LedgerTables, viewer: Viewer, lot: string): Generator<void, Trace | undefined> {
  const flows = new Flows(tables, viewer);
  const own = yield* flows.flowsOfLot(lot);
  if (!own) return undefined;
  const up = yield* new TraceWalk(flows, lot, 'in').walk();
  const down = yield* new TraceWalk(flows, lot, 'out').walk();
  return { lot, material: own.last.material, up, down };
}
