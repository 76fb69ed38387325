// Processes that draw the judges for an appeal and enforce a suspension's deadlines.
import { commandToRun, process, type Process } from '#runtime';
import type { MembershipEvent } from '../directory/membership.ts';
import { identityReplacementProcess, importedMemberAdmissionProcess } from '../people/relinking.ts';
import { strikingOffProcess, missingMembersProcess } from './striking.ts';
import type { DrawJudges, SettleSuspension } from './standing.commands.ts';
import { personIdOf, type AboutPerson } from '../directory/person-id.ts';

export const judgeDrawingProcess = process<MembershipEvent>()({
  name: 'judges-drawing',
  version: 1,
  opens: { SuspensionAppealed: (event) => ({ key: personIdOf(event) }) },
  discharges: {
    JudgesDrawn: personIdOf,
    MemberReinstated: personIdOf,
    MemberLeft: personIdOf,
    MemberExpelled: personIdOf,
  },
  run: ({ key }) => commandToRun<DrawJudges>('DrawJudges', { person: key }),
});

const DEADLINES = ['term', 'appeal', 'ruling'] as const;
const deadlineKey = (time: (typeof DEADLINES)[number], event: AboutPerson): string => `${time} ${personIdOf(event)}`;
const allDeadlineKeys = (event: AboutPerson): string[] => DEADLINES.map((time) => deadlineKey(time, event));

export const suspensionDeadlinesProcess = process<MembershipEvent, SettleSuspension>()({
  name: 'suspension-times',
  version: 1,
  opens: {
    MemberSuspended: (event) => [
      { key: deadlineKey('term', event), due: event.data.until, data: { person: personIdOf(event) } },
      { key: deadlineKey('appeal', event), due: event.data.appealUntil, data: { person: personIdOf(event) } },
    ],
    SuspensionAppealed: (event) => ({
      key: deadlineKey('ruling', event),
      due: event.data.rulingUntil,
      data: { person: personIdOf(event) },
    }),
  },
  discharges: {
    SuspensionAppealed: (event) => deadlineKey('appeal', event),
    SuspensionConfirmed: (event) => [deadlineKey('appeal', event), deadlineKey('ruling', event)],
    MemberReinstated: allDeadlineKeys,
    MemberLeft: allDeadlineKeys,
    MemberExpelled: allDeadlineKeys,
  },
  run: ({ data }) => commandToRun('SettleSuspension', data),
});

export const standingProcesses: readonly Process[] = [
  judgeDrawingProcess,
  suspensionDeadlinesProcess,
  identityReplacementProcess,
  importedMemberAdmissionProcess,
  strikingOffProcess,
  missingMembersProcess,
];
