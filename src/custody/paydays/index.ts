import type { Registered } from '#runtime';
import { settlementEvents } from './debts/settlement.events.ts';
import { settlementsView } from './debts/settlements.view.ts';
import { paydayEvents } from './payday.events.ts';
import { statementsProcess } from './payday.process.ts';
import { paydaysView } from './paydays.view.ts';

export { paydaysView };
export { scanOwnStatements, type OwnStatement } from './own-statements.ts';

export const paydaysRegistry: Registered = {
  events: [paydayEvents, settlementEvents],
  views: [paydaysView, settlementsView],
  processes: [statementsProcess],
};
