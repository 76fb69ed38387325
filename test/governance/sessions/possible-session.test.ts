// What pages offer people to do with a session: no more than the decisions allow.
import { describe, expect, test } from '@jest/globals';
import { FOUNDING_RULES, type Admission, type Rules } from '#community';
import { isForEmergency } from '#governance/enactment/emergency-limits.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import {
  sessionKindsCallableBy,
  emergencyObstaclesFor,
  sessionActionsFor,
  type AllowedSessionActions,
} from '#governance/sessions/possible.ts';
import type { SessionEvent, SessionKind } from '#governance/sessions/session.events.ts';
import { upcomingSessions, pastSessions, type SessionRow } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import type { PresenceEvent } from '#governance/voting/presence.ts';
import { after, type Event, type Instant, type Role } from '#kernel';
import { NOON, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { ILMARI, inDeliberation, measure, NOOR, P, ZARA } from '../village.ts';
import { VISITOR } from '../../support/visitor.ts';

const emergency = {
  conveners: ['guardian'],
  notice: { minutes: 30 },
  voting: { minutes: 15 },
  decision: FOUNDING_RULES.decision.ordinary,
  presence: { n: 1, d: 3 },
  effect: { days: 14 },
  every: { days: 30 },
} as const;
const rules: Rules = { ...FOUNDING_RULES, emergency };
const ENDS = after(NOON, { hours: 12 });

const called = (
  session: string,
  kind: SessionKind = 'ordinary',
  by = NOOR,
  beginsAt: Instant = NOON,
): SessionEvent => ({
  type: 'SessionConvened',
  data: {
    session,
    kind,
    by,
    title: 'Spring',
    place: 'Main hall',
    beginsAt,
    endsAt: after(beginsAt, { hours: 12 }),
    agenda: kind === 'ordinary' ? [] : [{ proposal: P, textRevision: 1 }],
  },
});
const opened = (session: string): SessionEvent => ({ type: 'SessionOpened', data: { session, by: NOOR } });
const closed = (session: string, more: object = {}): SessionEvent => ({
  type: 'SessionClosed',
  data: { session, reason: 'Closed', by: NOOR, ...more },
});
const came: PresenceEvent = { type: 'CheckedIn', data: { session: 's', person: NOOR } };
const tablesOf = (past: readonly Event[]) => tablesAfter(sessionsView, recorded(past as Past[]) as never);

interface Looking {
  readonly roles?: readonly Role[];
  readonly person?: string;
  readonly now?: Instant;
  readonly admissions?: readonly Admission[];
}

/** The names of what is possible. */
function possible(
  past: readonly Event[],
  { roles = [], person = NOOR, now = NOON, admissions = [{ from: 1 }] as never }: Looking = {},
): string[] {
  const sessions = tablesOf(past);
  const governance = tablesAfter(protocolStatusView, recorded([...inDeliberation, ...past] as Past[]) as never);
  const found = sessionActionsFor(
    { sessions, governance, rules },
    { person, linked: true, member: true, roles, parties: [] },
    sessions.session.get('s') as SessionRow,
    admissions,
    now,
  );
  return (Object.keys(found) as (keyof AllowedSessionActions)[]).filter((one) =>
    one === 'vote' ? found.vote.length > 0 : found[one],
  );
}

describe('with a session', () => {
  test('members can check in while it runs, and check out after checking in', () => {
    expect(possible([called('s')], { now: after(NOON, { minutes: -1 }) })).toEqual(['apologise', 'addItem']);
    expect(possible([called('s')])).toEqual(['checkIn', 'apologise', 'addItem']);
    expect(possible([called('s'), came])).toEqual(['checkOut', 'addItem']);
    expect(possible([called('s')], { now: ENDS })).toEqual(['apologise', 'addItem']);
    expect(possible([called('s')], { admissions: [] })).not.toContain('checkIn');
    expect(possible([called('s'), opened('s'), came, closed('s')])).toEqual([]);
  });

  test('stewards can open it when it begins, then minute and close it; before that they can move it or call it off', () => {
    const roles = ['steward'] as const;
    expect(possible([called('s')], { roles, now: after(NOON, { days: -1 }) })).toEqual([
      'apologise',
      'nameSecretary',
      'revise',
      'addItem',
      'move',
      'callOff',
    ]);
    expect(possible([called('s')], { roles })).toEqual([
      'checkIn',
      'apologise',
      'attendance',
      'nameSecretary',
      'open',
      'revise',
      'addItem',
      'callOff',
    ]);
    expect(possible([called('s'), opened('s')], { roles })).toEqual([
      'checkIn',
      'apologise',
      'attendance',
      'nameSecretary',
      'note',
      'revise',
      'addItem',
      'close',
    ]);
    expect(possible([called('s'), opened('s'), closed('s')], { roles })).toEqual(['nameSecretary', 'note']);
  });

  test('in an emergency, people the charter names can lead it and call its votes, and can end only their own session', () => {
    const roles = ['guardian'] as const;
    const held = [called('s', 'emergency'), opened('s')];
    expect(possible(held, { roles: ['steward'] })).toEqual(['checkIn', 'apologise', 'nameSecretary']);
    expect(possible(held, { roles })).toEqual(['checkIn', 'apologise', 'note', 'vote', 'close']);
    expect(possible(held, { roles, person: ZARA })).toEqual(['checkIn', 'apologise', 'note', 'vote']);
    expect(possible([...held, { type: 'ProposalWithdrawn', data: { proposal: P } }], { roles })).toEqual([
      'checkIn',
      'apologise',
      'note',
      'close',
    ]);
    expect(
      possible([called('s', 'emergency'), called('other', 'emergency', ZARA), opened('other')], { roles }),
    ).toEqual(['checkIn', 'apologise', 'callOff']);
  });
});

describe('calling a session', () => {
  test('requires a role that the charter names', () => {
    const kinds = (...roles: Role[]) =>
      sessionKindsCallableBy({ person: NOOR, linked: true, member: true, roles, parties: [] }, rules);
    expect([kinds(), kinds('steward'), kinds('guardian'), kinds('steward', 'guardian')]).toEqual([
      [],
      ['ordinary'],
      ['emergency'],
      ['ordinary', 'emergency'],
    ]);
    expect(
      sessionKindsCallableBy(
        { person: NOOR, linked: true, member: true, roles: ['guardian'], parties: [] },
        FOUNDING_RULES,
      ),
    ).toEqual([]);
  });

  test('in an emergency is blocked during another emergency session, and for some time afterwards', () => {
    const away = (by: string, ...past: readonly SessionEvent[]) => emergencyObstaclesFor(tablesOf(past), by, emergency);
    const other = called('other', 'emergency', ZARA);
    expect(away(NOOR, other)).toEqual({});
    expect(away(ZARA, other)).toEqual({ by: 'other' });
    expect(away(NOOR, other, opened('other'))).toEqual({ by: 'other' });
    expect(away(NOOR, other, opened('other'), closed('other'))).toEqual({ until: after(NOON, emergency.every) });
    // Where no vote was opened, it counts for its convener alone.
    expect(away(NOOR, other, opened('other'), closed('other', { idle: true }))).toEqual({});
    expect(away(ZARA, other, opened('other'), closed('other', { idle: true }))).toEqual({
      until: after(NOON, emergency.every),
    });
  });

  test('in an emergency is only for barriers, rallies and clauses with an end date', () => {
    const barrier: Measure = {
      kind: 'raise-barrier',
      scope: { materials: 'all', parties: 'all-external', exceptions: [] },
      transit: 'return',
      reasons: 'So.',
      until: ENDS,
    };
    expect(
      [barrier, measure, { ...measure, until: ENDS }, { kind: 'resolution' } as const].map((one) =>
        isForEmergency(one),
      ),
    ).toEqual([true, false, true, false]);
  });
});

test('upcoming sessions are listed by start time, and past ones by when they were called', () => {
  const late = called('late', 'ordinary', ILMARI, after(NOON, { days: 9 }));
  const soon = called('soon');
  const over = called('over');
  const tables = tablesOf([over, late, soon, opened('over'), closed('over')]);
  expect(upcomingSessions(tables).map(({ key }) => key)).toEqual(['soon', 'late']);
  expect(pastSessions(tables, VISITOR).rows.map(({ key }) => key)).toEqual(['over']);
});
