// The query of the preview, and the responses.
import { IsIn, Matches } from 'class-validator';
import { namesSchema } from '#community/directory/names.service.ts';
import { listOf, malformedField, objectOf, rowOf, text, uuid, withProperties } from '#http';
import { Doc, Optional } from '#validation';
import { FIGURE_UNITS } from '../ledger/figures.ts';
import type { Money } from '../trade/money.ts';
import { CURRENCIES, PRICE_AMOUNT } from '../trade/price.ts';
import { SETTLED_FIGURES, SETTLEMENTS } from './debts/settlements.schemas.ts';
import type { Choices } from './next-payday.ts';
import type { OwnTerms } from './own-statements.ts';
import { CORRECTION_CAUSES, PAST_CHANGE_KINDS, SHARING_METHODS, type SharingMethod } from './payday.events.ts';
import { paydaysView } from './paydays.view.ts';

const IsPairs = () =>
  Matches(/^[^:,]+:[^:,]+(,[^:,]+:[^:,]+)*$/, { message: '$property must be pairs like BRL:12.50' });

export class PreviewQuery {
  @Doc('As in `POST /paydays`.')
  @Optional()
  @IsIn(SHARING_METHODS)
  readonly method?: SharingMethod | undefined;

  @Doc('The amount to share, after its currency: `BRL:1234.50`.')
  @Optional()
  @IsPairs()
  readonly share?: string | undefined;

  @Doc('For `value`: prices per kilogram, as in `cans:7.5,paper:0.5`.')
  @Optional()
  @IsPairs()
  readonly prices?: string | undefined;

  @Doc('What is kept back in each currency, as in `BRL:25,USD:3`.')
  @Optional()
  @IsPairs()
  readonly costs?: string | undefined;
}

function parsePairs(field: string, pairs: string | undefined): (readonly [string, string])[] {
  return (pairs ? pairs.split(',') : []).map((pair) => {
    const [key = '', ...rest] = pair.split(':');
    const amount = rest.join(':');
    if (PRICE_AMOUNT.test(amount)) return [key, amount];
    throw malformedField(field, `${field} must have a decimal after each colon`);
  });
}

const parseMoney = (field: string, pairs: string | undefined): Money[] =>
  parsePairs(field, pairs).map(([currency, amount]) => {
    if (CURRENCIES.includes(currency)) return { amount, currency };
    throw malformedField(field, `${field} must have an ISO 4217 code before each colon, such as BRL`);
  });

/** @throws Rejection MalformedRequest */
export function parseChoices({ method, ...query }: PreviewQuery): Choices {
  const [share, second] = parseMoney('share', query.share);
  if (second) throw malformedField('share', 'share must be one amount');
  const prices = parsePairs('prices', query.prices).map(([material, amount]) => ({ material, amount }));
  return { method, share, prices, costs: parseMoney('costs', query.costs) };
}

export function formatChoices({
  method,
  share,
  prices = [],
  costs = [],
}: Choices): Record<keyof Choices, string | undefined> {
  const formatMoney = (sums: readonly Money[]) =>
    sums.map((one) => `${one.currency}:${one.amount}`).join() || undefined;
  const priceList = prices.map((one) => `${one.material}:${one.amount}`).join() || undefined;
  return { method, share: share && formatMoney([share]), prices: priceList, costs: formatMoney(costs) };
}

const currency = text('The ISO 4217 code.');
const material = text('The material’s code.');
const money = { amount: text('An exact decimal.'), currency };

const terms = {
  ...objectOf(
    {
      until: { type: 'integer', description: 'It covers what had been entered up to this log position.' },
      day: text('The day on which it is recorded.'),
      method: { enum: SHARING_METHODS, description: 'How its new loads are paid.' },
      costs: listOf(objectOf({ ...money, of: text('What the sales that bear them fetched.') }), 'What is kept back.'),
    },
    {
      edition: { type: 'integer', description: 'The edition of its rules. The paydays of 2.0 have none.' },
      postponed: listOf(uuid('A sale’s id.'), 'The sales that it leaves for later, because a correction waits.'),
      paidUntil: text('Only for an opening payday: the last day that members had been paid for.'),
      share: { ...objectOf(money), description: 'The amount that its new loads share.' },
      prices: listOf(objectOf({ material, amount: text('Its price per kilogram.') }), 'The price list.'),
    },
  ),
  description: 'What it covers, and how that is paid.',
};

const totals = listOf(
  objectOf(
    {
      currency,
      sales: text('What the newly priced sales fetched.'),
      income: text('That, with the corrections of earlier sales.'),
      costs: text('What is kept for costs. A correction of an earlier sale changes it too.'),
      forCommunity: text('The income after costs that is no member’s, or is for loads that shared an amount.'),
      shared: text('What was divided by a price list, by weight or equally.'),
      carried: text('What members owed before.'),
      paid: text('What members get.'),
      owed: text('What members owe afterwards.'),
    },
    SETTLED_FIGURES,
  ),
  'One for each currency. income − costs − forCommunity + shared − carried + paidBack + letGo + setAgainst − takenForDebt = paid − owed.',
);

