// The command with which stewards enter the ballot of a member who has no sign-in.
import { IsUUID, MaxLength } from 'class-validator';
import { Doc } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';
import { MAX_CHOICE_LENGTH } from '../voting/ballot.commands.ts';

export class EnterBallot extends OnProposal {
  @IsUUID()
  readonly voter!: string;

  @Doc('What the member told you, written as in their own ballot: `yes`, `no`, `abstain`, options or a ranking.')
  @MaxLength(MAX_CHOICE_LENGTH)
  readonly choice!: string;
}
