// Validation classes for measures on barriers, rallies and emergency decisions, and commands for barriers.
import { IsUUID } from 'class-validator';
import { Doc, IsText, PublicText } from '#validation';
import { StatedBarrier } from '../proposals/mandate-measure.commands.ts';

/** A guardian's order. It lasts at most 72 hours, or to `until` if it is ratified. */
export class OrderBarrier extends StatedBarrier {
  @Doc('The barrier’s title.')
  @IsText(200)
  @PublicText()
  readonly title!: string;
}

/** Sent by a process when a barrier expires, or when its temporary lifting ends. It has no route. */
export class UpdateBarrier {
  @IsUUID()
  readonly barrier!: string;
}
