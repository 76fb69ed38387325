// Reads a keeper's choices for the next payday, from its form or its address.
import type { Choices } from '#custody/paydays/next-payday.ts';
import { SHARING_METHODS } from '#custody/paydays/payday.events.ts';
import { formatChoices, parseChoices } from '#custody/paydays/paydays.schemas.ts';
import { decimalsOf, type Money } from '#custody/trade/money.ts';
import { CURRENCIES, PRICE_AMOUNT } from '#custody/trade/price.ts';
import { malformedField } from '#http';
import type { Rejection } from '#kernel';
import { readAll, readEach } from '#web/kit/all-faults.ts';
import { parseTypedAmount } from '#web/kit/amount.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { marksOfCurrency } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { parseTypedPrice } from '../trade/lines.form.ts';

export const costsField = (currency: string): string => `costs.${currency}`;

/** The name has the currency, so that a price is never used in another. */
export const priceField = (currency: string, material: string): string => `price.${currency}.${material}`;

/** The rest of the name of each field that begins like this, and is filled in. */
const listFilled = (visit: Visit, start: string): string[] =>
  [...new Set(visit.submittedNames)]
    .filter((name) => name.startsWith(start) && visit.submittedField(name)?.trim())
    .map((name) => name.slice(start.length));

export function readMoney(visit: Visit, name: string, currency: string): Money {
  if (!CURRENCIES.includes(currency)) throw malformedField('currency', 'currency is missing', 'missing');
  const marks = marksOfCurrency(currency, visit.say.language);
  const rules = { name: currency, marks, decimals: decimalsOf(currency) };
  const amount = parseTypedAmount(visit, name, visit.submittedField(name) ?? '', rules);
  if (!PRICE_AMOUNT.test(amount)) throw malformedField(name, 'amount cannot be paid', 'payable');
  return { amount, currency };
}

/** @throws Rejection MalformedRequest */
export function readTypedChoices(visit: Visit): Choices {
  const method = SHARING_METHODS.find((one) => one === visit.submittedField('method')) ?? 'sold';
  const currency = visit.submittedField('currency') ?? '';
  const isShared = method !== 'sold' && Boolean(visit.submittedField('amount')?.trim());
  const priced = isShared && method === 'value' ? listFilled(visit, priceField(currency, '')) : [];
  function readPrice(material: string) {
    const name = priceField(currency, material);
    return {
      material,
      amount: parseTypedPrice(visit, name, visit.submittedField(name) ?? '', { currency, per: 'KGM' }),
    };
  }
  const { costs, ...rest } = readAll({
    costs: () => readEach(listFilled(visit, costsField('')), (code) => readMoney(visit, costsField(code), code)),
    share: () => (isShared ? readMoney(visit, 'amount', currency) : undefined),
    prices: () => readEach(priced, readPrice),
  });
  return { method, ...rest, costs: costs.filter(({ amount }) => Number(amount) > 0) };
}

/** A repeated parameter is refused, as in the API. @throws Rejection MalformedRequest */
export function readAskedChoices(visit: Visit): Choices {
  const asked = new URLSearchParams(visit.url.slice(visit.path.length));
  const repeated = ['method', 'share', 'prices', 'costs'].find((name) => asked.getAll(name).length > 1);
  if (repeated) throw malformedField(repeated, `${repeated} must be given once`);
  return parseChoices({ ...visit.query, method: parseChoice(visit, 'method', SHARING_METHODS) });
}

/** The choices that are left if the refusal is about the costs or the prices. Otherwise undefined. */
export function withoutRefused(choices: Choices, { name }: Rejection): Choices | undefined {
  if (name === 'CostsExceedSales') return { ...choices, costs: [] };
  return name === 'PriceForUnknownMaterial' || name === 'PriceStatedTwice' ? { ...choices, prices: [] } : undefined;
}

/** The same for the same choices, however they are ordered or typed. */
export function fingerprintOf(choices: Choices): string {
  const pairs = Object.entries(formatChoices(choices)).flatMap(([name, list = '']) =>
    list.split(',').map((pair) => `${name} ${pair.replace(/(?<=:).*/, (amount) => String(Number(amount)))}`),
  );
  return pairs.toSorted().join();
}
