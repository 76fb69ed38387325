// Registers the ledger view for worker threads.
import type { Registered } from '#runtime';
import { ledgerView } from './ledger.view.ts';

export const ledgerRegistry: Registered = { events: [], views: [ledgerView], processes: [], inquiries: [] };
