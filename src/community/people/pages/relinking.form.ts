// The form sent from a member's new device after they lost the others. It has the link's code, or no code once the
// device is confirmed.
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
