// Commands for gatherings. All their contents become public.
import { IsUUID, IsBoolean } from 'class-validator';
import { Doc, IsInstant, IsText, ListOf, Optional, PublicText } from '#validation';

const MAX_ITEMS = 100;

export class PlannedItem {
  @Doc('What happens.')
  @IsText(120)
  readonly title!: string;

  @Doc('When it starts.')
  @IsInstant()
  readonly startsAt!: string;

  @Doc('When it ends. By default, when the next item starts.')
  @Optional()
  @IsInstant()
  readonly endsAt?: string;

  @Doc('The room or stall.')
  @Optional()
  @IsText(120)
  readonly where?: string;

  @Doc(
    'Set this if it is called off. It stays in the programme, struck through. If left out, an item with the same title stays as it was.',
  )
  @Optional()
  @IsBoolean()
  readonly isCancelled?: boolean;
}

export class PlanGathering {
  @Doc('The gathering’s name.')
  @IsText(120)
  @PublicText()
  readonly title!: string;

  @Doc('What visitors should know.')
  @Optional()
  @IsText(4_000)
  @PublicText()
  readonly description?: string;

  @Doc('Where visitors should go.')
  @IsText(200)
  @PublicText()
  readonly where!: string;

  @Doc(
    'Id of the facility or place that the gathering’s material figures cover. By default they cover the whole ' +
      'community.',
  )
  @Optional()
  @IsUUID()
  readonly site?: string;

  @Doc('When it starts.')
  @IsInstant()
  readonly startsAt!: string;

  @Doc('When it ends: at most 31 days after its start.')
  @IsInstant()
  readonly endsAt!: string;

  @Doc('What happens when, in any order.')
  @Optional()
  @ListOf(() => PlannedItem, MAX_ITEMS)
  @PublicText()
  readonly programme?: readonly PlannedItem[];
}

export class ChangeGathering extends PlanGathering {
  @Doc('The gathering’s id.')
  @IsUUID()
  readonly gathering!: string;
}

class OnGathering {
  @Doc('The gathering’s id.')
  @IsUUID()
  readonly gathering!: string;
}

export class CancelGathering extends OnGathering {
  @Doc('Why it is cancelled.')
  @IsText(1_000)
  @PublicText()
  readonly reason!: string;
}

export class PostAnnouncement extends OnGathering {
  @Doc('What visitors need to know now, such as which entrance to use.')
  @IsText(500)
  @PublicText()
  readonly text!: string;
}

export class TakeDownAnnouncement extends OnGathering {
  @Doc('The announcement’s id.')
  @IsUUID()
  readonly announcement!: string;
}
