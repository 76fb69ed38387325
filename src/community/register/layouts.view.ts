// Remembers how stewards mapped the columns for each set of headings, so that the next file needs no questions. Also
// records how many lines each import skipped.
import { temporal, view } from '#runtime';
import type { ImportEvent } from './register.ts';

export const registerLayoutsView = view<ImportEvent>()({
  name: 'register-layouts',
  version: 2,
  tables: { layout: temporal({ layout: 'json' }), skipped: temporal({ lines: 'integer' }) },
  project: {
    ImportBegun({ data: { import: id, layout, skipped } }, rows) {
      if (skipped) rows.skipped.open(id, { lines: skipped });
      if (layout) rows.layout[rows.layout.current(layout.key) ? 'change' : 'open'](layout.key, { layout });
    },
  },
});
