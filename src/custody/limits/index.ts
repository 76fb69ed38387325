import type { Registered } from '#runtime';
import { accountEvents } from './account.events.ts';
import { attemptCountingProcess, takingSettlementProcess } from './account.process.ts';
import { accountsView } from './accounts.view.ts';
import { reportDeadlineProcess } from './report.process.ts';
import { reportEvents } from './report.ts';
import { overdueNotingProcess, stayDeadlineProcess } from './stay.process.ts';
import { yieldEntryProcess } from './yield.process.ts';
import { yieldEvents } from './yield.ts';

export * from './account.events.ts';
export * from './account.process.ts';
export * from './account.ts';
export * from './accounts.queries.ts';
export * from './accounts.view.ts';
export * from './report.process.ts';
export * from './report.schemas.ts';
export * from './report.ts';
export * from './stay.process.ts';
export * from './stay.ts';
export * from './yield.process.ts';
export * from './yield.ts';

export const limitsRegistry: Registered = {
  events: [accountEvents, reportEvents, yieldEvents],
  views: [accountsView],
  processes: [
    takingSettlementProcess,
    stayDeadlineProcess,
    overdueNotingProcess,
    reportDeadlineProcess,
    yieldEntryProcess,
    attemptCountingProcess,
  ],
};
