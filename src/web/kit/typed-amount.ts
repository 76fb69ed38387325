// Parses amounts as people type them: with a decimal point or comma, with or without thousands separators, and with or
// without their unit or currency sign.
import type { Unit } from '#kernel';

const UNIT_MARKS: Readonly<Record<Unit, string>> = {
  KGM: 'kg kgs kilo kilos kilogram kilograms kilogramm quilo quilos',
  TNE: 't ton tons tonne tonnes tonnen tonelada toneladas',
  GRM: 'g gram grams gramm grama gramas',
  LTR: 'l litre litres liter liters litro litros',
  MTQ: 'm³ cbm',
  H87: 'x × pc pcs piece pieces st stk stück un unid unidade unidades peça peças',
};

/** What people write beside an amount in this unit. */
export const marksOfUnit = (unit: Unit): string[] => UNIT_MARKS[unit].split(' ');

/** Pieces are whole. */
export const decimalsOfUnit = (unit: Unit): number => (unit === 'H87' ? 0 : Infinity);

const WHOLE = { minimumFractionDigits: 0, maximumFractionDigits: 0 };

/** What people write beside an amount in this currency, such as `R$`, `BRL` and `reais`. */
export function marksOfCurrency(currency: string, language: string): string[] {
  const write = (currencyDisplay: 'symbol' | 'narrowSymbol' | 'code' | 'name') =>
    [language, 'en'].flatMap((locale) => {
      const format = new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay, ...WHOLE });
      return [1, 2].flatMap((amount) =>
        format
          .format(amount)
          .toLowerCase()
          .split(/[\d\s]+/),
      );
    });
  const marks = (['symbol', 'narrowSymbol', 'code', 'name'] as const).flatMap(write);
  if (currency === 'INR') marks.push('rs');
  return marks.some((mark) => mark.endsWith('$')) ? [...marks, '$'] : marks;
}

/** What people write beside a price. `per` is the unit that it is for, or `line`. */
export const marksOfPrice = (currency: string | undefined, per: string | undefined, language: string): string[] => [
  ...(currency ? marksOfCurrency(currency, language) : []),
  ...(per && per in UNIT_MARKS ? ['per', 'pro', 'por', 'o', ...marksOfUnit(per as Unit)] : []),
];

/** The words and signs that may stand beside a number. */
export type Marks = readonly string[];

const BESIDE_NUMBER = /^([^\d.,+\-−–]*)([\d.,](?:[\d\s.,'’]*\d)?[.,]?)([^\d+\-−–]*)$/;
/** A full stop between letters and a number, as in `Rs.50` and `Rs. 50`. */
const STOP_AFTER_LETTERS = /([\p{L}\p{M}])\.(\s*\d)/u;
const NOTATIONS = [
  /^([1-9]\d{0,2}(?:,\d{3})+|\d*)(?:\.(\d{1,9}))?$/,
  /^([1-9]\d{0,2}(?:\.\d{3})+|\d*)(?:,(\d{1,9}))?$/,
];

/** Splits `R$ 2,10/kg` into its number, and the first word or sign beside it that is not the field's own. */
export function splitAmount(typed: string, own: Marks): { number: string; foreign: string | undefined } {
  const text = typed.replace(/m3\s*$/i, 'm³').replace(STOP_AFTER_LETTERS, '$1 $2');
  const [, before = '', number = typed, after = ''] = BESIDE_NUMBER.exec(text) ?? [];
  const marks = `${before} ${after}`.split(/[\s/.]+/).filter(Boolean);
  return { number, foreign: marks.find((mark) => !own.includes(mark.toLowerCase())) };
}

function readNumber(text: string, notation: RegExp): string[] {
  const [found, grouped = '', fraction] = notation.exec(text.trim().replace(/(\d)[\s'’](?=\d{3}(?!\d))/g, '$1')) ?? [];
  const whole = grouped.replace(/\D/g, '').replace(/^0+/, '') || '0';
  if (!found || whole.length > 15) return [];
  return [fraction === undefined ? whole : `${whole}.${fraction}`];
}

/**
 * Everything that the text can mean, as plain decimal strings. `1.250` is 1.25 or 1250, and `Rs.50` is 50 or 0.50.
 * The reading that is usual in the reader's language comes first.
 * @param decimals a reading with more decimals than this is dropped, unless there is no other
 */
export function listReadings(typed: string, language: string, own: Marks = [], decimals = Infinity): string[] {
  const { number, foreign } = splitAmount(typed, own);
  if (foreign !== undefined) return [];
  const numbers = /^\d/.test(STOP_AFTER_LETTERS.exec(typed)?.[2] ?? '') ? [number, `.${number}`] : [number];
  const notations = (0.5).toLocaleString(language).includes(',') ? [...NOTATIONS].reverse() : NOTATIONS;
  const all = [...new Set(numbers.flatMap((one) => notations.flatMap((notation) => readNumber(one, notation))))];
  const fitting = all.filter((one) => (one.split('.')[1] ?? '').length <= decimals);
  return fitting.length > 0 ? fitting : all.slice(0, 1);
}

/**
 * The usual reading, for previews, whole numbers and the yard. Other fields ask, through `readAmount`. Undefined if the
 * text is not a number, and for `kg.50`, which has no usual reading.
 */
export function parseAmount(typed: string, language: string, own?: Marks, decimals?: number): string | undefined {
  const readings = listReadings(typed, language, own, decimals);
  return readings.length > 1 && STOP_AFTER_LETTERS.test(typed) ? undefined : readings[0];
}

export const parseAmountIn = (unit: Unit, typed: string, language: string): string | undefined =>
  parseAmount(typed, language, marksOfUnit(unit), decimalsOfUnit(unit));
