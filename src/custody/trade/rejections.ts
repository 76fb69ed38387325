import { defineRejections } from '#kernel';

export const tradeRejections = defineRejections({
  NoLineChosen: [422, 'no lot was chosen', 'Choose at least one.'],
  TooManyLines: [422, 'a sale can have at most 50 lines', 'Record the rest as a second sale.'],
  LotOnTwoLines: [422, 'this lot is on two lines', 'Add the amounts up, and enter them on one line.'],
  TooManyLimitedLines: [
    422,
    'more than five lines count towards a quota, a ration or a share',
    'Take five of them now, and the rest in a second sale.',
  ],
  PriceDoesNotFit: [
    422,
    'the price is for a unit that this lot is not measured in',
    'Choose a unit that fits the lot, or give a price for the whole line.',
  ],
  FigureInDoubt: [422, 'an amount or a price may be mistyped', 'Check it, and send the form again.'],
  SaleWouldChange: [422, 'this correction changes what a sale fetched', 'Check it, and send the form again.'],
  FarMoreThanSent: [422, 'that is more than twice what was sent', 'If more was sent, record the rest as a new sale.'],
  SentCannotGrow: [422, 'the amount that left can only be lowered', 'If more left, record the rest as a new sale.'],
  SentAndArrivedAtOnce: [
    422,
    'a line’s amount and the buyer’s weight cannot change at once',
    'Correct the amount first, and then enter the weight.',
  ],
  HeavierThanReported: [
    409,
    'a rule forbids this sale, so it cannot weigh more than was reported',
    'Cancel the sale, and report it again. Take the extra weight from its heap, as a second line.',
  ],
  CurrencyNeeded: [422, 'a price needs a known currency', 'Choose one, such as BRL or EUR.'],
  OnlyMembersSetPrices: [403, 'only a member can record a price', 'Leave it out, and ask a keeper to add it later.'],
  NoSuchSaleLine: [404, 'this lot is not part of the sale', 'Check the link, or choose one of the sale’s lines.'],
  LineNotSold: [
    409,
    'this line has not been sold, so its price and weight cannot change',
    'Wait for the answer or the confirmation, or withdraw the offer and make a new one.',
  ],
  OnlyKeepersCorrectSales: [403, 'only a keeper can correct or cancel a sale', 'Ask a keeper.'],
  SaleSaysSoAlready: [422, 'the sale already has these weights and prices', 'Change what differs, or go back.'],
  SaleCorrectionWaits: [
    409,
    'another correction of this sale is waiting for a second person',
    'Have it confirmed or withdrawn first.',
  ],
  SaleIsCancelled: [409, 'this sale has been cancelled', 'If it did take place, enter it again.'],
  NothingToCancel: [
    409,
    'only a sale that has gone through, with no line left on offer, can be cancelled',
    'Withdraw what is still on offer.',
  ],
  BuyerAcceptedSale: [
    409,
    'the buyer accepted this sale in person, so it cannot be cancelled',
    'Correct its weights and prices, or ask the buyer to hand the material back.',
  ],
  SoldLotHasChanged: [
    409,
    'some of this lot has been returned, passed on or changed since, so the sale cannot be cancelled',
    'Correct its weights and prices, or record a return.',
  ],
  CountWaits: [
    409,
    'a later count of this material still waits for a second person',
    'Have that count confirmed or dismissed, and cancel again.',
  ],
  FoundSinceSale: [
    409,
    'since this sale, the same material was entered as opening stock at its place, so it could count twice',
    'Strike out that entry, and cancel again. If it was other material, enter it again afterwards.',
  ],
  NotSoldFromStock: [
    409,
    'this lot was on loan, or not in our own stock, so its sale cannot be cancelled',
    'Take its price away, and record a return.',
  ],
  LinesShareAHeap: [
    422,
    'two of these lines have since gone onto the same heap',
    'Change the weight of one of them at a time.',
  ],
});
