// Commands for provisional ballots, and for the claims to a place on the roll that go with them.
import { IsIn, IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText, LocksPhone } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';
import { CLAIM_FINDINGS, type ClaimFinding } from './claim.ts';
import { IsChoice } from './paper-votes.commands.ts';

@LocksPhone()
export class CastProvisionalBallot extends OnProposal {
  @Doc('The choice, written as for an online ballot in this vote.')
  @IsChoice()
  readonly choice!: string;

  @Doc('Why you should be on the roll. Stored encrypted, and shown to stewards.')
  @Personal()
  @IsText(2_000)
  readonly grounds!: string;
}

export class FindOnClaim extends OnProposal {
  @Doc('The claimant’s id.')
  @IsUUID()
  readonly voter!: string;

  @Doc('The steward’s finding.')
  @IsIn(CLAIM_FINDINGS)
  readonly finding!: ClaimFinding;

  @Doc('The reason for your finding. Stored encrypted, and shown to stewards and the claimant.')
  @Personal()
  @IsText(2_000)
  readonly reason!: string;
}
