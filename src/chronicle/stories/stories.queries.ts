// Queries on stories. Published stories are public; drafts are for chroniclers, stewards and auditors.
import { toPageOptions, type RequestedPage } from '#community';
import { maySee, type Viewer } from '#kernel';
import type { Page, ReaderOf } from '#runtime';
import type { Correction, storiesView } from './stories.view.ts';
import { DRAFT_READERS, type Claim, type Items } from './story.events.ts';

export type StoryTables = ReaderOf<typeof storiesView.tables>;
type RowIn<T extends keyof StoryTables> = NonNullable<ReturnType<StoryTables[T]['get']>> &
  Items & { readonly claim: Claim | null };

export type StoryDraft = RowIn<'draft'>;
export type PublishedStory = RowIn<'story'> & { readonly corrections: readonly Correction[] };

export const findPublishedStory = ({ story }: StoryTables, id: string) => story.get(id) as PublishedStory | undefined;

/** A page of stories, the most recently published first. */
export const listPublishedStories = ({ story }: StoryTables, page: RequestedPage = {}) =>
  story.list({ order: 'newest', ...toPageOptions(page) }) as Page<PublishedStory>;

const mayReadDrafts = (viewer: Viewer): boolean => maySee(viewer, DRAFT_READERS);

/** If a published story has no draft, its published version is returned as the starting point for a correction. */
export function findStoryDraft(tables: StoryTables, viewer: Viewer, id: string): StoryDraft | undefined {
  if (!mayReadDrafts(viewer)) return undefined;
  const [draft, published] = [tables.draft.get(id) as StoryDraft | undefined, findPublishedStory(tables, id)];
  if (draft || !published) return draft;
  const { key, since, title, text, claim, quotes, media, publishedAt, corrections } = published;
  return { key, since, title, text, claim, quotes, media, savedAt: corrections.at(-1)?.at ?? publishedAt };
}

/** The drafts that the viewer may read, the most recently changed first. */
export const listStoryDrafts = ({ draft }: StoryTables, viewer: Viewer): StoryDraft[] =>
  mayReadDrafts(viewer) ? ([...draft.scan()] as StoryDraft[]).toSorted((a, b) => b.since - a.since) : [];
