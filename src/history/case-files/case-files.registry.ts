// Registers the inquiries for case files, for worker threads.
import type { Registered } from '#runtime';
import { caseFileCheck } from './check.ts';
import { caseFileEntries } from './choose.ts';

export const caseFilesRegistry: Registered = {
  events: [],
  views: [],
  processes: [],
  inquiries: [caseFileEntries, caseFileCheck],
};
