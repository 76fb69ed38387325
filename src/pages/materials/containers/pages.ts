// The pages for packing lots.
import type { CustodyPages } from '../custody-pages.ts';

export const containersPages: CustodyPages = { routes: [] };
