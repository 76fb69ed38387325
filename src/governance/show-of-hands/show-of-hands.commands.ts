// Commands for a show of hands.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsInt, IsUUID, Max, Min } from 'class-validator';
import { Doc } from '#validation';
import { OnProposal, OnText } from '../proposal-state/on-proposal.commands.ts';

/** The most hands that tellers could realistically count. */
const MAX_HANDS = 1_000;

export class CallShowOfHands extends OnText {
  @Doc('Id of an ordinary session that has the proposal on its agenda, and begins at least three days from now.')
  @IsUUID()
  readonly session!: string;
}

export class NameTellers extends OnProposal {
  @Doc('Ids of the two members who will count the hands.')
  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(2)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly tellers!: readonly string[];
}

export class CountHands extends OnProposal {
  @Doc('Ids of the people you can see at the session. Each must be on the roll and recorded as present.')
  @IsArray()
  @ArrayMaxSize(MAX_HANDS)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly present!: readonly string[];

  @Doc('Hands in favour.')
  @IsInt()
  @Min(0)
  @Max(MAX_HANDS)
  readonly yes!: number;

  @Doc('Hands against.')
  @IsInt()
  @Min(0)
  @Max(MAX_HANDS)
  readonly no!: number;

  @Doc('Abstentions.')
  @IsInt()
  @Min(0)
  @Max(MAX_HANDS)
  readonly abstain!: number;
}

/** Sent by a process when the tellers agree on a count, or when the session ends before they do. */
export class ConcludeShowOfHands extends OnProposal {}
