// Commands for amendments. The reason for a rejection is personal data, encrypted before the decider sees it.
import { IsInt, IsUUID, Max, Min } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsText, PublicText } from '#validation';
import { StatedText } from '../proposals/proposal.commands.ts';

/** The command contains the proposal's whole text as it would read once amended. */
export class ProposeAmendment extends StatedText {
  @IsUUID()
  readonly proposal!: string;

  @Doc(
    'The proposal’s `textRevision` that you are amending. If the text has changed since, you get `AmendmentOutdated`.',
  )
  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly against!: number;
}

class OnAmendment {
  @IsUUID()
  readonly proposal!: string;

  @IsUUID()
  readonly amendment!: string;
}

export class WithdrawAmendment extends OnAmendment {}

export class AcceptAmendment extends OnAmendment {}

export class RejectAmendment extends OnAmendment {
  @Doc('Why you reject the amendment. Stored encrypted.')
  @Personal()
  @IsText(5_000)
  @PublicText('decision')
  readonly reason!: string;
}
