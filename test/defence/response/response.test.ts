// The rules for ordering a hold, and for tasks that are overdue.
import { describe, test } from '@jest/globals';
import { FOUNDING_RULES, membership, MAX_CORRECTIONS, type CharterEvent, type Office, type Rules } from '#community';
import { incidentFold, type Site } from '#defence/incidents';
import { orderHoldDecider } from '#defence/response/hold.decider.ts';
import type { TaskEvent } from '#defence/response';
import { responseDecider } from '#defence/response/response.ts';
import { after, derivedId, SYSTEM_ACTOR } from '#kernel';
import { COMMAND, folded, given, NOON } from '../../support/given.ts';

const incident = 'fire';
const openAt = (site: Site) => ({
  incident: folded(incidentFold, {
    type: 'IncidentOpened',
    data: { incident, kind: 'heat', by: 'mara', contacts: [], ...site },
  }),
});
const SHED = { place: 'shed', location: 'Shed' };

describe('a hold', () => {
  const founded = (rules: Rules) =>
    [
      { type: 'CommunityFounded', data: { rules, founderInvitations: [] } },
      { type: 'CommunityInForce', data: {} },
    ] as unknown as CharterEvent[];
  const allowed = founded({ ...FOUNDING_RULES, holds: true });
  const as = (role: Office) => ({
    membership: folded(membership, {
      type: 'MemberAdmitted',
      data: { person: 'someone', roles: ['member', role], as: 'admitted' },
    }),
  });
  const order = ['OrderHold', { incident, hours: 72 }] as const;

  test('is ordered by a guardian, for the incident’s place', () => {
    const data = { hold: derivedId(COMMAND), incident, ...SHED, by: 'someone', until: after(NOON, { hours: 72 }) };
    given(orderHoldDecider, allowed, as('guardian'), openAt(SHED))
      .when(...order)
      .then({ type: 'HoldOrdered', data });
  });

  test.each([
    ['under the API’s default rules', founded(FOUNDING_RULES), 'keeper', SHED, 'NoHolds'],
    ['to a steward', allowed, 'steward', SHED, 'MayNotOrderHold'],
    ['for an incident without a place', allowed, 'keeper', {}, 'HoldNeedsPlace'],
  ] as const)('is refused %s', (_, charter, role, site, refusal) => {
    given(orderHoldDecider, charter, as(role), openAt(site))
      .when(...order)
      .thenRefused(refusal);
  });
});

describe('with several tasks', () => {
  const taken = (task: string, minutes: number) => ({
    type: 'IncidentTaskTaken' as const,
    data: { incident, task, title: task, by: 'mara', reportBy: after(NOON, { minutes }) },
  });
  const ice = taken('ice', 10);
  const door = taken('door', 60);
  const overdue: TaskEvent = { type: 'IncidentTaskOverdue', data: { ...ice.data, nextDue: door.data.reportBy } };
  const escalation = { incidents: [], answers: [], steps: [] };
  const reopen = [
    'ReopenOverdueTasks',
    { incident },
    { actor: SYSTEM_ACTOR, now: ice.data.reportBy, escalation },
  ] as const;

  test('only the overdue one opens again, and the next report is still awaited', () => {
    given(responseDecider, ice, door, openAt(SHED))
      .when(...reopen)
      .then(overdue);
  });

  test('none opens twice', () => {
    given(responseDecider, ice, door, overdue, openAt(SHED))
      .when(...reopen)
      .thenRefused('NoTaskOverdue');
  });
});

test('a task’s corrections count towards the limit, whatever happens to it in between', () => {
  const data = { incident, task: 'ice', title: 'Fetch ice', by: 'mara' };
  const corrections = Array.from({ length: MAX_CORRECTIONS }, () => ({
    type: 'IncidentTaskCorrected' as const,
    data,
  }));
  const member = folded(membership, {
    type: 'MemberAdmitted',
    data: { person: 'mara', roles: ['member'], as: 'admitted' },
  });
  given(
    responseDecider,
    [{ type: 'IncidentTaskAdded', data }, ...corrections, { type: 'IncidentTaskFinished', data }],
    { ...openAt(SHED), membership: member },
  )
    .when('CorrectIncidentTask', { incident, task: 'ice', title: 'Fetch dry ice' })
    .thenRefused('TooManyCorrections');
});
