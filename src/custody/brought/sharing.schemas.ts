// The query parameters that ask for shares, and the part of the response that has them.
import { IsIn, IsString } from 'class-validator';
import { listOf, malformedField, objectOf, PeriodQuery, text, uuid } from '#http';
import { Doc, DocsFrom, Optional } from '#validation';
import { FIGURE_UNITS } from '../ledger/figures.ts';
import { CURRENCIES } from '../trade/price.ts';
import { canBeShared, SHARING_METHODS, type SharingTerms } from './sharing.queries.ts';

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

  @Doc('Whether to share by kilograms, which is the default, or equally among those who brought any.')
  @Optional()
  @IsIn(SHARING_METHODS)
  readonly method?: SharingTerms['method'] | undefined;
}

/** @throws Rejection MalformedRequest */
export function parseSharingTerms({ share, currency = '', method = 'weight' }: SharingQuery): SharingTerms | undefined {
  if (share === undefined) return undefined;
  if (!CURRENCIES.includes(currency))
    throw malformedField('currency', 'currency must be an ISO 4217 code, such as BRL');
  const terms = { amount: share, currency, method };
  if (canBeShared(terms)) return terms;
  throw malformedField('share', 'share must be a decimal above 0, with no more decimals than its currency has');
}

const quantity = objectOf({
  amount: text('An exact decimal.'),
  unit: { enum: FIGURE_UNITS, description: 'Kilograms, litres or pieces.' },
});

const share = objectOf({
  member: uuid('The member’s id.'),
  kilograms: text('What counts of the member’s loads.'),
  amount: text('The member’s share, with the currency’s decimals.'),
});

export const SHARING = {
  ...objectOf({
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
  }),
  description: 'Only if you send `share`. Nothing is stored.',
};
