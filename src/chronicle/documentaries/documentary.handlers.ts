import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { charter, CHARTER_STREAM } from '#community';
import { dayOf, msOf, type Act, type Fold } from '#kernel';
import { loadWritingRights } from '../media/index.ts';
import type { Load } from '#runtime';
import { storyStream, type StoryEvent } from '../stories/index.ts';
import {
  ChangeDocumentary,
  PublishDocumentary,
  WithdrawDocumentary,
  RestateDocumentary,
} from './documentary.commands.ts';
import { documentaryStream } from './documentary.events.ts';
import { publishDocumentaryDecider, withdrawDocumentaryDecider, restateDocumentaryDecider } from './documentary.ts';

const storyPublishedFold: Fold<StoryEvent, boolean> = {
  name: 'story-is-published',
  initial: false,
  evolve(was, { type }) {
    if (type === 'StoryPublished') return true;
    return type === 'StoryWithdrawn' ? false : was;
  },
};

const streamForCommand = ({ documentary }: { readonly documentary: string }): string => documentaryStream(documentary);

const loadPublishContext = ({ stories = [] }: PublishDocumentary, load: Load, act: Act) => ({
  ...loadWritingRights(load, act),
  unpublished: stories.filter((story) => !load(storyPublishedFold, storyStream(story))),
});

@CommandHandler(PublishDocumentary)
export class PublishDocumentaryHandler extends DeciderHandler(publishDocumentaryDecider, PublishDocumentary, {
  stream: (_, act) => documentaryStream(act.newId()),
  context: loadPublishContext,
}) {}

@CommandHandler(ChangeDocumentary)
export class ChangeDocumentaryHandler extends DeciderHandler(publishDocumentaryDecider, ChangeDocumentary, {
  stream: streamForCommand,
  context: loadPublishContext,
}) {}

@CommandHandler(RestateDocumentary)
export class RestateDocumentaryHandler extends DeciderHandler(restateDocumentaryDecider, RestateDocumentary, {
  stream: streamForCommand,
  context(_, load, act) {
    const self = load(charter, CHARTER_STREAM);
    return {
      ...loadWritingRights(load, act),
      today: dayOf(msOf(act.now), self.status === 'absent' ? 'UTC' : self.timeZone),
    };
  },
}) {}

@CommandHandler(WithdrawDocumentary)
export class WithdrawDocumentaryHandler extends DeciderHandler(withdrawDocumentaryDecider, WithdrawDocumentary, {
  stream: streamForCommand,
  context: (_, load, act) => loadWritingRights(load, act),
}) {}
