// Gatherings as calendars show them.
import type { Read, ReaderOf } from '#runtime';
import type { gatheringsView } from './gatherings.view.ts';

type Tables = typeof gatheringsView.tables;

/** How many of the most recently planned gatherings to include. */
const MAX_ROWS = 100;

/** A cancelled gathering keeps its entry, so that subscribed calendars learn of the cancellation. */
export const toGatheringEntry = (
  { key, title, description, where, startsAt, endsAt, cancelledBecause, since }: Read<Tables['gathering']['columns']>,
  community: string,
  site: string,
) => ({
  uid: `gathering-${key}@${community}`,
  at: startsAt,
  until: endsAt,
  isCalledOff: cancelledBecause !== null,
  summary: title,
  description: cancelledBecause ?? description ?? title,
  location: where,
  url: `${site}/gatherings/${key}`,
  since,
});

export const listGatheringEntries = ({ gathering }: ReaderOf<Tables>, community: string, site: string) =>
  gathering.list({ order: 'newest', limit: MAX_ROWS }).rows.map((row) => toGatheringEntry(row, community, site));
