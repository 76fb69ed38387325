// Finds published stories, and drafts for those who may read them.
import type { Finder } from '#web/finder.ts';
import { listStoryDrafts, readStories, storiesView } from '#chronicle/stories';
import { parsePassages, passageToPlainText } from './markdown.tsx';

/** A story's paragraphs, without formatting. Quotes and pictures are left out. */
const toPlainTexts = (text: string): string[] =>
  parsePassages(text).map((passage) => passageToPlainText(passage, () => '…'));

export const finder: Finder = {
  async stories(visit, wanted) {
    const { say, words } = visit;
    const tables = await visit.read(storiesView);
    const published = (await readStories(visit)).search(wanted).map(({ key, title, text, publishedAt }) => ({
      href: `/stories/${key}`,
      title,
      texts: toPlainTexts(text),
      at: publishedAt,
      describe: () => [say.day(publishedAt)],
    }));
    const drafts = listStoryDrafts(tables, visit.viewer).map(({ key, title, text, savedAt }) => ({
      href: `/stories/${key}/draft`,
      title,
      texts: toPlainTexts(text),
      at: savedAt,
      describe: () => [words.search.draft, say.day(savedAt)],
    }));
    return [...published, ...drafts];
  },
};
