// Normalises register numbers, which people and spreadsheets write in various ways. `12345678-z` is the same number as
// `12345678Z`, and `04711` is the same as `4711`.

const MONTH = '(?:jan|jän|feb|mar|märz?|mrz|apr|ma[iy]|jun[ei]?|jul[iy]?|aug|sept?|o[ck]t|nov|de[cz])';

/**
 * Signs that a spreadsheet has mangled a number: rounding (1.2E+11), an error (#N/A, ###, NaN) or a date (12. Mrz,
 * Mar-12).
 */
const SPOILED = [
  /^[-+]?\d+(?:[.,]\d+)?E\+\d+$/i,
  /^#(?:#+|N\/A|NV|DIV\/0!|\p{L}+[!?])$/iu,
  /^(?:NaN|n\/a|null|inf)$/i,
  new RegExp(String.raw`^\d{1,2}[. -]+${MONTH}\.?(?:[ -]\d+)?$`, 'i'),
  new RegExp(String.raw`^${MONTH}[- ]\d{2}$`, 'i'),
];

/** A number escaped so that a spreadsheet keeps it as text: `="0471"`, `'0471`. */
const KEPT_AS_TEXT = /^(?:="(.*)"|'(.*))$/;

/** A cell's text without spreadsheet escaping. Line breaks and unusual spaces become single plain spaces. */
export function cleanCellText(cell: string): string {
  const [, formula, quoted] = KEPT_AS_TEXT.exec(cell) ?? [];
  return (formula ?? quoted ?? cell).replace(/[\s\p{Cc}]+/gu, ' ').trim();
}

export const isMangledNumber = (number: string): boolean => SPOILED.some((form) => form.test(number));

/** Ignores letter case, spaces and hyphens, and leading zeros if the number is all digits. */
export function normaliseRegisterNumber(number: string): string {
  const joined = number
    .normalize('NFKC')
    .toUpperCase()
    .replace(/^(\d+)[.,]0+$/, '$1')
    .replace(/[\s\p{Pd}\u00AD\u200B]/gu, '');
  return /^\d+$/.test(joined) ? joined.replace(/^0+(?=\d)/, '') : joined;
}

/** Registers pad their numbers with zeros to at most this many digits. */
const MAX_PADDED_DIGITS = 20;

/**
 * Lists the spellings under which a number may have been imported, most likely first. Early imports stored a number
 * only as it was written, so this includes every amount of zero padding.
 */
export function possibleStoredNumbers(number: string): readonly string[] {
  const plain = normaliseRegisterNumber(number);
  const padded = /^\d+$/.test(plain)
    ? Array.from({ length: MAX_PADDED_DIGITS }, (_, n) => plain.padStart(n + 1, '0'))
    : [];
  return [...new Set([number.trim(), plain, ...padded])];
}
