// Commands for alarms and incidents. Notes and phone numbers are personal data, so they are encrypted before they reach
// the decider.
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsIn,
  IsUUID,
  ValidateBy,
  IsBoolean,
  Matches,
} from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsSha256, IsText, Optional, PublicText } from '#validation';
import { ALARM_KINDS, type AlarmKind } from './incident.events.ts';
import { readPhoneNumbers } from './phone-numbers.ts';

const LOG_POSITION = /^[1-9][0-9]{0,14}$/;

const IsPhoneNumber = (): PropertyDecorator =>
  ValidateBy({
    name: 'isPhoneNumber',
    validator: {
      validate: (text) => typeof text === 'string' && readPhoneNumbers(text).length > 0,
      defaultMessage: () =>
        '$property must be a phone number, such as 112 or +351 21 000 0000; write several in full, with a slash between them',
    },
  });

export class RaiseAlarm {
  @Doc('What is wrong.')
  @IsIn(ALARM_KINDS)
  readonly kind!: AlarmKind;

  @Doc('Id of the place or facility. Leave it out if the alarm is about somewhere else.')
  @Optional()
  @IsUUID()
  readonly site?: string;

  @Doc(
    'When the alarm was raised, if it could only be sent later. It is recorded only if that was between a minute ' +
      'and 30 days ago.',
  )
  @Optional()
  @IsInstant()
  readonly tappedAt?: string;
}

/** Sent in the name of a locked shared phone, because nobody knows who is holding it. */
export class RaiseAlarmFromLockedPhone extends RaiseAlarm {
  readonly lockedPhoneOf!: string;
}

class OnIncident {
  @Doc('The incident’s id.')
  @IsUUID()
  readonly incident!: string;
}

export class LocateIncident extends OnIncident {
  @Doc('Id of the place or facility.')
  @Optional()
  @IsUUID()
  readonly site?: string;

  @Doc('Instead of `site`: the name of a place to add, unless an incident is open at a place of that name.')
  @Optional()
  @IsText(200)
  readonly newPlace?: string;

  @Doc(
    'The `key`s of the alarms to move. Each takes its raiser’s other alarms of that kind along. By default your own ' +
      'move, or for a steward who has none, those of the only raiser. Alarms without a place all get it.',
  )
  @Optional()
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(1_000)
  @ArrayUnique()
  @Matches(LOG_POSITION, { each: true, message: 'alarms must be the keys of alarms' })
  readonly alarms?: readonly string[];
}

export class AddIncidentNote extends OnIncident {
  @Doc('What you see or know.')
  @Optional()
  @Personal()
  @IsText(10_000)
  readonly text?: string;

  @Doc('SHA-256 hashes of photos or other files uploaded with `POST /evidence`.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(10)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence?: readonly string[];
}

export class WithdrawIncidentNote extends OnIncident {
  @Doc('The note’s `key`.')
  @Matches(LOG_POSITION, { message: 'note must be the key of a note' })
  readonly note!: string;
}

export class CloseIncident extends OnIncident {
  @Doc('What caused the incident.')
  @IsText(5_000)
  readonly cause!: string;

  @Doc('The material that was lost, in words. This does not change any lot: count it or write it off for that.')
  @Optional()
  @IsText(5_000)
  readonly lost?: string;

  @Doc('What to change so that it does not happen again.')
  @Optional()
  @IsText(5_000)
  readonly change?: string;

  @Doc('Whether nobody did it on purpose. It is then called an accident, and no longer counts as sabotage.')
  @Optional()
  @IsBoolean()
  readonly isAccident?: boolean;
}

export class CloseFalseAlarm extends OnIncident {
  @Doc('Why it was a false alarm.')
  @IsText(5_000)
  readonly reason!: string;
}

export class CorrectClosingNote extends CloseIncident {}

export class CorrectFalseAlarmReason extends CloseFalseAlarm {}

export class AgreeWithFinding extends OnIncident {}

export class ReopenIncident extends OnIncident {}

export class LinkTheft extends OnIncident {
  @Doc('Id of the stolen lot, as listed by `GET /thefts`.')
  @IsUUID()
  readonly lot!: string;
}

export class UnlinkTheft extends LinkTheft {}

export class SaveAlarmPlan {
  @Doc('Id of the place or facility.')
  @IsUUID()
  readonly site!: string;

  @Doc('Ids of the members to alert. If none can be reached, all keepers and stewards are alerted.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(50)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly contacts?: readonly string[];

  @Doc('The first thing to do after raising the alarm.')
  @Optional()
  @IsText(300)
  readonly firstStep?: string;

  @Doc('Whom to call.')
  @Optional()
  @Personal()
  @IsText(100)
  readonly call?: string;

  @Doc('The phone number to call, or several with a slash between them. An extension follows `ext.`.')
  @Optional()
  @Personal()
  @IsText(100)
  @IsPhoneNumber()
  readonly phone?: string;
}

export class SetEmergencyNumber {
  @Doc('The public number for an ambulance, such as 112, 999 or 911.')
  @IsText(30)
  @IsPhoneNumber()
  @PublicText()
  readonly number!: string;
}
