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

  @Doc('Whether to share by kilograms, which is the default, by what each material fetched, or equally.')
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
      worth: text('Only for `value`: what all counted loads are worth at the prices.'),
    },
  ),
  description: 'Only if you send `share`. Nothing is stored.',
};