const unit = { enum: FIGURE_UNITS, description: 'Kilograms, litres or pieces.' };

const changes = listOf(
  objectOf(
    {
      material,
      unit,
      kind: { enum: PAST_CHANGE_KINDS, description: 'What was entered.' },
      days: listOf(text('A day.'), 'The days of those loads, sales, losses or runs, earliest first.'),
    },
    {
      moreDays: { type: 'integer', description: 'How many later days are not listed.' },
      products: listOf(material, 'What runs have made of it since.'),
    },
  ),
  'The entries since the last payday that changed a material’s past.',
);

const goods = objectOf(
  { material, unit },
  {
    waited: text('What waited at the last payday.'),
    unpricedBefore: text('What `unpriced` was at the last payday.'),
    brought: text('The loads that were entered since the last payday.'),
    late: text('The part of `brought` that came before the last payday.'),
    corrected: text('By how much earlier loads were corrected.'),
    made: text('The member’s part of what sorting or another run made.'),
    back: text('What sales that were paid earlier no longer take.'),
    paidAtOnce: text('What got a share of an amount, and so does not wait to be sold.'),
    used: text('What went into sorting or another run.'),
    soldEarlier: text('What sales that were paid earlier now take in addition.'),
    sold: text('What this payday’s sales took.'),
    fetched: listOf(objectOf(money), 'What that fetched, before costs.'),
    lost: text('What was lost or given away. Negative if more was found again.'),
    unpriced: text('What has been sold but is not paid yet, because it has no price or its correction waits.'),
    waiting: text('What still waits to be sold.'),
  },
);

const part = (description: string) => ({
  ...objectOf({ quantity: text('In the correction’s unit.'), amount: text('Before costs.') }),
  description,
});

const correction = objectOf(
  {
    cause: { enum: CORRECTION_CAUSES, description: '`not-stated`, except in the paydays of 2.0, which guessed it.' },
    amount: text('What it adds to the pay: after.amount − before.amount − costs.'),
  },
  {
    material,
    unit,
    day: text('Instead of `material`: the day of the payday whose amount is divided again.'),
    before: part('The member’s part of the sales in which it changed, or her share, as it was paid.'),
    after: part('The same, as it is now.'),
    costs: text('How much more of those sales’ costs the member bears.'),
  },
);

const pay = objectOf(
  { currency, paid: text('What the member gets.') },
  {
    fetched: text('What the member’s loads fetched in this payday’s sales.'),
    costs: text('The member’s part of the costs.'),
    share: text('The member’s share of the amount.'),
    corrections: listOf(correction, 'What has changed about earlier paydays.'),
    carried: text('What the member owed before.'),
    ...SETTLED_FIGURES,
    owes: text('What is taken off the member’s next pay.'),
  },
);

const statements = listOf(
  objectOf({
    member: uuid('The member’s id.'),
    goods: listOf(
      goods,
      'One for each material and unit. If the terms have an `edition`: waited + unpricedBefore + brought + corrected + made + back − paidAtOnce − used − soldEarlier − sold − lost − unpriced = waiting.',
    ),
    pay: listOf(
      pay,
      'One for each currency. fetched − costs + share + corrections − carried + paidBack + letGo + setAgainst − takenForDebt = paid − owes.',
    ),
    names: namesSchema(['member']),
  }),
  'One for each member with something to tell. Figures that are 0 are left out.',
);

export const PAYDAY = rowOf(paydaysView.tables.payday, {
  key: { format: 'uuid', description: 'The payday’s id.' },
  at: 'When it was recorded.',
  by: 'Id of the keeper who recorded it.',
  terms,
  totals,
  changes,
  statementCount: 'How many members get a statement. Those of a large payday take some seconds to follow.',
  struckOutAt: 'When it was struck out, if it was.',
  struckOutBy: 'Id of the keeper who struck it out.',
});

export const PAYDAY_DETAIL = withProperties(PAYDAY, { statements, settlements: SETTLEMENTS });
export const NEXT_PAYDAY = objectOf({ terms, totals, changes, statements, settlements: SETTLEMENTS });

const termProperties: Readonly<Record<string, object>> = terms.properties;
const pickTerms = (names: readonly (keyof OwnTerms)[]) =>
  Object.fromEntries(Object.entries(termProperties).filter(([name]) => names.some((one) => one === name)));

export const OWN_STATEMENT = objectOf({
  payday: uuid('The payday’s id.'),
  terms: {
    ...objectOf(pickTerms(['until', 'day', 'method']), pickTerms(['edition', 'share', 'prices'])),
    description: 'The payday’s terms. `share` and `prices` are there as far as they concern your new loads.',
  },
  member: uuid('Your id.'),
  goods: listOf(goods, 'One for each material and unit.'),
  pay: listOf(pay, 'One for each currency.'),
  changes: { ...changes, description: 'The entries since the payday before that changed the past of your materials.' },
  struckOutAt: {
    type: ['string', 'null'],
    format: 'date-time',
    description: 'When the payday was struck out, if it was.',
  },
});
