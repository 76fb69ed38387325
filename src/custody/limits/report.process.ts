// The process that sets report deadlines, notes when they pass, and decides whether a report was missed.
import { commandToRun, process } from '#runtime';
import type { GrandfatheringEvent } from '../impact/grandfathering.ts';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { DueReport, JudgeReport, OweReport } from './report.commands.ts';
import type { Duty, ReportEvent } from './report.ts';

type Step = 'ask' | 'due' | 'judge';
const reportTaskKey = (step: Step, { party, protocol, clause }: Duty): string =>
  `${step} ${party} ${protocol} ${clause}`;
const reportTask = (step: Step, { party, protocol, clause }: Duty, due?: string) => ({
  key: reportTaskKey(step, { party, protocol, clause }),
  ...(due === undefined ? {} : { due }),
  data: { party, protocol, clause },
});
const newDeadlineTasks = (party: string, clauses: readonly Omit<Duty, 'party'>[] = []) =>
  clauses.map((one) => reportTask('ask', { party, ...one }));

const COMMANDS = {
  ask: (duty: Duty) => commandToRun<OweReport>('OweReport', duty),
  due: (duty: Duty) => commandToRun<DueReport>('DueReport', duty),
  judge: (duty: Duty) => commandToRun<JudgeReport>('JudgeReport', duty),
} as const satisfies Record<Step, unknown>;

export const reportDeadlineProcess = process<LotEvent | GrandfatheringEvent | ReportEvent, Duty>()({
  name: 'asking-reports',
  version: 1,
  opens: {
    LotRegistered: ({ data: { custodian, reports } }) => newDeadlineTasks(custodian, reports),
    OfferAccepted: ({ data: { to, reports } }) => newDeadlineTasks(to, reports),
    Grandfathered: ({ data: { protocol, reporters = [] } }) =>
      reporters.map(({ party, clause }) => reportTask('ask', { party, protocol, clause })),
    ReportOwed: ({ data }) => (data.due === undefined ? undefined : reportTask('due', data, data.due)),
    ReportFiled: ({ data }) => reportTask('due', data, data.due),
    ReportFellDue: ({ data }) => reportTask('judge', data),
  },
  discharges: {
    ReportOwed: ({ data }) => (['ask', 'due', 'judge'] as const).map((step) => reportTaskKey(step, data)),
    ReportFiled: ({ data }) => (['due', 'judge'] as const).map((step) => reportTaskKey(step, data)),
    ReportFellDue: ({ data }) => reportTaskKey('due', data),
    ReportMissed: ({ data }) => (['ask', 'judge'] as const).map((step) => reportTaskKey(step, data)),
  },
  run: ({ key, data }) => COMMANDS[key.split(' ', 1)[0] as Step](data),
});
