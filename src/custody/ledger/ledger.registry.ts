// What worker threads need for tracing and adding up.
import type { Registered } from '#runtime';
import { ledgerView } from './ledger.view.ts';

export const ledgerRegistry: Registered = { events: [], views: [ledgerView], processes: [], inquiries: [] };
