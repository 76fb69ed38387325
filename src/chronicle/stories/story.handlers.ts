// Command handlers for stories.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { obstacleToShowing, writingOf } from '../media/index.ts';
import type { Load } from '#runtime';
import { quoted } from './quotes.ts';
import {
  AddStoryMedium,
  CorrectStory,
  DiscardStoryDraft,
  DraftStory,
  PublishStory,
  QuoteInStory,
  RemoveStoryItem,
  SaveStoryDraft,
} from './story.commands.ts';
import { storyStream, type Reference } from './story.events.ts';
import { illustrating, quoting, telling } from './story.ts';
import type { ReadView } from './totals.ts';

const stream = ({ story }: { readonly story: string }): string => storyStream(story);
const context = (_: object, load: Load, act: Act) => writingOf(load, act);

async function quotingContext(reference: Reference | undefined, load: Load, act: Act) {
  const writing = writingOf(load, act);
  if (!reference || !writing.mayWrite) return { ...writing, isOnRecord: false };
  const read: ReadView = (view) => load.closedSet(view, reference.position, (tables) => tables);
  return { ...writing, isOnRecord: (await quoted(reference, read, writing.publicity)) !== undefined };
}

@CommandHandler(DraftStory)
export class DraftStoryHandler extends DeciderHandler(quoting, DraftStory, {
  stream: (_, act) => storyStream(act.newId()),
  context: ({ quote }, load, act) => quotingContext(quote, load, act),
}) {}

@CommandHandler(QuoteInStory)
export class QuoteInStoryHandler extends DeciderHandler(quoting, QuoteInStory, { stream, context: quotingContext }) {}

@CommandHandler(AddStoryMedium)
export class AddStoryMediumHandler extends DeciderHandler(illustrating, AddStoryMedium, {
  stream,
  context: ({ medium }, load, act) => ({ ...writingOf(load, act), obstacle: obstacleToShowing([medium], load) }),
}) {}

@CommandHandler(SaveStoryDraft)
export class SaveStoryDraftHandler extends DeciderHandler(telling, SaveStoryDraft, { stream, context }) {}

@CommandHandler(RemoveStoryItem)
export class RemoveStoryItemHandler extends DeciderHandler(telling, RemoveStoryItem, { stream, context }) {}

@CommandHandler(DiscardStoryDraft)
export class DiscardStoryDraftHandler extends DeciderHandler(telling, DiscardStoryDraft, { stream, context }) {}

@CommandHandler(PublishStory)
export class PublishStoryHandler extends DeciderHandler(telling, PublishStory, { stream, context }) {}

@CommandHandler(CorrectStory)
export class CorrectStoryHandler extends DeciderHandler(telling, CorrectStory, { stream, context }) {}
