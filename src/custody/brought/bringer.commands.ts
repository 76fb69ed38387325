import { IsUUID } from 'class-validator';
import { Doc, Optional } from '#validation';

export class CorrectBringer {
  @IsUUID()
  readonly lot!: string;

  @Doc('Id of the member or former member who brought the load. Leave it out if no member did.')
  @Optional()
  @IsUUID()
  readonly member?: string;
}
