import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { whyCannotShowMedia, loadWritingRights } from '../media/index.ts';
import type { Load, ReadView } from '#runtime';
import { resolveQuote, toNewQuote } from './quotes.ts';
import {
  AddStoryMedium,
  CorrectStory,
  DiscardStoryDraft,
  DraftStory,
  PublishStory,
  QuoteInStory,
  RemoveStoryItem,
  SaveStoryDraft,
  WithdrawEarlierVersions,
  WithdrawStory,
} from './story.commands.ts';
import { storyStream, type Reference } from './story.events.ts';
import { storyMediumDecider, quoteDecider, storyDecider } from './story.ts';

const streamForCommand = ({ story }: { readonly story: string }): string => storyStream(story);
const loadWriterContext = (_: object, load: Load, act: Act) => loadWritingRights(load, act);

async function loadQuoteContext(reference: Reference | undefined, load: Load, act: Act) {
  const writing = loadWritingRights(load, act);
  if (!reference || !writing.mayWrite) return { ...writing, isOnRecord: false };
  const read: ReadView = (view) => load.closedSet(view, reference.position, (tables) => tables);
  return { ...writing, isOnRecord: (await resolveQuote(toNewQuote(reference), read, writing.publicity)) !== undefined };
}

@CommandHandler(DraftStory)
export class DraftStoryHandler extends DeciderHandler(quoteDecider, DraftStory, {
  stream: (_, act) => storyStream(act.newId()),
  context: ({ quote }, load, act) => loadQuoteContext(quote, load, act),
}) {}

@CommandHandler(QuoteInStory)
export class QuoteInStoryHandler extends DeciderHandler(quoteDecider, QuoteInStory, {
  stream: streamForCommand,
  context: loadQuoteContext,
}) {}

@CommandHandler(AddStoryMedium)
export class AddStoryMediumHandler extends DeciderHandler(storyMediumDecider, AddStoryMedium, {
  stream: streamForCommand,
  context: ({ medium }, load, act) => ({
    ...loadWritingRights(load, act),
    obstacle: whyCannotShowMedia([medium], load),
  }),
}) {}

@CommandHandler(SaveStoryDraft)
export class SaveStoryDraftHandler extends DeciderHandler(storyDecider, SaveStoryDraft, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(RemoveStoryItem)
export class RemoveStoryItemHandler extends DeciderHandler(storyDecider, RemoveStoryItem, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(DiscardStoryDraft)
export class DiscardStoryDraftHandler extends DeciderHandler(storyDecider, DiscardStoryDraft, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(PublishStory)
export class PublishStoryHandler extends DeciderHandler(storyDecider, PublishStory, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(CorrectStory)
export class CorrectStoryHandler extends DeciderHandler(storyDecider, CorrectStory, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(WithdrawStory)
export class WithdrawStoryHandler extends DeciderHandler(storyDecider, WithdrawStory, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(WithdrawEarlierVersions)
export class WithdrawEarlierVersionsHandler extends DeciderHandler(storyDecider, WithdrawEarlierVersions, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}
