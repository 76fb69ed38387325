// Parses amounts as they appear in files: `11’260`, `0,45 t`, `ca. 50`, `320-`, `1.64E+03`.
import { AMOUNT, defined, scaleInProportion, quantity, type Quantity, type Unit } from '#kernel';

export interface WrittenAmount {
  /**
   * The amount as an ordinary decimal such as `1250.5`, for each decimal mark that gives a valid reading. `1.250` has
   * two readings.
   */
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
/** The most decimal places that a quantity can have. */
const DECIMALS = 9;

function toPlainDecimal(digits: string, notation: RegExp): string | undefined {
  const [, whole, fraction = ''] = notation.exec(digits) ?? [];
  if (whole === undefined) return undefined;
  const exact = `${BigInt(whole.replace(/\D/g, ''))}.${fraction}`;
  // Round away floating-point noise, as in 310.20000000000005.
  const rounded = fraction.length > DECIMALS ? Number(Number(exact).toPrecision(13)).toFixed(DECIMALS) : exact;
  const amount = rounded.replace(/\.?0*$/, '');
  return AMOUNT.test(amount) ? amount : undefined;
}

/**
 * Expands scientific notation such as `1.64E+03`. The result keeps the original decimal mark, with nine decimals so
 * that the mark cannot be mistaken for a thousands separator.
 */
const withoutExponent = (text: string): string =>
  text.replace(WITH_EXPONENT, (number) =>
    Number(number.replace(',', '.'))
      .toFixed(DECIMALS)
      .replace('.', number.includes(',') ? ',' : '.'),
  );

export function parseAmountCell(text: string): WrittenAmount | undefined {
  if (text.length > 50) return undefined;
  const [, sign, digits, trailingSign, unit = ''] =
    WRITTEN.exec(withoutExponent(text.replace(ESTIMATE, '').replace(/^\((.*)\)$/, '-$1'))) ?? [];
  if (digits === undefined) return undefined;
  const readings = defined({ point: toPlainDecimal(digits, WITH_POINT), comma: toPlainDecimal(digits, WITH_COMMA) });
  if (Object.keys(readings).length === 0) return undefined;
  return { readings, unit, isNegative: /[-−–]/.test(`${sign}${trailingSign}`), isEstimate: ESTIMATE.test(text) };
}

/** Kilograms per pound, short ton and long ton, by UN/CEFACT code. Lots are never stored in these units. */
const KILOGRAMS_IN = { LBR: '0.45359237', STN: '907.18474', LTN: '1016.0469088' } as const;
export type FileUnit = Unit | keyof typeof KILOGRAMS_IN;

const isImperialUnit = (unit: FileUnit): unit is keyof typeof KILOGRAMS_IN => unit in KILOGRAMS_IN;
const kg = (amount: string): Quantity => quantity(amount, 'KGM');

export const toStoredQuantity = (amount: string, unit: FileUnit): Quantity =>
  isImperialUnit(unit) ? scaleInProportion(kg(amount), kg(KILOGRAMS_IN[unit]), kg('1')) : { amount, unit };
