// The next release of the yard's registry: lots have an origin, the diary is worded differently, and the bug about
// beams is fixed.
import { instantOf } from '#kernel';
import { facts, temporal, view } from '#runtime';
import {
  fragile as fragileBefore,
  diary as diaryBefore,
  yard as yardBefore,
  type YardEvent,
} from './registry-views.ts';

export { catalogue, processes } from './registry-views.ts';

/** Has a new column. */
export const yard = view<YardEvent>()({
  name: yardBefore.name,
  version: yardBefore.version + 1,
  tables: {
    lots: temporal({ owner: 'text', from: 'text', weighedAt: 'instant?' }, [['owner'], ['from']], {
      ordered: ['weighedAt'],
    }),
  },
  project: {
    LotStored: ({ data, time }, { lots }) => {
      if (lots.current(data.lot)) lots.close(data.lot);
      lots.open(data.lot, { owner: data.owner, from: data.owner, weighedAt: instantOf(time) });
    },
  },
});

/** Has the same tables, but different rows. */
export const diary = view<YardEvent>()({
  name: diaryBefore.name,
  version: diaryBefore.version + 1,
  tables: { entries: facts({ what: 'text', actor: 'text', for: 'text?' }, [['what'], ['actor', 'what'], ['for']]) },
  project: {
    '*': ({ type, actor, onBehalfOf }, { entries }) =>
      entries.add({ what: type.toLowerCase(), actor, for: onBehalfOf ?? null }),
    GateMet: (event) => yardBefore.project['GateMet']?.(event as never, {} as never, {} as never),
  },
});

/** No longer fails on a broken beam. */
export const fragile = view<YardEvent>()({
  name: fragileBefore.name,
  version: fragileBefore.version + 1,
  tables: { seen: temporal({ at: 'integer' }) },
  project: {
    LotStored: ({ position }, { seen }) => {
      if (seen.current('lots')) seen.change('lots', { at: position });
      else seen.open('lots', { at: position });
    },
  },
});

export const views = [yard, diary, fragile];
