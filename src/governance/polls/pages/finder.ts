// Finds polls by their question and answers.
import { maySee } from '#kernel';
import type { Finder } from '#web/search/finder.ts';
import { pollsView } from '../polls.view.ts';
import { describePollState } from './list.page.tsx';

export const finder: Finder = {
  async decisions(visit, wanted) {
    if (!maySee(visit.viewer, ['community'])) return [];
    const { poll } = await visit.read(pollsView);
    return poll.find(wanted).rows.map((row) => ({
      href: `/polls/${row.key}`,
      title: row.question,
      texts: row.kind === 'words' ? row.answers : [],
      keywords: visit.words.polls.poll,
      at: row.openedAt,
      describe: () => [visit.words.polls.poll, describePollState(visit, row)],
    }));
  },
};
