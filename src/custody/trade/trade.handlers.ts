import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { defined } from '#kernel';
import type { StreamsOf } from '#runtime';
import { saleStream } from '../lot-state/lot.events.ts';
import { loadCancellationContext, loadSoldLines } from './cancelling.context.ts';
import { loadSaleCorrectionContext } from './correcting.context.ts';
import { requireWaiting, saleCorrectionDecider } from './correcting.ts';
import { loadLinesOnOffer, loadLinesToSell } from './selling.context.ts';
import { saleAnswerDecider, sellingDecider } from './selling.ts';
import {
  AcceptSale,
  CancelSale,
  ConfirmSale,
  ConfirmSaleCorrection,
  CorrectSale,
  DeclineSale,
  DropSaleCorrection,
  Sell,
  WithdrawSale,
} from './trade.commands.ts';

/** Sells all lines or none. A line that a protocol forbids is recorded as a denied offer. */
@CommandHandler(Sell)
export class SellHandler extends DeciderHandler(sellingDecider, Sell, {
  stream: (_, act) => saleStream(act.newId()),
  context: (command, load, act) => ({ lines: loadLinesToSell(command, load, act) }),
}) {}

const answerStreams: StreamsOf<typeof saleAnswerDecider> = {
  stream: ({ sale }) => saleStream(sale),
  context: loadLinesOnOffer,
};

/** An outsider's acceptance that a protocol forbids is recorded as a siphon attempt. */
@CommandHandler(AcceptSale)
export class AcceptSaleHandler extends DeciderHandler(saleAnswerDecider, AcceptSale, answerStreams) {}

@CommandHandler(ConfirmSale)
export class ConfirmSaleHandler extends DeciderHandler(saleAnswerDecider, ConfirmSale, answerStreams) {}

@CommandHandler(DeclineSale)
export class DeclineSaleHandler extends DeciderHandler(saleAnswerDecider, DeclineSale, answerStreams) {}

@CommandHandler(WithdrawSale)
export class WithdrawSaleHandler extends DeciderHandler(saleAnswerDecider, WithdrawSale, answerStreams) {}

const correctionStreams: StreamsOf<typeof saleCorrectionDecider> = {
  stream: ({ sale }) => saleStream(sale),
  async context(command, load, act, state) {
    const { sale } = command;
    if ('correction' in command) {
      const waiting = requireWaiting(command, state);
      return (waiting.cancellation ? loadCancellationContext : loadSaleCorrectionContext)(waiting, load, act, state);
    }
    if (command instanceof CancelSale) {
      const sold = await loadSoldLines(sale, load, act, state);
      return loadCancellationContext({ sale, lines: sold, proposedBy: act.actor }, load, act, state);
    }
    const lines = command.lines.map(({ lot, arrived, sent, clearPrice, price = clearPrice ? null : undefined }) => ({
      lot,
      ...defined({ arrived, sent, price }),
    }));
    return loadSaleCorrectionContext({ sale, lines, proposedBy: act.actor }, load, act, state);
  },
};

@CommandHandler(CorrectSale)
export class CorrectSaleHandler extends DeciderHandler(saleCorrectionDecider, CorrectSale, correctionStreams) {}

@CommandHandler(CancelSale)
export class CancelSaleHandler extends DeciderHandler(saleCorrectionDecider, CancelSale, correctionStreams) {}

@CommandHandler(ConfirmSaleCorrection)
export class ConfirmSaleCorrectionHandler extends DeciderHandler(
  saleCorrectionDecider,
  ConfirmSaleCorrection,
  correctionStreams,
) {}

@CommandHandler(DropSaleCorrection)
export class DropSaleCorrectionHandler extends DeciderHandler(
  saleCorrectionDecider,
  DropSaleCorrection,
  correctionStreams,
) {}
