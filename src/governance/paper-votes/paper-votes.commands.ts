// Commands for running a vote on paper, and for entering the ballot of a member without a sign-in.
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsInt,
  IsUUID,
  Matches,
  Max,
  MaxLength,
  Min,
} from 'class-validator';
import { Doc, IsSha256, IsText, ListOf, Optional, PublicText } from '#validation';
import { MAX_CHOICE_LENGTH } from '../voting/ballot.commands.ts';
import { CODE } from '../proposal-state/clause.commands.ts';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

class AtStation extends OnProposal {
  @Matches(CODE, { message: 'station must be up to 64 lower-case letters, digits and hyphens' })
  readonly station!: string;
}

export class OpenStation extends AtStation {
  @Doc('The polling station’s name.')
  @IsText(200)
  @PublicText('decision')
  readonly name!: string;

  @Doc('Ids of the members who staff it. It takes two of them to mark a voter or enter a batch.')
  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(50)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly officers!: readonly string[];
}

class OnVoter extends AtStation {
  @IsUUID()
  readonly voter!: string;
}

export class MarkVoter extends OnVoter {
  @Doc('Whether someone chosen by the voter helped fill in the ballot paper.')
  @Optional()
  @IsBoolean()
  readonly assisted?: boolean;
}

export class StrikeMark extends OnVoter {}

/** Validates a choice as it is written on a ballot. */
export function IsChoice(): PropertyDecorator {
  return (target, property) => {
    MaxLength(MAX_CHOICE_LENGTH)(target, property);
    Matches(/^[a-z0-9-]+(?:[,>=][a-z0-9-]+)*$/, {
      message: 'choice must be written as on an online ballot, such as yes, shed,garden or garden>shed',
    })(target, property);
  };
}

const MAX_PAPERS = 1_000_000;

export class StatedPapers {
  @Doc('The choice, written as for an online ballot in this vote.')
  @IsChoice()
  readonly choice!: string;

  @Doc('The number of papers with this choice.')
  @IsInt()
  @Min(1)
  @Max(MAX_PAPERS)
  readonly papers!: number;
}

export class EnterBatch extends AtStation {
  @Matches(CODE, { message: 'batch must be up to 64 lower-case letters, digits and hyphens' })
  readonly batch!: string;

  @Doc('The count for each choice. List each choice once.')
  @ListOf(() => StatedPapers, 2_000)
  readonly papers!: readonly StatedPapers[];

  @Doc('The number of invalid papers.')
  @Optional()
  @IsInt()
  @Min(0)
  @Max(MAX_PAPERS)
  readonly invalid?: number;

  @Doc('How many papers were removed at random, unread, because there were more papers than marked voters.')
  @Optional()
  @IsInt()
  @Min(0)
  @Max(MAX_PAPERS)
  readonly drawn?: number;

  @Doc(
    'SHA-256 of the scanned papers, already filed as evidence. ' +
      'In a secret vote the officers keep the file instead, since all members can read evidence.',
  )
  @IsSha256()
  readonly scan!: string;
}

export class CorrectBatch extends EnterBatch {
  @Doc('What was wrong. This is shown with the new figures.')
  @IsText(2_000)
  @PublicText('decision')
  readonly reason!: string;
}

/** Sent by an officer once everything is counted, or by the service at the deadline. */
export class CloseCanvass extends OnProposal {}

export class EnterBallot extends OnProposal {
  @IsUUID()
  readonly voter!: string;

  @Doc('What the member told you, written as in their own ballot: `yes`, `no`, `abstain`, options or a ranking.')
  @MaxLength(MAX_CHOICE_LENGTH)
  readonly choice!: string;
}
