// The part of the protocol status projection that follows resolutions, from their adoption to their end.
import { resolutionEndedBy, type ResolutionEvent, bodyOf, type Body } from '#community';
import { instantOf } from '#kernel';
import { oneOf, temporal, type Projection, type Read } from '#runtime';

export const RESOLUTION_STATES = ['in-force', 'replaced', 'ended', 'done'] as const;
export type ResolutionState = (typeof RESOLUTION_STATES)[number];

export const resolutionTables = {
  /** Adopted resolutions, by proposal id. One that only ends another has no row. */
  resolution: temporal(
    {
      title: 'text',
      prose: 'text',
      adoptedAt: 'instant',
      once: 'boolean',
      decidedBy: oneOf<Body>(),
      replaces: 'text?',
      state: oneOf<ResolutionState>(),
      endedAt: 'instant?',
      /** The proposal that ended or replaced it. */
      endedBy: 'text?',
      /** The steward who marked it as done. */
      doneBy: 'text?',
      note: 'text?',
    },
    [['state']],
  ),
};

export type ResolutionRow = Read<typeof resolutionTables.resolution.columns>;

const IN_FORCE = { state: 'in-force', endedAt: null, endedBy: null, doneBy: null, note: null } as const;

export const resolutionProjection: Projection<ResolutionEvent, typeof resolutionTables> = {
  ResolutionAdopted({ data, time }, rows) {
    const { proposal, title, prose, once = false, replaces = null, ends } = data;
    const now = instantOf(time);
    const ended = resolutionEndedBy(data);
    const state = ends === undefined ? 'replaced' : 'ended';
    if (ended !== undefined) rows.resolution.change(ended, { ...IN_FORCE, state, endedAt: now, endedBy: proposal });
    if (ends === undefined)
      rows.resolution.open(proposal, {
        title,
        prose,
        adoptedAt: now,
        once,
        decidedBy: bodyOf(data),
        replaces,
        ...IN_FORCE,
      });
  },
  ResolutionDone: ({ data: { proposal, by, note }, time }, rows) =>
    rows.resolution.change(proposal, { state: 'done', endedAt: instantOf(time), doneBy: by, note }),
  ResolutionReopened: ({ data }, rows) => rows.resolution.change(data.proposal, IN_FORCE),
};
