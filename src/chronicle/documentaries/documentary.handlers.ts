// Command handlers for documentaries.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { Act, Fold } from '#kernel';
import { writingOf } from '../media/index.ts';
import type { Load } from '#runtime';
import { storyStream, type StoryEvent } from '../stories/index.ts';
import { ChangeDocumentary, PublishDocumentary, WithdrawDocumentary } from './documentary.commands.ts';
import { documentaryStream } from './documentary.events.ts';
import { compiling, withdrawing } from './documentary.ts';

const isPublished: Fold<StoryEvent, boolean> = {
  name: 'story-is-published',
  initial: false,
  evolve: (was, { type }) => was || type === 'StoryPublished',
};

const stream = ({ documentary }: { readonly documentary: string }): string => documentaryStream(documentary);

const context = ({ stories = [] }: PublishDocumentary, load: Load, act: Act) => ({
  ...writingOf(load, act),
  areStoriesPublished: stories.every((story) => load(isPublished, storyStream(story))),
});

@CommandHandler(PublishDocumentary)
export class PublishDocumentaryHandler extends DeciderHandler(compiling, PublishDocumentary, {
  stream: (_, act) => documentaryStream(act.newId()),
  context,
}) {}

@CommandHandler(ChangeDocumentary)
export class ChangeDocumentaryHandler extends DeciderHandler(compiling, ChangeDocumentary, { stream, context }) {}

@CommandHandler(WithdrawDocumentary)
export class WithdrawDocumentaryHandler extends DeciderHandler(withdrawing, WithdrawDocumentary, {
  stream,
  context: (_, load, act) => writingOf(load, act),
}) {}
