// The API's type for the second round of an election. Only the service drafts one.
import { ArrayMinSize, IsArray, IsUUID } from 'class-validator';
import { Doc, ListOf, Nested } from '#validation';
import { MAX_OPTIONS } from '../proposal-state/measure.ts';
import { ChooseOne, StatedOption } from './proposal.commands.ts';

class FirstRound {
  @Doc('Id of the first round’s proposal.')
  @IsUUID()
  readonly of!: string;

  @Doc('Ids of its winners, who are never replaced.')
  @IsArray()
  @IsUUID(undefined, { each: true })
  readonly elected!: readonly string[];
}

export class SecondRound extends ChooseOne {
  @Doc('The candidates who were not elected, and have not withdrawn.')
  @ListOf(() => StatedOption, MAX_OPTIONS)
  @ArrayMinSize(1)
  override readonly options: readonly StatedOption[] = [];

  @Doc('The election whose empty seats this one fills.')
  @Nested(() => FirstRound)
  readonly runoff!: FirstRound;
}
