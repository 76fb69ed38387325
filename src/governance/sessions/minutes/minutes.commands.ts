// Commands for taking, correcting and approving minutes.
import { ArrayMinSize, IsBoolean, IsInt, IsUUID, Max, Min, ValidateIf } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsDay, IsText, ListOf, Nested, Optional, PublicText } from '#validation';
import { MAX_ITEM_LENGTH, OnAttendee, OnSession } from '../session.commands.ts';
import { MAX_AGREEMENTS } from './minutes.ts';

export const MAX_AGREEMENT_LENGTH = 2_000;

export class NoteItem extends OnSession {
  @Doc('Number of the item on the agenda, from 1. Give this or `itemId`.')
  @ValidateIf(({ itemId }: NoteItem, item) => itemId === undefined || item !== undefined)
  @IsInt()
  @Min(1)
  @Max(200)
  readonly item?: number;

  @Doc('Id of the item. Unlike its number, it stays the same when the agenda changes.')
  @Optional()
  @IsUUID()
  readonly itemId?: string;

  @Doc('The outcome, for the minutes.')
  @IsText(5_000)
  @PublicText('decision')
  readonly note!: string;
}

export class EarlierAgreement {
  @Doc('Id of the earlier session.')
  @IsUUID()
  readonly session!: string;

  @IsUUID()
  readonly agreement!: string;
}

export class StatedAgreement extends OnSession {
  @Doc('What was agreed.')
  @IsText(MAX_AGREEMENT_LENGTH)
  @PublicText('decision')
  readonly text!: string;

  @Doc('Id of the member who does it.')
  @Optional()
  @IsUUID()
  readonly who?: string;

  @Doc('The day by which it is to be done.')
  @Optional()
  @IsDay()
  readonly due?: string;
}

class ReplacingAgreement extends StatedAgreement {
  @Doc('An earlier session’s agreement that this one replaces, once these minutes are approved.')
  @Optional()
  @Nested(() => EarlierAgreement)
  readonly replaces?: EarlierAgreement;
}

export class RecordAgreement extends ReplacingAgreement {
  @Doc('Number of the item on the agenda, from 1. Leave out both this and `itemId` for anything else.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(200)
  readonly item?: number;

  @Doc('Id of the item. Unlike its number, it stays the same when the agenda changes.')
  @Optional()
  @IsUUID()
  readonly itemId?: string;

  @Doc('Id of the proposal that this task carries out. The session must have recorded the council’s vote on it.')
  @Optional()
  @IsUUID()
  readonly decision?: string;
}

/** Replaces all of the agreement's terms. */
export class CorrectAgreement extends ReplacingAgreement {
  @IsUUID()
  readonly agreement!: string;
}

export class StrikeAgreement extends OnSession {
  @IsUUID()
  readonly agreement!: string;
}

export class TickAgreement extends OnSession {
  @IsUUID()
  readonly agreement!: string;

  @Doc('True if it is done. False takes a tick back.')
  @IsBoolean()
  readonly done!: boolean;
}

class PastAgreement {
  @Doc('What was agreed.')
  @IsText(MAX_AGREEMENT_LENGTH)
  readonly text!: string;
}

export class PastSession {
  @Doc('The day on which it was held. It can be before the founding.')
  @IsDay()
  readonly heldOn!: string;

  @Doc('The session’s title.')
  @IsText(200)
  @PublicText('decision')
  readonly title!: string;

  @Doc('Where people met.')
  @Optional()
  @IsText(500)
  @PublicText('decision')
  readonly place?: string;
}

export class EnterPastSession extends PastSession {
  @Doc('True if the council met, and not the members. Its votes can then be recorded.')
  @Optional()
  @IsBoolean()
  readonly council?: boolean;

  @Doc('What the session agreed. Only a council’s session can leave it out.')
  @ValidateIf(({ council }: EnterPastSession, agreements) => council !== true || agreements !== undefined)
  @ListOf(() => PastAgreement, MAX_AGREEMENTS)
  @ArrayMinSize(1)
  @PublicText('decision')
  readonly agreements?: readonly PastAgreement[];
}

export class ApproveMinutes extends OnSession {
  @Doc('Id of the later session that approved them. You must be present at it.')
  @IsUUID()
  readonly approvedIn!: string;

  @Doc('The `revision` of the minutes that it approved.')
  @IsInt()
  @Min(0)
  readonly revision!: number;
}

export class CorrectSessionTitle extends OnSession {
  @Doc('The session’s title.')
  @IsText(200)
  @PublicText('decision')
  readonly title!: string;
}

export class CorrectSessionItem extends OnSession {
  @Doc('Id of the item.')
  @IsUUID()
  readonly itemId!: string;

  @Doc('The item’s subject.')
  @IsText(MAX_ITEM_LENGTH)
  @PublicText('decision')
  readonly words!: string;
}

export class CorrectAttendance extends OnAttendee {
  @Doc('Whether the minutes are to list the person as present.')
  @IsBoolean()
  readonly present!: boolean;
}

export class ObjectToMinutes extends OnSession {
  @Doc('Id of the agreement that you object to. Leave it out to object to the minutes as a whole.')
  @Optional()
  @IsUUID()
  readonly agreement?: string;

  @Doc('What is wrong, in a sentence. Only members can read it.')
  @IsText(1_000)
  @Personal()
  readonly statement!: string;
}

export class WithdrawMinutesObjection extends OnSession {
  @IsUUID()
  readonly objection!: string;
}

export class NameSecretary extends OnSession {
  @Doc('Id of the member who takes the minutes. Leave it out to name nobody.')
  @Optional()
  @IsUUID()
  readonly who?: string;

  @Doc('Whether that also holds for the following sessions, if it repeats. Default: false.')
  @Optional()
  @IsBoolean()
  readonly following?: boolean;
}

export class BeginMinutesAfterwards extends OnSession {}
