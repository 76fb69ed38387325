// The list of stories, with the drafts and what is live now.
import type { ComponentChildren, VNode } from 'preact';
import { mayWrite } from '#chronicle/media';
import { readStories, type PublishedStory, type StoryDraft } from '#chronicle/stories';
import { WhoMayPublishNote } from '../media/who-writes.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatByline } from './story.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { UserTitle } from '#web/kit/written.tsx';

export const FEED_PATH = '/stories.atom';
const MAX_ON_TODAY = 3;

export type StoryWithSummary = PublishedStory & { readonly summary?: string };

function StoryList({ visit, stories }: { readonly visit: Visit; readonly stories: readonly StoryWithSummary[] }) {
  return (
    <ul class="news stories">
      {stories.map((story) => (
        <li>
          <a href={visit.to(`/stories/${story.key}`)}>
            <UserTitle>{story.title}</UserTitle>
          </a>
          {story.summary && (
            <p>
              <UserTitle>{story.summary}</UserTitle>
            </p>
          )}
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
  const { rows } = (await readStories(visit)).list({ limit: MAX_ON_TODAY });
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
  readonly hasLivePages: boolean;
  readonly live: ComponentChildren;
}

export function StoryListPage({ visit, stories, next, drafts, hasLivePages, live }: Props) {
  const { words } = visit;
  const { list, editing } = words.stories;
  const actions = (
    <>
      {mayWrite(visit) && !visit.isPast && <ButtonLink href="/stories/new">{editing.new}</ButtonLink>}
      <More visit={visit}>
        {hasLivePages && <a href={visit.to('/live')}>{words.live.list.all}</a>}
        {stories.length > 0 && <a href={FEED_PATH}>{list.feed}</a>}
      </More>
    </>
  );
  return (
    <div class="chronicle">
      <Headline detail={stories.length > 0 && list.about} actions={actions}>
        {stories.length === 0 ? list.none : list.headline}
      </Headline>
      {live}
      {drafts.length > 0 && (
        <Section title={list.drafts}>
          <List>
            {drafts.map((draft) => (
              <ListItem
                title={draft.title}
                href={visit.to(`/stories/${draft.key}/draft`)}
                detail={list.saved({ when: visit.formatDayAndTime(draft.savedAt) })}
              />
            ))}
          </List>
        </Section>
      )}
      {stories.length > 0 && (
        <Section title={list.published}>
          <StoryList visit={visit} stories={stories} />
          <Pager visit={visit} next={next} path="/stories" class="acts" button />
        </Section>
      )}
      <WhoMayPublishNote visit={visit} />
    </div>
  );
}
