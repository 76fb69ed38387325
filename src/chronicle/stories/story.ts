// The state of a story, and the deciders for writing and publishing one. Changes to a published story stay in a draft
// until they are published as a correction.
import {
  accept,
  contentHash,
  decider,
  defined,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Recorded,
  type Rejection,
} from '#kernel';
import { mediaPlaced, mediaRejections, obstacleToAdding, type MediaPlaced, type Writing } from '../media/index.ts';
import { isReleased } from './quotes.ts';
import { MOST_ITEMS, storyRejections as rejections } from './rejections.ts';
import type {
  AddStoryMedium,
  CorrectStory,
  DiscardStoryDraft,
  DraftStory,
  PublishStory,
  QuoteInStory,
  RemoveStoryItem,
  SaveStoryDraft,
} from './story.commands.ts';
import { without, type Content, type Reference, type StoryEvent, type Wording } from './story.events.ts';

interface Story {
  /** Unpublished work: the whole story, or a correction. */
  readonly draft?: Content;
  readonly published?: Content;
  /** The highest quote or medium number assigned so far. */
  readonly lastNumber: number;
  /** The position of the latest change. */
  readonly since: number;
}

type Events = StoryEvent | MediaPlaced;
type Outcome = Decision<Events>;

const wordingIn = ({ title, text = '', claim }: Omit<Wording, 'text'> & { readonly text?: string }): Wording => ({
  title,
  text,
  ...(claim && { claim: { by: claim.by, text: claim.text, ...defined({ source: claim.source }) } }),
});

function evolve(state: Story, { type, data, position }: Recorded<Events>): Story {
  if (type === 'MediaPlaced') return state;
  const { draft, ...rest } = { ...state, since: position };
  if (type === 'StoryDrafted') return { ...rest, draft: { ...wordingIn(data), quotes: [], media: [] } };
  const before = draft ?? (state.published as Content);
  const { quotes, media } = before;
  switch (type) {
    case 'StoryDraftSaved':
      return { ...rest, draft: { ...wordingIn(data), quotes, media } };
    case 'QuoteAdded':
      return { ...rest, lastNumber: data.quote.number, draft: { ...before, quotes: [...quotes, data.quote] } };
    case 'StoryMediumAdded': {
      const { number, medium } = data;
      return { ...rest, lastNumber: number, draft: { ...before, media: [...media, { number, medium }] } };
    }
    case 'StoryItemRemoved':
      return { ...rest, draft: { ...before, ...without(before, data.number) } };
    case 'StoryDraftDiscarded':
      return rest;
    default:
      return { ...rest, published: before };
  }
}

const storyFold: Fold<Events, Story> = { name: 'story', initial: { lastNumber: 0, since: 0 }, evolve };

function asWriter({ draft, published }: Story, { mayWrite }: Writing, decide: (content: Content) => Outcome): Outcome {
  if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
  const content = draft ?? published;
  return content ? decide(content) : refuse(rejections.NoSuchStory());
}

const unless = (obstacle: Rejection | undefined, ...events: readonly Events[]): Outcome =>
  obstacle ? refuse(obstacle) : accept(...events);

const obstacleToMore = ({ quotes, media }: Content): Rejection | undefined =>
  quotes.length + media.length < MOST_ITEMS ? undefined : rejections.StoryFull();

interface Quoting extends Writing {
  /** Whether the quoted subject exists at the quote's position. */
  readonly isOnRecord: boolean;
}

export function obstacleToQuoting(reference: Reference, { publicity, isOnRecord }: Omit<Quoting, 'mayWrite'>) {
  if (!isReleased(reference, publicity)) return rejections.TotalsNotPublic();
  return isOnRecord ? undefined : rejections.NothingToQuote();
}

const quoteAdded = (story: string, number: number, { kind, subject, material, position }: Reference): StoryEvent => ({
  type: 'QuoteAdded',
  data: { story, quote: { number, kind, subject, position, ...(kind === 'total' && defined({ material })) } },
});

