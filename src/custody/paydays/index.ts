import type { Registered } from '#runtime';
import { paydayEvents } from './payday.events.ts';
import { statementsProcess } from './payday.process.ts';
import { paydaysView } from './paydays.view.ts';

export { paydaysView };
export { scanOwnStatements, type OwnStatement } from './own-statements.ts';

export const paydaysRegistry: Registered = {
  events: [paydayEvents],
  views: [paydaysView],
  processes: [statementsProcess],
};
