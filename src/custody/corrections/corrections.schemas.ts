import { quantity, rowOf } from '#http';
import { UNITS } from '#kernel';
import { ENTRY_CAUSES, CONFIRMATION_REASONS } from './correction.events.ts';
import { CORRECTION_STATES } from './corrections.view.ts';
import { correctionsView } from './corrections.view.ts';

const about = {
  lot: 'Id of the lot that the entry was made on.',
  entry: 'The log position of the entry.',
  cause: { enum: ENTRY_CAUSES, description: 'What the entry records.' },
  custodian: 'Id of the party that held the lot when the entry was made; for an arrival, the receiver.',
};

export const entryRow = rowOf(correctionsView.tables.entry, {
  ...about,
  key: 'A unique key for this row.',
  listedOn: 'Id of the heap that the load went into, or else of the entry’s own lot.',
  amount: 'The amount after all corrections. Zero if the entry is struck out.',
  unit: { enum: UNITS },
  by: 'Id of the person who made the entry.',
  at: 'When the entry was made.',
});

export const correctionRow = rowOf(correctionsView.tables.correction, {
  ...about,
  key: { format: 'uuid', description: 'The correction’s id.' },
  was: quantity('What the entry said before.'),
  quantity: quantity('What it should say. Zero strikes it out.'),
  reason: 'What was wrong, if stated.',
  neverLeft: 'Whether a handover was typed too high, so that the rest goes back into stock.',
  state: { enum: CORRECTION_STATES, description: 'The status of the correction.' },
  because: { enum: [...CONFIRMATION_REASONS, null], description: 'Why it needed a second person; null if it did not.' },
  bookedOn: 'Id of the lot that contained the material when the correction took effect; null until then.',
  told: {
    type: 'array',
    items: { type: 'string', format: 'uuid' },
    description: 'Ids of the holders and owners who were notified.',
  },
  proposedBy: 'Id of the person who entered the correction.',
  proposedAt: 'When it was entered.',
  settledBy: 'Id of the person who made, confirmed or dropped it; null while it waits.',
  settledAt: 'When it was made or dropped; null while it waits.',
});
