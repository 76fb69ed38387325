// Decides on a sale's corrections: the buyer's weights, mistyped amounts, later prices, or its cancellation. A keeper enters one for a whole
// sale, and one second person confirms it. No refusal here records an event, so the checks throw and the decisions only accept.
import { holdsRole, isOnlyEligibleConfirmer } from '#community';
import {
  accept,
  add,
  compare,
  decider,
  defined,
  quantity,
  isPositive,
  subtract,
  Rejection,
  type Act,
  type Event,
  type Quantity,
} from '#kernel';
import {
  buildCorrectionTerms,
  carryOutCorrection,
  currentEntryAmount,
  whyCannotDrop,
} from '../corrections/correction.ts';
import { findArrivalDetails } from '../corrections/history.ts';
import { correctMarks } from '../corrections/marked-lines.ts';
import { currentSentAmount, putRestBack } from '../corrections/never-left.ts';
import { correctionRejections } from '../corrections/rejections.ts';
import { isInNameOf } from '../lot-state/holder.ts';
import { displacesCorrection } from '../lot-state/remedy.ts';
import type { WeightStated } from '../lot-state/sold-lot.events.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { namingLot } from '../lots/all-or-none.ts';
import { assertOneIncreasePerAccount } from '../runs/recording/correcting.ts';
import type { LineToCancel } from './cancelling.context.ts';
import { cancelSale } from './cancelling.ts';
import type { loadSaleCorrectionContext } from './correcting.context.ts';
import { isSamePrice, requireValidPrice } from './price.ts';
import { tradeRejections as rejections } from './rejections.ts';
import {
  priceSetEvent,
  saleFold,
  type LineChange,
  type Sale,
  type SaleCorrection,
  type SaleCorrectionTerms as Terms,
  type SaleEvent,
} from './sale.events.ts';
import type { CancelSale, ConfirmSaleCorrection, CorrectSale, DropSaleCorrection } from './trade.commands.ts';

type Context = Act &
  Awaited<ReturnType<typeof loadSaleCorrectionContext>> & { readonly toCancel?: readonly LineToCancel[] };
type Line = Context['lines'][number];

const FORBIDDEN = ['DeniedByProtocol', 'DeniedByBarrier', 'CannotHold'];

const sentAmountOf = ({ context: { trail } }: Line): Quantity => currentSentAmount(trail, currentEntryAmount(trail));

const isWeighed = ({ context }: Line): boolean => findArrivalDetails(context.trail)?.isWeighed === true;

/** A weight may rise to at most twice what was sent. */
function assertPlausibleWeight(arrived: Quantity, line: Line): void {
  const was = currentEntryAmount(line.context.trail);
  const sent = sentAmountOf(line);
  const isRaised = compare(arrived, was) > 0;
  if (isRaised && compare(arrived, add(sent, sent)) > 0) throw rejections.FarMoreThanSent();
}

/** Returns undefined if the line states no weight, or the one that the buyer has already given. */
function findWeightChange(line: Line): Pick<LineChange, 'arrived' | 'was'> | undefined {
  const stated = line.change.arrived;
  if (!stated) return undefined;
  const arrived = quantity(stated.amount, stated.unit);
  assertPlausibleWeight(arrived, line);
  const was = currentEntryAmount(line.context.trail);
  const isKnown = compare(arrived, was) === 0 && isWeighed(line);
  return isKnown ? undefined : { arrived, was };
}

/** Returns undefined if the line does not say how much left, or says what the sale has. */
function findSentChange(line: Line): Pick<LineChange, 'sent' | 'was'> | undefined {
  const { sent: stated, arrived } = line.change;
  if (!stated) return undefined;
  if (arrived) throw rejections.SentAndArrivedAtOnce();
  const sent = quantity(stated.amount, stated.unit);
  const was = sentAmountOf(line);
  if (!isPositive(sent)) throw correctionRejections.ArrivalTooSmall();
  if (compare(sent, was) > 0) throw rejections.SentCannotGrow();
  return compare(sent, was) === 0 ? undefined : { sent, was };
}

