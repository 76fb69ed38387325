// Commands for an incident's countdown, tasks and holds. Task reports are personal data, so they are encrypted before
// they reach the decider.
import { IsInt, IsUUID, Max, Min } from 'class-validator';
import { MAX_HOLD_HOURS } from '#community';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, Optional } from '#validation';

class OnIncident {
  @Doc('The incident’s id.')
  @IsUUID()
  readonly incident!: string;
}

export class SetOutForIncident extends OnIncident {}

export class TurnBackFromIncident extends OnIncident {}

export class SetCountdown extends OnIncident {
  @Doc('What is lost when the time runs out, such as “The starter culture dies”.')
  @IsText(200)
  readonly loss!: string;

  @Doc('When the time runs out.')
  @IsInstant()
  readonly endsAt!: string;
}

export class StopCountdown extends OnIncident {}

export class AddIncidentTask extends OnIncident {
  @Doc('What needs doing.')
  @IsText(200)
  readonly title!: string;
}

class OnTask extends OnIncident {
  @Doc('The task’s id.')
  @IsUUID()
  readonly task!: string;
}

export class CorrectIncidentTask extends OnTask {
  @Doc('What needs doing.')
  @IsText(200)
  readonly title!: string;
}

class WithNextReport extends OnTask {
  @Doc('The number of minutes until your next report. If you miss it, the task opens again.')
  @IsInt()
  @Min(1)
  @Max(1_440)
  readonly minutes!: number;
}

export class TakeIncidentTask extends WithNextReport {}

export class ReportOnIncidentTask extends WithNextReport {
  @Doc('How it is going. Members can read it.')
  @Personal()
  @IsText(2_000)
  readonly report!: string;
}

export class FinishIncidentTask extends OnTask {
  @Doc('What the others should know. Members can read it.')
  @Optional()
  @Personal()
  @IsText(2_000)
  readonly report?: string;
}

export class GiveBackIncidentTask extends OnTask {}

export class ReopenOverdueTasks extends OnIncident {}

/** The service sends this when one of an incident's timers is due. */
export class EscalateAlarms extends OnIncident {
  readonly timer!: string;
}

/** The service sends this when a member has left the community. */
export class ReleaseResponder extends OnIncident {
  readonly person!: string;
}

export class OrderHold extends OnIncident {
  @Doc('How many hours the hold lasts.')
  @IsInt()
  @Min(1)
  @Max(MAX_HOLD_HOURS)
  readonly hours!: number;
}

export class LiftHold {
  @Doc('The hold’s id.')
  @IsUUID()
  readonly hold!: string;
}