export const quoting = decider<Events, Story>()({
  ...storyFold,
  decide: {
    DraftStory(command: DraftStory, _, context: Quoting & Act): Outcome {
      if (!context.mayWrite) return refuse(mediaRejections.NotAChronicler());
      const [story, { quote }] = [context.newId(), command];
      const drafted: StoryEvent = { type: 'StoryDrafted', data: { story, ...wordingIn(command) } };
      return quote ? unless(obstacleToQuoting(quote, context), drafted, quoteAdded(story, 1, quote)) : accept(drafted);
    },

    QuoteInStory: (command: QuoteInStory, state, context: Quoting) =>
      asWriter(state, context, (content) =>
        unless(
          obstacleToQuoting(command, context) ?? obstacleToMore(content),
          quoteAdded(command.story, state.lastNumber + 1, command),
        ),
      ),
  },
});

export const illustrating = decider<Events, Story>()({
  ...storyFold,
  decide: {
    AddStoryMedium: (
      { story, medium }: AddStoryMedium,
      state,
      context: Writing & { obstacle: Rejection | undefined },
    ) =>
      asWriter(state, context, (content) =>
        unless(obstacleToAdding(context) ?? context.obstacle ?? obstacleToMore(content), {
          type: 'StoryMediumAdded',
          data: { story, number: state.lastNumber + 1, medium },
        }),
      ),
  },
});

function obstacleToPublishing(state: Story, content: Content, since = state.since): Rejection | undefined {
  if (since !== state.since) return rejections.StoryChangedMeanwhile();
  if (content.text === '') return rejections.StoryWithoutText();
  return content.claim && content.quotes.length === 0 ? rejections.ClaimWithoutQuote() : undefined;
}

/** Publishes the story's media together with the story, and unpublishes any that a correction has removed. */
function placing(story: string, { media }: Content, { published }: Story, { now }: Act): MediaPlaced[] {
  if (media.length === 0 && !published?.media.length) return [];
  const ids = media.map(({ medium }) => medium);
  return [mediaPlaced(`/stories/${story}`, ids, now)];
}

export const telling = decider<Events, Story>()({
  ...storyFold,
  decide: {
    SaveStoryDraft: (command: SaveStoryDraft, state, context: Writing) =>
      asWriter(state, context, () =>
        accept({ type: 'StoryDraftSaved', data: { story: command.story, ...wordingIn(command) } }),
      ),

    RemoveStoryItem: ({ story, number }: RemoveStoryItem, state, context: Writing) =>
      asWriter(state, context, ({ quotes, media }) =>
        [...quotes, ...media].some((one) => one.number === number)
          ? accept({ type: 'StoryItemRemoved', data: { story, number } })
          : refuse(rejections.NoSuchStoryItem()),
      ),

    DiscardStoryDraft: ({ story }: DiscardStoryDraft, state, context: Writing) =>
      asWriter(state, context, () =>
        state.draft ? accept({ type: 'StoryDraftDiscarded', data: { story } }) : refuse(rejections.StoryUnchanged()),
      ),

    PublishStory: ({ story, byline, since }: PublishStory, state, context: Writing & Act) =>
      asWriter(state, context, (content) =>
        unless(
          state.published ? rejections.StoryAlreadyPublished() : obstacleToPublishing(state, content, since),
          { type: 'StoryPublished', data: { story, ...content, ...defined({ byline }) } },
          ...placing(story, content, state, context),
        ),
      ),

    CorrectStory: ({ story, note, since }: CorrectStory, state, context: Writing & Act) =>
      asWriter(state, context, (content) => {
        if (!state.published) return refuse(rejections.StoryNotPublished());
        if (contentHash(content) === contentHash(state.published)) return refuse(rejections.StoryUnchanged());
        return unless(
          obstacleToPublishing(state, content, since),
          { type: 'StoryCorrected', data: { story, ...content, note } },
          ...placing(story, content, state, context),
        );
      }),
  },
});
