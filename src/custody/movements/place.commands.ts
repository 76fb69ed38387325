import { IsUUID } from 'class-validator';
import { Doc, IsText } from '#validation';

export class RegisterPlace {
  @Doc('What people call the place.')
  @IsText(200)
  readonly name!: string;

  @Doc('Id of the party whose place it is: the community, a member or a registered party.')
  @IsUUID()
  readonly party!: string;
}
