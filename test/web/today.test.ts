// Parts of Today and the dashboard, given rows: refusals by day, the stock as a stream, what waits for the reader.
import { describe, expect, test } from '@jest/globals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Flow, Flows } from '#custody';
import type { AttemptCounts } from '#defence/defence-log';
import { after } from '#kernel';
import { sortByUrgency, type MyPage } from '#personal/my-page';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { gateOf } from '#web/today/gate.ts';
import { SIZE, streamOf, TOGETHER } from '#web/today/stream.ts';
import { ToDoList } from '#web/today/to-do.page.tsx';
import { arrangeToDos, joinTasks } from '#web/today/to-do.ts';
import { combineTasks } from '#web/tasks.ts';
import { FEATURE_MODULES } from '#app/app.module.ts';
import { wordsIn } from '#web/words';
import { NOON } from '../support/given.ts';
import { reader } from './reader.ts';

const counted = (party: string, all: number, under: Record<string, number>): AttemptCounts => ({ party, all, under });

describe('refused requests', () => {
  test('are shown by party and day, the most frequent party first', () => {
    const monday: readonly AttemptCounts[] = [counted('deepwell', 5, { blockade: 5 })];
    const tuesday = [counted('deepwell', 6, { blockade: 6 })];
    const now = [counted('deepwell', 6, { blockade: 6 }), counted('meridian', 4, { blockade: 3, silk: 2 })];
    expect(
      gateOf(
        [
          { begins: 1, before: monday },
          { begins: 2, before: tuesday },
        ],
        now,
      ),
    ).toEqual({
      days: [1, 2],
      all: 5,
      parties: [
        { party: 'meridian', days: [0, 4], all: 4 },
        { party: 'deepwell', days: [1, 0], all: 1 },
      ],
    });
  });

  test('are empty if nothing was refused since the start of the first day', () => {
    const then = [counted('deepwell', 5, { blockade: 5 })];
    expect(gateOf([{ begins: 1, before: then }], then)).toMatchObject({ parties: [], all: 0 });
  });
});

describe('the stock’s flow diagram', () => {
  const flow = (material: string, end: string | null, amount: string): Flow => ({
    material,
    end,
    quantity: { amount, unit: 'KGM' },
  });
  const flows: Flows = {
    sources: [
      flow('glass', 'storm wrack', '700'),
      flow('copper', 'storm wrack', '100'),
      flow('glass', 'dredge', '200'),
    ],
    holders: [
      flow('glass', 'works', '300'),
      flow('glass', 'meridian', '50'),
      flow('copper', 'aurelia', '100'),
      flow('glass', null, '550'),
    ],
    unweighed: [],
    since: 7,
  };
  const { kg, knots, bands } = streamOf(flows, (party) => ['meridian', 'aurelia'].includes(party));

  test('shows what came in, with individuals in one group and outside parties in another', () => {
    expect(kg).toBe(1000);
    const of = (side: string) => knots.filter((knot) => knot.side === side).map(({ id, kg: mass }) => [id, mass]);
    expect(of('source')).toEqual([
      ['storm wrack', 800],
      ['dredge', 200],
    ]);
    expect(of('material')).toEqual([
      ['glass', 900],
      ['copper', 100],
    ]);
    expect(Object.fromEntries(of('holder'))).toEqual({
      [TOGETHER.members]: 550,
      works: 300,
      [TOGETHER.outsiders]: 150,
    });
  });

  test('fits into its frame, with a band for each pair', () => {
    expect(bands).toHaveLength(3 + 4);
    for (const { y, height } of knots) expect([y >= 0, y + height <= SIZE.height]).toEqual([true, true]);
    expect(bands.every(({ path }) => /^M[\d.]+,[\d.]+C/.test(path) && !/\d\.\d\d/.test(path))).toBe(true);
  });

  test('names the largest sources when there are many', () => {
    const many = Array.from({ length: 30 }, (_, n) => flow('glass', `source ${n}`, String(100 + n)));
    const sources = streamOf(
      { ...flows, sources: many, holders: [flow('glass', null, '3435')] },
      () => false,
    ).knots.filter(({ side }) => side === 'source');
    expect(sources).toHaveLength(10);
    expect(sources[0]).toMatchObject({ id: null, kg: 21 * 110 });
  });

  test('is empty for an empty store', () => {
    expect(streamOf({ sources: [], holders: [], unweighed: [], since: 0 }, () => false)).toMatchObject({
      kg: 0,
      knots: [],
      bands: [],
    });
  });
});

describe('the task list', () => {
  const nothing = Object.fromEntries(
    [...Object.keys(wordsIn('en').today.waits), 'batches', 'sabotage'].map((kind) => [
      kind,
      kind === 'charter' ? null : [],
    ]),
  ) as unknown as MyPage['waiting'];
  const ballot = (title: string, days: number) => ({ proposal: title, title, closesAt: after(NOON, { days }) });
  const waits = (waiting: Partial<MyPage['waiting']>) =>
    combineTasks(FEATURE_MODULES)(reader(), { ...nothing, ...waiting });

  test('begins with the vote that closes first, and continues by urgency', async () => {
    const proposals = [{ proposal: 'p', title: 'Bicycles' }];
    const sabotage = [{ sabotage: 's', facility: 'f', location: null, reportedAt: NOON, corroborations: 1, needed: 3 }];
    const tasks = await waits({ proposals, sabotage, ballots: [ballot('Later', 9), ballot('Soon', 2)] });
    expect(tasks.map(({ kind, title, href }) => [kind, title, href])).toEqual([
      ['ballots', 'Soon', '/proposals/Soon'],
      ['ballots', 'Later', '/proposals/Later'],
      ['sabotage', 'Sabotage at a member', '/sabotage/s'],
      ['proposals', '“Bicycles” is waiting to be admitted', '/proposals/p'],
    ]);
  });

  // Batches and reports are read from their own views: paper-votes.test.ts and keeping.test.ts have those.
  test.each(Object.keys(nothing).filter((kind) => !['charter', 'batches', 'reports'].includes(kind)))(
    'has a task for each of the %s',
    async (kind) => {
      const isOfIds = ['applications', 'relinkings', 'strikings'].includes(kind);
      const row = isOfIds ? 'id' : { key: 'k', lot: 'l', proposal: 'p', title: 'T', sabotage: 's' };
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
