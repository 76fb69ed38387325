// Shares: every view is built by exactly one thread, and the threads have about as much to do.
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { facts, view, viewsOf, type View } from '#runtime';
import { groupViewsByCost } from '#engine/runtime/views/build-groups.ts';
import * as registry from '../../../support/registry-views.ts';
import type { YardEvent } from '../../../support/registry-views.ts';
import { stored, weighed, ToyLog } from './toy-log.ts';

let place: ToyLog;
beforeEach(async () => {
  place = await ToyLog.open();
});
afterEach(() => place.close());

const dealt = (views: readonly View[], threads: number): string[][] =>
  groupViewsByCost(views, threads, place.log, registry.catalogue).map((share) => share.map(({ name }) => name));
const nothing = (): void => {};
const counting = (
  name: string,
  lists: readonly ('a' | 'b')[][],
  project: Partial<Record<YardEvent['type'] | '*', () => void>>,
): View =>
  view<YardEvent>()({ name, version: 1, tables: { counted: facts({ a: 'text', b: 'text' }, lists) }, project }) as View;

describe('the threads’ shares of a rebuild', () => {
  test('include every view once, for any number of threads, even with an empty log', async () => {
    const views = viewsOf(registry);
    for (let events = 0; events < 2; events++) {
      for (const threads of [1, 2, views.length, 9]) {
        const shares = dealt(views, threads);
        expect(shares).toHaveLength(Math.min(threads, views.length));
        expect(shares.flat().toSorted()).toEqual(views.map(({ name }) => name).toSorted());
        expect(shares.every((share) => share.length > 0)).toBe(true);
      }
      await place.fills(100);
    }
  });

  test('are weighted by how much each view writes for this log: rare events cost little, and lists cost more', async () => {
    for (let n = 0; n < 200; n++)
      await place.happens(stored(`lot ${n}`, 'ada'), stored(`other ${n}`, 'ada'), weighed(`lot ${n}`, n));
    const often = counting('often', [['a'], ['b'], ['a', 'b']], { LotStored: nothing });
    const always = counting('always', [], { '*': nothing });
    const rare = counting('rare', [['a']], { BeamBroken: nothing });
    const seldom = counting('seldom', [['a'], ['b'], ['a', 'b']], { LotWeighed: nothing });
    // 4 per three events, 3, 0 and 2.
    expect(dealt([rare, seldom, always, often], 2)).toEqual([
      ['often', 'rare'],
      ['always', 'seldom'],
    ]);
  });
});
