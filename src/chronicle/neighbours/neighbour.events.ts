// The events of a neighbouring community. They are public, because our checks that its log was not rewritten are useful
// only if others can see the results.
import { derivedId, describeEvents, type Event } from '#kernel';
import type { Bulletin } from './bulletin.ts';

export const neighbourStream = (id: string): string => `neighbour-${id}`;

const NEIGHBOURS = '0f6f4b5e-52a1-4c0b-9d47-6b1f0c8e2a93';

/**
 * The id is derived from the community's public key, so a neighbour keeps its history if it moves or is removed and
 * added again.
 */
export const neighbourIdOf = (key: string): string => derivedId(NEIGHBOURS, key);

/**
 * Why checking a neighbour's site failed: no response, an invalid response, or a checkpoint signed with a different
 * key.
 */
export const TROUBLES = ['silent', 'nonsense', 'other-key'] as const;
export type Trouble = (typeof TROUBLES)[number];

export const BREACHES = ['rewritten', 'shortened'] as const;

export interface Checkpoint {
  /** The checkpoint's text with the neighbour's signature. */
  readonly note: string;
  /** The number of log entries that the checkpoint covers. */
  readonly size: number;
}

/** Two checkpoints signed by the neighbour, where the later one does not extend the earlier one's history. */
export interface Conflict {
  readonly breach: (typeof BREACHES)[number];
  readonly before: Checkpoint;
  readonly after: Checkpoint;
}

interface OfNeighbour {
  readonly neighbour: string;
}

interface Named extends OfNeighbour {
  readonly name: string;
  readonly address: string;
}

export type NeighbourEvent =
  | Event<'NeighbourAdded', Named & { readonly publicKey: string }>
  | Event<'NeighbourRemoved', Named>
  | Event<'NeighbourNewsRead', OfNeighbour & { readonly bulletin: Bulletin }>
  | Event<'NeighbourWitnessed', OfNeighbour & { readonly checkpoint: Checkpoint }>
  | Event<'NeighbourHistoryChanged', Named & Conflict>
  | Event<'NeighbourMissed', Named & { readonly trouble: Trouble }>
  | Event<'NeighbourReachedAgain', Named>;

export const neighbourEvents = describeEvents<NeighbourEvent>({
  NeighbourAdded: { wire: 'neighbours.neighbour-added.v1', visibility: 'public' },
  NeighbourRemoved: { wire: 'neighbours.neighbour-removed.v1', visibility: 'public' },
  NeighbourNewsRead: { wire: 'neighbours.neighbour-news-read.v1', isBookkeeping: true, visibility: 'public' },
  NeighbourWitnessed: { wire: 'neighbours.neighbour-witnessed.v1', isBookkeeping: true, visibility: 'public' },
  NeighbourHistoryChanged: { wire: 'neighbours.neighbour-history-changed.v1', visibility: 'public' },
  NeighbourMissed: { wire: 'neighbours.neighbour-missed.v1', visibility: 'public' },
  NeighbourReachedAgain: { wire: 'neighbours.neighbour-reached-again.v1', visibility: 'public' },
});
