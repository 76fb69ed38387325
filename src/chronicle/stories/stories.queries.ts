// Queries on stories. Published stories are public until they are withdrawn, and then hidden in the past too. Drafts are
// for chroniclers, stewards and auditors.
import { maySee, readsCommunity, type Viewer } from '#kernel';
import { toPageOptions, type Page, type ReaderOf, type RequestedPage } from '#runtime';
import { storiesView } from './stories.view.ts';
import { DRAFT_READERS } from './story.events.ts';

export type StoryTables = ReaderOf<typeof storiesView.tables>;
type RowIn<T extends keyof StoryTables> = NonNullable<ReturnType<StoryTables[T]['get']>>;

export type StoryDraft = RowIn<'draft'>;
export type Withdrawal = RowIn<'withdrawal'>;

export type PublishedStory = RowIn<'story'> & {
  /** When its versions before the log position `before` were withdrawn. Only a member can be reading one of those. */
  readonly withdrawal: Pick<Withdrawal, 'at' | 'before'> | null;
};

/** The stories of one moment, as one reader may see them today. */
export class PublishedStories {
  private readonly tables: StoryTables;
  private readonly present: StoryTables;
  private readonly viewer: Viewer;

  constructor(tables: StoryTables, present: StoryTables, viewer: Viewer) {
    this.tables = tables;
    this.present = present;
    this.viewer = viewer;
  }

  get(id: string): PublishedStory | undefined {
    const row = this.tables.story.get(id);
    return row && this.toShown(row)[0];
  }

  /** The withdrawal because of which `get` finds nothing, if that is why. */
  findWithdrawal(id: string): Withdrawal | undefined {
    const wasPublished = this.tables.story.get(id) ?? this.tables.withdrawal.get(id);
    return wasPublished && !this.get(id) ? this.present.withdrawal.get(id) : undefined;
  }

  /** A page of stories, the most recently published first. */
  list(asked: RequestedPage = {}): Page<PublishedStory> {
    const page = this.tables.story.list({ order: 'newest', ...toPageOptions(asked) });
    return { ...page, rows: page.rows.flatMap((row) => this.toShown(row)) };
  }

  search(wanted: Parameters<StoryTables['story']['find']>[0]): PublishedStory[] {
    return this.tables.story.find(wanted).rows.flatMap((row) => this.toShown(row));
  }

  private toShown(row: RowIn<'story'>): PublishedStory[] {
    const { at, before = 0 } = this.present.withdrawal.get(row.key) ?? {};
    const withdrawal = at === undefined ? null : { at, before };
    if (row.since < before) return readsCommunity(this.viewer) ? [{ ...row, withdrawal }] : [];
    return [{ ...row, withdrawal, corrections: row.corrections.filter(({ position }) => position >= before) }];
  }
}

type Read = (view: typeof storiesView) => Promise<StoryTables>;

/** Takes a visit. Pass `visit.asVisitor()` for what leaves the service. */
export const readStories = async (visit: { viewer: Viewer; read: Read; readPresent: Read }) =>
  new PublishedStories(await visit.read(storiesView), await visit.readPresent(storiesView), visit.viewer);

const mayReadDrafts = (viewer: Viewer): boolean => maySee(viewer, DRAFT_READERS);

/** If a published story has no draft, its published version is returned as the starting point for a correction. */
export function findStoryDraft(tables: StoryTables, viewer: Viewer, id: string): StoryDraft | undefined {
  if (!mayReadDrafts(viewer)) return undefined;
  const draft = tables.draft.get(id);
  const published = tables.story.get(id);
  if (draft || !published) return draft;
  const { key, since, title, text, claim, quotes, media, publishedAt, corrections } = published;
  return { key, since, title, text, claim, quotes, media, savedAt: corrections.at(-1)?.at ?? publishedAt };
}

/** The drafts that the viewer may read, the most recently changed first. */
export const listStoryDrafts = ({ draft }: StoryTables, viewer: Viewer): StoryDraft[] =>
  mayReadDrafts(viewer) ? [...draft.scan()].toSorted((a, b) => b.since - a.since) : [];
