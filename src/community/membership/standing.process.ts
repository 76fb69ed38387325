// Processes that draw the judges for an appeal and enforce a suspension's deadlines.
import { owes, process, type Process } from '#runtime';
import type { MembershipEvent } from './membership.ts';
import { identityReplacing, registeredAdmission } from '../people/relinking.ts';
import { membersStriking, missingStriking } from './striking.ts';
import type { DrawJudges, SettleSuspension } from './standing.commands.ts';
import { personIdOf, type AboutPerson } from './person-id.ts';

export const judgesDrawing = process<MembershipEvent>()({
  name: 'judges-drawing',
  version: 1,
  opens: { SuspensionAppealed: (event) => ({ key: personIdOf(event) }) },
  discharges: {
    JudgesDrawn: personIdOf,
    MemberReinstated: personIdOf,
    MemberLeft: personIdOf,
    MemberExpelled: personIdOf,
  },
  run: ({ key }) => owes<DrawJudges>('DrawJudges', { person: key }),
});

const TIMES = ['term', 'appeal', 'ruling'] as const;
const keyOf = (time: (typeof TIMES)[number], event: AboutPerson): string => `${time} ${personIdOf(event)}`;
const all = (event: AboutPerson): string[] => TIMES.map((time) => keyOf(time, event));

export const suspensionTimes = process<MembershipEvent>()({
  name: 'suspension-times',
  version: 1,
  opens: {
    MemberSuspended: (event) => [
      { key: keyOf('term', event), due: event.data.until, data: { person: personIdOf(event) } },
      { key: keyOf('appeal', event), due: event.data.appealUntil, data: { person: personIdOf(event) } },
    ],
    SuspensionAppealed: (event) => ({
      key: keyOf('ruling', event),
      due: event.data.rulingUntil,
      data: { person: personIdOf(event) },
    }),
  },
  discharges: {
    SuspensionAppealed: (event) => keyOf('appeal', event),
    SuspensionConfirmed: (event) => [keyOf('appeal', event), keyOf('ruling', event)],
    MemberReinstated: all,
    MemberLeft: all,
    MemberExpelled: all,
  },
  run: ({ data }) => owes<SettleSuspension>('SettleSuspension', data as SettleSuspension),
});

export const standingProcesses: readonly Process[] = [
  judgesDrawing,
  suspensionTimes,
  identityReplacing,
  registeredAdmission,
  membersStriking,
  missingStriking,
];
