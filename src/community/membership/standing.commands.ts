// Commands on the standing of members. Those without a route are owed by processes.
import { IsIn, IsInt, IsUUID, Min } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, Optional } from '#validation';
import {
  APPEAL_FINDINGS,
  MISCONDUCT,
  WAYS_GONE,
  type AppealFinding,
  type Gone,
  type Misconduct,
} from './member-suspension.ts';

class OnMember {
  @IsUUID()
  readonly person!: string;
}

export class MoveStriking extends OnMember {
  @Doc('Why the member should be struck off.')
  @IsIn(WAYS_GONE)
  readonly because!: Gone;
}

export class ConfirmStriking extends OnMember {}

export class StopStriking extends OnMember {}

/** Owed when nobody has stopped it. */
export class StrikeMember extends OnMember {}

/** Owed to a confirmed register on which the member is no longer. */
export class StrikeMissing extends OnMember {}

export class RefuseApplication extends OnMember {
  @Doc('Why the application is refused. Stored encrypted, and shown to the applicant and officers.')
  @Personal()
  @IsText(5_000)
  readonly reasons!: string;
}

/** By who was refused, has left or was expelled; without an invitation. */
export class ApplyAnew {}

export class LeaveCommunity {}

/** Against a refusal, or against one's own suspension. */
export class AppealDecision {
  @Doc('Why the decision should be reversed. Stored encrypted.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;
}

export class MoveSuspension extends OnMember {
  @Doc('The kind of misconduct alleged.')
  @IsIn(MISCONDUCT)
  readonly ground!: Misconduct;

  @Doc('What happened. Shown to the member, officers and any appeal judges.')
  @Personal()
  @IsText(10_000)
  readonly reasons!: string;

  @Doc('When the suspension ends. Default: the latest time allowed.')
  @Optional()
  @IsInstant()
  readonly until?: string;
}

export class ConfirmSuspension extends OnMember {
  @Doc('The motion you are confirming: its `motion` in `GET /members/{person}/suspension`.')
  @IsInt()
  @Min(1)
  readonly motion!: number;
}

export class LiftSuspension extends OnMember {}

export class DrawJudges extends OnMember {}

export class JudgeSuspension extends OnMember {
  @Doc('Your finding on the appeal.')
  @IsIn(APPEAL_FINDINGS)
  readonly finding!: AppealFinding;

  @Doc('The reasons for your finding. Stored encrypted.')
  @Personal()
  @IsText(10_000)
  readonly reasons!: string;
}

/** Owed when a suspension is over, and when its appeal was not filed or not ruled on in time. */
export class SettleSuspension extends OnMember {}
