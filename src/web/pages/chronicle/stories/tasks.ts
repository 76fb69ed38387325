// Tells a story's authors on Today that somebody has withdrawn a picture or recording from it.
import { after, msOf } from '#kernel';
import type { JoinableTask } from '#web/task.ts';
import type { Visit } from '#web/visit.ts';
import { mayWrite, mediaView } from '#chronicle/media';
import { storiesView } from '#chronicle/stories';

/** The task goes after this time, or once the picture is out of the story. */
const SHOWN_FOR_DAYS = 30;

export async function withdrawnPictureTasks(visit: Visit): Promise<JoinableTask[]> {
  const { person, member } = visit.viewer;
  if (visit.isPast || !member || person === undefined) return [];
  const tables = await visit.read(storiesView);
  const own = [...tables.author.scan({ person })].flatMap(
    ({ story }) => tables.story.get(story) ?? tables.draft.get(story) ?? [],
  );
  if (own.length === 0) return [];
  const { medium } = await visit.read(mediaView);
  const tooOld = visit.positionBefore(msOf(after(visit.now, { days: -SHOWN_FOR_DAYS })));
  const isNewlyWithdrawn = (id: string): boolean => {
    const row = medium.get(id);
    return row !== undefined && row.isWithdrawn && row.since > tooOld;
  };
  const { pictureTask: words } = visit.words.stories;
  return own
    .filter((story) => 'publishedAt' in story || mayWrite(visit))
    .filter(({ media }) => media.some((one) => isNewlyWithdrawn(one.medium)))
    .map(({ key, title }) => ({
      kind: 'withdrawn-pictures',
      urgency: 'normal',
      title: words.title({ title }),
      action: words.action,
      href: mayWrite(visit) ? `/stories/${key}/draft` : `/stories/${key}`,
    }));
}