/** Returns undefined if the line states no price, or the one that it has. A price of null clears it. */
function findPriceChange({ line, change, context }: Line, { prices }: Sale): Pick<LineChange, 'price'> | undefined {
  if (change.price === undefined) return undefined;
  const { unit } = currentEntryAmount(context.trail);
  const price = change.price === null ? null : requireValidPrice(change.price, unit);
  return isSamePrice(price, prices[line.lot]) ? undefined : { price };
}

/** Keeps only what differs from the sale as it stands. */
function keepDifferences(line: Line, sale: Sale): Line[] {
  const weight = findSentChange(line) ?? findWeightChange(line);
  const price = findPriceChange(line, sale);
  if (!weight && !price) return [];
  return [{ ...line, change: { lot: line.line.lot, ...weight, ...price } }];
}

function requireDifferences(lines: readonly Line[], sale: Sale): [Line, ...Line[]] {
  const [first, ...others] = lines.flatMap((one) => namingLot(one.line.lot, () => keepDifferences(one, sale)));
  if (!first) throw rejections.SaleSaysSoAlready();
  return [first, ...others];
}

/** Above zero if the line's weight rises, below if it falls. */
const compareWeights = ({ change: { arrived, was } }: Line): number => (arrived && was ? compare(arrived, was) : 0);

function listHeapsChangedBy(line: Line): string[] {
  const { lot, formerStock } = line.context;
  if (line.change.sent) return formerStock?.home ? [lot.lot, formerStock.home.heap.lot] : [lot.lot];
  return compareWeights(line) === 0 ? [] : [lot.lot];
}

/** Each weight is checked and booked by itself, so no two may draw on one quota or change one heap. */
function assertIndependent(lines: readonly Line[]): void {
  const heaps = lines.flatMap(listHeapsChangedBy);
  if (new Set(heaps).size < heaps.length) throw rejections.LinesShareAHeap();
  const raised = lines.filter((line) => compareWeights(line) > 0);
  assertOneIncreasePerAccount(raised.map(({ context }) => context.trail));
}

/** Another correction may have changed the weight since this one was proposed. */
function assertNotOvertaken(line: Line): void {
  const { was, sent } = line.change;
  if (!was) return;
  const current = sent ? sentAmountOf(line) : currentEntryAmount(line.context.trail);
  if (compare(was, current) !== 0) throw correctionRejections.CorrectionOvertaken();
}

function correctWeight({ proposedBy }: Terms, one: Line): readonly Event[] {
  const { line, change, context } = one;
  const { lot, material, transfer, owner, to } = line;
  const { arrived } = change;
  if (!arrived) return [];
  if (compareWeights(one) === 0) {
    const stated: WeightStated = {
      type: 'WeightStated',
      data: { lot, material, transfer, owner, to, arrived, proposedBy },
    };
    return [stated];
  }
  const terms = buildCorrectionTerms({ lot, quantity: arrived }, context);
  return carryOutCorrection({ ...terms, proposedBy }, context);
}

/** Without a weight from the buyer, this is an ordinary correction of the handover. With one, only our side changes. */
function correctSent({ correction, proposedBy }: Terms, line: Line): readonly Event[] {
  const { change, context } = line;
  const { lot, sent } = change;
  if (!sent) return [];
  if (!isWeighed(line)) {
    const terms = buildCorrectionTerms({ lot, quantity: sent }, context);
    return carryOutCorrection({ ...terms, proposedBy, neverLeft: true }, context);
  }
  if (compare(currentEntryAmount(context.trail), add(sent, sent)) > 0) throw rejections.FarMoreThanSent();
  return putRestBack(subtract(sentAmountOf(line), sent), correction, context);
}

function correctPrice({ sale, to, proposedBy }: Terms, { line, change, context }: Line): Event[] {
  if (change.price === undefined) return [];
  const { lot, transfer, material } = line;
  const price = defined({ price: change.price ?? undefined });
  return [priceSetEvent({ sale, to, lot, transfer, material, proposedBy, ...price }, context.charter)];
}

function correctLine(terms: Terms, line: Line): Event[] {
  assertNotOvertaken(line);
  return [...correctSent(terms, line), ...correctWeight(terms, line), ...correctPrice(terms, line)];
}

