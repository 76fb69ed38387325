// The state of a neighbour, and the deciders for adding or removing one and for recording a visit.
import { isDeepStrictEqual } from 'node:util';
import { communityRejections } from '#community';
import {
  accept,
  decider,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Instant,
  type Recorded,
  type Viewer,
  instantOf,
} from '#kernel';
import type { Bulletin } from './bulletin.ts';
import type { AddNeighbour, RecordNeighbourVisit, RemoveNeighbour } from './neighbour.commands.ts';
import { neighbourIdOf, type Checkpoint, type NeighbourEvent, type Trouble } from './neighbour.events.ts';
import { neighbourRejections as rejections } from './rejections.ts';

export interface Neighbour {
  /** The neighbour's details. Undefined before the neighbour is added and after it is removed. */
  readonly listed?: { readonly address: string; readonly name: string; readonly publicKey: string } | undefined;
  readonly bulletin?: Bulletin;
  /** The last recorded checkpoint, which the next one must extend. */
  readonly kept?: Checkpoint;
  readonly keptAt?: Instant;
  readonly trouble?: Trouble | undefined;
  readonly missedAt?: Instant;
}

function evolve(state: Neighbour, { type, data, time }: Recorded<NeighbourEvent>): Neighbour {
  switch (type) {
    case 'NeighbourAdded':
      return { ...state, listed: { address: data.address, name: data.name, publicKey: data.publicKey } };
    case 'NeighbourRemoved':
      return { ...state, listed: undefined };
    case 'NeighbourNewsRead':
      return { ...state, bulletin: data.bulletin };
    case 'NeighbourWitnessed':
      return { ...state, kept: data.checkpoint, keptAt: instantOf(time) };
    // Keep the checkpoint of the rewritten log from now on, so that this rewrite is reported only once and a later one
    // is still caught.
    case 'NeighbourHistoryChanged':
      return { ...state, kept: data.after, keptAt: instantOf(time) };
    case 'NeighbourMissed':
      return { ...state, trouble: data.trouble, missedAt: instantOf(time) };
    case 'NeighbourReachedAgain':
      return { ...state, trouble: undefined };
    default:
      return ignoreUnknown(state, type);
  }
}

export const neighbourFold: Fold<NeighbourEvent, Neighbour> = { name: 'neighbour', initial: {}, evolve };

export const mayChooseNeighbours = ({ roles }: Viewer): boolean => roles.includes('steward');

interface StewardContext extends Act {
  readonly viewer: Viewer;
}

export const neighbourDecider = decider<NeighbourEvent, Neighbour>()({
  ...neighbourFold,
  decide: {
    AddNeighbour(
      { address, name, publicKey }: AddNeighbour,
      { listed },
      { viewer, ownKeyName }: StewardContext & { readonly ownKeyName: string },
    ): Decision<NeighbourEvent> {
      if (!mayChooseNeighbours(viewer)) return refuse(communityRejections.StewardRequired());
      if (publicKey.startsWith(`${ownKeyName}+`)) return refuse(rejections.OwnAddress());
      if (listed) return refuse(rejections.AlreadyNeighbour());
      const neighbour = neighbourIdOf(publicKey);
      return accept({ type: 'NeighbourAdded', data: { neighbour, name, address, publicKey } });
    },

    RemoveNeighbour({ neighbour }: RemoveNeighbour, state, { viewer }: StewardContext): Decision<NeighbourEvent> {
      if (!mayChooseNeighbours(viewer)) return refuse(communityRejections.StewardRequired());
      const named = neighbourIdentity(neighbour, state);
      return named ? accept({ type: 'NeighbourRemoved', data: named }) : refuse(rejections.NoSuchNeighbour());
    },
  },
});

const neighbourIdentity = (neighbour: string, { listed, bulletin }: Neighbour) =>
  listed && { neighbour, name: (bulletin ?? listed).name, address: listed.address };

type Named = NonNullable<ReturnType<typeof neighbourIdentity>>;

const isToday = (at: Instant | undefined, now: Instant): boolean => at?.slice(0, 10) === now.slice(0, 10);

/** A rewritten or shortened history is recorded at once. Normal growth is recorded at most once a day. */
function decideCheckpointEvents(
  { seen }: RecordNeighbourVisit,
  state: Neighbour,
  named: Named,
  now: Instant,
): NeighbourEvent[] {
  const { kept, keptAt } = state;
  // Ignore the result if it was compared with an outdated checkpoint. Another replica may have recorded a newer one
  // meanwhile.
  if (!seen || seen.compared !== kept?.note) return [];
  const { verdict, checkpoint } = seen;
  if (kept && (verdict === 'rewritten' || verdict === 'shortened'))
    return [{ type: 'NeighbourHistoryChanged', data: { ...named, breach: verdict, before: kept, after: checkpoint } }];
  const isNew = verdict === 'first' || (verdict === 'grown' && !isToday(keptAt, now));
  return isNew ? [{ type: 'NeighbourWitnessed', data: { neighbour: named.neighbour, checkpoint } }] : [];
}

/** A failed visit is recorded at most once a day, so that a flaky neighbour does not fill the log. */
function decideReachabilityEvents(
  { trouble }: RecordNeighbourVisit,
  state: Neighbour,
  named: Named,
  now: Instant,
): NeighbourEvent[] {
  if (trouble === state.trouble) return [];
  if (trouble === undefined) return [{ type: 'NeighbourReachedAgain', data: named }];
  return isToday(state.missedAt, now) ? [] : [{ type: 'NeighbourMissed', data: { ...named, trouble } }];
}

function decideNewsEvents({ neighbour, bulletin }: RecordNeighbourVisit, state: Neighbour): NeighbourEvent[] {
  const isNew = bulletin && !isDeepStrictEqual(bulletin, state.bulletin);
  return isNew ? [{ type: 'NeighbourNewsRead', data: { neighbour, bulletin } }] : [];
}

export const neighbourVisitDecider = decider<NeighbourEvent, Neighbour>()({
  ...neighbourFold,
  decide: {
    /** A visit that finds nothing new records nothing. */
    RecordNeighbourVisit(visit: RecordNeighbourVisit, state, { now }: Act): Decision<NeighbourEvent> {
      const named = neighbourIdentity(visit.neighbour, state);
      if (!named) return accept();
      return accept(
        ...decideCheckpointEvents(visit, state, named, now),
        ...decideNewsEvents(visit, state),
        ...decideReachabilityEvents(visit, state, named, now),
      );
    },
  },
});
