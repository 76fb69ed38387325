// Words for money, prices and sales.
import type { Quantity } from '#kernel';
import { describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { formatNonBreakingLotNumber } from '../lots/naming.ts';
import { formatMoneyIn, type Money } from '#custody/trade/money.ts';
import { isGift, type Price } from '#custody/trade/price.ts';
import type { SaleLine } from '#custody/trade/sales.queries.ts';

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

/** `Rivermouth sold 280 kg of PET to Recicla Sul.` Pass the material's name as it stands in a sentence. */
export const describeSoldLine = (visit: Visit, line: SaleLine, material: string): string =>
  visit.words.custody.trade.line[dealOf([line])]({
    seller: visit.capitalisedName(line.owner),
    goods: describeExactAmount(visit, { ...line, amount: line.sent }, material),
    buyer: visit.name(line.to),
  });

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
