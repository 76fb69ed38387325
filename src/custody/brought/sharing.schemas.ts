// The query parameters that ask for shares, and the part of the response that has them.
import { IsIn, IsString } from 'class-validator';
import { listOf, malformedField, objectOf, PeriodQuery, text, uuid } from '#http';
import { Doc, DocsFrom, Optional } from '#validation';
import { FIGURE_UNITS } from '../ledger/figures.ts';
import { CURRENCIES, PRICE_AMOUNT } from '../trade/price.ts';
import { canBeShared, type Prices, SHARING_METHODS, type SharingTerms } from './sharing.queries.ts';

@DocsFrom(PeriodQuery)
export class SharingQuery extends PeriodQuery {
  @Doc('An amount of money to share among the members, such as `1234.50`. It adds `sharing`, but nothing to CSV.')
  @Optional()
  @IsString()
  readonly share?: string | undefined;

  @Doc('The ISO 4217 code of the currency. `share` needs it.')
  @Optional()
  @IsString()
  readonly currency?: string | undefined;

  @Doc('By what was `sold`, by a price list (`value`), by `weight`, which is the default, or `equally`.')
  @Optional()
  @IsIn(SHARING_METHODS)
  readonly method?: SharingTerms['method'] | undefined;

  @Doc('For `value`: prices per kilogram that replace the period’s average or last ones, as in `cans:7.5,paper:0.5`.')
  @Optional()
  @IsString()
  readonly prices?: string | undefined;
}

export const formatPrices = (prices: Prices): string =>
  Object.entries(prices)
    .map((pair) => pair.join(':'))
    .join();

function parsePrices(text: string): Prices {
  const pairs = text.split(',').map((pair) => pair.split(':'));
  if (pairs.every((pair) => pair.length === 2 && PRICE_AMOUNT.test(pair[1] ?? ''))) return Object.fromEntries(pairs);
  throw malformedField('prices', 'prices must be materials’ codes and decimals, such as cans:7.5,cardboard:0.5');
}

/** @throws Rejection MalformedRequest */
export function parseSharingTerms(query: SharingQuery): SharingTerms | undefined {
  const { share, currency = '', method = 'weight', prices } = query;
  if (share === undefined) return undefined;
  if (!CURRENCIES.includes(currency))
    throw malformedField('currency', 'currency must be an ISO 4217 code, such as BRL');
  const terms = { amount: share, currency, method, prices: prices ? parsePrices(prices) : undefined };
  if (canBeShared(terms)) return terms;
  throw malformedField('share', 'share must be a decimal above 0, with no more decimals than its currency has');
}

const quantity = objectOf({
  amount: text('An exact decimal.'),
  unit: { enum: FIGURE_UNITS, description: 'Kilograms, litres or pieces.' },
});

const share = objectOf(
  {
    member: uuid('The member’s id.'),
    kilograms: text('What counts of the member’s loads.'),
    amount: text('The member’s share, with the currency’s decimals.'),
  },
  {
    materials: listOf(
      objectOf({
        material: text('The material’s code.'),
        kilograms: text('What counts of the member’s loads of it.'),
        price: text('Its price per kilogram, rounded to four decimals.'),
        amount: text('Its part of the member’s share.'),
      }),
      'Only for `value`. They add up to the share.',
    ),
  },
);

const goods = objectOf({
  material: text('The material’s code.'),
  unit: { enum: FIGURE_UNITS, description: 'Kilograms, litres or pieces.' },
  sold: text('How much of the member’s loads was sold, in any currency.'),
  lost: text('The losses and gifts that these loads bore.'),
  fetched: text('What they fetched in this currency.'),
  waiting: text('How much still waited at the period’s end.'),
});

const due = objectOf({
  member: uuid('The member’s id.'),
  due: text('What the member’s loads fetched. Negative if they were paid too much earlier.'),
  forEarlierLoads: text('The part of `due` for loads from before the period, which another method may have paid.'),
  goods: listOf(goods, 'One for each material and unit.'),
});

const sold = objectOf({
  period: { ...objectOf({ from: text('The first day.'), to: text('The last day.') }), description: 'The period.' },
  due: text('What is due to all members. Each share is its `due`, scaled to `amount`. Unless above 0, there are none.'),
  forNobody: text('The income from opening stock, finds, outsiders’ lots and loads that name no member.'),
  returned: text('What returns took off the income.'),
  unpriced: listOf(quantity, 'What left without a price.'),
  otherCurrencies: listOf(
    objectOf({ amount: text('An exact decimal.'), currency: text('The ISO 4217 code.') }),
    'The income in other currencies, which are shared separately.',
  ),
  enteredUntil: {
    type: ['string', 'null'],
    description: 'If sales of the period were entered after its end, the last such day. They count in that period.',
  },
  members: listOf(due, 'Everybody whose loads were sold, or still wait.'),
});

export const SHARING = {
  ...objectOf(
    {
      amount: text('What was shared, with the currency’s decimals.'),
      currency: text('The ISO 4217 code.'),
      method: { enum: SHARING_METHODS, description: 'How it was shared.' },
      kilograms: text('What counts of all members’ loads.'),
      shares: listOf(share, 'Most kilograms first. They add up to `amount`, unless there are none.'),
      leftOut: {
        ...objectOf({
          unweighed: listOf(quantity, 'Litres and pieces that members gave to the community.'),
          keptByMembers: listOf(quantity, 'Loads that members own, or passed on by themselves.'),
          withoutMember: listOf(quantity, 'Loads that name no member.'),
        }),
        description: 'What does not count, with one sum for each unit.',
      },
    },
    {
      prices: {
        type: 'object',
        additionalProperties: text('A price per kilogram.'),
        description: 'The `prices` that you sent, by material.',
      },
      sold: { ...sold, description: 'Only for `sold`. Entries count in the period in which they were entered.' },
      worth: text('Only for `value`: what all counted loads are worth at the prices.'),
    },
  ),
  description: 'Only if you send `share`. Nothing is stored.',
};
