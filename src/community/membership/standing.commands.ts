// Commands that change a member's standing: refusal, suspension, appeal, resignation and striking off. Some have no
// route, and are sent only by the service's own processes.
import { IsIn, IsInt, IsUUID, Min } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, NeedsPin, Optional } from '#validation';
import {
  APPEAL_FINDINGS,
  MISCONDUCT,
  DEPARTURE_REASONS,
  type AppealFinding,
  type DepartureReason,
  type Misconduct,
} from '../directory/member-suspension.ts';

class OnMember {
  @IsUUID()
  readonly person!: string;
}

export class MoveStriking extends OnMember {
  @Doc('Why the member should be struck off. `left` is only for a member without a sign-in.')
  @IsIn(DEPARTURE_REASONS)
  readonly because!: DepartureReason;
}

export class ConfirmStriking extends OnMember {}

export class StopStriking extends OnMember {}

/**
 * Ends the membership of a member who is being struck off. Sent by the service once the deadline for objecting has
 * passed.
 */
export class StrikeMember extends OnMember {}

/** Starts striking off a member who is missing from a newly imported register. Sent by the service. */
export class StrikeMissing extends OnMember {}

export class RefuseApplication extends OnMember {
  @Doc('Why the application is refused. Stored encrypted, and shown to the applicant and officers.')
  @Personal()
  @IsText(5_000)
  readonly reasons!: string;
}

/** Reapplies after a refusal, a resignation or an expulsion. No invitation is needed. */
export class ApplyAnew {}

@NeedsPin('resign')
export class LeaveCommunity {}

/** The sender appeals against their own suspension, or against the refusal of their application. */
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

/** Sent by the service when a suspension ends, or when the deadline to appeal or to rule passes. */
export class SettleSuspension extends OnMember {}
