// The public pages for stories, and their feed.
import { Controller, Get } from '@nestjs/common';
import { answer, Answers, Describes, notFound, Public, PublicUrl, Reading, type Html } from '#http';
import { mediumPath } from '#chronicle/media';
import { listStoryDrafts, readStories, storiesView, type PublishedStory } from '#chronicle/stories';
import { StoryResolver } from '#chronicle/stories/story-resolver.service.ts';
import { liveView } from '#chronicle/live';
import { renderRunningLivePages } from '../live/section.tsx';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ATOM, renderAtomFeed } from './feed.ts';
import { FEED_PATH, StoryListPage, type StoryWithSummary } from './list.page.tsx';
import { StoryPage } from './story.page.tsx';
import { firstParagraphOf, renderStoryBody, summariseStory } from './story.tsx';
import { WithdrawnStoryPage } from './withdrawn.page.tsx';

const STORIES_PER_PAGE = 10;
const STORIES_IN_FEED = 20;

@Controller()
export class StoryPages {
  constructor(
    private readonly histories: Histories,
    private readonly pages: Pages,
    private readonly site: PublicUrl,
    private readonly teller: StoryResolver,
  ) {}

  @Page('stories')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, words } = visit;
    const tables = await visit.read(storiesView);
    const { rows, next } = (await readStories(visit)).list({
      limit: STORIES_PER_PAGE,
      after: query['cursor'] || undefined,
    });
    const main = StoryListPage({
      visit,
      stories: await this.addSummaries(visit, rows),
      next,
      drafts: listStoryDrafts(tables, viewer),
      hasLivePages: (await visit.read(liveView)).page.list({ limit: 1 }).rows.length > 0,
      live: await renderRunningLivePages(visit),
    });
    return this.pages.show(visit, { title: words.stories.title, feed: FEED_PATH, main });
  }

  @Page('stories/:story')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const id = visit.params['story'] ?? '';
    const stories = await readStories(visit);
    const withdrawal = stories.findWithdrawal(id);
    if (withdrawal) {
      const { story, draft } = await visit.readPresent(storiesView);
      const main = WithdrawnStoryPage({ visit, withdrawal, hasNewer: !!story.get(id), hasDraft: !!draft.get(id) });
      return this.pages.show(visit, { title: visit.words.stories.title, status: 410, main });
    }
    const published = stories.get(id) ?? notFound('story', id);
    const story = await this.teller.resolve(published, visit.position, visit.say.language);
    const url = `${this.site.url}/stories/${id}`;
    const [picture] = story.media.flatMap((one) => (one.state === 'available' && one.kind === 'picture' ? one : []));
    return this.pages.show(visit, {
      title: story.title,
      scripts: ['share'],
      feed: FEED_PATH,
      preview: {
        url,
        description: summariseStory(visit, story),
        ...(picture && { picture: { url: this.site.url + mediumPath(picture.medium), alt: picture.description } }),
      },
      replay: await this.histories.loadReplayControls(visit, id),
      main: StoryPage({ visit, story: published, url, body: await renderStoryBody(visit, story) }),
    });
  }

  @Get('stories.atom')
  @Public()
  @Describes('Get published stories as an Atom feed', `The latest ${STORIES_IN_FEED}, with their corrections.`)
  @Answers({ type: 'string' }, 'one', { mediaType: 'application/atom+xml' })
  async feed(@Reading() _: Reading, @Visiting() visit: Visit) {
    const { rows } = (await readStories(visit.asVisitor())).list({ limit: STORIES_IN_FEED });
    return answer(
      visit.position,
      await renderAtomFeed(visit, this.site.url, await this.addSummaries(visit, rows)),
      ATOM,
    );
  }

  /** Adds a summary to each story, resolving only the quotes in its first paragraph. */
  private addSummaries(visit: Visit, stories: readonly PublishedStory[]): Promise<StoryWithSummary[]> {
    const addSummary = async (story: PublishedStory): Promise<StoryWithSummary> => {
      const opening = firstParagraphOf(story);
      const quotes = story.quotes.filter(({ number }) => opening?.numbers.includes(number));
      const told = await this.teller.resolve({ ...story, quotes }, visit.position, visit.say.language);
      return { ...story, summary: summariseStory(visit, told, opening) };
    };
    return Promise.all(stories.map(addSummary));
  }
}
