// The command that counts a comment or amendment towards its author's limit. The service sends it before posting the
// contribution.
import { IsIn, IsInt, IsUUID, Min } from 'class-validator';
import { Optional } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';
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
