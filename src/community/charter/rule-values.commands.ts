// The values that rules are made of, as they appear in commands: fractions, majorities and lengths of time.
import { IsBoolean, IsIn, IsInt, Max, Min } from 'class-validator';
import { Doc, Nested, Optional } from '#validation';
import { MAX_DENOMINATOR, TIE_RULES, type TieRule } from './decision-rule.ts';

export class StatedFraction {
  @Doc('The numerator.')
  @IsInt()
  @Min(0)
  @Max(MAX_DENOMINATOR)
  readonly n!: number;

  @Doc('The denominator.')
  @IsInt()
  @Min(1)
  @Max(MAX_DENOMINATOR)
  readonly d!: number;
}

export class StatedThreshold extends StatedFraction {
  @Doc('Whether the share must exceed the fraction, rather than just reach it.')
  @IsBoolean()
  readonly strict!: boolean;

  @Doc('What happens if yes and no are tied. Applies only to a threshold of at least one half.')
  @Optional()
  @IsIn(TIE_RULES)
  readonly tie?: TieRule;
}

export class StatedDecisionRule {
  @Doc('The share of the roll that must vote yes or no for the vote to count.')
  @Nested(() => StatedFraction)
  readonly quorum!: StatedFraction;

  @Doc('The share of the roll that must cast a ballot, including abstentions.')
  @Optional()
  @Nested(() => StatedFraction)
  readonly turnout?: StatedFraction;

  @Doc('The share of yes and no ballots that must be yes.')
  @Nested(() => StatedThreshold)
  readonly threshold!: StatedThreshold;

  @Doc('The share of the whole roll that must vote yes.')
  @Nested(() => StatedFraction)
  readonly floor!: StatedFraction;
}

/** A length of time. The days, hours, minutes and seconds are added together. */
export class StatedDuration {
  @Doc('Days, added to the other units.')
  @Optional()
  @IsInt()
  @Min(0)
  @Max(366)
  readonly days?: number;

  @Doc('Hours, added to the other units.')
  @Optional()
  @IsInt()
  @Min(0)
  @Max(10_000)
  readonly hours?: number;

  @Doc('Minutes, added to the other units.')
  @Optional()
  @IsInt()
  @Min(0)
  @Max(1_000_000)
  readonly minutes?: number;

  @Doc('Seconds, added to the other units.')
  @Optional()
  @IsInt()
  @Min(0)
  @Max(100_000_000)
  readonly seconds?: number;
}
