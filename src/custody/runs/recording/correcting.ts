// Decides on reviewing a run with an unusual balance, correcting its amounts, and striking out a run that never
// happened.
import { isLargeDifference, isOnlyEligibleConfirmer } from '#community';
import {
  accept,
  add,
  canonicalJson,
  compare,
  decider,
  isNegative,
  isPositive,
  negated,
  quantity,
  subtract,
  type Act,
  type Decision,
  type Quantity,
} from '#kernel';
import {
  bookCorrection,
  amountMissingFor,
  takingCorrectionEvents,
  affectedHandoversByAccount,
} from '../../corrections/correction-effects.ts';
import { assertIncreaseAllowed, correctionMadeEvent, type TrailContext } from '../../corrections/correction.ts';
import { correctMarks, type MarkedLine } from '../../corrections/marked-lines.ts';
import { assertLotUnlocked } from '../../movements/in-hand.ts';
import { Movement } from '../../movements/movement.ts';
import { assertMassBalance, normaliseLosses, NO_MASS, totalMass, withMassInKilograms } from '../balance.ts';
import { runRejections } from '../rejections.ts';
import { assertWithinCapacity, assertMayOperateFacility, type RunContext } from './recording.ts';
import type { ConfirmRunCorrection, CorrectRun, DropRunCorrection, ReviewRun, StrikeOutRun } from './run.commands.ts';
import {
  judgeBalance,
  pickRunFigures,
  runFold,
  type Figures,
  type LotLine,
  type RunFields,
  type Run,
  type RunCorrection,
  type RunStreamEvent,
  withoutRejects,
} from './run.ts';
import { changesHands, correctedChanges, type Trail } from '../../corrections/history.ts';
import type { Booking } from '../../lot-state/movement.events.ts';

interface Context extends RunContext {
  /** The people who may confirm the waiting correction or, if there is none, review the run. */
  readonly seconds: readonly string[];
  /** The history of each input and product since the run. */
  readonly lines: readonly TrailContext[];
  readonly marked: readonly MarkedLine[];
}

/** The change that a correction books on one lot. */
interface Change extends LotLine {
  readonly cause: 'used' | 'made';
  readonly change: Quantity;
}

export type Obstacle = 'merged' | 'used';

const runFieldsOf = ({ run, facility, owner }: Run): RunFields => ({ run, facility, owner });

function requireRun(run: Run | null): Run {
  if (!run) throw runRejections.NoSuchRun();
  return run;
}

function changesBetween(before: Figures, after: Figures): Change[] {
  const increaseOf = (line: LotLine, corrected = line) => subtract(corrected.quantity, line.quantity);
  return [
    ...before.inputs.map((line, n): Change => ({
      ...line,
      cause: 'used',
      change: negated(increaseOf(line, after.inputs[n])),
    })),
    ...before.outputs.map((line, n): Change => ({
      ...line,
      cause: 'made',
      change: increaseOf(line, after.outputs[n]),
    })),
  ].filter(({ change }) => change.amount !== '0');
}

function trailContextOf({ lot }: LotLine, { lines }: Context): TrailContext {
  const found = lines.find(({ trail }) => trail.entry.lot === lot);
  if (!found) throw new Error(`the trail of ${lot} was not loaded`);
  return found;
}

export const hasChangedHands = ({ trail }: TrailContext): boolean => trail.since.some(changesHands);

export const lineCorrectionId = (act: Act, lot: string): string => act.newId(`correction of ${lot}`);

/** The write-off of rejects follows their amount. It may have been corrected by itself, and never falls below nothing. */
function correctWriteOff({ operation, change }: Change, trail: Trail): Booking | undefined {
  const writeOff = operation && trail.since.find(({ kind }) => kind === 'booked');
  const written = writeOff && correctedChanges(trail).get(writeOff.position);
  if (!operation || !writeOff || !written) return undefined;
  const undone = compare(change, written) < 0 ? written : change;
  if (undone.amount === '0') return undefined;
  return { cause: 'disposed', change: negated(undone), operation, corrects: writeOff.position };
}

function findObstacle(line: Change, { trail, lot }: TrailContext, run: Run): Obstacle | undefined {
  if (isNegative(line.change)) {
    const broughtBack = correctWriteOff(line, trail)?.change;
    return amountMissingFor(trail, lot, broughtBack ? add(line.change, broughtBack) : line.change) && 'used';
  }
  if (trail.measurement || trail.counted) return undefined;
  // The material goes back into a heap. If that heap was emptied and refilled since the run, it may no longer carry the
  // material's restrictions, which blocks the correction.
  const madeOf =
    line.cause === 'made'
      ? run.inputs.flatMap((input) => [input.material, ...(input.madeOf ?? [])])
      : (line.madeOf ?? []);
  return madeOf.every((material) => lot.madeOf?.includes(material)) ? undefined : 'merged';
}

