// The pages for handing over loads.
import type { CustodyPages } from '../custody-pages.ts';

export const handoversPages: CustodyPages = { routes: [] };
