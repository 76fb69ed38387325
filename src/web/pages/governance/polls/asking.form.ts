// The fields of the form that opens a poll, and their conversion to its command.
import { IsObject } from 'class-validator';
import { malformedField, toValidatedCommand } from '#http';
import { instantOf } from '#kernel';
import { IsText, Optional, IsLines, nonEmptyLinesOf } from '#validation';
import { parseLocalTime } from '#web/formats.ts';
import { OpenPoll } from '#governance/polls/poll.commands.ts';
import { MAX_ANSWER_LENGTH, MAX_ANSWERS, MAX_QUESTION_LENGTH } from '#governance/polls/poll.ts';

export class FilledPoll {
  @IsText(MAX_QUESTION_LENGTH)
  readonly question!: string;

  @Optional()
  @IsLines('pollAnswers', MAX_ANSWERS, MAX_ANSWER_LENGTH)
  readonly answers?: string;

  /** Local times such as `2147-09-24T13:00`, keyed by the number of their field. */
  @Optional()
  @IsObject()
  readonly dates?: Readonly<Record<string, unknown>>;
}

function rejectField(property: string, code: string): never {
  throw malformedField(property, `${property} is not valid`, code);
}

/** @throws Rejection MalformedRequest */
export function toOpenPoll({ question, answers = '', dates = {} }: FilledPoll, timeZone: string): Promise<OpenPoll> {
  const instants = Object.entries(dates).map(([field, local]) => {
    const at = typeof local === 'string' ? parseLocalTime(local, timeZone) : undefined;
    return instantOf(at ?? rejectField(`dates.${field}`, 'isInOrder'));
  });
  return toValidatedCommand(OpenPoll, { question, answers: nonEmptyLinesOf(answers), dates: instants });
}
