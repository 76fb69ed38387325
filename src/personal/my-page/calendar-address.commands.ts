// Commands for creating and revoking the secret addresses of a person's calendar.
import { IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText, NeedsPin, Optional } from '#validation';

@NeedsPin('access')
export class GiveCalendarAddress {
  @Doc('A label to tell this address from your others. Stored encrypted.')
  @Optional()
  @IsText(60)
  @Personal()
  readonly label?: string;
}

export class RevokeCalendarAddress {
  @Doc('Id of the calendar address.')
  @IsUUID()
  readonly address!: string;
}
