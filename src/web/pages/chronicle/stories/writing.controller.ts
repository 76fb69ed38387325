// The pages for writing a story: the editor, the draft preview, and "Quote this".
import { Controller } from '@nestjs/common';
import { protocolStatusView } from '#governance';
import { Acting, Command, ForLinkedPersons, type Html, SeeOther, toValidatedCommand } from '#http';
import { defined } from '#kernel';
import { mayWrite } from '#chronicle/media';
import {
  AddStoryMedium,
  DraftStory,
  QuoteInStory,
  QuoteReference,
  RemoveStoryItem,
  SaveStoryDraft,
} from '#chronicle/stories/story.commands.ts';
import {
  listStoryDrafts,
  readStories,
  storiesView,
  toNewQuote,
  whyCannotQuote,
  type Reference,
} from '#chronicle/stories';
import { StoryResolver, type ResolvedQuote } from '#chronicle/stories/story-resolver.service.ts';
import { Forms } from '#web/forms.ts';
import { refusalText } from '#web/refused.tsx';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { MediumForms } from '../media/medium-forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { readFiguresSoFar } from '#chronicle/dashboards';
import { EditorPage, NotAWriterPage, NotQuotablePage, QuotingPage, editableFieldsOf } from './editor.page.tsx';
import { quoteThisPath } from './quote-this.tsx';
import { QuoteTotalsPage } from './quote-totals.page.tsx';
import { withPublicNames, QuoteCard } from './quote.tsx';
import { requireDraft } from './story.forms.ts';
import { DraftPage } from './story.page.tsx';
import { renderStoryBody } from './story.tsx';

const referenceFromQuery = ({ query: { kind, subject, material, unit, position } }: Visit): Promise<Reference> =>
  toValidatedCommand(QuoteReference, { ...defined({ kind, subject, material, unit }), position: Number(position) });

/** The `saved` parameter tells the browser to discard its local copy of the text. */
const savedDraftPath = (story: string): string => `/stories/${story}/draft?saved`;

@Controller('stories')
export class StoryWritingPages {
  constructor(
    private readonly forms: Forms,
    private readonly mediumForms: MediumForms,
    private readonly pages: Pages,
    private readonly teller: StoryResolver,
  ) {}

  @Page('new')
  async start(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const title = visit.words.stories.editing.new;
    const { names } = await this.teller.readPublicityRules();
    return (
      this.redirectOrRefuseNonWriter(visit, title) ??
      this.showEditorPage({ visit, title, draft: undefined, namesParties: names })
    );
  }

