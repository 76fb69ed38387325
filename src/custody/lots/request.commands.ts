// Commands on requests for material.
import { IsUUID } from 'class-validator';
import { Doc, IsText } from '../../validation/index.ts';

export class RequestMaterial {
  @Doc('Id of the party making the request.')
  @IsUUID()
  readonly party!: string;

  @IsUUID()
  readonly lot!: string;

  @Doc('What the party wants it for.')
  @IsText(1000)
  readonly purpose!: string;
}

export class DeclineRequest {
  @IsUUID()
  readonly request!: string;
}

export class WithdrawRequest {
  @IsUUID()
  readonly request!: string;
}
