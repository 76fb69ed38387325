// The view of neighbours, with their latest news and any conflicts found in their history.
import { instantOf } from '#kernel';
import { facts, json, nullable, oneOf, temporal, view } from '#runtime';
import type { Headline, Rally } from './bulletin.ts';
import type { Checkpoint, Conflict, NeighbourEvent, Trouble } from './neighbour.events.ts';

const tables = {
  /** Removed neighbours keep their row, so that their news and checkpoint survive if they are added again. */
  neighbour: temporal(
    {
      isListed: 'boolean',
      name: 'text',
      address: 'text',
      publicKey: 'text',
      rules: json<readonly Headline[]>(),
      stories: json<readonly Headline[]>(),
      rallies: json<readonly Rally[]>(),
      checkpoint: nullable(json<Checkpoint>()),
      keptAt: 'instant?',
      trouble: nullable(oneOf<Trouble>()),
      troubleSince: 'instant?',
    },
    [['isListed']],
  ),
  conflict: facts(
    {
      neighbour: 'text',
      foundAt: 'instant',
      breach: oneOf<Conflict['breach']>(),
      before: json<Checkpoint>(),
      after: json<Checkpoint>(),
    },
    [['neighbour']],
  ),
};

const NO_NEWS = { rules: [], stories: [], rallies: [] };
const NO_TROUBLE = { trouble: null, troubleSince: null };

export const neighboursView = view<NeighbourEvent>()({
  name: 'neighbours',
  version: 1,
  tables,
  project: {
    NeighbourAdded({ data: { neighbour, name, address, publicKey } }, rows) {
      const listed = { isListed: true, name, address, publicKey };
      if (rows.neighbour.current(neighbour)) rows.neighbour.change(neighbour, listed);
      else rows.neighbour.open(neighbour, { ...listed, ...NO_NEWS, ...NO_TROUBLE, checkpoint: null, keptAt: null });
    },
    NeighbourRemoved: ({ data }, rows) => rows.neighbour.change(data.neighbour, { isListed: false }),
    NeighbourNewsRead: ({ data }, rows) => rows.neighbour.change(data.neighbour, data.bulletin),
    NeighbourWitnessed: ({ data: { neighbour, checkpoint }, time }, rows) =>
      rows.neighbour.change(neighbour, { checkpoint, keptAt: instantOf(time) }),
    NeighbourHistoryChanged({ data: { neighbour, breach, before, after }, time }, rows) {
      rows.conflict.add({ neighbour, foundAt: instantOf(time), breach, before, after });
      rows.neighbour.change(neighbour, { checkpoint: after, keptAt: instantOf(time) });
    },
    NeighbourMissed: ({ data: { neighbour, trouble }, time }, rows) =>
      rows.neighbour.change(neighbour, { trouble, troubleSince: instantOf(time) }),
    NeighbourReachedAgain: ({ data }, rows) => rows.neighbour.change(data.neighbour, NO_TROUBLE),
  },
});
