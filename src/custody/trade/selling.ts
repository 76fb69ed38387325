// Decides on a sale and its answers. Every line is an ordinary handover, and one refused line stops them all.
import { holdsRole, isMember } from '#community';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { isUnrepresented } from '../lot-state/holder.ts';
import { type AnyLotEvent, type HeldLot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { RequestAnswered } from '../lot-state/request.events.ts';
import { decideAllOrNone } from '../lots/all-or-none.ts';
import { decideConfirmation } from '../lots/confirming.ts';
import { withRequestAnswers } from '../lots/request.ts';
import type { TransferContext } from '../lots/transfer.context.ts';
import { findOpenOffer, isOpenOffer, offerAnswerDecider, offerDecider } from '../lots/transfer.ts';
import {
  completeRecordedHandover,
  recordAcceptanceDecider,
  recordHandoverDecider,
} from '../recorded-handovers/recorded-handover.ts';
import { requireValidPrice } from './price.ts';
import { tradeRejections as rejections } from './rejections.ts';
import { priceSetEvent, saleFold, MAX_LIMITED_LINES, type OnLine, type Sale, type SaleEvent } from './sale.events.ts';
import type { loadLinesOnOffer, loadLinesToSell } from './selling.context.ts';
import type { AcceptSale, ConfirmSale, DeclineSale, LineToSell, Sell, WithdrawSale } from './trade.commands.ts';
import { checkSecondPerson, completeTogether, isAcceptance, markWaitingOffers } from './waiting.ts';

type Events = SaleEvent | AnyLotEvent | RequestAnswered;
export type LoadedLine = ReturnType<typeof loadLinesToSell>[number];
type Selling = Act & { readonly lines: readonly LoadedLine[] };
type Answering = Act & ReturnType<typeof loadLinesOnOffer>;

function decideLines<T extends { readonly lot: HeldLot; readonly isLimited: boolean }, E extends Events>(
  lines: readonly T[],
  decide: (line: T) => Decision<E>,
): Decision<E> {
  const decision = decideAllOrNone(lines, decide);
  const excess = lines.filter(({ isLimited }) => isLimited)[MAX_LIMITED_LINES];
  return decision.accepted && excess ? refuse(rejections.TooManyLimitedLines({ lot: excess.lot.lot })) : decision;
}

const isRecordedForBuyer = ({ recipient, membership, now }: TransferContext): boolean =>
  isUnrepresented(recipient, now) && holdsRole(membership, 'keeper');

const linesOfferedIn = (events: readonly Events[]): OnLine[] =>
  events.flatMap(({ type, data }) =>
    type === 'CustodyOffered' ? { lot: data.lot, transfer: data.transfer, material: data.material } : [],
  );

function withPrices(sale: string, line: LoadedLine, decision: Decision<Events>): Decision<Events> {
  if (!decision.accepted || !line.price) return decision;
  const price = requireValidPrice(line.price, line.lot.quantity.unit);
  const priced = linesOfferedIn(decision.events).map((offered) =>
    priceSetEvent({ sale, to: line.terms.to, ...offered, price }, line.context.charter),
  );
  return { ...decision, events: [...decision.events, ...priced] };
}

/** Makes one sale of the lines' handovers and prices. */
export function decideSale(
  terms: { readonly sale: string; readonly to: string; readonly proposedBy?: string },
  lines: readonly LoadedLine[],
  handOver: (line: LoadedLine) => Decision<Events>,
): Decision<Events> {
  const each = decideLines(lines, (line) => withPrices(terms.sale, line, handOver(line)));
  const decision = completeTogether(each, lines.length);
  if (!decision.accepted) return decision;
  const events = markWaitingOffers(decision.events, lines);
  const waits = !events.some(isAcceptance);
  const data = { ...terms, lines: linesOfferedIn(events), ...(waits && { waits }) };
  return { ...decision, events: [{ type: 'SaleRecorded', data }, ...events] };
}

function sellLine({ lot, terms, price, context }: LoadedLine): Decision<Events> {
  const decision = isRecordedForBuyer(context)
    ? withRequestAnswers(recordHandoverDecider.decide.RecordHandover(terms, lot, context), context)
    : offerDecider.decide.OfferCustody(terms, lot, context);
  return decision.accepted && price && !isMember(context.membership)
    ? refuse(rejections.OnlyMembersSetPrices())
    : decision;
}

export const sellingDecider = decider<Events, Sale>()({
  ...saleFold,
  decide: {
    Sell({ to, lines: asked }: Sell, _, { lines, newId }: Selling) {
      const isFulfilledBefore = ({ request }: LineToSell, index: number): boolean =>
        request !== undefined && asked.slice(0, index).some((one) => one.request === request && !one.moreToCome);
      if (asked.some(isFulfilledBefore)) return refuse(custodyRejections.RequestBeingAnswered());
      return decideSale({ sale: newId(), to }, lines, sellLine);
    },
  },
});

/**
 * Confirms the chosen lines, and completes the sale if no line then lacks its second person. Before 2.0, a person could
 * confirm only some lines, so the others may have their confirmation already.
 */
function confirmLines(lines: Answering['lines'], chosen: Answering['lines']): Decision<AnyLotEvent> {
  const each = decideLines(lines, (line): Decision<AnyLotEvent> => {
    const { lot, terms, context } = line;
    if (chosen.includes(line)) return decideConfirmation(lot, terms.transfer, context);
    const open = findOpenOffer(lot, terms.transfer);
    const completed = isOpenOffer(open) ? completeRecordedHandover(open, context) : undefined;
    return completed?.accepted ? completed : accept();
  });
  return completeTogether(each, lines.length);
}

export const saleAnswerDecider = decider<Events, Sale>()({
  ...saleFold,
  decide: {
    ConfirmSale(_: ConfirmSale, __, { lines, actor }: Answering) {
      const unconfirmed = lines.filter(({ context }) => !context.seconds.some(({ person }) => person === actor));
      return confirmLines(lines, unconfirmed.length > 0 ? unconfirmed : lines);
    },

    /** A keeper can accept for a buyer without an account, but not state their weights: that takes a second person. */
    AcceptSale(_: AcceptSale, __, { lines, others }: Answering) {
      const decision = decideLines(lines, ({ lot, terms, context }) =>
        isRecordedForBuyer(context) && !terms.arrived
          ? recordAcceptanceDecider.decide.RecordAcceptance(terms, lot, context)
          : offerAnswerDecider.decide.AcceptOffer(terms, lot, context),
      );
      const waiting = decideAllOrNone(others, checkSecondPerson);
      return decision.accepted && !waiting.accepted ? waiting : decision;
    },

    DeclineSale: (_: DeclineSale, __, { lines }: Answering) =>
      decideAllOrNone(lines, ({ lot, terms, context }) => offerAnswerDecider.decide.DeclineOffer(terms, lot, context)),

    WithdrawSale: (_: WithdrawSale, __, { lines }: Answering) =>
      decideAllOrNone(lines, ({ lot, terms, context }) => offerAnswerDecider.decide.WithdrawOffer(terms, lot, context)),
  },
});
