// Commands for polls. Like agenda items, a poll's texts are the group's business, so they are not encrypted.
import { ArrayMaxSize, IsArray, IsInt, IsUUID, Min } from 'class-validator';
import { Doc, IsInstant, IsText, Optional } from '#validation';
import { MAX_ANSWER_LENGTH, MAX_ANSWERS, MAX_QUESTION_LENGTH } from './poll.ts';

export class OpenPoll {
  @Doc('What you ask the group.')
  @IsText(MAX_QUESTION_LENGTH)
  readonly question!: string;

  @Doc('2 to 20 different answers to choose from. Send either these or `dates`.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_ANSWERS)
  @IsText(MAX_ANSWER_LENGTH, { each: true })
  readonly answers?: readonly string[];

  @Doc('2 to 20 different moments in the future to choose from. The poll lists them in order of time.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_ANSWERS)
  @IsInstant({ each: true })
  readonly dates?: readonly string[];
}

class OnPoll {
  @Doc('The poll’s id.')
  @IsUUID()
  readonly poll!: string;
}

export class ReplyToPoll extends OnPoll {
  @Doc('The answers that suit you, by their index in the poll’s `answers`, from 0. Leave it out if none does.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_ANSWERS)
  @IsInt({ each: true })
  @Min(0, { each: true })
  readonly ticked?: readonly number[];
}

/** Not to be confused with `ClosePolls`, which ends a vote. */
export class EndPoll extends OnPoll {}

/** The service sends this when a poll's time is up. */
export class ExpirePoll extends OnPoll {}