/** Later holders cannot see the run, so the change to their lot is recorded as a separate correction. */
function correctionEventsForLaterHolders(
  line: Change,
  { reason, by: proposedBy }: RunCorrection,
  context: TrailContext,
): RunStreamEvent[] {
  if (!hasChangedHands(context)) return [];
  const { lot, cause, material, quantity: was, change } = line;
  const { position: entry, custodian } = context.trail.entry;
  const amounts = { was, quantity: cause === 'made' ? add(was, change) : subtract(was, change) };
  const terms = {
    correction: lineCorrectionId(context, lot),
    lot,
    entry,
    cause,
    material,
    custodian,
    ...amounts,
    reason,
    proposedBy,
  };
  return [correctionMadeEvent(terms, context), ...takingCorrectionEvents(context.trail, change)];
}

/**
 * Refuses a correction that increases two lines under the same quota account. The quota check sees one line at a time,
 * so together they could exceed the quota.
 */
export function assertOneIncreasePerAccount(increased: readonly Trail[]): void {
  const accounts = increased.flatMap((trail) => [
    ...new Set(affectedHandoversByAccount(trail).map(({ party }) => party)),
  ]);
  if (new Set(accounts).size < accounts.length) throw runRejections.RaiseOneLotAtATime();
}

/**
 * Books each changed line of the run like any other corrected entry. The change goes to the lot that holds the material
 * now. If that lot has been counted since, the count's difference is adjusted instead.
 */
function bookRunCorrection(run: Run, correction: RunCorrection, context: Context): Decision<RunStreamEvent> {
  const movement = new Movement({ ...context, isSeconded: true }, context.lots);
  const changes = changesBetween(run, correction);
  const obstacles = changes
    .map((line) => {
      const ofLine = trailContextOf(line, context);
      const missing = amountMissingFor(ofLine.trail, ofLine.lot, line.change);
      return { lot: line.lot, act: findObstacle(line, ofLine, run), ...(missing && { missing, heap: ofLine.lot.lot }) };
    })
    .filter(({ act }) => act);
  if (obstacles.length > 0) throw runRejections.RunIsBuiltOn({ obstacles });
  assertOneIncreasePerAccount(
    changes.filter(({ change }) => isPositive(change)).map((line) => trailContextOf(line, context).trail),
  );
  for (const line of changes) {
    const ofLine = trailContextOf(line, context);
    const { lot, trail } = ofLine;
    assertLotUnlocked(lot);
    assertIncreaseAllowed(line.change, ofLine);
    const partOf = { kind: 'run', id: run.run } as const;
    const writeOff = correctWriteOff(line, trail);
    // Additions come first, so that the lot's amount never drops below zero.
    if (writeOff && isNegative(line.change)) movement.book(lot.lot, writeOff);
    bookCorrection(movement, trail, line.change, { partOf });
    if (writeOff && !isNegative(line.change)) movement.book(lot.lot, writeOff);
  }
  const laterHolderEvents = changes.flatMap((line) =>
    correctionEventsForLaterHolders(line, correction, trailContextOf(line, context)),
  );
  return accept<RunStreamEvent>(
    { type: 'RunCorrected', data: { ...runFieldsOf(run), ...correction } },
    ...laterHolderEvents,
    ...movement.events,
    ...correctMarks(laterHolderEvents, context),
  );
}

/**
 * Whether a second person must confirm the correction. Not needed for a small correction to one's own run, if the
 * products are untouched, no stock count is affected, and the run is within its tolerance.
 */
function needsConfirmation(run: Run, figures: Figures, context: Context): boolean {
  if (isOnlyEligibleConfirmer(context)) return false;
  const { actor, charter, lots } = context;
  const isUntouched = (line: LotLine) =>
    lots.some(
      (lot) =>
        lot.status === 'held' &&
        lot.lot === line.lot &&
        lot.heldSince === run.entries[line.lot] &&
        compare(lot.quantity, line.quantity) === 0,
    );
  const isLarge = changesBetween(run.agreed, figures).some(({ change }) => isLargeDifference(charter, change));
  const changed = changesBetween(run, figures).map((line) => trailContextOf(line, context));
  const isReliedOn = changed.some((line) => line.trail.measurement || line.trail.counted || hasChangedHands(line));
  return (
    actor !== run.by ||
    run.state !== 'balanced' ||
    isLarge ||
    isReliedOn ||
    !withoutRejects(run.outputs).every(isUntouched)
  );
}

