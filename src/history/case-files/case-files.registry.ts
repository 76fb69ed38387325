// What worker threads need for case files.
import type { Registered } from '#runtime';
import { caseFileCheck } from './check.ts';
import { caseFileEntries } from './choose.ts';

export const caseFilesRegistry: Registered = {
  events: [],
  views: [],
  processes: [],
  inquiries: [caseFileEntries, caseFileCheck],
};
