// Commands that take a certified proposal to enactment. Processes send those that have no route.
import { IsIn, IsUUID } from 'class-validator';
import { OFFICES, VETO_GROUNDS, type Office, type VetoGround } from '#community';
import { Doc, IsText, NeedsPin, PublicText } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

export class EndContest extends OnProposal {}

export class EndTimelock extends OnProposal {}

/** One guardian's veto, recorded under that guardian's name. */
export class VetoProposal extends OnProposal {
  @Doc('The ground for the veto.')
  @IsIn(VETO_GROUNDS)
  readonly ground!: VetoGround;

  @Doc('The guardian’s reasons, which are as public as the proposal.')
  @IsText(10_000)
  @PublicText('decision')
  readonly reasons!: string;
}

/** A winner declines a term that has not begun. */
@NeedsPin('resign')
export class DeclineRole {
  @Doc('The role whose coming term you decline.')
  @IsIn(OFFICES)
  readonly role!: Office;
}

export class EnactMeasure extends OnProposal {}

/** Sent by a process to carry out a vote's order on a party. */
export class CarryOutOnParty extends OnProposal {
  @IsUUID()
  readonly party!: string;
}

/** Sent by a process to carry out a vote's order on a person. */
export class CarryOutOnPerson extends OnProposal {
  @IsUUID()
  readonly person!: string;
}

export class ConcludeEnactment extends OnProposal {}
