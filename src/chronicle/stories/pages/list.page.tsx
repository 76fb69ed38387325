// The list of stories, with links to the community's other public pages.
import type { ComponentChildren, VNode } from 'preact';
import { mayWrite } from '../../media/index.ts';
import { listPublishedStories, storiesView, type PublishedStory, type StoryDraft } from '../index.ts';
import { WhoMayPublishNote } from '../../media/pages/who-writes.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatByline } from './story.tsx';

export const FEED_PATH = '/stories.atom';
const MOST_ON_TODAY = 3;

export type StoryWithSummary = PublishedStory & { readonly summary?: string };

function StoryList({ visit, stories }: { readonly visit: Visit; readonly stories: readonly StoryWithSummary[] }) {
  return (
    <ul class="news stories">
      {stories.map((story) => (
        <li>
          <a href={visit.to(`/stories/${story.key}`)}>{story.title}</a>
          {story.summary && <p>{story.summary}</p>}
          <span class="small">
            {formatByline(visit, story)}
            {story.corrections.length > 0 && ` · ${visit.words.stories.list.corrected}`}
          </span>
        </li>
      ))}
    </ul>
  );
}

export async function renderLatestStoriesSection(visit: Visit): Promise<VNode | null> {
  const { rows } = listPublishedStories(await visit.read(storiesView), { limit: MOST_ON_TODAY });
  const { title, list } = visit.words.stories;
  return rows.length === 0 ? null : (
    <Section title={title}>
      <StoryList visit={visit} stories={rows} />
      <p class="foot">
        <a href={visit.to('/stories')}>{list.all}</a>
      </p>
    </Section>
  );
}

interface Props {
  readonly visit: Visit;
  readonly stories: readonly StoryWithSummary[];
  readonly next: string | undefined;
  readonly drafts: readonly StoryDraft[];
  readonly seesTotals: boolean;
  readonly live: ComponentChildren;
}

export function StoryListPage({ visit, stories, next, drafts, seesTotals, live }: Props) {
  const { words } = visit;
  const { title, list, editing, totals } = words.stories;
  return (
    <div class="slim">
      <h1>
        <b>{title}</b>
      </h1>
      <p class="quote">{list.about}</p>
      {!visit.isPast &&
        (mayWrite(visit) ? (
          <p class="acts">
            <ButtonLink href="/stories/new">{editing.new}</ButtonLink>
          </p>
        ) : (
          visit.viewer.member && <WhoMayPublishNote visit={visit} />
        ))}
      <p class="foot">
        <a href={visit.to('/live')}>{words.live.list.all}</a>
        <a href={visit.to('/documentaries')}>{words.documentaries.title}</a>
        {seesTotals && <a href={visit.to('/totals')}>{totals.title}</a>}
        <a href={visit.to('/neighbours')}>{words.neighbours.title}</a>
        <a href={FEED_PATH}>{list.feed}</a>
      </p>
      <div class="lead">
        {live}
        {drafts.length > 0 && (
          <Section title={list.drafts}>
            <ul class="news">
              {drafts.map((draft) => (
                <li>
                  <a href={visit.to(`/stories/${draft.key}/draft`)}>{draft.title}</a>
                  <span>{list.saved({ when: visit.formatDayAndTime(draft.savedAt) })}</span>
                </li>
              ))}
            </ul>
          </Section>
        )}
        <Section title={list.published}>
          {stories.length === 0 && <p class="soft">{list.none}</p>}
          <StoryList visit={visit} stories={stories} />
        </Section>
      </div>
      <Pager visit={visit} next={next} path="/stories" inline button />
    </div>
  );
}
