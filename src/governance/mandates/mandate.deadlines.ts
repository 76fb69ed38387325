// The ends of barriers and rallies, as calendars show them.
import { defined, seesDecision, type Viewer } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { Deadline } from '../calendar/deadline.words.ts';
import type { BarrierRow } from './mandates.queries.ts';
import type { mandatesView } from './mandates.view.ts';

const NEWEST = { order: 'newest', limit: 100 } as const;

type Ending = Pick<BarrierRow, 'key' | 'title' | 'until' | 'ifRatified' | 'since'>;

function toDeadline({ key, title, until, ifRatified, since }: Ending, what: Deadline['what'], path: string): Deadline {
  return { id: `${key}.until`, at: until, what, title, path, since, ...defined({ fact: ifRatified ?? undefined }) };
}

export function mandateDeadlines({ barrier, rally }: ReaderOf<typeof mandatesView.tables>, viewer: Viewer): Deadline[] {
  const barriers = barrier.list({ ...NEWEST, where: { state: 'raised' } }).rows;
  const rallies = rally.list(NEWEST).rows.filter(({ key }) => seesDecision(viewer, key));
  return [
    ...barriers.map((row) => toDeadline(row, 'barrier-ends', `/barriers/${row.key}`)),
    ...rallies.map((row) => toDeadline(row, 'rally-ends', '/rallies')),
  ];
}