function requireCorrectableRun(state: Run | null, context: Context): Run {
  const run = requireRun(state);
  assertMayOperateFacility(context);
  if (run.state === 'struck-out') throw runRejections.RunStruckOut();
  if (run.waiting) throw runRejections.RunCorrectionWaits();
  return run;
}

function decideRunCorrection(run: Run, figures: Figures, reason: string, context: Context): Decision<RunStreamEvent> {
  const correction = { correction: context.newId(), reason, by: context.actor, ...figures };
  // Try the booking first, so that nobody is asked to confirm an impossible correction.
  const decision = bookRunCorrection(run, correction, context);
  return needsConfirmation(run, figures, context)
    ? accept({ type: 'RunCorrectionProposed', data: { ...runFieldsOf(run), ...correction } })
    : decision;
}

function buildCorrectedFigures(run: Run, { lots, losses }: CorrectRun): Figures {
  const stranger = lots.find(({ lot }) => !run.entries[lot]);
  if (stranger) throw runRejections.NotPartOfRun({ lot: stranger.lot });
  const applyCorrectedAmount = (line: LotLine): LotLine => {
    const stated = lots.find(({ lot }) => lot === line.lot);
    return stated
      ? {
          ...line,
          ...withMassInKilograms({
            ...line,
            quantity: quantity(stated.quantity.amount, stated.quantity.unit),
            mass: stated.mass,
          }),
        }
      : line;
  };
  const batch = {
    inputs: run.inputs.map(applyCorrectedAmount),
    outputs: run.outputs.map(applyCorrectedAmount),
    losses: losses ? normaliseLosses(losses) : run.losses,
  };
  if (canonicalJson({ ...batch, state: run.state }) === canonicalJson(pickRunFigures(run)))
    throw runRejections.RunUnchanged();
  assertMassBalance(batch);
  return { ...batch, state: judgeBalance(batch, run.recipe) };
}

function assertMayConfirm({ seconds, actor }: Context): void {
  if (!seconds.includes(actor)) throw runRejections.NotASecondForRun();
}

export const runCorrectionDecider = decider<RunStreamEvent, Run | null>()({
  ...runFold,
  decide: {
    ReviewRun({ note }: ReviewRun, state, context: Context) {
      const run = requireRun(state);
      assertMayConfirm(context);
      if (run.waiting) throw runRejections.RunCorrectionWaits();
      if (run.state !== 'unusual') throw runRejections.NothingWaitsOnRun();
      return accept({ type: 'RunReviewed', data: { ...runFieldsOf(run), note } });
    },

    CorrectRun(command: CorrectRun, state, context: Context) {
      const run = requireCorrectableRun(state, context);
      const figures = buildCorrectedFigures(run, command);
      if (compare(totalMass(figures.inputs), totalMass(run.inputs)) > 0)
        assertWithinCapacity(figures, context.facility);
      return decideRunCorrection(run, figures, command.reason, context);
    },

    StrikeOutRun({ reason }: StrikeOutRun, state, context: Context) {
      const run = requireCorrectableRun(state, context);
      const withZeroAmount = (line: LotLine): LotLine => ({
        ...line,
        quantity: { ...line.quantity, amount: '0' },
        mass: NO_MASS,
      });
      return decideRunCorrection(
        run,
        {
          inputs: run.inputs.map(withZeroAmount),
          outputs: run.outputs.map(withZeroAmount),
          losses: [],
          state: 'struck-out',
        },
        reason,
        context,
      );
    },

    ConfirmRunCorrection({ correction }: ConfirmRunCorrection, state, context: Context) {
      const run = requireRun(state);
      if (run.waiting?.correction !== correction) throw runRejections.NothingWaitsOnRun();
      assertMayConfirm(context);
      return bookRunCorrection(run, run.waiting, context);
    },

    DropRunCorrection({ correction }: DropRunCorrection, state, context: Context) {
      const run = requireRun(state);
      if (run.waiting?.correction !== correction) throw runRejections.NothingWaitsOnRun();
      if (context.actor !== run.waiting.by) assertMayConfirm(context);
      return accept({ type: 'RunCorrectionDropped', data: { ...runFieldsOf(run), correction } });
    },
  },
});
