// Words for money, prices and sales.
import type { CustodyTables } from '#custody';
import type { Quantity } from '#kernel';
import { describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { formatNonBreakingLotNumber, materialInSentence } from '../lots/naming.ts';
import { formatMoneyIn, type Money } from '#custody/trade/money.ts';
import { isGift, type Price } from '#custody/trade/price.ts';
import type { SaleLine } from '#custody/trade/sales.queries.ts';
import { howSaleStands, returnedOf } from '#custody/trade/standing.ts';
import { keptOf } from '#custody/trade/totals.ts';

type Reader = Pick<Visit, 'say' | 'words'>;

/** Several currencies are listed, never added. */
export const formatMoney = ({ say }: Reader, ...sums: readonly Money[]): string =>
  say.list(sums.map((one) => formatMoneyIn(say.locale, one)));

/** `R$2.35 per kg`, `gift` or `no price`. */
export function formatPrice(reader: Reader, price: Price | null | undefined): string {
  const words = reader.words.custody.trade.price;
  if (price?.currency === undefined) return price ? words.gift : words.none;
  return `${formatMoney(reader, { ...price, currency: price.currency })} ${words.per[price.per]}`;
}

export const formatAmounts = (visit: Visit, amounts: readonly Quantity[]): string =>
  visit.say.list(amounts.map((one) => formatExactQuantity(visit, one)));

/** `90 kg instead of 100 kg`. */
export const describeNewAmount = (visit: Visit, right: Quantity, wrong: Quantity): string =>
  visit.words.custody.corrections.insteadOf({
    right: formatExactQuantity(visit, right),
    wrong: formatExactQuantity(visit, wrong),
  });

export const materialNameOf = (visit: Visit, { material }: { readonly material: string }): string =>
  visit.materialName(material) ?? material;

/** `Sale c22e 3d1c`. */
export const formatSaleName = ({ words }: Visit, sale: string): string =>
  words.custody.trade.sale.name({ number: formatNonBreakingLotNumber(sale) });

/** Without a price that the reader may see, a sale cannot be told from a gift. */
export function dealOf(lines: readonly Pick<SaleLine, 'price'>[]): 'sold' | 'given' | 'unknown' {
  if (lines.every(({ price }) => isGift(price))) return 'given';
  return lines.some(({ price }) => price?.currency) ? 'sold' : 'unknown';
}

/** `Price: R$2.35 per kg, which makes R$638.03.` Undefined without a price. */
export const describePrice = (
  reader: Reader,
  { price, value }: Pick<SaleLine, 'price' | 'value'>,
): string | undefined =>
  price
    ? reader.words.custody.trade.line.price({
        price: formatPrice(reader, price),
        value: value && price.per !== 'line' ? formatMoney(reader, value) : undefined,
      })
    : undefined;

/** `Came back: 250 kg of cans` Undefined if nothing did. */
export function describeReturns(visit: Visit, custody: CustodyTables, lines: readonly SaleLine[]): string | undefined {
  const goods = lines.flatMap((line) => {
    const returned = returnedOf(line);
    return returned ? describeExactAmount(visit, returned, materialInSentence(visit, custody, line.material)) : [];
  });
  return goods.length > 0 ? visit.words.custody.trade.sale.cameBack({ goods: visit.say.list(goods) }) : undefined;
}

/** The price of what the buyer kept, and what came back. Undefined once all of it has. */
export function describeTermsOfSale(visit: Visit, custody: CustodyTables, line: SaleLine): string | undefined {
  if (howSaleStands([line]).standing === 'returned') return undefined;
  const returns = describeReturns(visit, custody, [line]);
  const price = describePrice(visit, { price: line.price, value: line.valueKept });
  return [price, returns && `${returns}.`].filter(Boolean).join(' ') || undefined;
}

/** `Rivermouth sold 280 kg of PET to Recicla Sul.` Pass the material's name as it stands in a sentence. */
export function describeSoldLine(visit: Visit, line: SaleLine, material: string): string {
  const isBack = howSaleStands([line]).standing === 'returned';
  return visit.words.custody.trade.line[isBack ? 'returned' : dealOf([line])]({
    seller: visit.capitalisedName(line.owner),
    goods: describeExactAmount(visit, isBack ? line : keptOf(line), material),
    buyer: visit.name(line.to),
  });
}

/** Adds the lot's number if the sale has several lines of this material. */
export function nameLine(
  visit: Visit,
  lines: readonly SaleLine[],
  line: Pick<SaleLine, 'lot' | 'material'>,
  name = materialNameOf(visit, line),
): string {
  const hasTwin = lines.some(({ lot, material }) => material === line.material && lot !== line.lot);
  return `${name}${hasTwin ? ` (${formatNonBreakingLotNumber(line.lot)})` : ''}`;
}

export const sortByMaterial = <T extends { readonly material: string }>(visit: Visit, some: readonly T[]): T[] =>
  some.toSorted((a, b) => materialNameOf(visit, a).localeCompare(materialNameOf(visit, b), visit.say.locale));
