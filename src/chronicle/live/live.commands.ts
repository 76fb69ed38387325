import { IsIn, IsInt, IsUUID, Max, Min } from 'class-validator';
import { Doc, IsSha256, IsText, Optional, PublicText } from '#validation';
import { LIVE_OCCASIONS, type LiveOccasion } from './live.events.ts';

class OnLivePage {
  @Doc('The id of the gathering or incident, which is also that of its live page.')
  @IsUUID()
  readonly page!: string;
}

export class ChangeLivePage extends OnLivePage {
  @Doc('How things stand, in one sentence.')
  @IsText(200)
  @PublicText()
  readonly sentence!: string;

  @Doc('The delay, in minutes, before the public sees anything on the page. 0 for no delay.')
  @IsInt()
  @Min(0)
  @Max(1_440)
  readonly delayMinutes!: number;
}

export class OpenLivePage extends ChangeLivePage {
  @Doc('What the page reports on.')
  @IsIn(LIVE_OCCASIONS)
  readonly occasion!: LiveOccasion;
}

export class EndLivePage extends OnLivePage {}

export class PostLiveLine extends OnLivePage {
  @Doc('What is happening. A line needs `text`, `medium` or both.')
  @Optional()
  @IsText(1_000)
  @PublicText()
  readonly text?: string;

  @Doc('The hash of a picture that was uploaded with `POST /media` and described.')
  @Optional()
  @IsSha256()
  readonly medium?: string;
}

export class TakeDownLiveLine extends OnLivePage {
  @Doc('The line’s id.')
  @IsUUID()
  readonly line!: string;
}
