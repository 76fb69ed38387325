import { instant, listOf, objectOf, rowOf } from '#http';
import { UNITS, type Quantity } from '#kernel';
import { GATHERING_STATES, TIMINGS, type TimedItem } from './gatherings.queries.ts';
import { gatheringsView, type Announcement } from './gatherings.view.ts';
import type { MaterialReport, MaterialTotal } from './material-report.ts';

const item = objectOf<TimedItem, 'endsAt' | 'where' | 'isCancelled'>(
  {
    title: { type: 'string', description: 'What happens.' },
    startsAt: instant('When it starts.'),
    timing: { enum: TIMINGS, description: 'Whether the item is over, on now, next or later, at present or at `asOf`.' },
  },
  {
    endsAt: instant('When it ends. Without it, the item lasts until the next one starts.'),
    where: { type: 'string', description: 'The room or stall.' },
    isCancelled: { type: 'boolean', description: 'True if it is called off. It is then never `now` or `next`.' },
  },
);

const announcement = objectOf<Announcement>({
  announcement: { type: 'string', format: 'uuid', description: 'The announcement’s id.' },
  text: { type: 'string', description: 'What the organisers announce.' },
  at: instant('When it was posted.'),
});

export const gatheringRow = rowOf(
  gatheringsView.tables.gathering,
  {
    key: { format: 'uuid', description: 'The gathering’s id.' },
    title: 'The gathering’s name.',
    description: 'What visitors should know.',
    where: 'Where visitors should go.',
    site: 'Id of the facility or place that the gathering’s material figures cover; null for the whole community.',
    startsAt: 'When it starts.',
    endsAt: 'When it ends.',
    programme: listOf(item, 'What happens when, in order of time.'),
    by: 'Id of the member who planned it.',
    announcements: listOf(announcement, 'The announcements that are up, newest first.'),
    cancelledBecause: 'Why it was cancelled; null if it was not.',
  },
  {
    state: {
      enum: GATHERING_STATES,
      description: 'Whether it is coming, on, over or cancelled, at present or at `asOf`.',
    },
  },
);

const total = objectOf<MaterialTotal>({
  material: { type: 'string', description: 'The material’s code.' },
  quantity: {
    ...objectOf<Quantity>({
      amount: { type: 'string', description: 'An exact decimal.' },
      unit: { enum: UNITS, description: 'The base unit of its dimension.' },
    }),
    description: 'The total.',
  },
});

export const materialReport = objectOf<MaterialReport>({
  cameIn: listOf(total, 'What was taken in there, or brought there.'),
  wentOut: listOf(total, 'What was handed over, moved away or disposed of.'),
  refused: listOf(total, 'What protocols and barriers kept from leaving. A lot counts each time it was refused.'),
  refusals: { type: 'integer', description: 'The number of refused requests and denied offers.' },
});
