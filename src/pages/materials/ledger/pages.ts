// The pages for tracing and adding up.
import type { CustodyPages } from '../custody-pages.ts';

export const ledgerPages: CustodyPages = { routes: [] };
