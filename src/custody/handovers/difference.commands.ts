// The command with which a giver explains a difference between the amounts offered and received.
import { IsBoolean } from 'class-validator';
import { Doc, IsText } from '#validation';
import { OnOffer } from '../lots/lot.commands.ts';

export class ExplainDifference extends OnOffer {
  @Doc('Whether the giver agrees with the amount that the receiver recorded.')
  @IsBoolean()
  readonly agrees!: boolean;

  @Doc('A message to the receiver: what the giver knows about the difference.')
  @IsText(1000)
  readonly explanation!: string;
}
