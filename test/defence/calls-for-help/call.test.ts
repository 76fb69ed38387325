// Who may pledge what to a call for help, and what its organisers may do.
import { describe, expect, test } from '@jest/globals';
import { organiseCallDecider } from '#defence/calls-for-help/call.decider.ts';
import { tallyNeed, type CallEvent, type Need, type Pledge } from '#defence/calls-for-help';
import { pledgeDecider, withdrawPledgeDecider } from '#defence/calls-for-help/pledge.decider.ts';
import { after, derivedId, type Role } from '#kernel';
import { COMMAND, given, NOON } from '../../support/given.ts';

const SOON = after(NOON, { hours: 1 });
const UNTIL = after(NOON, { hours: 6 });
const LATER = after(SOON, { seconds: 1 });
const call = 'call';
const ice: Need = { need: 1, kind: 'things', what: 'Ice', amount: 100, unit: 'kg' };
const welders: Need = { need: 2, kind: 'hands', what: 'Welders', amount: 1 };
const appeal = { title: 'Bring ice', where: 'Side door', until: UNTIL, needs: [ice, welders] };

const opened: CallEvent = {
  type: 'CallForHelpOpened',
  data: { call, by: 'mara', occasion: 'incident', subject: 'leak', ...appeal },
};
const pledged = (pledge: string, amount: number, dueAt = SOON): CallEvent => ({
  type: 'HelpPledged',
  data: { call, pledge, need: 1, amount, dueAt, name: 'Bo' },
});
const arrived: CallEvent = { type: 'PledgeArrived', data: { call, pledge: 'first', amount: 100, by: 'mara' } };

test('a pledge counts as on its way until it is due, and then as missing', () => {
  const pledges: Pledge[] = [
    { need: 1, amount: 30, dueAt: NOON, state: 'here' },
    { need: 1, amount: 50, dueAt: SOON, state: 'on-its-way' },
    { need: 2, amount: 1, dueAt: SOON, state: 'here' },
  ];
  expect(tallyNeed(ice, pledges, SOON)).toMatchObject({ here: 30, onItsWay: 50, missing: 20 });
  expect(tallyNeed(ice, pledges, LATER)).toMatchObject({ here: 30, onItsWay: 0, missing: 70 });
});

describe('pledging', () => {
  const stranger = { hasLink: true, hasAccount: false, isCalledOff: false, moves: [] };
  const pledge = { call, code: 'code', need: 1, amount: 40, dueAt: SOON };

  test.each([
    ['NoSuchNeed', { need: 3 }],
    ['PledgeTooLarge', { amount: 101 }],
    ['PledgeNotInTime', { dueAt: after(NOON, { seconds: -1 }) }],
    ['PledgeNotInTime', { dueAt: after(UNTIL, { seconds: 1 }) }],
    ['HelperNeedsName', {}],
  ])('is refused with %s for %j', (refusal, fault) => {
    given(pledgeDecider, stranger, opened)
      .when('PledgeHelp', { ...pledge, ...fault })
      .thenRefused(refusal);
  });

  test('stops when there is enough, resumes when somebody is late, and ends with the call', () => {
    const full = given(pledgeDecider, stranger, opened, pledged('first', 100));
    const late = { ...pledge, name: 'Bo', dueAt: UNTIL };
    full.when('PledgeHelp', late).thenRefused('EnoughPledged');
    full.when('PledgeHelp', late, { now: LATER }).then(pledged(derivedId(COMMAND), 40, UNTIL));
    full.when('PledgeHelp', late, { now: UNTIL }).thenRefused('CallEnded');
  });

  test('cannot be undone once the help has arrived', () => {
    given(withdrawPledgeDecider, { hasLink: true, pledge: 'first' }, opened, pledged('first', 100), arrived)
      .when('WithdrawPledge', { call, code: 'code', receipt: 'receipt' })
      .thenRefused('PledgeArrivedAlready');
  });
});

describe('organising', () => {
  const as = (person: string, ...roles: Role[]) => ({
    viewer: { person, linked: true, member: true, roles, parties: [] },
    isCalledOff: false,
    moves: [],
  });

  test('is for the member who called, and for stewards and keepers', () => {
    const ended: CallEvent = { type: 'CallForHelpEnded', data: { call, by: 'someone' } };
    for (const organiser of [as('mara'), as('zara', 'steward'), as('kim', 'keeper')])
      given(organiseCallDecider, organiser, opened).when('EndCallForHelp', { call }, { actor: 'someone' }).then(ended);
    given(organiseCallDecider, as('olu'), opened).when('EndCallForHelp', { call }).thenRefused('NotAnOrganiser');
  });

  test('never reuses the number of a dropped need', () => {
    const changed = (...needs: Need[]): CallEvent => ({
      type: 'CallForHelpChanged',
      data: { call, by: 'mara', ...appeal, needs },
    });
    const cooks = { kind: 'hands', what: 'Cooks', amount: 2 } as const;
    given(organiseCallDecider, as('mara'), opened, changed(ice))
      .when('ChangeCallForHelp', { call, ...appeal, needs: [ice, cooks] }, { actor: 'mara' })
      .then(changed(ice, { ...cooks, need: 3 }));
  });
});
