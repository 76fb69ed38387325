// Commands for council sessions. Processes send those that have no route.
import { ArrayMaxSize, ArrayUnique, IsArray, IsIn, IsInt, IsUUID, Max, Min } from 'class-validator';
import { Doc, IsInstant, IsText, ListOf, Optional, PublicText } from '#validation';
import { SESSION_KINDS, type SessionKind } from './session.events.ts';

class StatedItem {
  @Doc('The subject to discuss.')
  @IsText(500)
  readonly words!: string;
}

class StatedAgenda {
  @Doc('Ids of the proposals on the agenda, in order.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly proposals: readonly string[] = [];

  @Doc('Other items to discuss.')
  @Optional()
  @ListOf(() => StatedItem, 100)
  @PublicText('decision')
  readonly items: readonly StatedItem[] = [];
}

export class ConveneSession extends StatedAgenda {
  @Doc(
    'Default: `ordinary`. An `emergency` session can decide the proposals on its agenda, within the charter’s limits.',
  )
  @Optional()
  @IsIn(SESSION_KINDS)
  readonly kind: SessionKind = 'ordinary';

  @Doc('The session’s title.')
  @IsText(200)
  @PublicText('decision')
  readonly title!: string;

  @Doc('Where people meet: a venue or a web address.')
  @IsText(500)
  @PublicText('decision')
  readonly place!: string;

  @Doc('Why the session is being held, if the agenda does not make that clear.')
  @Optional()
  @IsText(5_000)
  @PublicText('decision')
  readonly reasons?: string;

  @Doc('When the session begins. Default: as soon as the rules allow.')
  @Optional()
  @IsInstant()
  readonly beginsAt?: string;

  @Doc('When the session ends, unless it is closed earlier. Default: 12 hours after it begins.')
  @Optional()
  @IsInstant()
  readonly endsAt?: string;
}

/** Replaces the whole agenda. */
export class ReviseAgenda extends StatedAgenda {
  @IsUUID()
  readonly session!: string;
}

class OnSession {
  @IsUUID()
  readonly session!: string;
}

export class CallOffSession extends OnSession {
  @Doc('Why the session is cancelled.')
  @IsText(5_000)
  @PublicText('decision')
  readonly reason!: string;
}

export class OpenSession extends OnSession {}

export class NoteItem extends OnSession {
  @Doc('Number of the item on the agenda, from 1.')
  @IsInt()
  @Min(1)
  @Max(200)
  readonly item!: number;

  @Doc('The outcome, for the minutes.')
  @IsText(5_000)
  @PublicText('decision')
  readonly note!: string;
}

export class CloseSession extends OnSession {}

/** Sent by a process at a session's end time. It has no route. */
export class EndSession extends OnSession {}

export class CheckIn extends OnSession {}

export class CheckOut extends OnSession {}

class OnAttendee extends OnSession {
  @IsUUID()
  readonly person!: string;
}

export class MarkPresent extends OnAttendee {}

export class MarkAbsent extends OnAttendee {}

/** Opens an emergency vote, among those present. */
export class PutToVote extends OnSession {
  @IsUUID()
  readonly proposal!: string;
}
