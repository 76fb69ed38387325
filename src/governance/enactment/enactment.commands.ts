// Commands for the time between a vote's certification and enactment. Processes send those that have no route.
import { IsIn } from 'class-validator';
import { VETO_GROUNDS, type VetoGround } from '#community';
import { Doc, IsText, PublicText } from '#validation';
import { OnProposal } from '../proposals/proposal.commands.ts';

export class EndContest extends OnProposal {}

export class EndTimelock extends OnProposal {}

/** One guardian's veto, recorded under that guardian's name. */
export class VetoProposal extends OnProposal {
  @Doc('The ground for the veto.')
  @IsIn(VETO_GROUNDS)
  readonly ground!: VetoGround;

  @Doc('The guardian’s reasons, which are public.')
  @IsText(10_000)
  @PublicText('decision')
  readonly reasons!: string;
}
