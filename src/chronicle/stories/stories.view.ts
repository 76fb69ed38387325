// The view of stories. Drafts have their own table, so that queries for published stories cannot leak them.
import { instantOf, type Instant, type Recorded } from '#kernel';
import { json, nullable, temporal, view, type Row, type RowsOf } from '#runtime';
import { withoutItem, type Claim, type Items, type StoryEvent, type Wording } from './story.events.ts';

export interface Correction {
  readonly note: string;
  readonly at: Instant;
  /** The correction's log position. Read the story at the position before it to get the previous version. */
  readonly position: number;
}

const content = {
  title: 'text',
  text: 'text',
  claim: nullable(json<Claim>()),
  quotes: json<Items['quotes']>(),
  media: json<Items['media']>(),
} as const;

const tables = {
  /** Unpublished stories, and corrections that are being written. */
  draft: temporal({ ...content, savedAt: 'instant' }),
  story: temporal(
    {
      ...content,
      /** The author's name, encrypted. */
      byline: 'text?',
      publishedAt: 'instant',
      /** The story's published corrections, oldest first. */
      corrections: json<readonly Correction[]>(),
    },
    [],
    { text: ['title', 'text'] },
  ),
  /** A story's latest withdrawal, which covers everything that was published before the log position `before`. */
  withdrawal: temporal({ before: 'integer', at: 'instant', title: 'text', reason: 'text' }),
  /** Who started or published a story. */
  author: temporal({ person: 'text', story: 'text' }, [['person']]),
};

type Rows = RowsOf<typeof tables>;

const toWordingColumns = ({ title, text, claim }: Wording) => ({ title, text, claim: claim ?? null });

/**
 * Applies a change to a story's draft. If a published story has no draft yet, this starts one from the published
 * version.
 */
function changeDraft(
  { data: { story }, time }: Recorded<StoryEvent>,
  rows: Rows,
  change: (items: Items) => Partial<Row<typeof content>>,
): void {
  const draft = rows.draft.current(story);
  const { title, text, claim, quotes, media } = draft ?? rows.story.require(story);
  const changed = { title, text, claim, quotes, media, ...change({ quotes, media }) };
  rows.draft.put(story, { ...changed, savedAt: instantOf(time) });
}

function addAuthor({ data: { story }, actor: person }: Recorded<StoryEvent>, { author }: Rows): void {
  author.put(`${story} ${person}`, { person, story });
}

export const storiesView = view<StoryEvent>()({
  name: 'stories',
  version: 3,
  tables,
  project: {
    StoryDrafted(event, rows) {
      const { data, time } = event;
      rows.draft.open(data.story, { ...toWordingColumns(data), quotes: [], media: [], savedAt: instantOf(time) });
      addAuthor(event, rows);
    },
    StoryDraftSaved: (event, rows) => changeDraft(event, rows, () => toWordingColumns(event.data)),
    QuoteAdded: (event, rows) => changeDraft(event, rows, ({ quotes }) => ({ quotes: [...quotes, event.data.quote] })),
    StoryMediumAdded(event, rows) {
      const { number, medium } = event.data;
      changeDraft(event, rows, ({ media }) => ({ media: [...media, { number, medium }] }));
    },
    StoryItemRemoved: (event, rows) => changeDraft(event, rows, (items) => withoutItem(items, event.data.number)),
    StoryDraftDiscarded: ({ data }, rows) => rows.draft.close(data.story),
    StoryPublished(event, rows) {
      const { data, time } = event;
      const { story, quotes, media, byline = null } = data;
      const publishedAt = instantOf(time);
      rows.draft.close(story);
      rows.story.open(story, { ...toWordingColumns(data), quotes, media, byline, publishedAt, corrections: [] });
      addAuthor(event, rows);
    },
    StoryCorrected({ data, time, position }, rows) {
      const { story, quotes, media, note } = data;
      const corrections = [...rows.story.require(story).corrections, { note, at: instantOf(time), position }];
      rows.draft.close(story);
      rows.story.change(story, { ...toWordingColumns(data), quotes, media, corrections });
    },
    StoryWithdrawn(event, rows) {
      const { story, reason } = event.data;
      const { title } = rows.story.require(story);
      changeDraft(event, rows, () => ({}));
      rows.story.close(story);
      rows.withdrawal.put(story, { before: event.position, at: instantOf(event.time), title, reason });
    },
    EarlierVersionsWithdrawn({ data: { story, before, reason }, time }, rows) {
      rows.withdrawal.put(story, { before, at: instantOf(time), title: rows.story.require(story).title, reason });
    },
  },
});
