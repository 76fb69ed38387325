// The process that sets report deadlines, notes when they pass, and decides whether a report was missed.
import { owes, process } from '#runtime';
import type { GrandfatheringEvent } from '../enforcement/grandfathering.ts';
import type { LotEvent } from '../lots/lot.events.ts';
import type { DueReport, JudgeReport, OweReport } from './report.commands.ts';
import type { Duty, ReportEvent } from './report.ts';

type Step = 'ask' | 'due' | 'judge';
const keyOf = (step: Step, { party, protocol, clause }: Duty): string => `${step} ${party} ${protocol} ${clause}`;
const owed = (step: Step, { party, protocol, clause }: Duty, due?: string) => ({
  key: keyOf(step, { party, protocol, clause }),
  ...(due === undefined ? {} : { due }),
  data: { party, protocol, clause },
});
const asked = (party: string, clauses: readonly Omit<Duty, 'party'>[] = []) =>
  clauses.map((one) => owed('ask', { party, ...one }));

const COMMANDS = {
  ask: (duty: Duty) => owes<OweReport>('OweReport', duty),
  due: (duty: Duty) => owes<DueReport>('DueReport', duty),
  judge: (duty: Duty) => owes<JudgeReport>('JudgeReport', duty),
} as const satisfies Record<Step, unknown>;

export const askingReports = process<LotEvent | GrandfatheringEvent | ReportEvent>()({
  name: 'asking-reports',
  version: 1,
  opens: {
    LotRegistered: ({ data: { custodian, reports } }) => asked(custodian, reports),
    OfferAccepted: ({ data: { to, reports } }) => asked(to, reports),
    Grandfathered: ({ data: { protocol, reporters = [] } }) =>
      reporters.map(({ party, clause }) => owed('ask', { party, protocol, clause })),
    ReportOwed: ({ data }) => (data.due === undefined ? undefined : owed('due', data, data.due)),
    ReportFiled: ({ data }) => owed('due', data, data.due),
    ReportFellDue: ({ data }) => owed('judge', data),
  },
  discharges: {
    ReportOwed: ({ data }) => (['ask', 'due', 'judge'] as const).map((step) => keyOf(step, data)),
    ReportFiled: ({ data }) => (['due', 'judge'] as const).map((step) => keyOf(step, data)),
    ReportFellDue: ({ data }) => keyOf('due', data),
    ReportMissed: ({ data }) => (['ask', 'judge'] as const).map((step) => keyOf(step, data)),
  },
  run: ({ key, data }) => COMMANDS[key.split(' ', 1)[0] as Step](data as Duty),
});
