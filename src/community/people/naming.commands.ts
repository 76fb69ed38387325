// The command that corrects a person's name.
import { IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText } from '#validation';

export class CorrectName {
  @IsUUID()
  readonly person!: string;

  @Doc('The correct name. Stored encrypted.')
  @Personal({ about: 'person' })
  @IsText(200)
  readonly name!: string;
}
