// The rules for correcting any text whose earlier wordings are kept: a task, a closing note or a statement.
import { defineRejections, type Rejection } from '#kernel';

/** A page shows all the wordings of a text, so their number is limited. */
export const MAX_CORRECTIONS = 20;

const rejections = defineRejections({
  TooManyCorrections: [
    409,
    `this text has already been corrected ${MAX_CORRECTIONS} times`,
    'It stays as it is. Write anything else in a new task, note, statement or comment.',
  ],
});

export interface Correctable {
  /** How often it has been corrected. */
  readonly corrections: number;
}

export const checkCorrection = ({ corrections }: Correctable): Rejection | undefined =>
  corrections >= MAX_CORRECTIONS ? rejections.TooManyCorrections() : undefined;
