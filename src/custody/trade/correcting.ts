// Decides on the buyer's weights and on later prices. A keeper enters them for a whole sale, and one second person
// confirms them all.
import { holdsRole, isOnlyEligibleConfirmer } from '#community';
import { accept, add, compare, decider, defined, quantity, refuse, subtract, type Act, type Event } from '#kernel';
import { buildCorrectionTerms, carryOutCorrection, currentEntryAmount } from '../corrections/correction.ts';
import { correctionRejections } from '../corrections/rejections.ts';
import { isInNameOf } from '../lot-state/holder.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { namingLot } from '../lots/all-or-none.ts';
import { assertOneIncreasePerAccount } from '../runs/recording/correcting.ts';
import type { loadSaleCorrectionContext } from './correcting.context.ts';
import { isSamePrice, requireValidPrice } from './price.ts';
import { tradeRejections as rejections } from './rejections.ts';
import { priceSetEvent, saleFold, type Sale, type SaleCorrection, type SaleEvent } from './sale.events.ts';
import type { ConfirmSaleCorrection, CorrectSale, DropSaleCorrection } from './trade.commands.ts';

type Context = Act & ReturnType<typeof loadSaleCorrectionContext>;
type Line = Context['lines'][number];
type Terms = Omit<SaleCorrection, 'lines'>;

/** Keeps only what differs from the sale as it stands. */
function keepDifferences({ line, change, context }: Line, { prices }: Sale): Line[] {
  const was = currentEntryAmount(context.trail);
  const arrived = change.arrived && quantity(change.arrived.amount, change.arrived.unit);
  const { weighed, change: difference } = context.trail.entry;
  const sent = weighed ? subtract(weighed.arrived, difference) : was;
  if (arrived && compare(arrived, was) > 0 && compare(arrived, add(sent, sent)) > 0) throw rejections.FarMoreThanSent();
  const price = change.price && requireValidPrice(change.price, was.unit);
  const weight = arrived && compare(arrived, was) !== 0 && { arrived, was };
  const priced = price !== undefined && !isSamePrice(price, prices[line.lot]) && { price };
  return weight || priced ? [{ line, context, change: { lot: line.lot, ...weight, ...priced } }] : [];
}

/** Each weight is checked and booked by itself, so no two may draw on one quota or change one heap. */
function assertIndependent(lines: readonly Line[]): void {
  const weighed = lines.filter(({ change }) => change.arrived);
  if (new Set(weighed.map(({ context }) => context.lot.lot)).size < weighed.length) throw rejections.LinesShareAHeap();
  const raised = weighed.filter(({ change: { arrived, was } }) => arrived && was && compare(arrived, was) > 0);
  assertOneIncreasePerAccount(raised.map(({ context }) => context.trail));
}

function correctLine({ sale, to, proposedBy }: Terms, { line, change, context }: Line): Event[] {
  const [{ lot, transfer, material }, { arrived, was, price }] = [line, change];
  if (was && compare(was, currentEntryAmount(context.trail)) !== 0) throw correctionRejections.CorrectionOvertaken();
  const weight = arrived && { ...buildCorrectionTerms({ lot, quantity: arrived }, context), proposedBy };
  const priced = { sale, to, lot, transfer, material, proposedBy, ...defined({ price: price ?? undefined }) };
  return [
    ...(weight ? carryOutCorrection(weight, context) : []),
    ...(price === undefined ? [] : [priceSetEvent(priced, context.charter)]),
  ];
}

function correctSale(terms: Terms, lines: readonly Line[]): Event[] {
  assertIndependent(lines);
  const corrected: SaleEvent = { type: 'SaleCorrected', data: terms };
  return [corrected, ...lines.flatMap((one) => namingLot(one.line.lot, () => correctLine(terms, one)))];
}

/** An answer names its correction, so that nobody confirms other figures than those that they saw. */
export function requireWaiting({ correction }: { readonly correction: string }, { waiting }: Sale): SaleCorrection {
  if (waiting?.correction !== correction) throw correctionRejections.CorrectionSettled();
  return waiting;
}

export const saleCorrectionDecider = decider<Event, Sale>()({
  ...saleFold,
  decide: {
    CorrectSale({ sale }: CorrectSale, state, context: Context) {
      if (!holdsRole(context.membership, 'keeper')) return refuse(rejections.OnlyKeepersCorrectSales());
      if (!isInNameOf(context)) return refuse(custodyRejections.InAnotherName());
      if (state.waiting) return refuse(rejections.SaleCorrectionWaits());
      const lines = context.lines.flatMap((one) => namingLot(one.line.lot, () => keepDifferences(one, state)));
      if (!lines[0]) return refuse(rejections.SaleSaysSoAlready());
      const terms = { sale, to: lines[0].line.to, correction: context.newId(), proposedBy: context.actor };
      // Work out the events first, so that nobody is asked to confirm what is impossible.
      const events = correctSale(terms, lines);
      if (isOnlyEligibleConfirmer(context)) return accept(...events);
      const data = { ...terms, lines: lines.map(({ change }) => change) };
      return accept<SaleEvent>({ type: 'SaleCorrectionProposed', data });
    },

    ConfirmSaleCorrection(command: ConfirmSaleCorrection, state, context: Context) {
      const { lines: _, ...terms } = requireWaiting(command, state);
      if (!context.seconds.includes(context.actor)) return refuse(correctionRejections.MayNotSecondCorrection());
      if (!isInNameOf(context)) return refuse(custodyRejections.InAnotherName());
      return accept(...correctSale(terms, context.lines));
    },

    DropSaleCorrection(command: DropSaleCorrection, state, context: Context) {
      const { sale, to, correction, proposedBy } = requireWaiting(command, state);
      if (![proposedBy, ...context.seconds].includes(context.actor))
        return refuse(correctionRejections.MayNotSecondCorrection());
      if (!isInNameOf(context)) return refuse(custodyRejections.InAnotherName());
      return accept<SaleEvent>({ type: 'SaleCorrectionDropped', data: { sale, to, correction } });
    },
  },
});
