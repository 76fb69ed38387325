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
  return marks.some((mark) => mark.endsWith('$')) ? [...marks, '$'] : marks;
}

/** What people write beside a price. `per` is the unit that it is for, or `line`. */
export const marksOfPrice = (currency: string | undefined, per: string | undefined, language: string): string[] => [
  ...(currency ? marksOfCurrency(currency, language) : []),
  ...(per && per in UNIT_MARKS ? ['per', 'pro', 'por', 'o', ...marksOfUnit(per as Unit)] : []),
];

const BESIDE_NUMBER = /^([^\d.,+\-−–]*)([\d.,](?:[\d\s.,'’]*\d)?[.,]?)([^\d+\-−–]*)$/;

/** Splits `R$ 2,10/kg` into its number, and the first word or sign beside it that is not the field's own. */
export function splitAmount(typed: string, own: readonly string[]): { number: string; foreign: string | undefined } {
  const [, before = '', number = typed, after = ''] = BESIDE_NUMBER.exec(typed.replace(/m3\s*$/i, 'm³')) ?? [];
  const marks = `${before} ${after}`.split(/[\s/.]+/).filter(Boolean);
  return { number, foreign: marks.find((mark) => !own.includes(mark.toLowerCase())) };
}

/**
 * Returns the amount as a plain decimal string, or undefined if the text is not a number. `1,250` and `1.250` are
 * ambiguous, so they are read in the way that the reader's language formats numbers.
 * @param own the words and signs that may stand beside the number
 */
export function parseAmount(typed: string, language: string, own: readonly string[] = []): string | undefined {
  const { number, foreign } = splitAmount(typed, own);
  if (foreign !== undefined) return undefined;
  const text = number.trim().replace(/(\d)[\s'’](?=\d{3}(?!\d))/g, '$1');
  const readings = [
    /^([1-9]\d{0,2}(?:,\d{3})+|\d*)(?:\.(\d{1,9}))?$/,
    /^([1-9]\d{0,2}(?:\.\d{3})+|\d*)(?:,(\d{1,9}))?$/,
  ];
  if ((0.5).toLocaleString(language).includes(',')) readings.reverse();
  const [found, grouped = '', fraction] = readings.map((reading) => reading.exec(text)).find(Boolean) ?? [];
  const whole = grouped.replace(/\D/g, '').replace(/^0+/, '') || '0';
  if (!found || whole.length > 15) return undefined;
  return fraction === undefined ? whole : `${whole}.${fraction}`;
}
