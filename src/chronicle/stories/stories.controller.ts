// Routes for stories and their drafts.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  CallerStanding,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { mapPage, PRESENT } from '#runtime';
import { findStoryDraft, listStoryDrafts, PublishedStories, type PublishedStory } from './stories.queries.ts';
import { draftRow, storyRow, resolvedDraftSchema, resolvedStorySchema } from './stories.schemas.ts';
import { storiesView } from './stories.view.ts';
import { StoryResolver } from './story-resolver.service.ts';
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
import { storyRejections } from './rejections.ts';

const NOT_WRITING = ['NotAChronicler', 'NoSuchStory'];
const NOT_QUOTABLE = ['TotalsNotPublic', 'NothingToQuote', 'PositionBeyondHead'];
const NOT_READY = ['StoryChangedMeanwhile', 'StoryWithoutText', 'ClaimWithoutQuote'];

const StoryIdParam = () => PathId('story', 'The story’s id.');

@Controller()
export class StoriesController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly teller: StoryResolver,
    standing: CallerStanding,
  ) {
    commands.screen<DraftStory | SaveStoryDraft>([DraftStory, SaveStoryDraft], async ({ claim }, { actor }) => {
      if (claim?.by !== undefined && standing.viewerOf(actor).member) await teller.assertClaimantUnnamed(claim.by);
    });
  }

  @Post('stories')
  @ForLinkedPersons()
  @Describes(
    'Draft a story',
    'For chroniclers, or stewards while there is no chronicler. A draft is not public. Next, add quotes and ' +
      'media, and publish it with `POST /stories/{story}/publication`.',
  )
  @Creates()
  @Rejects('NotAChronicler', 'ClaimNamesParty', ...NOT_QUOTABLE)
  draft(@Command(DraftStory) command: DraftStory, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('stories/:story/draft')
  @ForLinkedPersons()
  @Describes(
    'Save a story’s draft',
    'Replaces its title, text and claim. Changes to a published story wait in its draft until you correct it.',
  )
  @Rejects(...NOT_WRITING, 'ClaimNamesParty')
  save(@Command(SaveStoryDraft) command: SaveStoryDraft, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('stories/:story/draft/quotes')
  @ForLinkedPersons()
  @Describes(
    'Quote a vote, protocol, total or refusal in a draft',
    'The quote gets the next number, which you cite in the text as `[1]`, `[2]` and so on. The service reads its ' +
      'figures from the log: you cannot supply them.',
  )
  @Rejects(...NOT_WRITING, ...NOT_QUOTABLE, 'StoryFull')
  quote(@Command(QuoteInStory) command: QuoteInStory, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('stories/:story/draft/media')
  @ForLinkedPersons()
  @Describes(
    'Add a picture, sound recording or film to a draft',
    'It gets the next number, which you cite in the text as `[1]`, `[2]` and so on.',
  )
  @Rejects(...NOT_WRITING, 'PicturesNotPublic', 'NoSuchMedium', 'MediumNotDescribed', 'StoryFull')
  illustrate(@Command(AddStoryMedium) command: AddStoryMedium, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('stories/:story/draft/items/:number')
  @ForLinkedPersons()
  @Describes('Remove a quote or media file from a draft')
  @Rejects(...NOT_WRITING, 'NoSuchStoryItem')
  remove(@Command(RemoveStoryItem) command: RemoveStoryItem, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('stories/:story/draft')
  @ForLinkedPersons()
  @Describes('Discard a story’s draft', 'A published story stays as it was published.')
  @Rejects(...NOT_WRITING, 'StoryUnchanged')
  discard(@Command(DiscardStoryDraft) command: DiscardStoryDraft, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('stories/:story/publication')
  @ForLinkedPersons()
  @Describes('Publish a story', 'Also publishes a withdrawn story again. What was withdrawn stays hidden.')
  @Rejects(...NOT_WRITING, ...NOT_READY, 'StoryAlreadyPublished')
  publish(@Command(PublishStory) command: PublishStory, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('stories/:story/corrections')
  @ForLinkedPersons()
  @Describes('Correct a story', 'Publishes its draft with a note. The earlier version can be read with `asOf`.')
  @Rejects(...NOT_WRITING, ...NOT_READY, 'StoryNotPublished', 'StoryUnchanged')
  correct(@Command(CorrectStory) command: CorrectStory, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('stories/:story/withdrawal')
  @ForLinkedPersons()
  @Describes(
    'Withdraw a story',
    'It becomes a draft again. Only members can then read its versions, also with `asOf`, in `/events` and in `/feed`.',
  )
  @Rejects(...NOT_WRITING, 'NothingToWithdraw')
  withdraw(@Command(WithdrawStory) command: WithdrawStory, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('stories/:story/earlier-versions/withdrawal')
  @ForLinkedPersons()
  @Describes(
    'Withdraw a story’s earlier versions',
    'Only members can then read them. The current version stays public.',
  )
  @Rejects(...NOT_WRITING, 'NothingToWithdraw')
  withdrawEarlier(@Command(WithdrawEarlierVersions) command: WithdrawEarlierVersions, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('stories')
  @Public()
  @Describes('List published stories', 'The most recently published first.')
  @Answers('StorySummary', storyRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, stories } = await this.readStories(at, viewer);
    const page = mapPage(stories.list({ after: cursor, limit }), (story) => this.withDecryptedByline(story));
    return answer(position, page);
  }

  @Get('stories/:story')
  @Public()
  @Describes('Get a story, with its quoted figures then and now')
  @Answers('Story', resolvedStorySchema)
  @Rejects('StoryIsWithdrawn')
  async one(@StoryIdParam() id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, stories } = await this.readStories(at, viewer);
    if (stories.findWithdrawal(id)) throw storyRejections.StoryIsWithdrawn();
    const story = stories.get(id) ?? notFound('story', id);
    const { quotes } = await this.teller.resolve(story, position);
    return answer(position, { ...this.withDecryptedByline(story), quotes });
  }

  @Get('story-drafts')
  @ForLinkedPersons()
  @Describes('List drafts of stories', 'For chroniclers, stewards and auditors. The most recently changed first.')
  @Answers('StoryDraftSummary', draftRow, 'page')
  async drafts(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(storiesView, at);
    return answer(position, { rows: listStoryDrafts(tables, viewer) });
  }

  @Get('stories/:story/draft')
  @ForLinkedPersons()
  @Describes('Get a story’s draft', 'For chroniclers, stewards and auditors.')
  @Answers('StoryDraft', resolvedDraftSchema)
  async oneDraft(@StoryIdParam() id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(storiesView, at);
    const draft = findStoryDraft(tables, viewer, id) ?? notFound('story', id);
    return answer(position, { ...draft, quotes: (await this.teller.resolve(draft, position)).quotes });
  }

  private async readStories(at: Reading, viewer: Viewer) {
    const { position, tables } = await this.views.read(storiesView, at);
    const present = await this.views.read(storiesView, PRESENT);
    return { position, stories: new PublishedStories(tables, present.tables, viewer) };
  }

  private withDecryptedByline(story: PublishedStory): PublishedStory {
    return { ...story, byline: story.byline && (this.secrets.open(story.byline) ?? null) };
  }
}
