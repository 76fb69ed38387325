// Query parameters for trying a vote under a different decision rule.
import { IsIn, Matches } from 'class-validator';
import { Doc, Optional } from '#validation';
import { ELECTION_METHODS, type ElectionMethod } from '../proposal-state/measure.ts';
import { FRACTION, THRESHOLD } from './rule-asked.ts';

const fractionMessage = (example: string) => ({
  message: `$property must be a fraction of whole numbers, as in ${example}`,
});

export class RuleAsked {
  @Doc('A different quorum to try: the share of the roll that must vote yes or no, such as `1/3`.')
  @Optional()
  @Matches(FRACTION, fractionMessage('1/3'))
  readonly quorum?: string;

  @Doc('A different turnout to try: the share of the roll that must cast a ballot, such as `1/2`.')
  @Optional()
  @Matches(FRACTION, fractionMessage('1/2'))
  readonly turnout?: string;

  @Doc(
    'A different threshold to try: `>=2/3` (or `2/3`) for at least two thirds of yes and no ballots, `>1/2` for more than half.',
  )
  @Optional()
  @Matches(THRESHOLD, fractionMessage('>1/2 or 2/3'))
  readonly threshold?: string;

  @Doc('A different floor to try: the share of the roll that must vote yes, such as `1/4`.')
  @Optional()
  @Matches(FRACTION, fractionMessage('1/4'))
  readonly floor?: string;
}

export class CountAsked extends RuleAsked {
  @Doc(
    'A different counting method to try. Ranking an option above the status quo counts as approving it, and vice versa.',
  )
  @Optional()
  @IsIn(ELECTION_METHODS)
  readonly method?: ElectionMethod;
}
