// What the device of somebody brings who has lost all others: the code of the link, or nothing once they were recognised there.
import { IsString, IsUUID, Length } from 'class-validator';
import { Optional, WithoutSpaces } from '#validation';

export class ComeBack {
  @IsUUID()
  readonly person!: string;

  @Optional()
  @IsString()
  @Length(43, 43)
  @WithoutSpaces()
  readonly code?: string;
}
