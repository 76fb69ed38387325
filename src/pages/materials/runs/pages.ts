// The pages for facilities, runs and yields.
import type { CustodyPages } from '../custody-pages.ts';

export const runsPages: CustodyPages = { routes: [] };
