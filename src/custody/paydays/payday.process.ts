// Issues the statements that did not fit into a payday's append.
import { commandToRun, process } from '#runtime';
import type { IssueStatements } from './payday.commands.ts';
import type { PaydayEvent } from './payday.events.ts';

export const statementsProcess = process<PaydayEvent>()({
  name: 'issuing-statements',
  version: 1,
  opens: { MemberPaid: ({ data }) => (data.left === 0 ? undefined : { key: data.payday }) },
  discharges: { MemberPaid: ({ data }) => data.payday, PaydayStruckOut: ({ data }) => data.payday },
  run: ({ key }) => commandToRun<IssueStatements>('IssueStatements', { payday: key }),
});
