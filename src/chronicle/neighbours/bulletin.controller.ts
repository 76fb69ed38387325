// The route that serves our bulletin to neighbouring communities.
import { Controller, Get } from '@nestjs/common';
import { communityView, PUBLIC, readCommunity } from '#community';
import { mandatesView, protocolStatusView } from '#governance';
import { answer, Answers, Describes, notFound, Public, Reading, Rejects, Views, Viewing } from '#http';
import { msOf, isDecisionPublic, type Viewer } from '#kernel';
import { PRESENT } from '#runtime';
import { PublishedStories, storiesView } from '../stories/index.ts';
import { MAX_ITEMS, type Bulletin, type Headline } from './bulletin.ts';
import { bulletin } from './neighbours.schemas.ts';

const latestHeadlines = (all: readonly Headline[]): Headline[] =>
  all.toSorted((a, b) => msOf(b.at) - msOf(a.at)).slice(0, MAX_ITEMS);

@Controller('bulletin')
export class BulletinController {
  constructor(private readonly views: Views) {}

  @Get()
  @Public()
  @Describes(
    'Get the bulletin of the latest protocols, stories and rallies',
    'Neighbours read this. Everything in it is public elsewhere too.',
  )
  @Answers('Bulletin', bulletin)
  @Rejects('NotFound')
  async read(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const { name } = readCommunity(tables) ?? notFound('community', 'community');
    const then = { asOf: position, waitFor: position };
    const [{ tables: governance }, { tables: mandates }, { tables: storyTables }] = await Promise.all([
      this.views.read(protocolStatusView, then),
      this.views.read(mandatesView, then),
      this.views.read(storiesView, then),
    ]);
    const rules = Array.from(governance.protocol.scan(), (row) => ({
      id: row.key,
      title: row.title,
      at: row.enactedAt,
    }));
    const { tables: storiesNow } = await this.views.read(storiesView, PRESENT);
    const { rows: stories } = new PublishedStories(storyTables, storiesNow, PUBLIC).list({ limit: MAX_ITEMS });
    const rallies = mandates.rally
      .list({ order: 'newest', limit: MAX_ITEMS })
      .rows.filter(({ key }) => isDecisionPublic(viewer, key));
    return answer(position, {
      name,
      rules: latestHeadlines(rules),
      stories: stories.map(({ key, title, publishedAt }) => ({ id: key, title, at: publishedAt })),
      rallies: rallies.map(({ title, place, until }) => ({ title, place, until })),
    } satisfies Bulletin);
  }
}
