// A weekly meeting, for the tests of schedules, agendas and minutes.
import { charter, membership } from '#community';
import { startSeries } from '#governance/sessions/series.ts';
import type { SessionEvent } from '#governance/sessions/session.events.ts';
import { after, type Role } from '#kernel';
import { folded, NOON } from '../../support/given.ts';
import { admitted, inForce, NOOR } from '../village.ts';

export const CHARTER = folded(charter, ...inForce);
export const as = (...roles: Role[]) => folded(membership, admitted(NOOR, ['member', ...roles]));

export const inDays = (days: number) => after(NOON, { days });
export const lasting = (beginsAt: string) => ({ beginsAt, endsAt: after(beginsAt, { hours: 2 }) });
export const weeklyFrom = (beginsAt: string, place = 'Main hall') =>
  startSeries('weekly', { ...lasting(beginsAt), place }, 'UTC');

export const convened = (session: string, beginsAt: string, more: object = {}): SessionEvent => ({
  type: 'SessionConvened',
  data: {
    session,
    kind: 'ordinary',
    by: NOOR,
    title: 'Weekly',
    place: 'Main hall',
    ...lasting(beginsAt),
    agenda: [],
    ...more,
  },
});
export const opened = (session: string): SessionEvent => ({ type: 'SessionOpened', data: { session, by: NOOR } });
export const closed = (session: string, more: object = {}): SessionEvent => ({
  type: 'SessionClosed',
  data: { session, reason: 'Closed', by: NOOR, ...more },
});
