// The commands for erasing a person's name and personal texts.
import { IsUUID } from 'class-validator';
import { Doc, NeedsPin } from '#validation';

class AboutPerson {
  @Doc('Id of the person whose name and personal texts are to be erased.')
  @IsUUID()
  readonly person!: string;
}

@NeedsPin('erase')
export class RequestErasure extends AboutPerson {}

export class DropErasureRequest extends AboutPerson {}

@NeedsPin('erase')
export class ErasePerson extends AboutPerson {}

export class OrderErasure extends AboutPerson {}
