// The pages for counting stock.
import type { CustodyPages } from '../custody-pages.ts';

export const countsPages: CustodyPages = { routes: [] };
