// Commands for cases. Statements are personal data, so they are encrypted before they reach the decider.
import { ArrayMaxSize, ArrayUnique, IsArray, IsIn, IsUUID, Matches } from 'class-validator';
import { FileEvidence } from '#community/evidence/evidence.commands.ts';
import { FINDINGS, type Finding } from '#governance';
import { NamesMembers } from '#governance/disputes/dispute.commands.ts';
import { Personal } from '#runtime';
import { Doc, IsSha256, IsText, Optional } from '#validation';

class Statement {
  @Doc('What happened, and what you ask for. Members and the parties to the case can read it.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;

  @Doc('SHA-256 hashes of files uploaded with `POST /cases/evidence`. The other parties can then see them.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(10)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence?: readonly string[];
}

export class OpenCase extends Statement {
  @Doc('Id of the lot that the case is about, or whose handover it is about.')
  @Optional()
  @IsUUID()
  readonly lot?: string;

  @Doc('With `lot`: id of the transfer that the case is about.')
  @Optional()
  @IsUUID()
  readonly transfer?: string;

  @Doc('Instead of `lot`: id of a refused request or a denied offer.')
  @Optional()
  @IsUUID()
  readonly refusal?: string;

  @NamesMembers()
  readonly named?: readonly string[];
}

export class AddCaseStatement extends Statement {
  @Doc('The case’s id.')
  @IsUUID()
  readonly case!: string;
}

class OnCase {
  @Doc('The case’s id.')
  @IsUUID()
  readonly case!: string;
}

export class CorrectCaseStatement extends OnCase {
  @Doc('The statement’s `key`.')
  @Matches(/^\d{1,15}$/, { message: 'key must be the key of a statement' })
  readonly key!: string;

  @Doc('The corrected text. The attached files stay.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;
}

export class GiveCaseOpinion extends OnCase {
  @Doc('Whether the complaint is upheld or rejected.')
  @IsIn(FINDINGS)
  readonly finding!: Finding;

  @Doc('Why, and what should happen now. Members and the parties to the case can read it.')
  @IsText(10_000)
  readonly reasons!: string;
}

export class CloseRemedy extends OnCase {
  @Doc('What was done, or why nothing is left to do. Outside parties cannot read it.')
  @IsText(2_000)
  readonly note!: string;
}

export class WithdrawCase extends OnCase {}

export class StepAsideFromCase extends OnCase {}

export class DrawCaseJudges extends OnCase {}

/** The service sends this when a judge has left the community. */
export class ReplaceCaseJudge extends OnCase {
  readonly person!: string;
}

export class LapseCase extends OnCase {}

/** Unlike other evidence, case evidence may be filed by a representative who is not a member. */
export class FileCaseEvidence extends FileEvidence {}
