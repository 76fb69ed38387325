// The command that enters a contribution in its author's account: done by the service, before the contribution is made.
import { IsIn, IsInt, IsUUID, Min } from 'class-validator';
import { Optional } from '#validation';
import { OnProposal } from '../proposals/proposal.commands.ts';
import { CONTRIBUTIONS, type Contribution } from './contributions.ts';

export class EnterContribution extends OnProposal {
  @IsUUID()
  readonly person!: string;

  @IsIn(CONTRIBUTIONS)
  readonly kind!: Contribution['kind'];

  @IsUUID()
  readonly id!: string;

  @Optional()
  @IsInt()
  @Min(1)
  readonly against?: number;
}
