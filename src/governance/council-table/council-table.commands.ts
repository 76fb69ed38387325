// Commands for a vote that the council took at a table.
import { IsIn, IsUUID } from 'class-validator';
import { Doc, ListOf, Optional } from '#validation';
import { OnProposal, OnText } from '../proposal-state/on-proposal.commands.ts';
import { TABLE_MARKS, type TableMark } from '../proposal-state/table-vote.ts';

/** Well above any real council. */
const MAX_COUNCILLORS = 200;

class StatedVote {
  @Doc('The councillor’s id.')
  @IsUUID()
  readonly person!: string;

  @Doc('How they voted, or why they did not.')
  @IsIn(TABLE_MARKS)
  readonly vote!: TableMark;
}

export class RecordCouncilVote extends OnText {
  @Doc('Id of the council’s session that took the vote.')
  @IsUUID()
  readonly session!: string;

  @Doc('Id of the item on that session’s agenda. The minutes print the vote under it.')
  @Optional()
  @IsUUID()
  readonly item?: string;

  @Doc('One for each councillor who was in office when the session began.')
  @ListOf(() => StatedVote, MAX_COUNCILLORS)
  readonly votes!: readonly StatedVote[];
}

class OnRecord extends OnProposal {
  @Doc('Id of the record that you read.')
  @IsUUID()
  readonly record!: string;
}

export class ConfirmCouncilVote extends OnRecord {}

export class DisownCouncilVote extends OnRecord {}

export class TakeBackCouncilVote extends OnRecord {}
