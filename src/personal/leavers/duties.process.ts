// Processes that list a former member's pledges, tasks, seats and keys, and then release each.
import type { HeldKeyEvent, MembershipEvent } from '#community';
import { seatKey, type CaseEvent } from '#custody';
import type { CallEvent } from '#defence/calls-for-help';
import { responderKey, type ResponseEvent } from '#defence/response';
import { undertakingKeyOf, type UndertakingEvent, type UndertakingsEvent } from '#governance';
import { commandToRun, process } from '#runtime';
import type { ListDuties } from './duties.commands.ts';
import { appealKey, type DutiesEvent } from './duties.ts';

const departureKey = ({ person, endedAt }: ListDuties): string => `${person} ${endedAt}`;

export const listDutiesProcess = process<UndertakingsEvent | DutiesEvent, ListDuties>()({
  name: 'duties-listing',
  version: 1,
  opens: {
    UndertakingsListed: ({ data: { person, endedAt, isLast } }) =>
      isLast && { key: departureKey({ person, endedAt }), data: { person, endedAt } },
  },
  discharges: { DutiesListed: ({ data }) => departureKey(data) },
  run: ({ data }) => commandToRun<ListDuties>('ListDuties', data),
});

interface Release {
  readonly command:
    | 'ReleasePledge'
    | 'ReleaseResponder'
    | 'ReplaceCaseJudge'
    | 'ReplaceAppealJudges'
    | 'ScheduleAccessKeyEnd';
  readonly fields: Readonly<Record<string, string>>;
}

const release = (key: string, command: Release['command'], fields: Release['fields']) => ({
  key,
  data: { command, fields },
});

type Released = CallEvent | ResponseEvent | CaseEvent | HeldKeyEvent | MembershipEvent | UndertakingEvent;

export const releaseDutiesProcess = process<DutiesEvent | Released, Release>()({
  name: 'duties-releasing',
  version: 1,
  opens: {
    DutiesListed: ({ data: { person, pledges, incidents, cases, appeals, accessKeys = [] } }) => [
      ...pledges.map((one) => release(one.pledge, 'ReleasePledge', one)),
      ...incidents.map((incident) => release(responderKey(incident, person), 'ReleaseResponder', { incident, person })),
      ...cases.map((id) => release(seatKey(id, person), 'ReplaceCaseJudge', { case: id, person })),
      ...appeals.map((appellant) => release(appealKey(appellant), 'ReplaceAppealJudges', { person: appellant })),
      ...accessKeys.map((accessKey) => release(accessKey, 'ScheduleAccessKeyEnd', { accessKey })),
    ],
  },
  discharges: {
    PledgeWithdrawn: ({ data }) => data.pledge,
    IncidentTaskGivenBack: ({ data }) => responderKey(data.incident, data.by),
    ResponderTurnedBack: ({ data }) => responderKey(data.incident, data.by),
    CaseJudgeReplaced: ({ data }) => seatKey(data.case, data.before),
    JudgesDrawn: ({ data }) => appealKey(data.person),
    AccessKeyEndScheduled: ({ data }) => data.accessKey,
    AccessKeyRevoked: ({ data }) => data.accessKey,
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data: { command, fields } }) => commandToRun(command, fields),
});
