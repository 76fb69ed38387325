// Commands for opening a roll to inspection, and for objections to it.
import { IsIn, IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';
import { OBJECTION_FINDINGS, OBJECTIONS, type ObjectionFinding, type ObjectionKind } from './objections.ts';

export class LayOpenRoll extends OnProposal {}

export class ObjectToRoll extends OnProposal {
  @Doc('Id of the person the objection is about.')
  @IsUUID()
  readonly person!: string;

  @Doc('`missing` if the person should be on the roll, `not-entitled` if they should not.')
  @IsIn(OBJECTIONS)
  readonly says!: ObjectionKind;

  @Doc('Why you object. Stored encrypted.')
  @Personal()
  @IsText(2_000)
  readonly grounds!: string;
}

export class FindOnObjection extends OnProposal {
  @IsUUID()
  readonly objection!: string;

  @Doc('The steward’s finding.')
  @IsIn(OBJECTION_FINDINGS)
  readonly finding!: ObjectionFinding;

  @Doc('The reason for your finding. Stored encrypted, and shown to all members.')
  @Personal()
  @IsText(2_000)
  readonly reason!: string;
}
