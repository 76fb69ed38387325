// A payday pays the difference to the last one, which is worked out again. So a rule never changes in place: it gets a
// new edition, and each payday is worked out under its own.
import type { PaydayTerms } from './payday.events.ts';

export interface Rules {
  /** Amounts are divided in whole parts of a kilogram, litre or piece with this many decimals. */
  readonly places: number;
  /** Whether a run that finds too little gives its products to the next loads. If not, they are nobody's. */
  readonly doRunsWait: boolean;
}

export const EDITION = 2;

export const MILLIONTHS = 6;

export const isFirstEdition = ({ edition }: PaydayTerms): boolean => edition === undefined;

export const rulesOf = (terms: PaydayTerms): Rules => ({ places: MILLIONTHS, doRunsWait: !isFirstEdition(terms) });

/** The first edition rounded a member's part of a sale only at the end. That can decide who gets an odd cent. */
export const UNROUNDED_FIRST_EDITION: Rules = { places: 18, doRunsWait: false };
