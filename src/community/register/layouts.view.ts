// Remembers how stewards mapped the columns for each set of headings, so that the next file needs no questions. Also
// records how many lines each import skipped.
import { json, temporal, view } from '#runtime';
import { LAST_CHARSET, type ColumnLayout } from '../sheets/index.ts';
import type { ImportEvent } from './register.ts';

export const registerLayoutsView = view<ImportEvent>()({
  name: 'register-layouts',
  version: 3,
  tables: {
    layout: temporal({ layout: json<ColumnLayout>() }),
    charset: temporal({ name: 'text' }),
    skipped: temporal({ lines: 'integer' }),
  },
  project: {
    ImportBegun({ data: { import: id, layout, charset, skipped } }, rows) {
      if (skipped) rows.skipped.open(id, { lines: skipped });
      if (charset) rows.charset.put(LAST_CHARSET, { name: charset });
      if (layout) rows.layout.put(layout.key, { layout });
    },
  },
});
