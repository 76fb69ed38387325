// Queries on stories. Published stories are public; drafts are for chroniclers, stewards and auditors.
import { maySee, type Viewer } from '#kernel';
import { toPageOptions, type ReaderOf, type RequestedPage } from '#runtime';
import type { storiesView } from './stories.view.ts';
import { DRAFT_READERS } from './story.events.ts';

export type StoryTables = ReaderOf<typeof storiesView.tables>;
type RowIn<T extends keyof StoryTables> = NonNullable<ReturnType<StoryTables[T]['get']>>;

export type StoryDraft = RowIn<'draft'>;
export type PublishedStory = RowIn<'story'>;

export const findPublishedStory = ({ story }: StoryTables, id: string) => story.get(id);

/** A page of stories, the most recently published first. */
export const listPublishedStories = ({ story }: StoryTables, page: RequestedPage = {}) =>
  story.list({ order: 'newest', ...toPageOptions(page) });

const mayReadDrafts = (viewer: Viewer): boolean => maySee(viewer, DRAFT_READERS);

/** If a published story has no draft, its published version is returned as the starting point for a correction. */
export function findStoryDraft(tables: StoryTables, viewer: Viewer, id: string): StoryDraft | undefined {
  if (!mayReadDrafts(viewer)) return undefined;
  const draft = tables.draft.get(id);
  const published = findPublishedStory(tables, id);
  if (draft || !published) return draft;
  const { key, since, title, text, claim, quotes, media, publishedAt, corrections } = published;
  return { key, since, title, text, claim, quotes, media, savedAt: corrections.at(-1)?.at ?? publishedAt };
}

/** The drafts that the viewer may read, the most recently changed first. */
export const listStoryDrafts = ({ draft }: StoryTables, viewer: Viewer): StoryDraft[] =>
  mayReadDrafts(viewer) ? [...draft.scan()].toSorted((a, b) => b.since - a.since) : [];
