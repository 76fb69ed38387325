import { IsBoolean, IsInt, IsUUID, Min } from 'class-validator';
import { Doc, IsText, Nested, Optional } from '#validation';
import { StatedQuantity } from '../lots/lot.commands.ts';

export class CorrectEntry {
  @IsUUID()
  readonly lot!: string;

  @Doc('The log position of the entry. By default, the lot’s intake.')
  @Optional()
  @IsInt()
  @Min(1)
  readonly entry?: number;

  @Doc('What the entry should have said. Leave it out to strike the entry out.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @Doc('For a lowered handover: the rest did leave, and was lost. By default it never left, and goes back into stock.')
  @Optional()
  @IsBoolean()
  readonly isLost?: boolean;

  @Doc('What was wrong. Required for striking out.')
  @Optional()
  @IsText(500)
  readonly reason?: string;
}

class OnCorrection {
  @Doc('The correction’s id.')
  @IsUUID()
  readonly correction!: string;
}

export class ConfirmCorrection extends OnCorrection {}

export class DropCorrection extends OnCorrection {}

export class AcknowledgeCorrection extends OnCorrection {}
