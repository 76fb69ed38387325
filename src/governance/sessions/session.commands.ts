// Commands for council sessions. Processes send those that have no route.
import { ArrayMaxSize, ArrayUnique, IsArray, IsBoolean, IsIn, IsUUID } from 'class-validator';
import { Doc, IsInstant, IsText, ListOf, Optional, PublicText } from '#validation';
import { RHYTHMS, type Rhythm } from './series.ts';
import { SESSION_KINDS, type SessionKind } from './session.events.ts';

/** The most proposals, and the most other items, on an agenda. */
export const MAX_ITEMS = 100;
export const MAX_ITEM_LENGTH = 500;

export class StatedItem {
  @Doc('The subject to discuss.')
  @IsText(MAX_ITEM_LENGTH)
  readonly words!: string;

  @Doc(
    'When revising an agenda: the id of the item that this one rewords, so that its note and agreements stay with it.',
  )
  @Optional()
  @IsUUID()
  readonly id?: string;
}

class StatedAgenda {
  @Doc('Ids of the proposals on the agenda, in order.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_ITEMS)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly proposals: readonly string[] = [];

  @Doc('Other items to discuss.')
  @Optional()
  @ListOf(() => StatedItem, MAX_ITEMS)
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

  @Doc('Whether an ordinary session is one of the council. It then votes only on the council’s proposals.')
  @Optional()
  @IsBoolean()
  readonly council?: boolean;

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

  @Doc('Repeats an ordinary session at the same local time. `monthly` keeps the weekday, such as the second Tuesday.')
  @Optional()
  @IsIn(RHYTHMS)
  readonly repeats?: Rhythm;
}

/** Replaces the whole agenda. */
export class ReviseAgenda extends StatedAgenda {
  @IsUUID()
  readonly session!: string;

  @Doc('Ids of proposals and items, in the order of the agenda. Those that it leaves out follow, proposals first.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(2 * MAX_ITEMS)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly order?: readonly string[];
}

export class OnSession {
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

export class MoveSession extends OnSession {
  @Doc('When the session begins. It keeps its length.')
  @IsInstant()
  readonly beginsAt!: string;

  @Doc('Where people meet: a venue or a web address.')
  @IsText(500)
  @PublicText('decision')
  readonly place!: string;

  @Doc('Whether the following sessions move too, if it repeats. Default: false.')
  @Optional()
  @IsBoolean()
  readonly following?: boolean;
}

export class StopRepeating extends OnSession {}

/** Sent by a process when a repeating session has ended. It has no route. */
export class ConveneFollowingSession extends OnSession {}

class OnItem extends OnSession {
  @Doc('The subject to discuss.')
  @IsText(MAX_ITEM_LENGTH)
  @PublicText('decision')
  readonly words!: string;
}

export class AddAgendaItem extends OnItem {}

export class WithdrawAgendaItem extends OnItem {}

export class CloseSession extends OnSession {}

/** Sent by a process at a session's end time. It has no route. */
export class EndSession extends OnSession {}

export class CheckIn extends OnSession {}

export class CheckOut extends OnSession {}

export class SendApology extends OnSession {}

export class WithdrawApology extends OnSession {}

export class OnAttendee extends OnSession {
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
