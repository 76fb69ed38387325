// Reads phone numbers as people write them, without knowing the country.

export interface PhoneNumber {
  /** As it was typed, with its extension. */
  readonly written: string;
  /** The digits to dial, without the extension. */
  readonly dialled: string;
}

const EXTENSION = /(?:\(\d{1,5}\)|(?:ext\.?|x) ?\d{1,5})$/i;
/** Too long for an extension or an area code, so probably a second number. */
const LONG_BRACKET = /\d *\([^)]{7,}\)/;
/** No phone number has more than 15 digits, so anything longer is two numbers run together. */
const DIALLABLE = /^(?:\+|00)?\d{2,15}$/;
/** Anything shorter is a service such as 112, or only a part of a number. */
const FULL_LENGTH = 6;

/** Drops the punctuation, and the `(0)` in numbers like `+49 (0)30`, which is not dialled. */
const toDigits = (text: string): string => text.replace(/^((?:\+|00)\d+ *)\(0\)/, '$1').replace(/[ ()/.-]/g, '');

/** Whether the slash between these parts follows an area code, as in `030/555010` or `212/555-0100`. */
const isAreaCode = (before: string, after: string): boolean =>
  /^(?:0[1-9]\d{0,4}|(?:\+|00)[1-9]\d{0,6})$/.test(before) || (before.length <= 3 && /^[1-9]\d{5}/.test(after));

function splitAtSlashes(text: string): string[] {
  const numbers: string[] = [];
  for (const part of text.split('/')) {
    const last = numbers.at(-1);
    if (last !== undefined && isAreaCode(toDigits(last.trim()), toDigits(part)))
      numbers.push(`${numbers.pop()}/${part}`);
    else numbers.push(part);
  }
  return numbers.map((number) => number.trim());
}

/**
 * The numbers in a text such as `030 555010 ext. 212 / 0171 555020`. Empty if it is unclear what to dial, as in
 * `030 555010/11`.
 */
export function readPhoneNumbers(text: string): PhoneNumber[] {
  const numbers = splitAtSlashes(text).map((written) => ({
    written,
    dialled: toDigits(written.replace(EXTENSION, '')),
  }));
  const isFull = numbers.map(({ dialled }) => dialled.length >= FULL_LENGTH);
  const endsInFragment = isFull.includes(true) && !isFull.at(-1);
  const isClear =
    !endsInFragment && !LONG_BRACKET.test(text) && numbers.every(({ dialled }) => DIALLABLE.test(dialled));
  return isClear ? numbers : [];
}
