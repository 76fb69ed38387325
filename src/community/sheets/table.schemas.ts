// Response schemas that describe an upload's columns.
import { objectOf } from '#http';
import { COLUMN_QUESTIONS, type ReadColumn, type ReadValue } from './column-step.ts';

const VALUE = objectOf<ReadValue>({
  value: {
    type: 'string',
    description:
      'A value in the column. `(other)` stands for all that are not listed. In a register, `(past)` stands for dates up to today, and `(future)` for later ones.',
  },
  lines: { type: 'integer', description: 'How many lines have it.' },
  counts: { type: ['boolean', 'null'], description: 'Whether those lines count; null until you answer with `lines`.' },
});

export const READ_COLUMNS = {
  type: 'array',
  description: 'In a dry run: every column, and what it was read as.',
  items: objectOf<ReadColumn, 'question' | 'values'>(
    {
      column: { type: 'integer', description: 'The column’s number, from 1.' },
      heading: { type: 'string', description: 'Its heading; empty if it has none.' },
      samples: { type: 'array', items: { type: 'string' }, description: 'Its first few distinct values.' },
      meaning: { type: ['string', 'null'], description: 'What it is read as; `-` if it is left out.' },
    },
    {
      question: {
        enum: COLUMN_QUESTIONS,
        description:
          'Only in a refusal. `meaning`: confirm or choose it with `column`. `twice`: another column has the same meaning. ' +
          '`values`: say with `lines` which lines count.',
      },
      values: { type: 'array', items: VALUE, description: 'The values of a `filter` column.' },
    },
  ),
};
