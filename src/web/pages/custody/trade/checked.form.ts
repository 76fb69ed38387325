import { IsString } from 'class-validator';
import { Optional } from '#validation';

/** A form that asks again if a figure is doubtful, or if a sale's total would change. */
export class CheckedFigures {
  /** The figures that have been shown back. */
  @Optional()
  @IsString()
  readonly checked?: string;
}
