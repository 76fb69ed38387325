// The rules for correcting any text whose earlier wordings are kept: a task, a closing note or a statement.
import { defineRejections, type Rejection } from '#kernel';
import type { Encrypted, Load } from '#runtime';

/** A page shows all the wordings of a text, so their number is limited. */
export const MOST_CORRECTIONS = 20;

const rejections = defineRejections({
  NothingCorrected: [422, 'this correction changes nothing', 'Change the text, or choose Cancel to keep it.'],
  TooManyCorrections: [
    409,
    `this text has already been corrected ${MOST_CORRECTIONS} times`,
    'It stays as it is. Write anything else in a new task, note, statement or comment.',
  ],
});

/** The names of these refusals, for routes. */
export const NOT_CORRECTED = Object.keys(rejections);

export interface Correctable {
  /** How often it has been corrected. */
  readonly corrections: number;
}

export function checkCorrection({ corrections }: Correctable, isUnchanged: boolean): Rejection | undefined {
  if (corrections >= MOST_CORRECTIONS) return rejections.TooManyCorrections();
  return isUnchanged ? rejections.NothingCorrected() : undefined;
}

/** Browsers send line breaks as CRLF, however they were stored. */
const normalise = (text: string): string => text.replaceAll('\r\n', '\n').trim();

export const isSameText = (one = '', other = ''): boolean => normalise(one) === normalise(other);

/** Lets a decision compare personal texts without reading them. Equal texts have different ciphertexts. */
export interface PersonalTextComparison {
  readonly isSamePersonalText: (one: Encrypted, other: Encrypted) => boolean;
}

export const loadPersonalTextComparison = ({ open }: Load): PersonalTextComparison => ({
  isSamePersonalText: (one, other) => isSameText(open(one), open(other)),
});
