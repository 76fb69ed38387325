// Offices: who holds a role, for how long, and that nobody is taken away whom the community needs there.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  applyRulesChange,
  CHARTER_STREAM,
  communityView,
  findRulesFault,
  FOUNDING_RULES,
  holdsRole,
  membership,
  memberStream,
  minimumHoldersOf,
  officeDecider,
  officeholdingDecider,
  officeKeepingProcess,
  OFFICES,
  listRoleHolders,
  areRulesEquivalent,
  termEndingProcess,
  type CharterEvent,
  type MembershipEvent,
  type Office,
  type OfficeEvent,
} from '#community';
import { ServiceModule } from '#service.module.ts';
import { bindingsOf } from '#http';
import { EndRole, KeepOffice, LayDownRole } from '#community/membership/office.commands.ts';
import { ConfirmSuspension, LeaveCommunity } from '#community/membership/standing.commands.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { CarryOutOnPerson } from '#governance/enactment/enactment.commands.ts';
import { after, SYSTEM_ACTOR, type Event, type Viewer } from '#kernel';
import { toRecordedEvent, type Views } from '#runtime';
import { catalogue } from '#registry.ts';
import { inForce, passed } from '../../governance/village.ts';
import { as, executorOver, settle } from '../../engine/runtime/service.ts';
import { folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { tablesAfter } from '../../support/memory-tables.ts';

const MARA = '0000000a-0000-5000-8000-000000000000';
const SUMMER = after(NOON, { days: 60 });
const admitted = (person: string, roles: readonly ('member' | Office)[] = ['member']): MembershipEvent => ({
  type: 'MemberAdmitted',
  data: { person, roles, as: 'admitted' },
});
const granted = (role: Office, until?: string, person = MARA): MembershipEvent => ({
  type: 'RoleGranted',
  data: { person, role, ...(until === undefined ? {} : { until }), proposal: 'p' },
});
const recalled = (role: Office): MembershipEvent => ({
  type: 'RoleRecalled',
  data: { person: MARA, role, proposal: 'q' },
});
const ended = (role: Office, until = SUMMER): MembershipEvent => ({
  type: 'RoleEnded',
  data: { person: MARA, role, until },
});
const laidDown = (role: Office): MembershipEvent => ({ type: 'RoleLaidDown', data: { person: MARA, role } });

describe('a role', () => {
  test('is held from its grant until a recall, the end of its term or a resignation', () => {
    const held = (...events: readonly MembershipEvent[]) =>
      holdsRole(folded(membership, admitted(MARA), ...events), 'keeper');
    expect(held()).toBe(false);
    expect(held(granted('keeper'))).toBe(true);
    expect(held(granted('keeper', SUMMER), granted('keeper'))).toBe(true);
    for (const taken of [recalled, ended, laidDown])
      expect([taken('keeper').type, held(granted('keeper', SUMMER), taken('keeper'))]).toEqual([
        taken('keeper').type,
        false,
      ]);
  });

  test('has the term of its last grant, or none', () => {
    expect(
      folded(membership, admitted(MARA), granted('keeper', SUMMER), granted('auditor', SUMMER), granted('auditor')),
    ).toMatchObject({ terms: { keeper: SUMMER } });
    expect(folded(membership, admitted(MARA), granted('keeper', SUMMER), recalled('keeper')).terms).toEqual({});
  });

  test('ends automatically, once, when its term is over and no earlier', () => {
    const end = { person: MARA, role: 'keeper', until: SUMMER } as const;
    const keeper = given(officeholdingDecider, admitted(MARA), granted('keeper', SUMMER), { indispensable: [] });
    keeper.when('EndRole', end, { now: SUMMER }).then(ended('keeper'));
    keeper.when('EndRole', end, { now: NOON }).thenRefused('TermNotOver', { until: SUMMER });
    given(officeholdingDecider, admitted(MARA), granted('keeper', SUMMER), granted('keeper'), { indispensable: [] })
      .when('EndRole', end, { now: SUMMER })
      .thenRefused('RoleNotHeld');
    given(officeholdingDecider, admitted(MARA), granted('keeper', SUMMER), ended('keeper'), { indispensable: [] })
      .when('EndRole', end, { now: SUMMER })
      .thenRefused('RoleNotHeld');
  });

  test('stays with an indispensable holder past its term, and they cannot resign', () => {
    const needed = given(officeholdingDecider, admitted(MARA), granted('keeper', SUMMER), {
      indispensable: ['keeper'],
    });
    needed
      .when('EndRole', { person: MARA, role: 'keeper', until: SUMMER }, { now: SUMMER })
      .thenRefused('RoleMinimum', { role: 'keeper' });
    needed.when('LayDownRole', { role: 'keeper' }, { actor: MARA }).thenRefused('RoleMinimum');
  });

  test('can be resigned by its holder', () => {
    given(officeholdingDecider, admitted(MARA), granted('keeper'), { indispensable: [] })
      .when('LayDownRole', { role: 'keeper' }, { actor: MARA })
      .then(laidDown('keeper'));
    given(officeholdingDecider, admitted(MARA), { indispensable: [] })
      .when('LayDownRole', { role: 'keeper' }, { actor: MARA })
      .thenRefused('RoleNotHeld');
  });
});

describe('a role’s obligations', () => {
  test('the end of the term stays scheduled until the role is lost or gets a new term', () => {
    const key = `keeper/${MARA}`;
    given(termEndingProcess, granted('keeper', SUMMER))
      .thenOwed(key)
      .thenRuns(key, { command: 'EndRole', body: { person: MARA, role: 'keeper', until: SUMMER } }, SUMMER);
    given(termEndingProcess, granted('keeper')).thenOwed();
    for (const over of [recalled('keeper'), ended('keeper'), laidDown('keeper'), granted('keeper')])
      given(termEndingProcess, granted('keeper', SUMMER), over).thenOwed();
    const later = after(SUMMER, { days: 1 });
    given(termEndingProcess, granted('keeper', SUMMER), granted('keeper', later)).thenRuns(
      key,
      { command: 'EndRole', body: { person: MARA, role: 'keeper', until: later } },
      later,
    );
  });

  test('every change is entered in the office’s register, including changes from before the register existed', () => {
    given(officeKeepingProcess, admitted(MARA, ['member', 'steward', 'keeper'])).thenOwed(
      `keeper/${MARA}`,
      `steward/${MARA}`,
    );
    given(officeKeepingProcess, admitted(MARA)).thenOwed();
    const entered: OfficeEvent = { type: 'OfficeEntered', data: { role: 'keeper', person: MARA } };
    given(officeKeepingProcess, granted('keeper'), entered).thenOwed();
    for (const change of [granted('keeper'), recalled('keeper'), ended('keeper'), laidDown('keeper')])
      given(officeKeepingProcess, granted('keeper'), entered, change).thenOwed(`keeper/${MARA}`);
  });

  test('the register records who holds the role at the time of writing', () => {
    const holder = folded(membership, admitted(MARA), granted('keeper'));
    const keep = { role: 'keeper', person: MARA } as const;
    given(officeDecider, { holder }).when('KeepOffice', keep).then({ type: 'OfficeEntered', data: keep });
    given(officeDecider, { holder: folded(membership, admitted(MARA)) })
      .when('KeepOffice', keep)
      .then({ type: 'OfficeVacated', data: keep });
    const entered = (person: string): OfficeEvent => ({ type: 'OfficeEntered', data: { role: 'keeper', person } });
    expect(
      folded(officeDecider, entered('a'), entered('b'), entered('a'), {
        type: 'OfficeVacated',
        data: { role: 'keeper', person: 'b' },
      }),
    ).toEqual(['a']);
  });
});

describe('a role’s minimum number of holders', () => {
  test('comes from the charter, and is always at least one steward', () => {
    expect(OFFICES.map((role) => minimumHoldersOf(FOUNDING_RULES, role))).toEqual([1, 0, 0, 0, 0, 0]);
    expect(minimumHoldersOf({ ...FOUNDING_RULES, roleMinimum: { steward: 0, keeper: 3 } }, 'steward')).toBe(1);
    expect(minimumHoldersOf({ ...FOUNDING_RULES, roleMinimum: { keeper: 3 } }, 'keeper')).toBe(3);
  });

  test('is changed like any rule, within bounds', () => {
    const three = applyRulesChange(FOUNDING_RULES, { roleMinimum: { keeper: 3 } });
    expect(findRulesFault(three)).toBeUndefined();
    expect(findRulesFault({ ...three, roleMinimum: { keeper: 101 } })).toContain('at the least');
    expect(areRulesEquivalent(three, FOUNDING_RULES)).toBe(false);
    expect(areRulesEquivalent({ ...FOUNDING_RULES, roleMinimum: { keeper: 0 } }, FOUNDING_RULES)).toBe(true);
  });
});

describe('the view of roles', () => {
  const events: Past<Event>[] = [
    admitted('zara', ['member', 'steward']),
    admitted(MARA),
    granted('keeper', SUMMER),
    granted('auditor', after(SUMMER, { days: -1 })),
    granted('arbiter'),
    recalled('arbiter'),
  ];
  const tables = tablesAfter(communityView, recorded<Event>(events));
  const member: Viewer = { person: 'zara', linked: true, member: true, roles: ['member'], parties: [] };
  const shown = (viewer: Viewer, role?: Office) =>
    listRoleHolders(tables, viewer, () => undefined, role === undefined ? {} : { role }).rows.map((row) =>
      `${row.role} ${row.person} ${row.until ?? ''}`.trim(),
    );

  test('shows members every holder and term, and shows others only their own roles', () => {
    expect(shown(member)).toEqual([
      'steward zara',
      `keeper ${MARA} ${SUMMER}`,
      `auditor ${MARA} ${after(SUMMER, { days: -1 })}`,
    ]);
    expect(shown(member, 'keeper')).toEqual([`keeper ${MARA} ${SUMMER}`]);
    expect(shown({ ...member, member: false, person: MARA }, 'auditor')).toHaveLength(1);
    expect(shown({ ...member, member: false, person: 'another' })).toEqual([]);
  });
});

/** One step of a history: who of six loses which of two roles how, at which replica, after how many turns. */
const step = fc.record({
  person: fc.nat(5),
  role: fc.constantFrom<Office>('steward', 'keeper'),
  how: fc.constantFrom('laid down', 'recalled', 'granted', 'ended', 'registered', 'left', 'suspended'),
  replica: fc.nat(1),
  turns: fc.nat(6),
});
const PEOPLE = [1, 2, 3, 4, 5, 6].map((n) => `0000000${n}-0000-5000-8000-000000000000`);
const OVER = '2000-01-01T00:00:00.000Z';
/** The others are keepers only: stewards are not suspended. */
const STEWARDS = PEOPLE.slice(0, 4);
const LATER = '2000-01-20T00:00:00.000Z';

test('no interleaving of resignations, recalls, grants, ends, suspensions and departures on two replicas brings a role below its minimum', async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 1, maxLength: 24 }),
      fc.nat(3),
      fc.nat(3),
      async (steps, stewards, keepers) => {
        const log = new MemoryLog({ voids: true });
        const write = (stream: string, ...events: readonly Event[]) =>
          log.append({
            stream,
            expected: log.streamHead(stream)?.revision ?? 'none',
            events: events.map((event) => catalogue.encode(event)),
            guards: [],
            commandId: crypto.randomUUID(),
            attempt: 0,
            metadata: { actor: SYSTEM_ACTOR },
          });
        const rules = { ...FOUNDING_RULES, roleMinimum: { steward: stewards, keeper: keepers } };
        const [founded, ...rest] = inForce as [Extract<CharterEvent, { type: 'CommunityFounded' }>, ...CharterEvent[]];
        await write(CHARTER_STREAM, { ...founded, data: { ...founded.data, rules } }, ...rest);
        const motions: Record<string, number> = {};
        for (const person of PEOPLE) {
          const steward = STEWARDS.includes(person);
          await write(
            memberStream(person),
            admitted(person, steward ? ['member', 'steward'] : ['member']),
            granted('keeper', OVER, person),
          );
          if (!steward)
            motions[person] = (
              await write(memberStream(person), {
                type: 'SuspensionMoved',
                data: { person, by: STEWARDS[0], ground: 'harassment', reasons: '', until: LATER, lapsesAt: LATER },
              })
            ).lastPosition;
          for (const role of steward ? (['steward', 'keeper'] as const) : (['keeper'] as const))
            await write(`office-${role}`, { type: 'OfficeEntered', data: { role, person } });
        }
        // A recall looks up the terms that are won but not begun, and here there are none.
        const views: Views = { read: (view) => Promise.resolve({ position: 0, tables: tablesAfter(view, []) }) };
        const parts = { catalogue, bindings: bindingsOf(ServiceModule), views };
        const replicas = [executorOver(log, parts), executorOver(log, parts)];
        const proposalOf = (nth: number) => `00000000-0000-5000-8000-${String(nth).padStart(12, '0')}`;
        for (const [nth, { person: n, role, how }] of steps.entries()) {
          if (how !== 'recalled' && how !== 'granted') continue;
          const proposal = proposalOf(nth);
          await write(
            proposalStream(proposal),
            ...passed.map(({ type, data }) => ({ type, data: { ...data, proposal } })),
          );
          await write(CHARTER_STREAM, {
            type: 'MeasureOrdered',
            data: {
              proposal,
              order: { kind: how === 'recalled' ? 'recall-role' : 'grant-role', person: PEOPLE[n], role },
            },
          });
        }
        const done = steps.map(async ({ person: n, role, how, replica, turns }, nth) => {
          const person = PEOPLE[n] as string;
          for (let turn = 0; turn < turns; turn += 1) await new Promise((resolve) => setImmediate(resolve));
          const send = (actor: string) => as(replicas[replica] ?? executorOver(log, parts), actor);
          if (how === 'laid down') return settle(send(person)(LayDownRole, { role }));
          if (how === 'recalled' || how === 'granted')
            return settle(send(SYSTEM_ACTOR)(CarryOutOnPerson, { proposal: proposalOf(nth), person }));
          if (how === 'left') return settle(send(person)(LeaveCommunity, {}));
          if (how === 'suspended')
            return settle(
              send(STEWARDS[1 + (turns % 3)] as string)(ConfirmSuspension, { person, motion: motions[person] ?? 1 }),
            );
          if (how === 'ended') return settle(send(SYSTEM_ACTOR)(EndRole, { person, role, until: OVER }));
          return settle(send(SYSTEM_ACTOR)(KeepOffice, { role, person }));
        });
        const answers = await Promise.all(done);
        for (const answer of answers)
          if (!answer.startsWith('{'))
            expect(answer).toMatch(
              /^(RoleMinimum|RoleNotHeld|RoleHeldAlready|NotAMember|StewardRequired|RecalledByVoteOnly|SuspendedAlready|NoSuspensionMoved)/,
            );
        const holding = { steward: new Set(STEWARDS), keeper: new Set(PEOPLE) };
        const away = new Set<string>();
        for (const stored of log.readAll(1)) {
          const event = toRecordedEvent(catalogue, stored) as MembershipEvent | undefined;
          if (event?.type === 'RoleGranted' && !away.has(event.data.person))
            holding[event.data.role as 'steward' | 'keeper'].add(event.data.person);
          if (event?.type === 'MemberLeft' || event?.type === 'MemberSuspended') {
            away.add(event.data.person);
            for (const role of ['steward', 'keeper'] as const) holding[role].delete(event.data.person);
          }
          if (event?.type === 'RoleLaidDown' || event?.type === 'RoleRecalled' || event?.type === 'RoleEnded')
            holding[event.data.role as 'steward' | 'keeper'].delete(event.data.person);
          expect(holding.steward.size).toBeGreaterThanOrEqual(Math.max(1, stewards));
          expect(holding.keeper.size).toBeGreaterThanOrEqual(keepers);
        }
        await Promise.all(replicas.map((one) => one.close()));
        await log.shutdown();
      },
    ),
    { numRuns: 60 },
  );
});
