// Second looks at a run: reviewing an unusual balance, correcting amounts, and striking out a run that never happened.
import { isLargeDifference } from '../../../community/index.ts';
import {
  accept, add, canonicalJson, compare, decider, isNegative, isPositive, negated, quantity, subtract,
  type Decision, type Quantity,
} from '../../../kernel/index.ts';
import { bookingsFor } from '../../corrections/consequences.ts';
import type { Trail } from '../../corrections/history.ts';
import { denial } from '../../enforcement/denial.ts';
import { deniedIntake } from '../../lots/intake.ts';
import { assertFree } from '../../movements/in-hand.ts';
import { Movement } from '../../movements/movement.ts';
import { assertBalances, isWithinTolerance, namedLosses, NO_MASS, totalMass, weighed } from '../balance.ts';
import { runRejections } from '../rejections.ts';
import { assertFits, intakeOf, operated, type RunContext } from './recording.ts';
import type { ConfirmRunCorrection, CorrectRun, DropRunCorrection, ReviewRun, StrikeOutRun } from './run.commands.ts';
import { figuresOf, runFold, type Figures, type LotLine, type OfRun, type Run, type RunCorrection, type OnRunStream } from './run.ts';

interface Context extends RunContext {
  /** Who can confirm the waiting correction or, without one, review the present figures. */
  readonly seconds: readonly string[];
  /** What has become of each input and product. */
  readonly trails: readonly Trail[];
}

/** What a correction books on one lot. */
interface Change extends LotLine {
  readonly cause: 'used' | 'made';
  readonly change: Quantity;
}

export type Obstacle = 'merged' | 'handed-over' | 'used';

const ofRun = ({ run, facility, owner }: Run): OfRun => ({ run, facility, owner });

function existing(run: Run | null): Run {
  if (!run) throw runRejections.NoSuchRun();
  return run;
}

function changesBetween(before: Figures, after: Figures): Change[] {
  const growth = (line: LotLine, corrected = line) => subtract(corrected.quantity, line.quantity);
  return [
    ...before.inputs.map((line, n): Change => ({ ...line, cause: 'used', change: negated(growth(line, after.inputs[n])) })),
    ...before.outputs.map((line, n): Change => ({ ...line, cause: 'made', change: growth(line, after.outputs[n]) })),
  ].filter(({ change }) => change.amount !== '0');
}

function trailOf({ lot }: LotLine, { trails }: Context): Trail {
  const trail = trails.find(({ entry }) => entry.lot === lot);
  if (!trail) throw new Error(`the trail of ${lot} was not loaded`);
  return trail;
}

function obstacleTo(line: Change, { end, measurement }: Trail, movement: Movement, run: Run): Obstacle | undefined {
  const lot = movement.lot(end);
  if (lot.custodian !== run.facility || lot.owner !== run.owner) return 'handed-over';
  if (measurement) return undefined;
  if (isNegative(line.change)) return line.cause === 'made' && isNegative(add(lot.quantity, line.change)) ? 'used' : undefined;
  // A heap that was emptied and refilled may have lost restrictions which the added material still has.
  const madeOf = line.cause === 'made' ? run.inputs.flatMap((input) => [input.material, ...(input.madeOf ?? [])]) : (line.madeOf ?? []);
  return madeOf.every((material) => lot.madeOf?.includes(material)) ? undefined : 'merged';
}

/** Each line is booked like any corrected entry: on the heap that has the material now, and against a count made since. */
function booked(run: Run, correction: RunCorrection, context: Context): Decision<OnRunStream> {
  const movement = new Movement(context, context.lots);
  const changes = changesBetween(run, correction).map((line) => ({ ...line, trail: trailOf(line, context) }));
  const obstacles = changes.map((line) => ({ lot: line.lot, act: obstacleTo(line, line.trail, movement, run) })).filter(({ act }) => act);
  if (obstacles.length > 0) throw runRejections.RunIsBuiltOn({ obstacles });
  for (const { material, change, trail } of changes) {
    const lot = movement.lot(trail.end);
    assertFree(lot);
    const by = isPositive(change) && !trail.measurement && deniedIntake(lot, intakeOf(material, context));
    if (by) throw denial(by);
    for (const booking of bookingsFor(trail, change)) movement.book(lot.lot, { ...booking, partOf: { kind: 'run', id: run.run } });
  }
  return accept<OnRunStream>({ type: 'RunCorrected', data: { ...ofRun(run), ...correction } }, ...movement.events);
}

