// The pages for splitting, merging and writing off lots.
import type { CustodyPages } from '../custody-pages.ts';

export const heapsPages: CustodyPages = { routes: [] };
