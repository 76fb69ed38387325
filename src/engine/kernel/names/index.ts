// Compares names as people read them. It also runs in the browser, for the yard.
import { wordsOf } from '../search/index.ts';
import { findSimilarName } from '../similar-name.ts';

/** What a search ignores but a name needs: the sign in "Glass < 5 mm", the star of hazardous waste, Indic vowels. */
const SIGN = /([\p{Sm}*]|(?![\u0300-\u036f])\p{M})/u;

/** The form in which names are compared: without case and accents, and with punctuation as a space. */
export function nameKeyOf(name: string): string {
  const parts = name.normalize('NFKD').split(SIGN);
  const words = parts.flatMap((part) => (SIGN.test(part) ? part : wordsOf(part)));
  return words.join(' ') || name.trim();
}

export const isSameName = (one: string, other: string): boolean => nameKeyOf(one) === nameKeyOf(other);

const lettersOf = (name: string): string => nameKeyOf(name).replaceAll(' ', '');
const sortLetters = (letters: string): string => Array.from(letters).sort().join('');

/** In shorter names, a letter makes the difference: HDPE and LDPE. */
const MIN_LENGTH_FOR_ONE_TYPO = 5;
const MIN_LENGTH_FOR_TWO_TYPOS = 9;

function areLettersAlike(ours: string, theirs: string): boolean {
  const length = Math.max(ours.length, theirs.length);
  const typos = length < MIN_LENGTH_FOR_TWO_TYPOS ? 1 : 2;
  if (Math.abs(ours.length - theirs.length) > typos) return false;
  const isAlike =
    (ours.length === theirs.length && sortLetters(ours) === sortLetters(theirs)) ||
    (length >= MIN_LENGTH_FOR_ONE_TYPO && findSimilarName(ours, [theirs], typos) !== undefined);
  return isAlike && new Set([ours, theirs].map((letters) => letters.replace(/\D/g, '')).filter(Boolean)).size <= 1;
}

/** Whether two names differ only by a typo, by spaces or in their order. "Grade 1" and "Grade 2" do not. */
export const isSpelledAlike = (one: string, other: string): boolean =>
  areLettersAlike(lettersOf(one), lettersOf(other));

/** A shorter name is often inside a word by chance: PET in carpet. */
const MIN_LENGTH_IN_A_WORD = 4;

/** Whether a name has another in it: "Copper wire" has "Copper", and "Altglas" has "Glas". */
export function containsName(whole: string, part: string): boolean {
  const key = nameKeyOf(part);
  return ` ${nameKeyOf(whole)} `.includes(key.length < MIN_LENGTH_IN_A_WORD ? ` ${key} ` : key);
}

/** People write a firm's legal form in many ways, or leave it out. */
const LEGAL_FORM = /^(ag|co|eireli|epp|gmbh|inc|kg|lda|limited|llc|ltd|ltda|me|plc|sa|ug)$/;

function wordsOfFirm(name: string): string[] {
  const words = nameKeyOf(name).split(' ');
  return words.filter((word, at) => at === 0 || !LEGAL_FORM.test(word));
}

/** A single letter may be an initial. */
const isFormOf = (word: string, known: string): boolean =>
  /^\p{L}$/u.test(word) ? known.startsWith(word) : areLettersAlike(word, known);

/** Whether one name only adds to the other, typos aside: "Sucata Limão e Filhos" to "S. Limão Ltda". */
export function isLongerOrShorterForm(one: string, other: string): boolean {
  const isWithin = (part: readonly string[], whole: readonly string[]): boolean =>
    part.every((word) => whole.some((known) => isFormOf(word, known))) && part.some((word) => word.length > 1);
  const ours = wordsOfFirm(one);
  const theirs = wordsOfFirm(other);
  return isWithin(ours, theirs) || isWithin(theirs, ours);
}

const MARK_LENGTH = 4;

/**
 * Tells namesakes apart by the start of their ids, which is the same on every page: `Ana Silva (3f9c)`.
 * @param namesakes the ids of everybody who has this name
 */
export function tellApart(name: string, id: string, namesakes: readonly string[]): string {
  if (namesakes.every((other) => other === id)) return name;
  const mark = id.slice(0, MARK_LENGTH);
  const isShared = namesakes.some((other) => other !== id && other.startsWith(mark));
  return `${name} (${isShared ? id.slice(0, 2 * MARK_LENGTH) : mark})`;
}

/** English, German and Portuguese sort alike. Numbers sort by value, so Bay 2 comes before Bay 10. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;
