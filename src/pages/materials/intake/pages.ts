// The pages for taking loads in.
import type { CustodyPages } from '../custody-pages.ts';

export const intakePages: CustodyPages = { routes: [] };
