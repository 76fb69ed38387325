// The measures for barriers, rallies and ratifications, as a proposal states them.
import { Equals, IsIn, IsUUID } from 'class-validator';
import { TRANSITS, type BarrierScope, type Transit } from '#community';
import { Doc, IsInstant, IsText, Nested, Optional, PublicText } from '#validation';
import { IsAllOrListOf, IsParties, MATERIALS, PARTIES } from '../proposal-state/clause.commands.ts';

export class StatedScope implements BarrierScope {
  @Doc('Codes of the materials covered, or `all`.')
  @IsAllOrListOf('all', MATERIALS)
  readonly materials!: readonly string[] | 'all';

  @Doc('Ids of the parties that may not receive the materials, or `all-external`.')
  @IsAllOrListOf('all-external', PARTIES)
  readonly parties!: readonly string[] | 'all-external';

  @Doc('Ids of the parties that are exempt.')
  @Optional()
  @IsParties()
  readonly exceptions: readonly string[] = [];
}

export class StatedBarrier {
  @Doc('The materials and parties the barrier covers.')
  @Nested(() => StatedScope)
  readonly scope!: StatedScope;

  @Doc('What happens to goods already with a carrier: `finish` allows delivery, `return` only lets them come back.')
  @Optional()
  @IsIn(TRANSITS)
  readonly transit: Transit = 'return';

  @Doc('The reasons for the barrier, shown to anyone it blocks.')
  @IsText(2_000)
  @PublicText()
  readonly reasons!: string;

  @Doc('When the barrier expires.')
  @IsInstant()
  readonly until!: string;
}

export class RaiseBarrier extends StatedBarrier {
  @Doc('Temporarily stops materials from leaving the community.')
  @Equals('raise-barrier')
  readonly kind!: 'raise-barrier';
}

export class LiftBarrier {
  @Doc('Lifts a barrier.')
  @Equals('lift-barrier')
  readonly kind!: 'lift-barrier';

  @IsUUID()
  readonly barrier!: string;
}

export class MandateRally {
  @Doc('Calls a rally.')
  @Equals('mandate-rally')
  readonly kind!: 'mandate-rally';

  @Doc('The purpose of the rally.')
  @IsText(2_000)
  readonly purpose!: string;

  @Doc('Where people should gather.')
  @IsText(500)
  readonly place!: string;

  @Doc('When the call to rally ends.')
  @IsInstant()
  readonly until!: string;
}

export class RatifyEmergency {
  @Doc(
    'Ratifies an emergency decision or a guardian’s order, so that it runs its full term. One that has expired ' +
      'stays expired, but its subject can be decided in an emergency again.',
  )
  @Equals('ratify-emergency')
  readonly kind!: 'ratify-emergency';

  @Doc('Id of the proposal that the session passed, or of the order.')
  @IsUUID()
  readonly decision!: string;
}
