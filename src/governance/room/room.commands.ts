// Commands for deciding in the room.
import { IsBoolean, IsInt, IsUUID, Max, Min } from 'class-validator';
import { Doc, Optional } from '#validation';
import { OnProposal, OnText } from '../proposal-state/on-proposal.commands.ts';
import { OnSession } from '../sessions/session.commands.ts';

export const USUAL_MINUTES = 15;

const MINUTES = 'How many minutes the vote is open at most. Nobody can change that afterwards. Default: 15.';

export class VoteNow extends OnText {
  @Doc('Id of the open, ordinary session that has the proposal on its agenda.')
  @IsUUID()
  readonly session!: string;

  @Doc(MINUTES)
  @Optional()
  @IsInt()
  @Min(2)
  @Max(60)
  readonly minutes?: number;

  @Doc('Whether tellers count hands instead. They have until the session ends, so `minutes` does not apply.')
  @Optional()
  @IsBoolean()
  readonly byHands?: boolean;
}

export class MoveMotion extends OnSession {
  @Doc('Id of a proposal that has been submitted.')
  @IsUUID()
  readonly proposal!: string;
}

export class NameProxy extends OnSession {
  @Doc('Id of the member who is to vote for you.')
  @IsUUID()
  readonly to!: string;
}

export class WithdrawMotion extends OnProposal {}

export class RunAgain extends OnProposal {
  @Doc(MINUTES)
  @Optional()
  @IsInt()
  @Min(2)
  @Max(60)
  readonly minutes?: number;
}

export class WithdrawCandidacy extends OnProposal {}

/** Sent by a process once the ballots have been left alone for a while. */
export class CloseOnceAllVoted extends OnProposal {}
