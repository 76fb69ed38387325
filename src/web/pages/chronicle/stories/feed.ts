// Published stories as an Atom feed. It has only summaries, because feed readers keep copies and a picture may be
// withdrawn later.
import { escapeXml } from '#kernel';
import { isolate } from '#messages';
import type { Visit } from '#web/visit.ts';
import { FEED_PATH, type StoryWithSummary } from './list.page.tsx';

export const ATOM = 'application/atom+xml; charset=utf-8';

/** Replaces characters that XML does not allow even when escaped, and isolates the text's direction. */
const toFeedText = (text: string): string => isolate(text.replaceAll(/[\p{Cc}\uFFFE\uFFFF]/gu, ' '));

/** The feed library marks titles and summaries as HTML, so they must be escaped. */
const escapeHtmlForFeed = (text: string): string => escapeXml(toFeedText(text));

const lastChangedAt = ({ corrections, publishedAt }: StoryWithSummary): string => corrections.at(-1)?.at ?? publishedAt;

export async function renderAtomFeed(
  visit: Visit,
  site: string,
  stories: readonly StoryWithSummary[],
): Promise<string> {
  const { Feed } = await import('feed');
  const { community, words, say } = visit;
  const name = toFeedText(community?.name ?? 'Biolithic');
  const feed = new Feed({
    id: `${site}/stories`,
    title: `${words.stories.title} – ${name}`,
    link: `${site}/stories`,
    feedLinks: { atom: site + FEED_PATH },
    author: { name },
    generator: false,
    updated: new Date(stories.map(lastChangedAt).toSorted().at(-1) ?? visit.now),
  });
  for (const story of stories) {
    const corrections = story.corrections.map(
      ({ at, note }) => `${words.stories.corrected({ day: say.full(at) })} ${isolate(note)}`,
    );
    const author = story.byline === null ? undefined : visit.open(story.byline);
    feed.addItem({
      id: `urn:uuid:${story.key}`,
      title: escapeHtmlForFeed(story.title),
      link: `${site}/stories/${story.key}`,
      description: escapeHtmlForFeed([isolate(story.summary ?? ''), ...corrections].join(' ')),
      published: new Date(story.publishedAt),
      date: new Date(lastChangedAt(story)),
      ...(author !== undefined && { author: [{ name: toFeedText(author) }] }),
    });
  }
  return feed.atom1();
}
