// Amounts as files write them: `11’260`, `0,45 t`, `ca. 50`, `320-`, `1.64E+03`.
import { AMOUNT, defined, inProportion, quantity, type Quantity, type Unit } from '#kernel';

export interface WrittenAmount {
  /** In plain notation, by the decimal marks with which it can be read. */
  readonly readings: { readonly point?: string; readonly comma?: string };
  readonly unit: string;
  readonly isNegative: boolean;
  readonly isEstimate: boolean;
}

const ESTIMATE = /^(?:~|≈|ca\.?|circa|etwa|about|approx\.?|aprox\.?|cerca de|environ|env\.?) ?/i;
const WRITTEN = /^([-−–+]?) ?([.,]?\d(?:[\d.,'’ ]*\d)?)(-?) ?(\p{L}[\p{L}\d³.]*)?$/u;
const WITH_POINT = /^(\d*|[1-9]\d{0,2}(?:[,'’ ]\d{3})+)(?:\.(\d+))?$/;
const WITH_COMMA = /^(\d*|[1-9]\d{0,2}(?:[.'’ ]\d{3})+)(?:,(\d+))?$/;
const WITH_EXPONENT = /\d+(?:[.,]\d+)?E[+-]?\d\d?(?!\d)/i;
/** As many as a quantity can have. */
const DECIMALS = 9;

function plain(digits: string, notation: RegExp): string | undefined {
  const [, whole, fraction = ''] = notation.exec(digits) ?? [];
  if (whole === undefined) return undefined;
  const exact = `${BigInt(whole.replace(/\D/g, ''))}.${fraction}`;
  // Binary arithmetic leaves noise in the last digits: 310.20000000000005.
  const rounded = fraction.length > DECIMALS ? Number(Number(exact).toPrecision(13)).toFixed(DECIMALS) : exact;
  const amount = rounded.replace(/\.?0*$/, '');
  return AMOUNT.test(amount) ? amount : undefined;
}

/** Keeps the decimal mark, with so many decimals that it cannot be taken to separate thousands. */
const withoutExponent = (text: string): string =>
  text.replace(WITH_EXPONENT, (number) =>
    Number(number.replace(',', '.'))
      .toFixed(DECIMALS)
      .replace('.', number.includes(',') ? ',' : '.'),
  );

export function writtenAmount(text: string): WrittenAmount | undefined {
  if (text.length > 50) return undefined;
  const [, sign, digits, trailingSign, unit = ''] =
    WRITTEN.exec(withoutExponent(text.replace(ESTIMATE, '').replace(/^\((.*)\)$/, '-$1'))) ?? [];
  if (digits === undefined) return undefined;
  const readings = defined({ point: plain(digits, WITH_POINT), comma: plain(digits, WITH_COMMA) });
  if (Object.keys(readings).length === 0) return undefined;
  return { readings, unit, isNegative: /[-−–]/.test(`${sign}${trailingSign}`), isEstimate: ESTIMATE.test(text) };
}

/** Units that lots are not kept in, by their UN/CEFACT codes: pound, short ton and long ton. */
const KILOGRAMS_IN = { LBR: '0.45359237', STN: '907.18474', LTN: '1016.0469088' } as const;
export type FileUnit = Unit | keyof typeof KILOGRAMS_IN;

const isForeign = (unit: FileUnit): unit is keyof typeof KILOGRAMS_IN => unit in KILOGRAMS_IN;
const kg = (amount: string): Quantity => quantity(amount, 'KGM');

export const measured = (amount: string, unit: FileUnit): Quantity =>
  isForeign(unit) ? inProportion(kg(amount), kg(KILOGRAMS_IN[unit]), kg('1')) : { amount, unit };