  @Form('new', 'start')
  @ForLinkedPersons()
  create(@Command(DraftStory) command: DraftStory, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, ({ id }) => savedDraftPath(id as string));
  }

  @Page(':story/edit')
  async edit(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { editing, draft: words } = visit.words.stories;
    const away = this.redirectOrRefuseNonWriter(visit, words.edit);
    if (away) return away;
    const draft = await this.teller.resolve(
      await requireDraft(visit),
      visit.position,
      visit.say.language,
      visit.viewer,
    );
    const title = (await readStories(visit)).get(draft.key) ? editing.correct : words.edit;
    return this.showEditorPage({ visit, title, draft, namesParties: draft.namesParties });
  }

  @Form(':story/edit', 'edit')
  @ForLinkedPersons()
  async save(
    @Visiting() visit: Visit,
    @Command(SaveStoryDraft) command: SaveStoryDraft,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const saved = editableFieldsOf(await requireDraft(visit));
    return this.forms.edit(command, acting, savedDraftPath(command.story), { visit, saved });
  }

  @Page(':story/draft')
  async draft(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const draft = await this.teller.resolve(
      await requireDraft(visit),
      visit.position,
      visit.say.language,
      visit.viewer,
    );
    const tables = await visit.read(storiesView);
    const main = DraftPage({
      visit,
      draft,
      body: await renderStoryBody(visit, draft),
      isPublished: tables.story.get(draft.key) !== undefined,
      withdrawal: (await readStories(visit)).findWithdrawal(draft.key),
      hasChanges: tables.draft.get(draft.key) !== undefined,
      allowsPictures: (await this.teller.readPublicityRules()).pictures,
    });
    return this.pages.show(visit, { title: draft.title, scripts: ['draft'], main });
  }

  @Form(':story/draft/media', 'draft')
  @ForLinkedPersons()
  async illustrate(@Visiting() visit: Visit, @Acting() acting: Acting): Promise<SeeOther> {
    const { key: story, href } = await requireDraft(visit);
    const medium = await this.mediumForms.describeAttachment(visit, acting);
    return this.forms.carryOut(await toValidatedCommand(AddStoryMedium, { story, medium }), acting, href);
  }

  @Form(':story/draft/items/:number/removal', 'draft')
  @ForLinkedPersons()
  remove(@Command(RemoveStoryItem) command: RemoveStoryItem, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/stories/${command.story}/draft`);
  }

  @Page('quote')
  async quoting(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { title, published } = visit.words.stories.quoting;
    const away = this.redirectOrRefuseNonWriter(visit, title);
    if (away) return away;
    const reference = await referenceFromQuery(visit);
    const publicity = await this.teller.readPublicityRules();
    const alone = { quotes: [{ ...toNewQuote(reference), number: 1 }], media: [] };
    const quote = (await this.teller.resolve(alone, visit.position, visit.say.language)).quotes[0] as ResolvedQuote;
    const obstacle = whyCannotQuote(reference, { publicity, isOnRecord: quote.original !== null });
    if (obstacle) {
      const main = NotQuotablePage({
        visit,
        why: refusalText(visit, obstacle),
        isByRule: obstacle.name === 'TotalsNotPublic',
      });
      return this.pages.show(visit, { title, status: obstacle.status, main });
    }
    const tables = await visit.read(storiesView);
    const drafts = listStoryDrafts(tables, visit.viewer);
    const stories = new Map([
      ...drafts.map((draft) => [draft.key, draft.title] as const),
      ...(await readStories(visit)).list().rows.map((story) => [story.key, published({ title: story.title })] as const),
    ]);
    const seen = withPublicNames(visit, publicity.names);
    await seen.read(protocolStatusView);
    const card = QuoteCard({ visit: seen, quote, namesParties: publicity.names });
    const main = QuotingPage({
      visit,
      action: quoteThisPath(reference),
      card,
      hidesWhoAsked: quote.kind === 'refusal' && !publicity.names,
      stories: [...stories],
      latestDraft: drafts[0]?.key,
    });
    return this.pages.show(visit, { title, main });
  }

  /** Works in the past too, where it offers the totals of that moment. */
  @Page('quote/totals')
  async totals(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { quote: title, notPublic } = visit.words.stories.totals;
    const away = mayWrite(visit) ? undefined : this.redirectOrRefuseNonWriter(visit, title);
    if (away) return away;
    const main = (await this.teller.readPublicityRules()).totals
      ? QuoteTotalsPage({ visit, figures: await readFiguresSoFar((view) => visit.read(view)) })
      : NotQuotablePage({ visit, why: notPublic, isByRule: true });
    return this.pages.show(visit, { title, main });
  }

  @Form('quote', 'quoting')
  @ForLinkedPersons()
  async quote(@Visiting() visit: Visit, @Acting() acting: Acting): Promise<SeeOther> {
    const quote = await referenceFromQuery(visit);
    const story = visit.submittedField('story');
    const command =
      story === NEW_OPTION
        ? await toValidatedCommand(DraftStory, { title: visit.submittedField('title') || undefined, quote })
        : await toValidatedCommand(QuoteInStory, { ...quote, story });
    return this.forms.carryOut(command, acting, ({ id = story }) => `/stories/${id}/edit`);
  }

  /**
   * Redirects or refuses anybody who may not write now. A rejected form is still shown to non-writers, so that their
   * text is not lost.
   */
  private redirectOrRefuseNonWriter(visit: Visit, title: string): Promise<Html> | SeeOther | undefined {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    if (visit.isPast) return new SeeOther(visit.to('/stories'));
    if (mayWrite(visit) || visit.refused) return undefined;
    return this.pages.show(visit, { title, status: 403, main: NotAWriterPage({ visit, title }) });
  }

  private showEditorPage(props: Parameters<typeof EditorPage>[0]): Promise<Html> {
    const { visit, title } = props;
    return this.pages.show(visit, { title, scripts: ['draft'], main: EditorPage(props) });
  }
}
