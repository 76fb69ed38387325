// Commands with which members give and revoke their delegations.
import { IsBoolean, IsUUID, Matches } from 'class-validator';
import { Doc, Optional } from '#validation';
import type { DelegationScope } from './delegation.ts';

const SCOPE =
  /^(?:all|topic\.[a-z0-9][a-z0-9-]{0,63}|proposal\.[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$/;

export const IsScope = (): PropertyDecorator =>
  Matches(SCOPE, { message: 'scope must be all, topic.<code> or proposal.<id>' });

class OnScope {
  @Doc('What the delegation covers: `all`, `topic.<code>` or `proposal.<id>`.')
  @IsScope()
  readonly scope!: DelegationScope;
}

export class GiveDelegation extends OnScope {
  @Doc('The delegate’s id.')
  @IsUUID()
  readonly to!: string;

  @Doc('Whether others, including the delegate, may see who gave the delegation.')
  @Optional()
  @IsBoolean()
  readonly named: boolean = false;
}

export class RevokeDelegation extends OnScope {}
