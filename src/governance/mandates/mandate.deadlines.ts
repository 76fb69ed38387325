// The ends of barriers and rallies, as calendars show them.
import { defined, type Viewer } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { Deadline } from '../calendar/deadline.words.ts';
import { listNewestRallies, type BarrierRow } from './mandates.queries.ts';
import type { mandatesView } from './mandates.view.ts';

const NEWEST = { order: 'newest', limit: 100 } as const;

type Ending = Pick<BarrierRow, 'key' | 'title' | 'until' | 'ifRatified' | 'since'>;

function toDeadline({ key, title, until, ifRatified, since }: Ending, what: Deadline['what'], path: string): Deadline {
  return { id: `${key}.until`, at: until, what, title, path, since, ...defined({ fact: ifRatified ?? undefined }) };
}

export function mandateDeadlines(tables: ReaderOf<typeof mandatesView.tables>, viewer: Viewer): Deadline[] {
  const barriers = tables.barrier.list({ ...NEWEST, where: { state: 'raised' } }).rows;
  const rallies = listNewestRallies(tables, viewer, NEWEST.limit);
  return [
    ...barriers.map((row) => toDeadline(row, 'barrier-ends', `/barriers/${row.key}`)),
    ...rallies.map((row) => toDeadline(row, 'rally-ends', '/rallies')),
  ];
}
