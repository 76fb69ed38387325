// Commands with which members give and revoke their delegations.
import { IsBoolean, IsUUID, Matches } from 'class-validator';
import { Doc, Optional } from '#validation';
import type { DelegationScope } from './delegation.ts';

const ID = '[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}';
const GIVEN_SCOPES = `all|topic\\.[a-z0-9][a-z0-9-]{0,63}|proposal\\.${ID}`;

export const SCOPE_DESCRIPTION =
  'What the delegation covers: `all`, `topic.<code>`, `session.<id>` or `proposal.<id>`.';

export const IsScope = (): PropertyDecorator =>
  Matches(new RegExp(`^(?:${GIVEN_SCOPES}|session\\.${ID})$`), {
    message: 'scope must be all, topic.<code>, session.<id> or proposal.<id>',
  });

export class GiveDelegation {
  @Doc('What the delegation covers: `all`, `topic.<code>` or `proposal.<id>`.')
  @Matches(new RegExp(`^(?:${GIVEN_SCOPES})$`), {
    message: 'scope must be all, topic.<code> or proposal.<id>; for a meeting, use PUT /sessions/{session}/proxy',
  })
  readonly scope!: DelegationScope;

  @Doc('The delegate’s id.')
  @IsUUID()
  readonly to!: string;

  @Doc('Whether others, including the delegate, may see who gave the delegation.')
  @Optional()
  @IsBoolean()
  readonly named: boolean = false;
}

export class RevokeDelegation {
  @Doc(SCOPE_DESCRIPTION)
  @IsScope()
  readonly scope!: DelegationScope;
}
