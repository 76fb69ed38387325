// Second looks at a run: reviewing an unusual balance, correcting amounts, and striking out a run that never happened.
import { isLargeDifference } from '../../../community/index.ts';
import {
  accept, add, canonicalJson, compare, decider, defined, isNegative, isPositive, massOf, negated, quantity, subtract,
  type Decision, type Quantity,
} from '../../../kernel/index.ts';
import { denial } from '../../enforcement/denial.ts';
import { dayOf, type YieldsRevised } from '../../limits/yield.ts';
import { deniedIntake } from '../../lots/intake.ts';
import type { HeldLot } from '../../lots/lot.ts';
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

function obstacleTo({ cause, change, madeOf = [] }: Change, lot: HeldLot, run: Run): Obstacle | undefined {
  // A heap that was emptied and refilled may have lost restrictions which the returning material still has.
  if (lot.mergedInto !== undefined || !madeOf.every((material) => lot.madeOf?.includes(material))) return 'merged';
  if (lot.custodian !== run.facility || lot.owner !== run.owner) return 'handed-over';
  return cause === 'made' && isNegative(add(lot.quantity, change)) ? 'used' : undefined;
}

/** The shares of a product follow its correction, on the day that it was made. */
function revisedYields({ lot, change }: Change, run: Run, { correction }: RunCorrection): YieldsRevised[] {
  const [entry, mass] = [run.entries[lot], massOf(change)];
  if (!mass || !entry?.sharedOut?.length) return [];
  const yields = entry.sharedOut.map((clause) => ({ ...clause, mass, day: dayOf(run.recordedAt), source: `${correction} ${lot}` }));
  return [{ type: 'YieldsRevised', data: { booking: entry.position, yields } }];
}

function booked(run: Run, correction: RunCorrection, context: Context): Decision<OnRunStream> {
  const movement = new Movement(context, context.lots);
  const changes = changesBetween(run, correction);
  const obstacles = changes.map((one) => ({ lot: one.lot, act: obstacleTo(one, movement.lot(one.lot), run) })).filter(({ act }) => act);
  if (obstacles.length > 0) throw runRejections.RunIsBuiltOn({ obstacles });
  for (const { lot, material, cause, change } of changes) {
    assertFree(movement.lot(lot));
    const by = isPositive(change) && deniedIntake(movement.lot(lot), intakeOf(material, context));
    if (by) throw denial(by);
    movement.book(lot, { cause, change, partOf: { kind: 'run', id: run.run }, ...defined({ corrects: run.entries[lot]?.position }) });
  }
  const yields = changes.flatMap((change) => revisedYields(change, run, correction));
  return accept<OnRunStream>({ type: 'RunCorrected', data: { ...ofRun(run), ...correction } }, ...movement.events, ...yields);
}

/** People correct their own small slips alone, as long as the products are untouched and no review is due or done. */
function needsSecond(run: Run, figures: Figures, { actor, charter, lots }: Context): boolean {
  const isUntouched = (line: LotLine) => lots.some((lot) =>
    lot.status === 'held' && lot.lot === line.lot && lot.heldSince === run.entries[line.lot]?.position && compare(lot.quantity, line.quantity) === 0);
  const isLarge = changesBetween(run.agreed, figures).some(({ change }) => isLargeDifference(charter, change));
  return actor !== run.by || run.state !== 'balanced' || isLarge || !run.outputs.every(isUntouched);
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
