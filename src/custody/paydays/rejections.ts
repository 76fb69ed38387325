import { defineRejections } from '#kernel';

export const paydayRejections = defineRejections({
  MayNotRecordPayday: [403, 'only a keeper can record or strike out a payday', 'Ask a keeper.'],
  PaydayOutdated: [
    409,
    'since these amounts were worked out, a payday was recorded or struck out, a debt’s settlement changed, or one of the sales changed or began to wait for a correction',
    'Look at the list of paydays, and then check the amounts again.',
  ],
  SettlementWaits: [
    409,
    'the settlement of a debt still waits for its confirmation',
    'Have it confirmed, or withdraw it. Then record the payday.',
  ],
  PaydayNotLatest: [409, 'this is not the latest payday that stands', 'Only the latest payday can be struck out.'],
  PaydaysHaveBegun: [
    409,
    'a payday has been recorded already',
    'What was paid earlier can only be stated before the first payday.',
  ],
  PaidUntilFuture: [422, 'that day has not come yet', 'Enter the last day that members have been paid for.'],
  NothingToPay: [409, 'there is nothing new to pay', 'Record a payday once there are new sales or corrections.'],
  AmountNeeded: [422, 'this method needs an amount to share', 'Enter an amount, or pay by what was sold.'],
  NothingToShareAmong: [
    422,
    'there are no new loads that could share an amount',
    'Leave the amount out. Only new loads in kilograms share one, and not if they are paid when sold.',
  ],
  PricesNotUsed: [422, 'this method uses no prices', 'Leave the prices out, or pay by a price list.'],
  PriceForUnknownMaterial: [422, 'a price is for a material that is not in the catalogue', 'Check its spelling.'],
  PriceStatedTwice: [422, 'a material has more than one price', 'Enter one price for each material.'],
  AmountNotPayable: [422, 'an amount has more decimals than its currency', 'Enter an amount that can be paid.'],
  CostsExceedSales: [
    422,
    'the costs are more than the new sales fetched',
    'Enter no more than that, and keep the rest for the next payday.',
  ],
  PriceNeeded: [
    422,
    'a material has no price to share by',
    'Enter a price for each material that was brought. At least one must be above 0.',
  ],
});
