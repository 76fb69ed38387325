// The standing of members: refusal and appeal, leaving, suspension and its judges, and what rolls say of it.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  admissionDecider,
  applyEventToAdmissions,
  admissionsOf,
  communityView,
  isOnRoll,
  judgeDrawingProcess,
  leavingDecider,
  drawCandidates,
  membership,
  strikingOffProcess,
  officeholdingDecider,
  officeKeepingProcess,
  listRoleHolders,
  listRollAtFreeze,
  qualifiesForRoll,
  strikingOffDecider,
  memberSuspensionDecider,
  listSuspensionsAwaiting,
  readMemberSuspension,
  suspensionDeadlinesProcess,
  termEndingProcess,
  loadViewer,
  type Admission,
  type MembershipEvent,
  type ReinstatementReason,
} from '#community';
import { readRoll } from '#governance/voting/roll.ts';
import { after, maySee, msOf, SYSTEM_ACTOR, type Recorded, type Role, type Viewer } from '#kernel';
import type { WholeLog } from '#runtime';
import { living } from '../../governance/village.ts';
import { at, folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';

const MARA = 'mara';
const ZARA = 'zara';
const OREN = 'oren';
const IVA = 'iva';
const DAY = 86_400_000;
const MONTH = after(NOON, { days: 30 });
const WEEK = after(NOON, { days: 7 });

const admitted = (person: string, roles: readonly Role[] = ['member']): MembershipEvent => ({
  type: 'MemberAdmitted',
  data: { person, roles, as: 'admitted' },
});
const applied: MembershipEvent = { type: 'MembershipApplied', data: { person: MARA, invitation: 'i' } };
const refused = (by: string): MembershipEvent => ({
  type: 'ApplicationRefused',
  data: { person: MARA, by, reasons: 'sealed' },
});
const left = (roles: readonly Role[] = ['member']): MembershipEvent => ({
  type: 'MemberLeft',
  data: { person: MARA, roles },
});
const expelled: MembershipEvent = { type: 'MemberExpelled', data: { person: MARA, roles: ['member'], proposal: 'p' } };
const moved = (until = MONTH, by: string = ZARA): MembershipEvent => ({
  type: 'SuspensionMoved',
  data: { person: MARA, by, ground: 'harassment', reasons: 'sealed', until, lapsesAt: after(NOON, { days: 3 }) },
});
const suspended = (until = MONTH, roles: readonly Role[] = ['member']): MembershipEvent => ({
  type: 'MemberSuspended',
  data: { person: MARA, roles, by: [ZARA, OREN], ground: 'harassment', until, appealUntil: WEEK },
});
const appealed: MembershipEvent = {
  type: 'SuspensionAppealed',
  data: { person: MARA, statement: 'sealed', rulingUntil: WEEK },
};
const drawn = (...judges: readonly string[]): MembershipEvent => ({
  type: 'JudgesDrawn',
  data: { person: MARA, seed: 's', candidates: judges, judges },
});
const judged = (judge: string, finding: 'upheld' | 'overturned'): MembershipEvent => ({
  type: 'SuspensionJudged',
  data: { person: MARA, judge, finding, reasons: 'sealed' },
});
const confirmed = (because: 'no-appeal' | 'upheld' = 'no-appeal'): MembershipEvent => ({
  type: 'SuspensionConfirmed',
  data: { person: MARA, because },
});
const reinstated = (because: ReinstatementReason, roles: readonly Role[] = ['member']): MembershipEvent => ({
  type: 'MemberReinstated',
  data: { person: MARA, roles, because },
});

const steward = folded(membership, admitted(ZARA, ['member', 'steward']));
const anybody = folded(membership, admitted(IVA));
const context = { officer: steward, indispensable: [], candidates: [] };

describe('an application', () => {
  const refusal = { person: MARA, reasons: 'sealed' };

  test('is refused by a steward with reasons, and only a different steward can refuse the appeal', () => {
    given(leavingDecider, applied, context).when('RefuseApplication', refusal, { actor: ZARA }).then(refused(ZARA));
    given(leavingDecider, applied, { ...context, officer: anybody })
      .when('RefuseApplication', refusal, { actor: IVA })
      .thenRefused('StewardRequired');
    given(leavingDecider, admitted(MARA), context)
      .when('RefuseApplication', refusal, { actor: ZARA })
      .thenRefused('NotAnApplicant');
    const again: MembershipEvent = { type: 'RefusalAppealed', data: { person: MARA, statement: 'sealed' } };
    given(memberSuspensionDecider, applied, refused(ZARA), context)
      .when('AppealDecision', { statement: 'sealed' }, { actor: MARA })
      .then(again);
    given(leavingDecider, applied, refused(ZARA), again, context)
      .when('RefuseApplication', refusal, { actor: ZARA })
      .thenRefused('RefusedBefore');
    given(leavingDecider, applied, refused(ZARA), again, context)
      .when('RefuseApplication', refusal, { actor: OREN })
      .then(refused(OREN));
    given(memberSuspensionDecider, applied, refused(ZARA), again, refused(OREN), context)
      .when('AppealDecision', { statement: 'sealed' }, { actor: MARA })
      .thenRefused('AppealedBefore');
    given(admissionDecider, applied, refused(ZARA), again, {
      charter: living,
      admitter: steward,
      stewards: [ZARA],
      invitation: { status: 'absent' },
    })
      .when('AdmitMember', { person: MARA })
      .then(admitted(MARA));
  });

  test('can be repeated a month after a refusal, a year after an expulsion, and at once after leaving', () => {
    const anew: MembershipEvent = { type: 'MembershipApplied', data: { person: MARA } };
    const applies = (now: string, ...past: readonly MembershipEvent[]) =>
      given(leavingDecider, ...past, context).when('ApplyAnew', {}, { actor: MARA, now });
    applies(after(NOON, { days: 29 }), applied, refused(ZARA)).thenRefused('AppliedTooEarly', { earliest: MONTH });
    applies(MONTH, applied, refused(ZARA)).then(anew);
    applies(MONTH, admitted(MARA), expelled).thenRefused('AppliedTooEarly');
    applies(after(NOON, { days: 365 }), admitted(MARA), expelled).then(anew);
    applies(NOON, admitted(MARA), left()).then(anew);
    // Whoever leaves while suspended does not come back before that would have been over.
    applies(WEEK, admitted(MARA), suspended(), left()).thenRefused('AppliedTooEarly', { earliest: MONTH });
    applies(MONTH, admitted(MARA), suspended(), left()).then(anew);
    applies(NOON, admitted(MARA), suspended(), reinstated('lifted'), left()).then(anew);
    applies(NOON, admitted(MARA)).thenRefused('AlreadyMember');
    applies(NOON, admitted(MARA), suspended()).thenRefused('AlreadyMember');
    applies(NOON).thenRefused('InvitationNotAccepted');
  });

  test('from a former member leads to an admission marked as a readmission', () => {
    given(
      admissionDecider,
      admitted(MARA),
      left(),
      { type: 'MembershipApplied', data: { person: MARA } },
      { charter: living, admitter: steward, stewards: [ZARA], invitation: { status: 'absent' } },
    )
      .when('AdmitMember', { person: MARA })
      .then({ type: 'MemberAdmitted', data: { person: MARA, roles: ['member'], as: 'admitted', again: true } });
  });
});

describe('leaving', () => {
  test('is each person’s own choice, even a founder’s, and ends their roles', () => {
    given(leavingDecider, admitted(MARA, ['member', 'keeper']), context)
      .when('LeaveCommunity', {}, { actor: MARA })
      .then(left(['member', 'keeper']));
    given(leavingDecider, admitted(MARA), suspended(), context)
      .when('LeaveCommunity', {}, { actor: MARA })
      .then(left());
    given(leavingDecider, admitted(MARA), left(), context)
      .when('LeaveCommunity', {}, { actor: MARA })
      .thenRefused('NotAMember');
    given(leavingDecider, admitted(MARA), context)
      .when('LeaveCommunity', {}, { actor: MARA, onBehalfOf: 'party' })
      .thenRefused('PersonRequired');
    expect(folded(membership, admitted(MARA, ['member', 'keeper']), left(['member', 'keeper']))).toMatchObject({
      status: 'left',
      roles: [],
    });
  });

  test('waits for a successor if the person is indispensable', () => {
    const needed = { ...context, indispensable: ['steward'] as const };
    given(leavingDecider, admitted(MARA, ['member', 'steward']), needed)
      .when('LeaveCommunity', {}, { actor: MARA })
      .thenRefused('RoleMinimum', { roles: ['steward'] });
    // Others do without the roles of who is suspended already.
    given(leavingDecider, admitted(MARA, ['member', 'keeper']), suspended(), needed)
      .when('LeaveCommunity', {}, { actor: MARA })
      .then(left(['member', 'keeper']));
  });
});

describe('a member who has died or moved away', () => {
  const about = { officer: steward, entered: undefined, indispensable: [] };
  const says: MembershipEvent = { type: 'StrikingMoved', data: { person: MARA, by: ZARA, because: 'moved-away' } };
  const agreed: MembershipEvent = {
    type: 'StrikingConfirmed',
    data: { person: MARA, by: OREN, because: 'moved-away', effectiveAt: after(NOON, { days: 14 }) },
  };
  const gone: MembershipEvent = {
    type: 'MemberLeft',
    data: { person: MARA, roles: ['member'], because: 'moved-away' },
  };

  test('is struck off when two stewards agree and nobody stops it within two weeks', () => {
    given(strikingOffDecider, admitted(MARA), about)
      .when('MoveStriking', { person: MARA, because: 'moved-away' }, { actor: ZARA })
      .then(says);
    given(strikingOffDecider, about)
      .when('MoveStriking', { person: MARA, because: 'died' }, { actor: ZARA })
      .thenRefused('NotAMember');
    given(strikingOffDecider, { ...about, entered: { position: 1, time: 1 } })
      .when('MoveStriking', { person: MARA, because: 'moved-away' }, { actor: ZARA })
      .then(says);
    given(strikingOffDecider, admitted(MARA), says, about)
      .when('ConfirmStriking', { person: MARA }, { actor: ZARA })
      .thenRefused('AnotherSteward');
    given(strikingOffDecider, admitted(MARA), says, about)
      .when('ConfirmStriking', { person: MARA }, { actor: OREN })
      .then(agreed);
    const pending = given(strikingOffDecider, admitted(MARA), says, agreed, { ...about, officer: anybody });
    pending
      .when('StopStriking', { person: MARA }, { actor: MARA })
      .then({ type: 'StrikingStopped', data: { person: MARA, by: MARA } });
    pending.when('StopStriking', { person: MARA }, { actor: IVA }).thenRefused('StewardRequired');
    pending.when('StrikeMember', { person: MARA }, { actor: SYSTEM_ACTOR }).thenRefused('NoStriking');
    pending.when('StrikeMember', { person: MARA }, { actor: SYSTEM_ACTOR, now: after(NOON, { days: 14 }) }).then(gone);
    given(strikingOffProcess, agreed).thenRuns(
      MARA,
      { command: 'StrikeMember', body: { person: MARA } },
      after(NOON, { days: 14 }),
    );
    given(strikingOffProcess, agreed, gone).thenOwed();
  });

  test('is not struck off once two stewards have recognised and admitted them', () => {
    const entered = { position: 1, time: msOf(NOON) };
    const recognised: MembershipEvent = {
      type: 'MemberAdmitted',
      data: { person: MARA, roles: ['member'], as: 'admitted', entered },
    };
    given(strikingOffDecider, says, agreed, recognised, about)
      .when('StrikeMember', { person: MARA }, { actor: SYSTEM_ACTOR, now: after(NOON, { days: 14 }) })
      .thenRefused('NoStriking');
    given(strikingOffProcess, agreed, recognised).thenOwed();
    given(communityView, says, recognised).then('striking', {});
  });

  test('is left off new rolls, but keeps their vote on a roll that is already fixed', () => {
    const state = folded(membership, admitted(MARA), says, agreed, gone);
    expect(state).toMatchObject({ status: 'left', roles: [] });
    expect(state.striking).toBeUndefined();
    expect([1, 4].map((position) => isOnRoll(state, { position, time: msOf(NOON) }, {}))).toEqual([true, false]);
  });
});

describe('a suspension', () => {
  const move = { person: MARA, ground: 'harassment', reasons: 'sealed' } as const;
  /** `motion`: the position of the second event. */
  const confirm = { person: MARA, motion: 2 };

  test('needs two stewards, within three days', () => {
    given(memberSuspensionDecider, admitted(MARA), context).when('MoveSuspension', move, { actor: ZARA }).then(moved());
    const waits = given(memberSuspensionDecider, admitted(MARA), moved(), context);
    waits.when('ConfirmSuspension', confirm, { actor: OREN }).then(suspended());
    waits.when('ConfirmSuspension', confirm, { actor: ZARA }).thenRefused('AnotherSteward');
    waits
      .when('ConfirmSuspension', confirm, { actor: OREN, now: after(NOON, { days: 3 }) })
      .thenRefused('NoSuspensionMoved');
    given(memberSuspensionDecider, admitted(MARA), context)
      .when('ConfirmSuspension', confirm, { actor: OREN })
      .thenRefused('NoSuspensionMoved');
    given(memberSuspensionDecider, admitted(MARA), { ...context, officer: anybody })
      .when('MoveSuspension', move, { actor: IVA })
      .thenRefused('StewardRequired');
    given(memberSuspensionDecider, admitted(MARA), moved(), suspended(), context)
      .when('MoveSuspension', move, { actor: ZARA })
      .thenRefused('SuspendedAlready');
    given(memberSuspensionDecider, context).when('MoveSuspension', move, { actor: ZARA }).thenRefused('NotAMember');
  });

  test('is confirmed as the second steward read it, even if other motions are added or replace it', () => {
    const brief = after(NOON, { seconds: 36 });
    const confirms = (motion: number, ...motions: readonly MembershipEvent[]) =>
      given(memberSuspensionDecider, admitted(MARA), ...motions, context).when(
        'ConfirmSuspension',
        { person: MARA, motion },
        { actor: OREN },
      );
    confirms(2, moved(), moved(brief, IVA)).then(suspended());
    confirms(3, moved(), moved(brief, IVA)).then({
      ...suspended(brief),
      data: { ...suspended(brief).data, by: [IVA, OREN] },
    } as MembershipEvent);
    confirms(2, moved(), moved(brief)).thenRefused('NoSuspensionMoved');
    const tables = (...more: readonly MembershipEvent[]) =>
      tablesAfter(communityView, recorded<MembershipEvent>([admitted(MARA), moved(), moved(brief, IVA), ...more]));
    const waits = (person: string, ...more: readonly MembershipEvent[]) =>
      listSuspensionsAwaiting(
        tables(...more),
        { person, linked: true, member: true, roles: ['steward'], parties: [] },
        NOON,
        9,
      ).map(({ motion }) => motion);
    expect([waits(OREN), waits(IVA), waits(OREN, suspended())]).toEqual([[2, 3], [2], []]);
    expect(
      readMemberSuspension(
        tables(),
        { person: MARA, linked: true, member: true, roles: [], parties: [] },
        () => 'in the clear',
        MARA,
      )?.motions,
    ).toMatchObject([
      { motion: 2, by: ZARA, until: MONTH, reasons: 'in the clear' },
      { motion: 3, by: IVA, until: brief },
    ]);
  });

  test('cannot apply to stewards, to those who oversee them, or to anybody indispensable', () => {
    for (const role of ['steward', 'guardian', 'arbiter', 'auditor'] as const) {
      given(memberSuspensionDecider, admitted(MARA, ['member', role]), context)
        .when('MoveSuspension', move, { actor: ZARA })
        .thenRefused('RecalledByVoteOnly', { roles: [role] });
      given(memberSuspensionDecider, admitted(MARA, ['member', role]), moved(), context)
        .when('ConfirmSuspension', confirm, { actor: OREN })
        .thenRefused('RecalledByVoteOnly');
    }
    given(memberSuspensionDecider, admitted(MARA, ['member', 'keeper']), { ...context, indispensable: ['keeper'] })
      .when('MoveSuspension', move, { actor: ZARA })
      .thenRefused('RoleMinimum');
  });

  test('lasts at most thirty days in a year, however it is split up', () => {
    const until = after(NOON, { days: 31 });
    given(memberSuspensionDecider, admitted(MARA), context)
      .when('MoveSuspension', { ...move, until }, { actor: ZARA })
      .thenRefused('SuspensionLimit', { latest: MONTH });
    given(memberSuspensionDecider, admitted(MARA), context)
      .when('MoveSuspension', { ...move, until: NOON }, { actor: ZARA })
      .thenRefused('SuspensionLimit');
    const past = [admitted(MARA), suspended(), at(reinstated('overturned'), { time: msOf(NOON) + 20 * DAY })];
    const later = (days: number) =>
      given(memberSuspensionDecider, ...past, context).when(
        'MoveSuspension',
        { ...move, until: after(NOON, { days: days + 11 }) },
        { actor: ZARA, now: after(NOON, { days }) },
      );
    later(100).thenRefused('SuspensionLimit', { latest: after(NOON, { days: 110 }) });
    expect(later(376).decision.accepted).toBe(true);
  });

  test('can be lifted only by a steward who decided it', () => {
    const inForce = given(
      memberSuspensionDecider,
      admitted(MARA, ['member', 'keeper']),
      suspended(MONTH, ['member', 'keeper']),
      context,
    );
    inForce.when('LiftSuspension', { person: MARA }, { actor: OREN }).then(reinstated('lifted', ['member', 'keeper']));
    inForce.when('LiftSuspension', { person: MARA }, { actor: IVA }).thenRefused('NotTheirSuspension');
    given(memberSuspensionDecider, admitted(MARA), context)
      .when('LiftSuspension', { person: MARA }, { actor: OREN })
      .thenRefused('NotSuspended');
  });

  test('can be appealed once, within a week, and is judged by a majority of the drawn judges', () => {
    const appeals = (now: string, ...past: readonly MembershipEvent[]) =>
      given(memberSuspensionDecider, admitted(MARA), ...past, context).when(
        'AppealDecision',
        { statement: 'sealed' },
        { actor: MARA, now },
      );
    appeals(NOON, suspended()).then(appealed);
    appeals(WEEK, suspended()).thenRefused('NothingToAppeal');
    appeals(NOON, suspended(), confirmed()).thenRefused('NothingToAppeal');
    appeals(NOON).thenRefused('NothingToAppeal');
    appeals(NOON, suspended(), appealed).thenRefused('AppealedBefore');
    const judges = (...opinions: readonly MembershipEvent[]) =>
      given(memberSuspensionDecider, admitted(MARA), suspended(), appealed, drawn('a', 'b', 'c'), ...opinions, {
        ...context,
        officer: anybody,
      });
    const opinion = (finding: 'upheld' | 'overturned') => ({ person: MARA, finding, reasons: 'sealed' });
    judges().when('JudgeSuspension', opinion('upheld'), { actor: 'a' }).then(judged('a', 'upheld'));
    judges(judged('a', 'upheld'))
      .when('JudgeSuspension', opinion('upheld'), { actor: 'b' })
      .then(judged('b', 'upheld'), confirmed('upheld'));
    judges(judged('a', 'upheld'))
      .when('JudgeSuspension', opinion('overturned'), { actor: 'b' })
      .then(judged('b', 'overturned'));
    judges(judged('a', 'overturned'))
      .when('JudgeSuspension', opinion('overturned'), { actor: 'c' })
      .then(judged('c', 'overturned'), reinstated('overturned'));
    judges(judged('a', 'upheld'))
      .when('JudgeSuspension', opinion('upheld'), { actor: 'a' })
      .thenRefused('JudgedAlready');
    judges().when('JudgeSuspension', opinion('upheld'), { actor: 'd' }).thenRefused('NotAJudge');
    judges().when('JudgeSuspension', opinion('upheld'), { actor: 'a', now: WEEK }).thenRefused('NothingToAppeal');
  });

  test('is judged by an odd number of drawn judges, and ends if nobody can judge it', () => {
    const drawing = (...candidates: readonly string[]) =>
      given(memberSuspensionDecider, admitted(MARA), suspended(), appealed, { ...context, candidates }).when(
        'DrawJudges',
        {
          person: MARA,
        },
      );
    const lot = (candidates: readonly string[]) => {
      const { decision } = drawing(...candidates);
      const [lots] = decision.accepted ? decision.events : [];
      if (lots?.type !== 'JudgesDrawn') throw new Error('nobody was drawn');
      return lots.data;
    };
    const { seed, judges } = lot(['d', 'c', 'b', 'a']);
    expect(judges).toEqual(drawCandidates(seed, ['a', 'b', 'c', 'd'], 3));
    expect(lot(['a', 'b']).judges).toHaveLength(1);
    expect(drawing().state).toMatchObject({ status: 'member' });
  });

  test('ends automatically when it expires, or when its judges do not rule in time', () => {
    const settles = (now: string, ...past: readonly MembershipEvent[]) =>
      given(memberSuspensionDecider, admitted(MARA), ...past, context).when(
        'SettleSuspension',
        { person: MARA },
        { actor: SYSTEM_ACTOR, now },
      );
    settles(WEEK, suspended()).then(confirmed());
    settles(WEEK, suspended(), appealed).then(reinstated('no-ruling'));
    settles(MONTH, suspended(), appealed, confirmed('upheld')).then(reinstated('term-over'));
    settles(MONTH, suspended()).then(reinstated('term-over'));
    settles(NOON, suspended()).thenRefused('NotSuspended');
    settles(WEEK, suspended(), confirmed()).thenRefused('NotSuspended');
    given(memberSuspensionDecider, admitted(MARA), suspended(), context)
      .when('SettleSuspension', { person: MARA }, { actor: ZARA, now: MONTH })
      .thenRefused('NotSuspended');
  });

  test('keeps its end and the draw of its judges scheduled until they happen', () => {
    given(suspensionDeadlinesProcess, suspended())
      .thenOwed('appeal mara', 'term mara')
      .thenRuns('term mara', { command: 'SettleSuspension', body: { person: MARA } }, MONTH);
    given(suspensionDeadlinesProcess, suspended(), appealed).thenOwed('ruling mara', 'term mara');
    given(suspensionDeadlinesProcess, suspended(), appealed, confirmed('upheld')).thenOwed('term mara');
    for (const over of [reinstated('lifted'), left(), expelled])
      given(suspensionDeadlinesProcess, suspended(), appealed, over).thenOwed();
    given(judgeDrawingProcess, appealed).thenRuns(MARA, { command: 'DrawJudges', body: { person: MARA } });
    given(judgeDrawingProcess, appealed, drawn('a')).thenOwed();
  });

  test('pauses the member’s roles: their terms keep running, and the registers are updated', () => {
    const keeper: Role[] = ['member', 'keeper'];
    const granted: MembershipEvent = {
      type: 'RoleGranted',
      data: { person: MARA, role: 'keeper', until: WEEK, proposal: 'p' },
    };
    const over: MembershipEvent = { type: 'RoleEnded', data: { person: MARA, role: 'keeper', until: WEEK } };
    given(officeholdingDecider, admitted(MARA), granted, suspended(MONTH, keeper), { indispensable: ['keeper'] })
      .when('EndRole', { person: MARA, role: 'keeper', until: WEEK }, { now: WEEK })
      .then(over);
    given(termEndingProcess, granted, suspended(MONTH, keeper)).thenOwed('keeper/mara');
    given(termEndingProcess, granted, left(keeper)).thenOwed();
    const entered = { type: 'OfficeEntered', data: { role: 'keeper', person: MARA } } as const;
    for (const event of [suspended(MONTH, keeper), reinstated('lifted', keeper), left(keeper)])
      given(officeKeepingProcess, granted, entered, event).thenOwed('keeper/mara');
  });
});

describe('visibility', () => {
  const viewer = (more: Partial<Viewer>): Viewer => ({
    person: 'another',
    linked: true,
    member: true,
    roles: ['member'],
    parties: [],
    ...more,
  });
  const past: Past<MembershipEvent>[] = [
    admitted(MARA, ['member', 'keeper']),
    moved(),
    suspended(MONTH, ['member', 'keeper']),
    appealed,
    drawn('a'),
  ];
  const tables = tablesAfter(communityView, recorded<MembershipEvent>(past));

  test('the reasons and the statement are shown to the person, officers and judges', () => {
    const seen = (who: Viewer) => readMemberSuspension(tables, who, () => 'in the clear', MARA)?.reasons;
    for (const who of [
      viewer({ person: MARA, member: false }),
      viewer({ roles: ['steward'] }),
      viewer({ roles: ['guardian'] }),
      viewer({ person: 'a' }),
    ])
      expect(seen(who)).toBe('in the clear');
    expect(seen(viewer({}))).toBeNull();
    expect(seen(viewer({ member: false }))).toBeUndefined();
    const motion = tablesAfter(communityView, recorded<MembershipEvent>([admitted(MARA), moved()]));
    expect(readMemberSuspension(motion, viewer({}), () => '', MARA)).toBeUndefined();
    expect(readMemberSuspension(motion, viewer({ person: MARA }), () => '', MARA)).toMatchObject({
      state: 'moved',
      by: [ZARA],
    });
  });

  test('roles are paused while their holder is suspended, and end with the membership', () => {
    const roles = (...more: readonly MembershipEvent[]) =>
      listRoleHolders(
        tablesAfter(communityView, recorded([...past, ...more])),
        viewer({}),
        () => undefined,
        {},
      ).rows.map(({ resting }) => resting);
    expect([roles(), roles(reinstated('overturned', ['member', 'keeper'])), roles(left(['member', 'keeper']))]).toEqual(
      [[true], [false], []],
    );
  });

  test('a suspended or former member sees what strangers see', () => {
    const viewing = (...events: readonly MembershipEvent[]) =>
      loadViewer(
        MARA,
        (fold, stream) =>
          (recorded(stream === 'member-mara' ? events : []) as Recorded<never>[]).reduce(fold.evolve, fold.initial),
        NOON,
      );
    for (const over of [suspended(), left(), expelled]) {
      const who = viewing(admitted(MARA, ['member', 'auditor', 'keeper']), over);
      expect(who).toMatchObject({ member: false, roles: [] });
      expect(maySee(who, ['community'])).toBe(false);
    }
  });
});

/** Whatever can happen to a membership, in an order in which it can. */
const step = fc.constantFrom<MembershipEvent>(
  admitted(MARA),
  suspended(),
  confirmed(),
  reinstated('term-over'),
  left(),
  expelled,
);
const NEXT: Readonly<Record<string, readonly string[]>> = {
  none: ['MemberAdmitted'],
  left: ['MemberAdmitted'],
  expelled: ['MemberAdmitted'],
  member: ['MemberSuspended', 'MemberLeft', 'MemberExpelled'],
  suspended: ['SuspensionConfirmed', 'MemberReinstated', 'MemberLeft', 'MemberExpelled'],
};
const histories = fc.array(fc.record({ event: step, days: fc.nat(5) }), { maxLength: 24 }).map((steps) => {
  const past: Past<MembershipEvent>[] = [];
  let time = msOf(NOON);
  for (const { event, days } of steps) {
    time += days * DAY;
    const { status, suspension } = folded(membership, ...past);
    if (NEXT[status]?.includes(event.type) && !(event.type === 'SuspensionConfirmed' && suspension?.confirmed))
      past.push(...(event.type === 'MemberSuspended' ? [at(moved(), { time })] : []), at(event, { time }));
  }
  return past;
});

describe('the roll', () => {
  const on = (past: readonly Past<MembershipEvent>[], freeze = { position: past.length, time: msOf(NOON) }) =>
    isOnRoll(folded(membership, ...past), freeze, {});

  test('excludes people who left, were expelled or have a final suspension, but not those who can still appeal', () => {
    expect(on([admitted(MARA)])).toBe(true);
    expect(on([admitted(MARA), suspended()])).toBe(true);
    expect(on([admitted(MARA), suspended(), appealed])).toBe(true);
    expect(on([admitted(MARA), suspended(), confirmed()])).toBe(false);
    expect(on([admitted(MARA), suspended(), confirmed(), reinstated('term-over')])).toBe(true);
    expect(on([admitted(MARA), left()])).toBe(false);
    expect(on([admitted(MARA), expelled])).toBe(false);
  });

  test('once fixed, gives a vote that the member can lose only by leaving', () => {
    const freeze = { position: 1, time: msOf(NOON) };
    for (const over of [[suspended()], [suspended(), confirmed()], [expelled]])
      expect(on([admitted(MARA), ...over], freeze)).toBe(true);
    expect(on([admitted(MARA), left()], freeze)).toBe(false);
    expect(on([admitted(MARA), left(), admitted(MARA)], freeze)).toBe(false);
  });

  test('counts membership from before a suspension, but not from before leaving', () => {
    const wait = { days: 10 };
    const days = (n: number) => msOf(NOON) + n * DAY;
    const back = [
      admitted(MARA),
      at(suspended(), { time: days(11) }),
      at(confirmed(), { time: days(12) }),
      at(reinstated('term-over'), { time: days(13) }),
    ];
    expect(isOnRoll(folded(membership, ...back), { position: 4, time: days(13) }, wait)).toBe(true);
    const anew = [admitted(MARA), at(left(), { time: days(11) }), at(admitted(MARA), { time: days(12) })];
    expect(isOnRoll(folded(membership, ...anew), { position: 3, time: days(21) }, wait)).toBe(false);
    expect(isOnRoll(folded(membership, ...anew), { position: 3, time: days(22) }, wait)).toBe(true);
  });

  test('is the same from the view, the log and the membership fold, at any freeze position', async () => {
    await fc.assert(
      fc.property(histories, fc.nat(24), fc.nat(20), (past, cut, wait) => {
        const events = recorded<MembershipEvent>(past);
        const upTo = events.slice(0, cut);
        const freeze = { position: cut, time: upTo.at(-1)?.time ?? msOf(NOON) };
        const rule = { days: wait };
        const tables = tablesAfter(communityView, upTo);
        const log = { events: () => upTo } as unknown as WholeLog;
        const expected = isOnRoll(folded(membership, ...past.slice(0, cut)), freeze, rule) ? [MARA] : [];
        expect(listRollAtFreeze(tables, freeze, rule)).toEqual(expected);
        expect(readRoll({ at: freeze, membershipBeforeFreeze: rule } as Parameters<typeof readRoll>[0], log)).toEqual(
          expected,
        );
        // Later on, a vote by that roll is lost by leaving alone.
        const now = events.reduce<readonly Admission[]>(applyEventToAdmissions, []);
        const hasLeft = events.slice(cut).some(({ type }) => type === 'MemberLeft');
        expect(now.some((one) => qualifiesForRoll(one, freeze, rule))).toBe(expected.length > 0 && !hasLeft);
        expect(admissionsOf(tablesAfter(communityView, events), MARA)).toEqual(now);
      }),
    );
  });
});

test('nobody applies again or appeals in the name of a party', () => {
  const forParty = { actor: MARA, onBehalfOf: 'meridian' };
  given(leavingDecider).when('ApplyAnew', {}, forParty).thenRefused('PersonRequired');
  given(memberSuspensionDecider)
    .when('AppealDecision', { statement: 'sealed' }, forParty)
    .thenRefused('PersonRequired');
});
