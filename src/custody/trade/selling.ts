// Decides on a sale and its answers. Every line is an ordinary handover, and one refused line stops them all.
import { holdsRole, isMember } from '#community';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { checkTransfer, findClauseInForce, toRejection } from '../enforcement/check-transfer.ts';
import { isUnrepresented } from '../lot-state/holder.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import type { RequestAnswered } from '../lot-state/request.events.ts';
import { decideAllOrNone } from '../lots/all-or-none.ts';
import { transferConfirmationDecider } from '../lots/confirming.ts';
import { buildRecipientCheck } from '../lots/receiving.ts';
import type { TransferContext } from '../lots/transfer.context.ts';
import { offerAnswerDecider, offerDecider } from '../lots/transfer.ts';
import {
  confirmerMemberships,
  recordAcceptanceDecider,
  recordHandoverDecider,
} from '../recorded-handovers/recorded-handover.ts';
import { requireValidPrice } from './price.ts';
import { tradeRejections as rejections } from './rejections.ts';
import { priceSetEvent, saleFold, type OnLine, type Sale, type SaleEvent } from './sale.events.ts';
import type { loadLinesOnOffer, loadLinesToSell } from './selling.context.ts';
import type { AcceptSale, ConfirmSale, DeclineSale, Sell, WithdrawSale } from './trade.commands.ts';

type Events = SaleEvent | AnyLotEvent | RequestAnswered;
type Selling = Act & { readonly lines: ReturnType<typeof loadLinesToSell> };
type Answering = Act & ReturnType<typeof loadLinesOnOffer>;

/** A line can need two reservations, and each uses one of a command's 16 tries. */
const MAX_LIMITED_LINES = 5;

function decideLines<T extends { readonly lot: HeldLot; readonly isLimited: boolean }>(
  lines: readonly T[],
  decide: (line: T) => Decision<Events>,
): Decision<Events> {
  const decision = decideAllOrNone(lines, decide);
  const excess = lines.filter(({ isLimited }) => isLimited)[MAX_LIMITED_LINES];
  return decision.accepted && excess ? refuse(rejections.TooManyLimitedLines({ lot: excess.lot.lot })) : decision;
}

const isAcceptance = ({ type }: Events): boolean => type === 'OfferAccepted';

/** If one line waits for a second person, all do: the truck leaves as a whole. */
function completeTogether(decision: Decision<Events>, lines: number): Decision<Events> {
  if (!decision.accepted || decision.events.filter(isAcceptance).length === lines) return decision;
  const free = decision.events.flatMap((event) => (event.type === 'OfferAccepted' ? event.data.transfer : []));
  const markIfFree = (event: Events): Events =>
    event.type === 'CustodyOffered' && free.includes(event.data.transfer)
      ? { ...event, data: { ...event.data, waitsForSale: true } }
      : event;
  // A merge can only follow from an acceptance, which puts a lent part back into its lot.
  return accept(
    ...decision.events.filter((event) => !isAcceptance(event) && event.type !== 'LotMerged').map(markIfFree),
  );
}

/** Refuses if a two-person clause still holds the line back. Other clauses stop only the line that they forbid. */
function checkSecondPerson({ lot, context }: Answering['others'][number]): Decision<Events> {
  const { charter, now, actor } = context;
  const seconds = confirmerMemberships(context, actor);
  const check = buildRecipientCheck(lot, 'ownership-and-custody', context);
  const violations = checkTransfer(charter, now, { ...check, act: 'acceptance', seconds });
  const clauses = violations?.clauses.filter((denial) => findClauseInForce(charter, denial)?.kind === 'two-person');
  return violations && clauses?.length ? refuse(toRejection({ ...violations, clauses })) : accept();
}

const isRecordedForBuyer = ({ recipient, membership, now }: TransferContext): boolean =>
  isUnrepresented(recipient, now) && holdsRole(membership, 'keeper');

const linesOfferedIn = (events: readonly Events[]): OnLine[] =>
  events.flatMap(({ type, data }) =>
    type === 'CustodyOffered' ? { lot: data.lot, transfer: data.transfer, material: data.material } : [],
  );

function sellLine(sale: string, { lot, terms, price: stated, context }: Selling['lines'][number]): Decision<Events> {
  const decision = isRecordedForBuyer(context)
    ? recordHandoverDecider.decide.RecordHandover(terms, lot, context)
    : offerDecider.decide.OfferCustody(terms, lot, context);
  if (!decision.accepted || !stated) return decision;
  if (!isMember(context.membership)) return refuse(rejections.OnlyMembersSetPrices());
  const price = requireValidPrice(stated, lot.quantity.unit);
  const priced = linesOfferedIn(decision.events).map((line) =>
    priceSetEvent({ sale, to: terms.to, ...line, price }, context.charter),
  );
  return { ...decision, events: [...decision.events, ...priced] };
}

export const sellingDecider = decider<Events, Sale>()({
  ...saleFold,
  decide: {
    Sell({ to }: Sell, _, { lines, newId }: Selling): Decision<Events> {
      const sale = newId();
      const each = decideLines(lines, (line) => sellLine(sale, line));
      const decision = completeTogether(each, lines.length);
      if (!decision.accepted) return decision;
      const { events } = decision;
      const waits = !events.some(isAcceptance);
      const data = { sale, to, lines: linesOfferedIn(events), ...(waits && { waits }) };
      return { ...decision, events: [{ type: 'SaleRecorded', data }, ...events] };
    },
  },
});

export const saleAnswerDecider = decider<Events, Sale>()({
  ...saleFold,
  decide: {
    ConfirmSale(_: ConfirmSale, __, { lines, actor }: Answering) {
      const left = lines.filter(({ lot }) => !lot.offer?.confirmedBy.includes(actor));
      const each = decideLines(left.length > 0 ? left : lines, ({ lot, terms, context }) =>
        transferConfirmationDecider.decide.ConfirmTransfer(terms, lot, context),
      );
      return completeTogether(each, lines.length);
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
