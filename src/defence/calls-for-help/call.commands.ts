// Commands for calls for help. Helpers need no account, so their commands carry the secret code from the call's link.
import { ArrayMinSize, IsIn, IsInt, IsString, IsUUID, Max, MaxLength, Min, IsBoolean } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, ListOf, Optional, PublicText } from '#validation';
import { NEED_KINDS, OCCASIONS, type NeedKind, type Occasion } from './call.events.ts';

const MAX_NEEDS = 20;
const MAX_AMOUNT = 1_000_000;

export class NeedAsked {
  @Doc('When changing a call: the number of the need that this one replaces. Leave it out for a new need.')
  @Optional()
  @IsInt()
  @Min(1)
  readonly need?: number;

  @Doc('Whether things or people are needed.')
  @IsIn(NEED_KINDS)
  readonly kind!: NeedKind;

  @Doc('What is needed, such as "Ice" or "Welders".')
  @IsText(80)
  readonly what!: string;

  @Doc('How much of it, or how many people.')
  @IsInt()
  @Min(1)
  @Max(MAX_AMOUNT)
  readonly amount!: number;

  @Doc('What the amount is counted in, such as "kg" or "buckets".')
  @Optional()
  @IsText(20)
  readonly unit?: string;
}

export class WrittenAppeal {
  @Doc('The appeal in one line.')
  @IsText(120)
  @PublicText('link')
  readonly title!: string;

  @Doc('What else helpers should know.')
  @Optional()
  @IsText(2_000)
  @PublicText('link')
  readonly message?: string;

  @Doc('Where helpers should come.')
  @IsText(200)
  @PublicText('link')
  readonly where!: string;

  @Doc('When help is no longer needed. The call then ends automatically.')
  @IsInstant()
  readonly until!: string;

  @Doc('The things and people that are needed.')
  @ListOf(() => NeedAsked, MAX_NEEDS)
  @ArrayMinSize(1)
  @PublicText('link')
  readonly needs!: readonly NeedAsked[];

  @Doc(
    'Set this to show the needs and the call’s link on its gathering’s public page, until the call ends. A change keeps the setting if it is left out.',
  )
  @Optional()
  @IsBoolean()
  readonly isPublic?: boolean;
}

export class OpenCallForHelp extends WrittenAppeal {
  @Doc('What the help is for.')
  @IsIn(OCCASIONS)
  readonly occasion!: Occasion;

  @Doc('Id of the incident, the gathering, or the proposal that called the rally.')
  @IsUUID()
  readonly subject!: string;
}

export class ChangeCallForHelp extends WrittenAppeal {
  @Doc('The call’s id.')
  @IsUUID()
  readonly call!: string;
}

class OnCall {
  @Doc('The call’s id.')
  @IsUUID()
  readonly call!: string;
}

export class EndCallForHelp extends OnCall {}

class OnPledge extends OnCall {
  @Doc('The pledge’s id.')
  @IsUUID()
  readonly pledge!: string;
}

export class MarkPledgeArrived extends OnPledge {
  @Doc('How much actually arrived. By default, what was pledged.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(MAX_AMOUNT)
  readonly amount?: number;
}

export class RemovePledge extends OnPledge {}

class ByLink extends OnCall {
  @Doc('The secret part of the call’s link.')
  @IsString()
  @MaxLength(100)
  readonly code!: string;
}

export class PledgeHelp extends ByLink {
  @Doc('The number of the need.')
  @IsInt()
  @Min(1)
  readonly need!: number;

  @Doc('How much you bring, or how many of you come.')
  @IsInt()
  @Min(1)
  @Max(MAX_AMOUNT)
  readonly amount!: number;

  @Doc('When you will be there. After that, the pledge counts as missing again until it is marked as arrived.')
  @IsInstant()
  readonly dueAt!: string;

  @Doc('Who is coming. Required without an account. Only members can read it.')
  @Optional()
  @Personal()
  @IsText(120)
  readonly name?: string;
}

class ByReceipt extends ByLink {
  @Doc('The receipt that you got for the pledge.')
  @IsString()
  @MaxLength(100)
  readonly receipt!: string;
}

export class WithdrawPledge extends ByReceipt {}

export class ConfirmPledge extends ByReceipt {}

/** The service sends this when a helper has left the community. */
export class ReleasePledge {
  readonly call!: string;
  readonly pledge!: string;
}