/** A report overrides the rules only for the weight that was confirmed. */
function correctReportedLine(terms: Terms, line: Line): Event[] {
  try {
    return correctLine(terms, line);
  } catch (error) {
    const isForbidden = error instanceof Rejection && FORBIDDEN.includes(error.name);
    throw isForbidden ? rejections.HeavierThanReported() : error;
  }
}

function correctSale(terms: Terms, lines: readonly Line[], { isReported }: Sale): Event[] {
  assertIndependent(lines);
  const corrected: SaleEvent = { type: 'SaleCorrected', data: terms };
  const correct = isReported ? correctReportedLine : correctLine;
  const ofLines = lines.flatMap((one) => namingLot(one.line.lot, () => correct(terms, one)));
  return [corrected, ...ofLines];
}

/** An answer names its correction, so that nobody confirms other figures than those that they saw. */
export function requireWaiting({ correction }: { readonly correction: string }, { waiting }: Sale): SaleCorrection {
  if (waiting?.correction !== correction) throw correctionRejections.CorrectionSettled();
  return waiting;
}

function assertInOwnName(context: Context): void {
  if (!isInNameOf(context)) throw custodyRejections.InAnotherName();
}

function assertMayPropose(sale: Sale, context: Context): void {
  const { membership, empowered, actor } = context;
  if (!holdsRole(membership, 'keeper') && !empowered.includes(actor)) throw rejections.OnlyKeepersCorrectSales();
  assertInOwnName(context);
  if (sale.isCancelled) throw rejections.SaleIsCancelled();
  if (sale.waiting && !displacesCorrection(actor, sale.waiting.proposedBy, context))
    throw rejections.SaleCorrectionWaits();
}

const droppedEvent = ({ sale, to, correction }: SaleCorrection): SaleEvent => ({
  type: 'SaleCorrectionDropped',
  data: { sale, to, correction },
});

const withMarks = (events: readonly Event[], context: Context): Event[] => [
  ...events,
  ...correctMarks(events, context),
];

/** The events are worked out before a correction is proposed, so that nobody is asked to confirm what is impossible. */
function carryOutOrPropose(correction: SaleCorrection, events: readonly Event[], { waiting }: Sale, context: Context) {
  const displaced = waiting ? [droppedEvent(waiting)] : [];
  if (isOnlyEligibleConfirmer(context)) return accept(...displaced, ...withMarks(events, context));
  return accept<SaleEvent>(...displaced, { type: 'SaleCorrectionProposed', data: correction });
}

export const saleCorrectionDecider = decider<Event, Sale>()({
  ...saleFold,
  decide: {
    CorrectSale({ sale }: CorrectSale, state, context: Context) {
      assertMayPropose(state, context);
      const lines = requireDifferences(context.lines, state);
      const { to } = lines[0].line;
      const terms = { sale, to, correction: context.newId(), proposedBy: context.actor };
      const changes = lines.map(({ change }) => change);
      return carryOutOrPropose({ ...terms, lines: changes }, correctSale(terms, lines, state), state, context);
    },

    CancelSale({ sale, reason }: CancelSale, state, context: Context) {
      assertMayPropose(state, context);
      const { toCancel = [], lines } = context;
      if (!lines[0]) throw rejections.NothingToCancel();
      const terms = { sale, to: lines[0].line.to, correction: context.newId(), proposedBy: context.actor };
      const correction = { ...terms, lines: lines.map(({ change }) => change), cancellation: { reason } };
      return carryOutOrPropose(correction, cancelSale({ ...terms, reason }, toCancel), state, context);
    },

    ConfirmSaleCorrection(command: ConfirmSaleCorrection, state, context: Context) {
      const { lines: _, cancellation, ...terms } = requireWaiting(command, state);
      if (!context.seconds.includes(context.actor)) throw correctionRejections.MayNotSecondCorrection();
      assertInOwnName(context);
      const events = cancellation
        ? cancelSale({ ...terms, ...cancellation }, context.toCancel ?? [])
        : correctSale(terms, context.lines, state);
      return accept(...withMarks(events, context));
    },

    DropSaleCorrection(command: DropSaleCorrection, state, context: Context) {
      const waiting = requireWaiting(command, state);
      const obstacle = whyCannotDrop(waiting.proposedBy, context);
      if (obstacle) throw obstacle;
      assertInOwnName(context);
      return accept(droppedEvent(waiting));
    },
  },
});
