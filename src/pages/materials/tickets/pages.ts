// The pages for taking in files of tickets.
import type { CustodyPages } from '../custody-pages.ts';

export const ticketsPages: CustodyPages = { routes: [] };
