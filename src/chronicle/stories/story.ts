// The state of a story, and the deciders for writing and publishing one. Changes to a published story stay in a draft
// until they are published as a correction.
import {
  accept,
  contentHash,
  decider,
  defined,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Recorded,
  type Rejection,
} from '#kernel';
import {
  buildMediaPlacedEvent,
  mediaRejections,
  whyCannotAddMedia,
  type MediaPlaced,
  type WritingRights,
} from '../media/index.ts';
import { isQuotePublic, toNewQuote } from './quotes.ts';
import { MAX_ITEMS, storyRejections as rejections } from './rejections.ts';
import type {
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
import { withoutItem, type Content, type Reference, type StoryEvent, type Wording } from './story.events.ts';

interface Story {
  /** Unpublished work: the whole story, or a correction. */
  readonly draft?: Content;
  readonly published?: Content | undefined;
  /** The log position of the latest correction, while anybody can read the versions before it. */
  readonly correctedAt?: number | undefined;
  /** The highest quote or medium number assigned so far. */
  readonly lastNumber: number;
  /** The log position of the story's latest change. */
  readonly since: number;
}

type Events = StoryEvent | MediaPlaced;

const toWording = ({ title, text = '', claim }: Omit<Wording, 'text'> & { readonly text?: string }): Wording => ({
  title,
  text,
  ...(claim && { claim: { by: claim.by, text: claim.text, ...defined({ source: claim.source }) } }),
});

function evolve(state: Story, { type, data, position }: Recorded<Events>): Story {
  if (type === 'MediaPlaced') return state;
  if (type === 'EarlierVersionsWithdrawn') return { ...state, correctedAt: undefined };
  const { draft, ...rest } = { ...state, since: position };
  if (type === 'StoryDrafted') return { ...rest, draft: { ...toWording(data), quotes: [], media: [] } };
  const before = draft ?? state.published;
  if (!before) return state;
  const { quotes, media } = before;
  switch (type) {
    case 'StoryDraftSaved':
      return { ...rest, draft: { ...toWording(data), quotes, media } };
    case 'QuoteAdded':
      return { ...rest, lastNumber: data.quote.number, draft: { ...before, quotes: [...quotes, data.quote] } };
    case 'StoryMediumAdded': {
      const { number, medium } = data;
      return { ...rest, lastNumber: number, draft: { ...before, media: [...media, { number, medium }] } };
    }
    case 'StoryItemRemoved':
      return { ...rest, draft: { ...before, ...withoutItem(before, data.number) } };
    case 'StoryDraftDiscarded':
      return rest;
    case 'StoryPublished':
      return { ...rest, published: before };
    case 'StoryCorrected':
      return { ...rest, published: before, correctedAt: position };
    case 'StoryWithdrawn':
      return { ...rest, draft: before, published: undefined, correctedAt: undefined };
    default:
      return ignoreUnknown(state, type);
  }
}

const storyFold: Fold<Events, Story> = { name: 'story', initial: { lastNumber: 0, since: 0 }, evolve };

function decideIfWriter(
  { draft, published }: Story,
  { mayWrite }: WritingRights,
  decide: (content: Content) => Decision<Events>,
): Decision<Events> {
  if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
  const content = draft ?? published;
  return content ? decide(content) : refuse(rejections.NoSuchStory());
}

const acceptUnless = (obstacle: Rejection | undefined, ...events: readonly Events[]): Decision<Events> =>
  obstacle ? refuse(obstacle) : accept(...events);

const checkRoomForItem = ({ quotes, media }: Content): Rejection | undefined =>
  quotes.length + media.length < MAX_ITEMS ? undefined : rejections.StoryFull();

interface QuoteContext extends WritingRights {
  /** Whether the vote, protocol, total or refusal being quoted exists at the quoted log position. */
  readonly isOnRecord: boolean;
}

export function whyCannotQuote(reference: Reference, { publicity, isOnRecord }: Omit<QuoteContext, 'mayWrite'>) {
  if (!isQuotePublic(reference, publicity)) return rejections.TotalsNotPublic();
  return isOnRecord ? undefined : rejections.NothingToQuote();
}

const buildQuoteAddedEvent = (story: string, number: number, reference: Reference): StoryEvent => ({
  type: 'QuoteAdded',
  data: { story, quote: { number, ...toNewQuote(reference) } },
});

export const quoteDecider = decider<Events, Story>()({
  ...storyFold,
  decide: {
    DraftStory(command: DraftStory, _, context: QuoteContext & Act): Decision<Events> {
      if (!context.mayWrite) return refuse(mediaRejections.NotAChronicler());
      const story = context.newId();
      const { quote } = command;
      const drafted: StoryEvent = { type: 'StoryDrafted', data: { story, ...toWording(command) } };
      return quote
        ? acceptUnless(whyCannotQuote(quote, context), drafted, buildQuoteAddedEvent(story, 1, quote))
        : accept(drafted);
    },

    QuoteInStory: (command: QuoteInStory, state, context: QuoteContext) =>
      decideIfWriter(state, context, (content) =>
        acceptUnless(
          whyCannotQuote(command, context) ?? checkRoomForItem(content),
          buildQuoteAddedEvent(command.story, state.lastNumber + 1, command),
        ),
      ),
  },
});

export const storyMediumDecider = decider<Events, Story>()({
  ...storyFold,
  decide: {
    AddStoryMedium: (
      { story, medium }: AddStoryMedium,
      state,
      context: WritingRights & { obstacle: Rejection | undefined },
    ) =>
      decideIfWriter(state, context, (content) =>
        acceptUnless(whyCannotAddMedia(context) ?? context.obstacle ?? checkRoomForItem(content), {
          type: 'StoryMediumAdded',
          data: { story, number: state.lastNumber + 1, medium },
        }),
      ),
  },
});

function whyCannotPublish(state: Story, content: Content, since = state.since): Rejection | undefined {
  if (since !== state.since) return rejections.StoryChangedMeanwhile();
  if (content.text === '') return rejections.StoryWithoutText();
  return content.claim && content.quotes.length === 0 ? rejections.ClaimWithoutQuote() : undefined;
}

/** Publishes the story's media together with the story, and unpublishes any that a correction has removed. */
function buildMediaPlacedEvents(story: string, { media }: Content, { published }: Story, { now }: Act): MediaPlaced[] {
  if (media.length === 0 && !published?.media.length) return [];
  const ids = media.map(({ medium }) => medium);
  return [buildMediaPlacedEvent(`/stories/${story}`, ids, now)];
}

export const storyDecider = decider<Events, Story>()({
  ...storyFold,
  decide: {
    SaveStoryDraft: (command: SaveStoryDraft, state, context: WritingRights) =>
      decideIfWriter(state, context, () =>
        accept({ type: 'StoryDraftSaved', data: { story: command.story, ...toWording(command) } }),
      ),

    RemoveStoryItem: ({ story, number }: RemoveStoryItem, state, context: WritingRights) =>
      decideIfWriter(state, context, ({ quotes, media }) =>
        [...quotes, ...media].some((one) => one.number === number)
          ? accept({ type: 'StoryItemRemoved', data: { story, number } })
          : refuse(rejections.NoSuchStoryItem()),
      ),

    DiscardStoryDraft: ({ story }: DiscardStoryDraft, state, context: WritingRights) =>
      decideIfWriter(state, context, () =>
        state.draft ? accept({ type: 'StoryDraftDiscarded', data: { story } }) : refuse(rejections.StoryUnchanged()),
      ),

    PublishStory: ({ story, byline, since }: PublishStory, state, context: WritingRights & Act) =>
      decideIfWriter(state, context, (content) =>
        acceptUnless(
          state.published ? rejections.StoryAlreadyPublished() : whyCannotPublish(state, content, since),
          { type: 'StoryPublished', data: { story, ...content, ...defined({ byline }) } },
          ...buildMediaPlacedEvents(story, content, state, context),
        ),
      ),

    CorrectStory: ({ story, note, since }: CorrectStory, state, context: WritingRights & Act) =>
      decideIfWriter(state, context, (content) => {
        if (!state.published) return refuse(rejections.StoryNotPublished());
        if (contentHash(content) === contentHash(state.published)) return refuse(rejections.StoryUnchanged());
        return acceptUnless(
          whyCannotPublish(state, content, since),
          { type: 'StoryCorrected', data: { story, ...content, note } },
          ...buildMediaPlacedEvents(story, content, state, context),
        );
      }),

    WithdrawStory: ({ story, reason }: WithdrawStory, state, context: WritingRights & Act) =>
      decideIfWriter(state, context, (content) =>
        acceptUnless(
          state.published ? undefined : rejections.NothingToWithdraw(),
          { type: 'StoryWithdrawn', data: { story, reason } },
          ...buildMediaPlacedEvents(story, { ...content, media: [] }, state, context),
        ),
      ),

    WithdrawEarlierVersions: ({ story, reason }: WithdrawEarlierVersions, state, context: WritingRights) =>
      decideIfWriter(state, context, () =>
        state.correctedAt === undefined
          ? refuse(rejections.NothingToWithdraw())
          : accept({ type: 'EarlierVersionsWithdrawn', data: { story, before: state.correctedAt, reason } }),
      ),
  },
});
