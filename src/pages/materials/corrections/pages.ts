// The pages for correcting entries.
import type { CustodyPages } from '../custody-pages.ts';

export const correctionsPages: CustodyPages = { routes: [] };
