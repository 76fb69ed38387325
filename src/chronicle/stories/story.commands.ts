// Commands on stories. Their contents stay private until the story is published.
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsUUID, Matches, Max, Min } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsSha256, IsText, Nested, Optional, PublicText } from '#validation';
import { QUOTE_KINDS, type Claim, type QuoteKind, type Reference } from './story.events.ts';
import { FIGURE_UNITS, type FigureUnit } from '#custody';
import { QUOTABLE_AMOUNTS, QUOTABLE_COUNTS } from './quoted-totals.ts';

const CODE = /^[A-Za-z0-9][\w.-]{0,99}$/;

class OutsideClaim implements Claim {
  @Doc('Who made the claim.')
  @IsText(120)
  readonly by!: string;

  @Doc('What they said.')
  @IsText(2_000)
  readonly text!: string;

  @Doc('Where and when they said it.')
  @Optional()
  @IsText(500)
  readonly source?: string;
}

export class QuoteReference implements Reference {
  @Doc('What kind of thing is quoted.')
  @IsIn(QUOTE_KINDS)
  readonly kind!: QuoteKind;

  @Doc(
    `A proposal’s id, a protocol’s code, the id of a refused request or denied offer, or one of the totals: ${[...QUOTABLE_AMOUNTS, ...QUOTABLE_COUNTS].join(', ')}.`,
  )
  @Matches(CODE)
  readonly subject!: string;

  @Doc('A material’s code, to quote a total of that material alone.')
  @Optional()
  @Matches(CODE)
  readonly material?: string;

  @Doc('Quotes a total in litres or pieces. Kilograms if left out.')
  @Optional()
  @IsIn(FIGURE_UNITS)
  readonly unit?: FigureUnit;

  @Doc('The log position to quote it at, such as the `Biolithic-Position` of the read that showed it.')
  @IsInt()
  @Min(1)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly position!: number;
}

class StoryWording {
  @Doc('The story’s title.')
  @IsText(160)
  @PublicText()
  readonly title!: string;

  @Doc('The story, in Markdown without HTML, images or tables. `[1]` stands for the quote or medium with that number.')
  @Optional()
  @IsText(20_000)
  @PublicText()
  readonly text?: string;

  @Doc('An outside claim to set beside the story’s quotes.')
  @Optional()
  @Nested(() => OutsideClaim)
  @PublicText()
  readonly claim?: OutsideClaim;
}

export class DraftStory extends StoryWording {
  @Doc('A first quote, which gets the number 1.')
  @Optional()
  @Nested(() => QuoteReference)
  readonly quote?: QuoteReference;
}

export class SaveStoryDraft extends StoryWording {
  @Doc('The story’s id.')
  @IsUUID()
  readonly story!: string;
}

export class QuoteInStory extends QuoteReference {
  @Doc('The story’s id.')
  @IsUUID()
  readonly story!: string;
}

class OnStory {
  @Doc('The story’s id.')
  @IsUUID()
  readonly story!: string;
}

export class AddStoryMedium extends OnStory {
  @Doc('The hash of a media file that was uploaded with `POST /media` and described.')
  @IsSha256()
  readonly medium!: string;
}

export class RemoveStoryItem extends OnStory {
  @Doc('The number of the quote or medium.')
  @Type(() => Number)
  @IsInt()
  @Min(1)
  readonly number!: number;
}

export class DiscardStoryDraft extends OnStory {}

class OnDraftAsRead extends OnStory {
  @Doc('The draft’s `since` when you read it. If the draft has changed in the meantime, nothing is published.')
  @Optional()
  @IsInt()
  @Min(1)
  readonly since?: number;
}

export class PublishStory extends OnDraftAsRead {
  @Doc('The name to show as the author’s. Without it, the story names nobody.')
  @Optional()
  @Personal()
  @IsText(120)
  @PublicText()
  readonly byline?: string;
}

export class CorrectStory extends OnDraftAsRead {
  @Doc('What was wrong, and what has changed. It is shown with the story.')
  @IsText(1_000)
  @PublicText()
  readonly note!: string;
}

class StoryWithdrawal extends OnStory {
  @Doc('Why it is withdrawn. Only members can read this.')
  @IsText(1_000)
  readonly reason!: string;
}

export class WithdrawStory extends StoryWithdrawal {}

export class WithdrawEarlierVersions extends StoryWithdrawal {}
