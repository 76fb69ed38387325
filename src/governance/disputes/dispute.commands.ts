// Commands for disputes. Processes send those that have no route.
import { ArrayMaxSize, IsArray, IsIn, IsInt, IsUUID, Max, Min } from 'class-validator';
import { Personal } from '#runtime';
import { combineDecorators, Doc, IsText, Optional } from '#validation';
import { FINDINGS, IRREGULARITIES, REMEDIES, type Finding, type Irregularity, type Remedy } from './dispute.events.ts';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';
import { MAX_NAMED } from './panel.ts';

/** The `named` property of a complaint, about a vote or about material. */
export const NamesMembers = (): PropertyDecorator =>
  combineDecorators(
    Doc(
      'Ids of up to two members whom the complaint is about. They are asked for their side, and cannot be drawn as ' +
        'judges.',
    ),
    Optional(),
    IsArray(),
    ArrayMaxSize(MAX_NAMED),
    IsUUID(undefined, { each: true }),
  );

class Claiming extends OnProposal {
  @Doc('The minimum number of voters whose ballots are said to be affected.')
  @IsInt()
  @Min(1)
  @Max(100_000_000)
  readonly affected!: number;

  @Doc('Why you dispute the vote. Stored encrypted.')
  @Personal()
  @IsText(10_000)
  readonly reasons!: string;
}

export class OpenDispute extends Claiming {
  @Doc('The kind of irregularity alleged.')
  @IsIn(IRREGULARITIES)
  readonly irregularity!: Irregularity;

  @Doc('The remedy requested. For a show of hands, which cannot be counted again, `recount` is taken as `annul`.')
  @IsIn(REMEDIES)
  readonly remedy!: Remedy;

  @NamesMembers()
  readonly named?: readonly string[];
}

/** The irregularity and remedy cannot be changed, because they determine which claims are heard together. */
export class CorrectDispute extends Claiming {
  @Doc('Id of your own dispute, even if it has joined another.')
  @IsUUID()
  readonly dispute!: string;
}

class OnDispute extends OnProposal {
  @IsUUID()
  readonly dispute!: string;
}

export class AnswerDispute extends OnDispute {
  @Doc('Your side of the story, which all members can read. Stored encrypted.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;
}

export class CorrectDisputeAnswer extends AnswerDispute {}

export class DrawArbiters extends OnDispute {}

export class StepAsideFromDispute extends OnDispute {}

export class GiveOpinion extends OnDispute {
  @Doc('The arbiter’s finding.')
  @IsIn(FINDINGS)
  readonly finding!: Finding;

  @Doc('The arbiter’s reasons, which all members can read.')
  @IsText(10_000)
  readonly reasons!: string;
}

/** Replaces an arbiter who left office before the ruling. */
export class ReplaceArbiter extends OnDispute {
  readonly arbiter!: string;
}

export class ExtendRuling extends OnDispute {}

export class LapseDispute extends OnDispute {}

export class RecountVote extends OnDispute {}

export class AnnulVote extends OnDispute {}

/** Sent by a process when an emergency session's vote is annulled. */
export class UndoDecision extends OnProposal {}