/** People correct their own small slips alone, as long as the products are untouched, no count is affected and no review is due or done. */
function needsSecond(run: Run, figures: Figures, context: Context): boolean {
  const { actor, charter, lots } = context;
  const isUntouched = (line: LotLine) => lots.some((lot) =>
    lot.status === 'held' && lot.lot === line.lot && lot.heldSince === run.entries[line.lot] && compare(lot.quantity, line.quantity) === 0);
  const isLarge = changesBetween(run.agreed, figures).some(({ change }) => isLargeDifference(charter, change));
  const wasMeasured = changesBetween(run, figures).some((line) => trailOf(line, context).measurement);
  return actor !== run.by || run.state !== 'balanced' || isLarge || wasMeasured || !run.outputs.every(isUntouched);
}

function correctable(state: Run | null, context: Context): Run {
  const run = existing(state);
  operated(context);
  if (run.state === 'struck-out') throw runRejections.RunStruckOut();
  if (run.waiting) throw runRejections.RunCorrectionWaits();
  return run;
}

function correct(run: Run, figures: Figures, reason: string, context: Context): Decision<OnRunStream> {
  const correction = { correction: context.newId(), reason, by: context.actor, ...figures };
  // Tried first, so that nobody is asked to confirm what cannot be booked.
  const decision = booked(run, correction, context);
  return needsSecond(run, figures, context) ? accept({ type: 'RunCorrectionProposed', data: { ...ofRun(run), ...correction } }) : decision;
}

function restated(run: Run, { lots, losses }: CorrectRun): Figures {
  const stranger = lots.find(({ lot }) => !run.entries[lot]);
  if (stranger) throw runRejections.NotPartOfRun({ lot: stranger.lot });
  const restate = (line: LotLine): LotLine => {
    const stated = lots.find(({ lot }) => lot === line.lot);
    return stated ? { ...line, ...weighed({ ...line, quantity: quantity(stated.quantity.amount, stated.quantity.unit), mass: stated.mass }) } : line;
  };
  const batch = { inputs: run.inputs.map(restate), outputs: run.outputs.map(restate), losses: losses ? namedLosses(losses) : run.losses };
  if (canonicalJson({ ...batch, state: run.state }) === canonicalJson(figuresOf(run))) throw runRejections.RunUnchanged();
  assertBalances(batch);
  return { ...batch, state: isWithinTolerance(batch, run.recipe) ? 'balanced' : 'unusual' };
}

function assertSecond({ seconds, actor }: Context): void {
  if (!seconds.includes(actor)) throw runRejections.NotASecondForRun();
}

export const correcting = decider<OnRunStream, Run | null>()({
  ...runFold,
  decide: {
    ReviewRun({ note }: ReviewRun, state, context: Context) {
      const run = existing(state);
      assertSecond(context);
      if (run.waiting) throw runRejections.RunCorrectionWaits();
      if (run.state !== 'unusual') throw runRejections.NothingWaitsOnRun();
      return accept({ type: 'RunReviewed', data: { ...ofRun(run), note } });
    },

    CorrectRun(command: CorrectRun, state, context: Context) {
      const run = correctable(state, context);
      const figures = restated(run, command);
      if (compare(totalMass(figures.inputs), totalMass(run.inputs)) > 0) assertFits(figures, context.facility);
      return correct(run, figures, command.reason, context);
    },

    StrikeOutRun({ reason }: StrikeOutRun, state, context: Context) {
      const run = correctable(state, context);
      const nothing = (line: LotLine): LotLine => ({ ...line, quantity: { ...line.quantity, amount: '0' }, mass: NO_MASS });
      return correct(run, { inputs: run.inputs.map(nothing), outputs: run.outputs.map(nothing), losses: [], state: 'struck-out' }, reason, context);
    },

    ConfirmRunCorrection({ correction }: ConfirmRunCorrection, state, context: Context) {
      const run = existing(state);
      if (run.waiting?.correction !== correction) throw runRejections.NothingWaitsOnRun();
      assertSecond(context);
      return booked(run, run.waiting, context);
    },

    DropRunCorrection({ correction }: DropRunCorrection, state, context: Context) {
      const run = existing(state);
      if (run.waiting?.correction !== correction) throw runRejections.NothingWaitsOnRun();
      if (context.actor !== run.waiting.by) assertSecond(context);
      return accept({ type: 'RunCorrectionDropped', data: { ...ofRun(run), correction } });
    },
  },
});
