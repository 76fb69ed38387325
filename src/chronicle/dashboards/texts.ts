// English texts of the dashboard.
import { message } from '#messages';
import type { Step } from '#kernel';

const charts = {
  asTable: 'Show as a table',
  period: message<{ from: string; to: string }>('{from} to {to}'),
  when: 'When',
};

const protocols = {
  title: 'Protocol status',
  protocol: 'Protocol',
  now: 'Now',
  refused: 'Refused',
  refusedAfterNumber: 'refused',
  states: {
    proposed: 'Proposed',
    voting: 'Vote open',
    passed: 'Passed',
    'in-force': 'In force',
    suspended: 'Suspended',
    repealed: 'Repealed',
    expired: 'Expired',
  },
  covers: message<{ materials: string }>('Covers {materials}'),
  coversAll: 'Covers all materials',
  andMore: message<{ count: number }>('{count} more'),
  blocked: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {1 blocked offer} other {{formatted} blocked offers}}',
  ),
  more: message<{ count: number }>('{count} more protocols'),
  discussed: 'Discussion and vote',
  inForce: 'In force',
  amended: 'In force; a gap is an amendment',
  ended: 'Was in force',
  refusals: 'Refusals',
  since: message<{ day: string }>('since {day}'),
};

const custody = {
  title: 'Material custody',
  scale: message<{ isTonnes: boolean; step: Step }>(
    '{isTonnes, select, true {Tonnes} other {Kilograms}} by {step, select, day {day} week {week} month {month} quarter {quarter} other {year}}',
  ),
  start: message<{ title: string; day: string }>('{title} in force from {day}'),
  wentToOutsiders: 'Went to outsiders',
};

const measures = {
  stockAtStart: 'Stock at the start',
  takenIn: 'Taken in',
  made: 'Made',
  found: 'Found',
  wentOut: 'Went out',
  used: 'Used',
  disposed: 'Disposed of',
  lost: 'Lost',
  stolen: 'Stolen',
  inStock: 'In stock',
};

export const dashboards = { charts, protocols, custody, measures };
