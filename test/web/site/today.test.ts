// Parts of Today, given rows: what waits for the reader, and excerpts.
import { describe, expect, test } from '@jest/globals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { after } from '#kernel';
import type { MyPage } from '#personal/my-page';
import { sortByUrgency } from '#web/task.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { ToDoList } from '#web/site/today/to-do.page.tsx';
import { arrangeToDos, joinTasks } from '#web/site/today/to-do.ts';
import { readTasks } from '#web/site/feature-tasks.ts';
import { wordsIn } from '#web/site/words.ts';
import { NOON } from '../../support/given.ts';
import { reader } from '../reader.ts';

describe('the task list', () => {
  const nothing = Object.fromEntries(
    [...Object.keys(wordsIn('en').today.waits), 'batches', 'sabotage'].map((kind) => [
      kind,
      kind === 'charter' ? null : [],
    ]),
  ) as unknown as MyPage['waiting'];
  const ballot = (title: string, days: number) => ({ proposal: title, title, closesAt: after(NOON, { days }) });
  const waits = (waiting: Partial<MyPage['waiting']>) => readTasks(reader(), { ...nothing, ...waiting });

  test('begins with the vote that closes first, and continues by urgency', async () => {
    const proposals = [{ proposal: 'p', title: 'Bicycles' }];
    const sabotage = [{ sabotage: 's', facility: 'f', location: null, reportedAt: NOON, corroborations: 1, needed: 3 }];
    const tasks = await waits({ proposals, sabotage, ballots: [ballot('Later', 9), ballot('Soon', 2)] });
    expect(tasks.map(({ kind, title, href }) => [kind, title, href])).toEqual([
      ['ballots', 'Soon', '/proposals/Soon'],
      ['ballots', 'Later', '/proposals/Later'],
      ['sabotage', 'Suspected sabotage at a member', '/sabotage/s'],
      ['proposals', '“Bicycles” is waiting to be admitted', '/proposals/p'],
    ]);
  });

  // Batches and reports are read from their own views: paper-votes.test.ts and keeping.test.ts have those.
  test.each(Object.keys(nothing).filter((kind) => !['charter', 'batches', 'reports'].includes(kind)))(
    'has a task for each of the %s',
    async (kind) => {
      const isOfIds = ['applications', 'relinkings', 'strikings'].includes(kind);
      const row = isOfIds
        ? 'id'
        : { key: 'k', lot: 'l', proposal: 'p', title: 'T', sabotage: 's', material: 'm', amount: '1', unit: 'KGM' };
      expect(await waits({ [kind]: [row] })).toMatchObject([{ kind }]);
    },
  );

  test('puts an alarm first, however late it was added', async () => {
    const votes = await waits({ ballots: [ballot('Soon', 1)] });
    const alarm = { kind: 'alarms', urgency: 'alarm', title: 'Fire', action: 'Help', href: '/' } as const;
    expect(sortByUrgency([...votes, alarm])).toEqual([alarm, ...votes]);
  });

  test('names the first few tasks, folds twenty, and counts the rest', async () => {
    const many = await waits({
      ballots: [ballot('Soon', 2)],
      freezes: Array.from({ length: 100 }, (_, n) => ({ proposal: `${n}`, title: `${n}` })),
    });
    const html = renderToString(h(ToDoList, { visit: reader(), toDos: joinTasks(many, []) }));
    expect(html.split('<details').map((part) => part.match(/<li>/g)?.length)).toEqual([4, 20]);
    expect(html).toContain('<a href="/?waits=all">77 more</a>');
  });

  test('does not let many votes hide a task of another kind', async () => {
    const ballots = ['A', 'B', 'C', 'D', 'E', 'F'].map((title, n) => ballot(title, n + 1));
    const tasks = await waits({ ballots, freezes: [{ proposal: 'p', title: 'P' }] });
    const { urgent, rows, folded } = arrangeToDos(joinTasks(tasks, []));
    expect([urgent, rows, folded].map((part) => part.map(({ subject }) => subject.at(-1)).join(''))).toEqual([
      'A',
      'BCp',
      'DEF',
    ]);
  });

  test('has one row for a proposal with two tasks, but two for two applicants on one page', async () => {
    const tasks = await waits({
      applications: ['ana', 'bo'],
      ownFreezes: [{ proposal: 'p', title: 'P' }] as never,
      freezes: [{ proposal: 'p', title: 'P' }],
    });
    expect(joinTasks(tasks, []).map(({ subject, others }) => [subject, others.length])).toEqual([
      ['/proposals/p', 1],
      ['/members', 0],
      ['/members', 0],
    ]);
  });
});

test('a long text is quoted by whole sentences, or else by words', () => {
  expect(shortenToExcerpt('Short.')).toBe('Short.');
  expect(
    shortenToExcerpt(
      `${'What we reclaim is ours to decide on, all of us together. '.repeat(2)}${'And so on and on '.repeat(20)}`,
    ),
  ).toBe(
    'What we reclaim is ours to decide on, all of us together. What we reclaim is ours to decide on, all of us together.',
  );
  expect(shortenToExcerpt('word '.repeat(100), 20)).toBe('word word word word …');
});
