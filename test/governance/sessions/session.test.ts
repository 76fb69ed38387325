// Sessions: their call and course, who is there, and the vote of those present.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { charter, membership, type CharterEvent, type EmergencyRule } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import type { ProposalState } from '#governance/proposal-state/machine.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal } from '#governance/proposal-state/proposal.ts';
import { openVotingProcess } from '#governance/proposals/proposal.process.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { checkInDecider } from '#governance/sessions/attendance.ts';
import { toCalendarEntries } from '#governance/calendar/deadline.words.ts';
import { emergencyVoteDecider } from '#governance/sessions/emergency-vote.ts';
import { NO_TEXT } from '#governance/sessions/minutes/text.ts';
import { listVotes, type Entry } from '#governance/sessions/minutes/votes.ts';
import { createVoice, lineAsText } from '#governance/sessions/paper/line.ts';
import { composePaper } from '#governance/sessions/paper/paper.ts';
import { renderAgenda, renderMinutes } from '#governance/sessions/paper/record.ts';
import { describeVote } from '#governance/sessions/paper/results.ts';
import { sessions, type SessionEvent, type SessionKind } from '#governance/sessions/session.events.ts';
import { sessionDecider, sessionEndProcess } from '#governance/sessions/session.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { attendeesAt } from '#governance/voting/presence.rows.ts';
import {
  presence,
  presenceStream,
  readAttendeesAt,
  wasPresentAt,
  type PresenceEvent,
} from '#governance/voting/presence.ts';
import { after, contentHash, derivedId, SYSTEM_ACTOR, type Recorded, type Role } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent, readLogAsOf } from '#runtime';
import { at, COMMAND, folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { noticesProcess } from '#personal/notices';
import { append, logOf } from '../../support/log-of.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  AT_ONCE,
  certified,
  drafted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  NOOR,
  P,
  pollsClosed,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const S = derivedId(COMMAND);
const SOUP = { words: 'Soup', id: derivedId(COMMAND, 'item 0') };
const LIMITS: EmergencyRule = {
  conveners: ['guardian'],
  notice: { minutes: 30 },
  voting: { minutes: 15 },
  decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  presence: { n: 1, d: 3 },
  effect: { days: 14 },
  every: { days: 30 },
};
const limited: CharterEvent = {
  type: 'RulesChanged',
  data: { proposal: 'r', rules: { ...AT_ONCE, emergency: LIMITS }, charterRevision: 1 },
};
const LIVING = folded(charter, ...inForce, limited);
const raise = {
  ...text,
  measure: {
    kind: 'raise-barrier',
    scope: { materials: 'all', parties: 'all-external', exceptions: [] },
    transit: 'return',
    reasons: 'So.',
    until: after(NOON, { days: 60 }),
  },
} as const;
const urgent = [drafted(ILMARI, 1, raise), ...inDeliberation.slice(1)];
const SOON = after(NOON, LIMITS.notice);
const as = (...roles: Role[]) => folded(membership, admitted(NOOR, ['member', ...roles]));

const convened = (kind: SessionKind = 'ordinary', more: object = {}, session = S): SessionEvent => {
  const beginsAt = kind === 'ordinary' ? NOON : SOON;
  return {
    type: 'SessionConvened',
    data: {
      session,
      kind,
      by: NOOR,
      title: 'Spring',
      place: 'Main hall',
      beginsAt,
      endsAt: after(beginsAt, { hours: 12 }),
      agenda: kind === 'ordinary' ? [] : [{ proposal: P, textRevision: 1, id: P }],
      ...more,
    },
  };
};
const opened: SessionEvent = { type: 'SessionOpened', data: { session: S, by: NOOR } };
const calledOff = (session = S): SessionEvent => ({
  type: 'SessionCalledOff',
  data: { session, by: NOOR, reason: 'r', title: 'Spring', beginsAt: SOON, endsAt: after(SOON, { hours: 12 }) },
});
const closed = (reason: 'Closed' | 'TimeOver' | 'NeverOpened', more: object = {}): SessionEvent => ({
  type: 'SessionClosed',
  data: { session: S, reason, ...(reason === 'Closed' ? { by: NOOR } : {}), ...more },
});

describe('a session', () => {
  const context = (role: Role, more: object = {}) => ({
    charter: LIVING,
    membership: as(role),
    proposals: [],
    ...more,
  });
  const call = (kind: SessionKind, how: object = {}, past: readonly Past<SessionEvent>[] = [], more: object = {}) =>
    given(
      sessionDecider,
      past,
      context(kind === 'ordinary' ? 'steward' : 'guardian', {
        ...(kind === 'emergency' ? { proposals: [folded(proposalFold, ...urgent)] } : {}),
        ...more,
      }),
    ).when(
      'ConveneSession',
      { kind, title: 'Spring', place: 'Main hall', proposals: [], items: [], ...how },
      { actor: NOOR },
    );

  test('is convened by a steward, or in an emergency by the roles the charter names, if it allows emergencies', () => {
    call('ordinary').then(convened());
    call('emergency').then(convened('emergency'));
    call('ordinary', {}, [], { membership: as('guardian') }).thenRefused('MayNotConvene');
    call('emergency', {}, [], { membership: as('steward') }).thenRefused('MayNotConvene');
    call('emergency', {}, [], { charter: folded(charter, ...inForce) }).thenRefused('NoEmergencySessions');
  });

  test('needs due notice, an end time, and an agenda of existing proposals', () => {
    call('ordinary', { beginsAt: after(NOON, { days: -1 }) }).thenRefused('NoticeTooShort', { earliest: NOON });
    call('emergency', { beginsAt: NOON }).thenRefused('NoticeTooShort', { earliest: SOON });
    for (const how of [
      { endsAt: NOON },
      { endsAt: after(NOON, { days: 8 }) },
      { beginsAt: after(NOON, { days: 400 }) },
    ])
      call('ordinary', how).thenRefused('InvalidSessionTime');
    call('emergency', { endsAt: after(NOON, { days: 2 }) }).thenRefused('InvalidSessionTime');
    call('ordinary', {}, [], { proposals: [proposalFold.initial] }).thenRefused('NoSuchProposal');
    call('emergency', {}, [], { proposals: [] }).thenRefused('NothingToDecide');
    call('emergency', {}, [], { proposals: [folded(proposalFold, drafted(ILMARI, 1, raise))] }).thenRefused(
      'WrongPhase',
    );
    call('emergency', {}, [], { proposals: [folded(proposalFold, ...inDeliberation)] }).thenRefused('NotForEmergency');
  });

  test('can have its agenda revised, except in an emergency, which decides only what its call named', () => {
    const revise = (kind: SessionKind, words: string, past: readonly SessionEvent[] = []) =>
      given(sessionDecider, [convened(kind), ...past], context(kind === 'ordinary' ? 'steward' : 'guardian')).when(
        'ReviseAgenda',
        { session: S, proposals: [], items: [{ words }] },
        { actor: NOOR },
      );
    const revised: SessionEvent = {
      type: 'AgendaRevised',
      data: { session: S, by: NOOR, agenda: [SOUP] },
    };
    revise('ordinary', 'Soup').then(revised);
    revise('ordinary', 'Soup', [revised]).thenRefused('AgendaUnchanged');
    revise('ordinary', 'Soup', [opened, closed('Closed')]).thenRefused('NoSuchSession');
    revise('emergency', 'Soup').thenRefused('AgendaIsCalled');
    given(sessionsView, convened(), revised).thenRow('session', S, { agenda: [SOUP] });
  });

  test('in an emergency cannot be called while another is pending or under way, or too soon after one', () => {
    const other = convened('emergency', {}, 'other');
    const over = (reason: 'Closed' | 'NeverOpened'): SessionEvent => ({
      type: 'SessionClosed',
      data: { session: 'other', reason },
    });
    call('emergency', {}, [other]).thenRefused('EmergencyTooSoon', { session: 'other' });
    call('ordinary', {}, [other]).then(convened());
    call('emergency', {}, [
      other,
      { type: 'SessionOpened', data: { session: 'other', by: NOOR } },
      over('Closed'),
    ]).thenRefused('EmergencyTooSoon', { earliest: after(SOON, LIMITS.every) });
    call('emergency', {}, [other, over('NeverOpened')]).then(convened('emergency'));
    call('emergency', {}, [other, calledOff('other')]).then(convened('emergency'));
  });

  test('in an emergency does not block other people’s until it is opened, and the first one opened is held', () => {
    const zaras = convened('emergency', { by: ZARA }, 'other');
    const openedOther = { type: 'SessionOpened', data: { session: 'other', by: ZARA } } as const;
    call('emergency', {}, [zaras]).then(convened('emergency'));
    call('emergency', {}, [zaras, openedOther]).thenRefused('EmergencyTooSoon', { session: 'other' });
    const open = (...past: readonly SessionEvent[]) =>
      given(sessionDecider, [zaras, convened('emergency'), ...past], context('guardian')).when(
        'OpenSession',
        { session: S },
        { actor: NOOR, now: SOON },
      );
    open().then(opened);
    open(openedOther).thenRefused('EmergencyTooSoon', { session: 'other' });
    open(openedOther, { type: 'SessionClosed', data: { session: 'other', reason: 'Closed', by: ZARA } }).thenRefused(
      'EmergencyTooSoon',
      { earliest: after(SOON, LIMITS.every) },
    );
  });

  test('in an emergency with no vote counts only against its convener’s waiting time', () => {
    const roll = (size: number): ProposalEvent => ({
      type: 'RollSealed',
      data: { proposal: P, size, root: 'root', eligible: 9, opensAt: SOON },
    });
    const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
    const put = [
      ...urgent,
      {
        ...freeze,
        data: { ...freeze.data, emergency: { session: S, presence: LIMITS.presence, effect: LIMITS.effect } },
      } as ProposalEvent,
    ];
    const voted = [...put, roll(3), { type: 'VotingOpened', data: { proposal: P, closesAt: SOON } } as ProposalEvent];
    const failed = [
      ...voted,
      pollsClosed,
      votingClosed(8),
      certified(1, 2, 'NotApproved'),
      {
        type: 'ProposalReturned',
        data: { proposal: P, reason: 'NotPassed', present: 3, eligible: 9 },
      } as ProposalEvent,
    ];
    const tooFew: ProposalEvent = {
      type: 'ProposalReturned',
      data: { proposal: P, reason: 'TooFewPresent', present: 1, eligible: 9 },
    };
    const close = (past: readonly Past<ProposalEvent>[]) =>
      given(
        sessionDecider,
        [convened('emergency'), opened],
        context('guardian', { proposals: [folded(proposalFold, ...past)] }),
      ).when('CloseSession', { session: S }, { actor: NOOR });
    for (const past of [voted, failed]) close(past).then(closed('Closed'));
    for (const past of [urgent, [...put, roll(1), tooFew]]) close(past).then(closed('Closed', { idle: true }));
    // Nobody closes it so quickly that nobody knows yet whether there is a vote.
    for (const past of [put, [...put, roll(3)]]) close(past).thenRefused('WrongPhase', { phase: 'frozen' });
    const next = (by: string, over: SessionEvent) =>
      given(
        sessionDecider,
        [convened('emergency'), opened, over],
        context('guardian', { proposals: [folded(proposalFold, ...urgent)] }),
      ).when(
        'ConveneSession',
        { kind: 'emergency', title: 'Spring', place: 'Main hall', proposals: [], items: [] },
        { actor: by },
      );
    const earliest = after(SOON, LIMITS.every);
    next(NOOR, closed('Closed', { idle: true })).thenRefused('EmergencyTooSoon', { earliest });
    next(ZARA, closed('Closed', { idle: true })).then(convened('emergency', { by: ZARA }));
    next(ZARA, closed('Closed')).thenRefused('EmergencyTooSoon', { earliest });
  });

  test('can be opened after its start time and then closed, or called off beforehand, each once', () => {
    const does = (
      command: 'OpenSession' | 'CloseSession',
      past: readonly SessionEvent[],
      now = SOON,
      role: Role = 'guardian',
    ) => given(sessionDecider, past, context(role)).when(command, { session: S }, { actor: NOOR, now });
    const callsOff = (...past: readonly SessionEvent[]) =>
      given(sessionDecider, past, context('guardian')).when(
        'CallOffSession',
        { session: S, reason: 'r' },
        { actor: NOOR },
      );
    const call_ = convened('emergency');
    does('OpenSession', [call_], NOON).thenRefused('SessionNotBegun', { beginsAt: SOON });
    does('OpenSession', [call_]).then(opened);
    does('OpenSession', [call_], SOON, 'steward').thenRefused('MayNotConvene');
    does('OpenSession', [call_, opened]).thenRefused('SessionIsOpen');
    does('OpenSession', [call_], after(SOON, { hours: 12 })).thenRefused('NoSuchSession');
    does('CloseSession', [call_]).thenRefused('SessionNotOpen');
    does('CloseSession', [call_, opened]).then(closed('Closed', { idle: true }));
    does('CloseSession', [call_, opened, closed('Closed')]).thenRefused('NoSuchSession');
    callsOff(call_).then(calledOff());
    const anothers = convened('emergency', { by: ZARA });
    callsOff(anothers).thenRefused('NotTheConvener');
    does('OpenSession', [anothers]).then(opened);
    does('CloseSession', [anothers, opened]).thenRefused('NotTheConvener');
    callsOff(call_, opened).thenRefused('SessionIsOpen');
  });

  test('ends by itself, whether it was opened or not', () => {
    const end = (now: string, ...past: readonly SessionEvent[]) =>
      given(sessionDecider, past, context('steward')).when('EndSession', { session: S }, { actor: SYSTEM_ACTOR, now });
    const ends = after(NOON, { hours: 12 });
    end(NOON, convened()).thenRefused('NotYetDue', { due: ends });
    end(ends, convened()).then(closed('NeverOpened'));
    end(ends, convened(), opened).then(closed('TimeOver'));
    given(sessionEndProcess, [convened()]).thenRuns(S, { command: 'EndSession', body: { session: S } }, ends);
    given(sessionEndProcess, [convened(), opened, closed('Closed')]).thenOwed();
  });
});

describe('presence', () => {
  const came: PresenceEvent = { type: 'CheckedIn', data: { session: S, person: NOOR } };
  const went: PresenceEvent = { type: 'CheckedOut', data: { session: S, person: NOOR } };
  const turn = (command: 'CheckIn' | 'CheckOut', past: readonly PresenceEvent[] = [], now = NOON, more: object = {}) =>
    given(checkInDecider, past, { sessions: folded(sessions, convened()), membership: as(), ...more }).when(
      command,
      { session: S },
      { actor: NOOR, now },
    );

  test('starts when a member checks in at a session that has begun, and ends when they check out', () => {
    turn('CheckIn').then(came);
    turn('CheckIn', [came]).thenRefused('PresentAlready');
    turn('CheckIn', [came, went]).then(came);
    // Every turn is kept, and read with each vote.
    const often = (times: number): PresenceEvent[] => Array.from({ length: times }, () => [came, went]).flat();
    turn('CheckIn', often(99)).then(came);
    turn('CheckIn', often(100)).thenRefused('CameTooOften');
    turn('CheckOut', [came]).then(went);
    turn('CheckOut', [came, went]).thenRefused('NotPresent');
    turn('CheckIn', [], NOON, { membership: membership.initial }).thenRefused('MembersOnly');
    turn('CheckIn', [], after(NOON, { hours: 12 })).thenRefused('NoSuchSession');
    turn('CheckIn', [], NOON, { sessions: folded(sessions, convened('emergency')) }).thenRefused('SessionNotBegun');
  });

  test('is known at every position', () => {
    const turns = folded(presence, at(came, { position: 3 }), at(went, { position: 5 }), at(came, { position: 8 }));
    expect([2, 3, 4, 5, 7, 8, 9].map((position) => wasPresentAt(turns, position))).toEqual([
      false,
      true,
      true,
      false,
      false,
      true,
      true,
    ]);
  });
});

test('is the same in the member’s own record, the view that seals the roll, and the log that a recount reads', async () => {
  const people = ['ada', 'bo', 'cy'];
  const turns = fc.array(fc.tuple(fc.constantFrom(...people), fc.constantFrom(S, 'other')), { maxLength: 40 });
  await fc.assert(
    fc.property(turns, async (told) => {
      const there = new Set<string>();
      const log = await logOf();
      for (const [person, session] of told) {
        const stream = presenceStream(session, person);
        const leaves = there.delete(stream);
        if (!leaves) there.add(stream);
        await append(log, stream, { type: leaves ? 'CheckedOut' : 'CheckedIn', data: { session, person } });
      }
      const events = log
        .readAll(0)
        .flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []) as Recorded<PresenceEvent>[];
      for (let position = 0; position <= events.length; position += 1) {
        const own = people.filter((person) =>
          wasPresentAt(
            events
              .filter(({ stream }) => stream === presenceStream(S, person))
              .reduce(presence.evolve, presence.initial),
            position,
          ),
        );
        expect([...attendeesAt(tablesAfter(protocolStatusView, events), S, position)].toSorted()).toEqual(own);
        expect([...readAttendeesAt(S, position, readLogAsOf(log, catalogue, events.length))].toSorted()).toEqual(own);
      }
    }),
    { numRuns: 50 },
  );
});

describe('an emergency vote', () => {
  const under = folded(sessions, convened('emergency'), opened);
  const put = (past: readonly Past<ProposalEvent>[] = urgent, more: object = {}, now = SOON) =>
    given(emergencyVoteDecider, past, { charter: LIVING, membership: as('guardian'), sessions: under, ...more }).when(
      'PutToVote',
      { session: S, proposal: P },
      { actor: NOOR, now },
    );
  const closesAt = after(SOON, LIMITS.voting);
  const fixed = {
    proposal: P,
    textHash: contentHash(raise),
    textRevision: 1,
    charterRevision: 1,
    decisionClass: 'emergency',
    rule: LIMITS.decision,
    membershipBeforeFreeze: {},
    opensAt: SOON,
    closesAt,
    lateSwing: { from: after(closesAt, { seconds: -90 }), until: after(closesAt, { seconds: 90 }) },
    outage: { seconds: 600 },
    emergency: { session: S, presence: LIMITS.presence, effect: LIMITS.effect },
  } as const;
  const freeze: ProposalEvent = { type: 'ProposalFrozen', data: fixed };

  test('opens at once in an open session, on the text as it was when the session was called', () => {
    put().then(freeze);
    put(urgent, { membership: as('steward') }).thenRefused('MayNotConvene');
    put(urgent, { sessions: folded(sessions, convened('emergency')) }).thenRefused('SessionNotOpen');
    put(urgent, {}, after(SOON, { hours: 12 })).thenRefused('SessionNotOpen');
    put(urgent, { sessions: folded(sessions, convened(), opened) }).thenRefused('NoEmergencySessions');
    put(urgent, { sessions: sessions.initial }).thenRefused('NoSuchSession');
    put([
      ...urgent,
      {
        type: 'ProposalRevised',
        data: { proposal: P, ...raise, title: 'More', textRevision: 2, writtenAgainst: 1, admitted: true },
      },
    ]).thenRefused('NotOnAgenda', { textRevision: 2 });
    put(inDeliberation).thenRefused('NotForEmergency');
    put(urgent.slice(0, 2)).thenRefused('WrongPhase');
  });

  test('needs a measure that can take effect at once, so a text that requires another waits until that is enacted', () => {
    const Q = derivedId(COMMAND, 'another');
    const waits = [drafted(ILMARI, 1, { ...raise, requires: [Q] }), ...urgent.slice(1)];
    const other = folded(proposalFold, ...urgent) as ExistingProposal;
    const after_ = (status: ProposalState) => put(waits, { required: { [Q]: { ...other, proposal: Q, status } } });
    for (const status of ['deliberation', 'passed', 'failed'] as const)
      after_(status).thenRefused('NotForEmergency', { requires: [Q] });
    for (const status of ['enacted', 'superseded'] as const) expect(after_(status).decision.accepted).toBe(true);
  });

  test('is held if enough members are present; otherwise the text waits for another vote', () => {
    const open = (size: number, eligible: number, now = SOON) =>
      given(votingDecider, [
        ...urgent,
        freeze,
        { type: 'RollSealed', data: { proposal: P, size, root: 'root', eligible, opensAt: SOON } },
      ]).when('OpenVoting', { proposal: P }, { now });
    open(3, 9).then({ type: 'VotingOpened', data: { proposal: P, closesAt, watched: true } });
    const returned = (present: number, reason: 'TooFewPresent' | 'NotOpenedInTime'): ProposalEvent => ({
      type: 'ProposalReturned',
      data: { proposal: P, present, eligible: 9, reason },
    });
    open(2, 9).then(returned(2, 'TooFewPresent'));
    open(3, 9, closesAt).then(returned(3, 'NotOpenedInTime'));
    const after_ = open(2, 9).state;
    expect(after_).toMatchObject({ status: 'deliberation', round: 1 });
    expect(after_).not.toHaveProperty('frozen');
    const waits: ProposalEvent = {
      type: 'RollSealed',
      data: { proposal: P, size: 2, root: 'root', eligible: 9, opensAt: SOON },
    };
    given(openVotingProcess, [waits]).thenOwed(P);
    given(openVotingProcess, [waits, returned(2, 'TooFewPresent')]).thenOwed();
  });

  test('that fails does not end the proposal: its certificate is recorded, and the text waits for another vote', () => {
    const roll: ProposalEvent = {
      type: 'RollSealed',
      data: { proposal: P, size: 3, root: 'root', eligible: 9, opensAt: SOON },
    };
    const held = [
      ...urgent,
      freeze,
      roll,
      { type: 'VotingOpened', data: { proposal: P, closesAt } },
      pollsClosed,
      votingClosed(8),
    ] as const;
    const { decision, state } = given(votingDecider, held, {
      roll: undefined,
      swing: undefined,
      tally: { yes: 1, no: 2, abstain: 0, stampedLater: [] },
    }).when('CertifyProposal', { proposal: P });
    expect(decision).toMatchObject({
      accepted: true,
      events: [
        { type: 'ProposalCertified', data: { outcome: 'NotApproved' } },
        { type: 'ProposalReturned', data: { reason: 'NotPassed', present: 3, eligible: 9 } },
      ],
    });
    expect(state).toMatchObject({
      status: 'deliberation',
      round: 1,
      lastVote: { round: 1, certificate: { yes: 1, no: 2 } },
    });
    expect(state).not.toHaveProperty('certificate');
    const past = [...held, ...(decision.accepted ? decision.events : [])];
    put(past).thenRefused('VotedOnHere');
    const next = { ...under, present: under.present.map((one) => ({ ...one, session: 'the next one' })) };
    given(emergencyVoteDecider, past, { charter: LIVING, membership: as('guardian'), sessions: next })
      .when('PutToVote', { session: 'the next one', proposal: P }, { actor: NOOR, now: SOON })
      .then({ ...freeze, data: { ...fixed, emergency: { ...fixed.emergency, session: 'the next one' } } });
  });
});

test('members are told of a session, and when it is called off, unless it is over', () => {
  given(noticesProcess, [convened()]).thenOwed(`session.${S}`);
  given(noticesProcess, [convened('emergency')]).thenOwed(`emergency.${S}`);
  given(noticesProcess, [convened('emergency'), calledOff()]).thenOwed(`session-off.${S}`);
  given(noticesProcess, [convened(), opened, closed('Closed')]).thenOwed();
});

describe('a session’s papers', () => {
  const voiceIn = (language: 'en' | 'de') =>
    createVoice({
      language,
      timeZone: 'UTC',
      isMember: true,
      nameOf: (person) => (person === NOOR ? 'Noor' : undefined),
      statementOf: () => undefined,
    });
  const agendaOf = (more: object = {}) =>
    renderAgenda(
      voiceIn('en'),
      'Mossgate',
      {
        kind: 'ordinary',
        council: false,
        title: '*Spring*\n# <script>',
        place: 'Main hall',
        reasons: '- [soup](javascript:x)',
        agenda: [{ words: 'Who | brings `soup`?' }, { proposal: P, textRevision: 2 }],
        convenedBy: NOOR,
        convenedAt: '2147-03-01T09:00:00.000Z',
        beginsAt: '2147-03-07T19:00:00.000Z',
        endsAt: '2147-03-07T21:00:00.000Z',
        ...more,
      },
      [],
    ).split('\n');

  test('show what people wrote as plain text, and never reveal the title of a non-public proposal', () => {
    expect(agendaOf().filter((line) => line !== '')).toEqual([
      '# Agenda: \\*Spring\\* # \\<script\\>',
      'Meeting of Mossgate, Main hall.',
      'Why: \\- \\[soup\\](javascript:x)',
      '- Begins: 7 March 2147, 19:00',
      '- Ends at the latest: 7 March 2147, 21:00',
      '- Convened: 1 March 2147, 09:00 by Noor',
      '## Agenda',
      '1. Who \\| brings \\`soup\\`?',
      `2. **A proposal that is not public** (proposal \`${P}\`, text 2)`,
    ]);
  });

  test('keep symbols at the start of an item and at the end of a title', () => {
    const items = [
      '- 5 % on the waste fee',
      '+ 5 %',
      '# 12 of last year',
      '3. reading of the budget',
      '3) reading',
      '1998 budget',
      '---',
    ];
    const told = agendaOf({ title: 'Room #', agenda: items.map((words) => ({ words })) });
    expect(told[0]).toBe(String.raw`# Agenda: Room \#`);
    expect(told.filter((line) => /^\d/.test(line))).toEqual([
      String.raw`1. \- 5 % on the waste fee`,
      String.raw`2. \+ 5 %`,
      String.raw`3. \# 12 of last year`,
      String.raw`4. 3\. reading of the budget`,
      String.raw`5. 3\) reading`,
      '6. 1998 budget',
      String.raw`7. \---`,
    ]);
  });

  test('say that an earlier vote was vetoed, and which result was on overriding the veto', () => {
    const counts = { yes: 3, no: 0, abstain: 0, roll: 3, rule: LIMITS.decision };
    const history = recorded([
      drafted(ILMARI, 1, text),
      { type: 'ProposalFrozen', data: { proposal: P } },
      { type: 'ProposalCertified', data: { proposal: P, ...counts, outcome: 'passed' } },
      { type: 'ProposalVetoed', data: { proposal: P, guardians: [NOOR] } },
      { type: 'ProposalCertified', data: { proposal: P, ...counts, outcome: 'NotApproved', override: true } },
      { type: 'VetoUpheld', data: { proposal: P, outcome: 'NotApproved' } },
    ] as ProposalEvent[]);
    const [vote] = listVotes({ ...NO_TEXT, began: 99 }, P, history, true);
    expect(describeVote(voiceIn('en'), vote!, { began: 99, heading: '' }).map(lineAsText).join(' ')).toMatch(
      /Result: passed .*Vetoed by the guardians\. Voted on before the meeting: overriding the veto on .*not approved .*The veto stands/,
    );
  });

  test('are in the community’s language, if they are translated into it', () => {
    const time = Date.parse('2147-03-07T19:00:00Z');
    const happened = (position: number, type: string, data: object) =>
      ({ position, time, what: { type, data } }) as Entry;
    const counts = { yes: 5, no: 1, abstain: 1, roll: 7, rule: LIMITS.decision };
    const entries = [
      happened(5, 'ProposalFrozen', { emergency: {} }),
      happened(8, 'ProposalCertified', { outcome: 'passed', ...counts }),
      happened(9, 'ProposalEnacted', {}),
    ];
    const note = { position: 6, time, text: 'Noor *bringt* sie.' };
    const paper = composePaper(voiceIn('de'), {
      text: {
        ...NO_TEXT,
        title: 'Frühling',
        place: 'Main hall',
        began: 4,
        opened: { position: 4, time, by: NOOR },
        items: [{ id: 'spoons', since: 3, words: 'Löffel', note }],
      },
      members: 7,
      titles: {},
      present: [NOOR],
      excused: [],
      proxies: [],
      approvedHere: [],
      votes: [
        {
          proposal: P,
          wording: { ...text, title: 'Suppe', prose: 'Für alle.' },
          span: [5],
          edition: 6,
          entries,
          later: [],
        },
      ],
      uncounted: [],
      objections: [],
      agreementOutcomes: [],
      turns: [],
      disputes: [],
      nameChanges: [],
    });
    expect(renderMinutes(voiceIn('de'), 'Mossgate', { kind: 'ordinary', council: false }, paper).split(/\n+/)).toEqual([
      '# Protokoll: Frühling',
      'Sitzung von Mossgate, Main hall.',
      'Abgehalten: 7. März 2147',
      '## Die Sitzung',
      '- Eröffnet von Noor. (Position 4)',
      '- Sie dauert noch an. Das Protokoll ist vorläufig.',
      '## Anwesend',
      '- 1 von 7 Mitgliedern war anwesend: Noor.',
      '## Tagesordnung',
      '### 1. Löffel',
      '- Noor \\*bringt\\* sie. (Position 6)',
      '## In dieser Zeit außerdem entschieden',
      '### Suppe',
      `(Antrag \`${P}\`)`,
      '- Beschlossen: Suppe',
      '- Die Mitglieder haben am 7. März 2147 abgestimmt: 5 Ja, 1 Nein, 1 Enthaltung. (Position 8)',
      '- Quorum: 4 von 7 mussten abstimmen, Enthaltungen nicht gezählt. Es waren 6.',
      '- 7\\. März 2147, 19:00 – In Kraft gesetzt. (Position 9)',
      '## Texte und Stimmenzahlen',
      '### Suppe',
      '- Die Stimmen waren offen. Keine Stimme war übertragen.',
      '- 7\\. März 2147, 19:00 – angenommen (5 Ja, 1 Nein, 1 Enthaltung). (Position 8)',
      '',
    ]);
  });
});

test('deadlines are in the community’s language, if calendars are translated into it', () => {
  const told = (language: string) => {
    const due = [
      { id: 'p.closes', at: NOON, what: 'closes', title: 'Suppe', fact: 'passed', path: '/proposals/p', since: 7 },
      { id: 's.begins', at: NOON, what: 'session', title: 'Frühling', fact: 'Saal', path: '/sessions/s', since: 8 },
    ] as const;
    return toCalendarEntries(due, { community: 'mossgate', language }, 'https://mossgate.example').map(
      ({ uid, summary, description }) => [uid, summary, description],
    );
  };
  expect(told('de-AT')).toEqual([
    ['p.closes@mossgate', 'Abstimmung endet: Suppe', 'Das Ergebnis: angenommen.'],
    ['s.begins@mossgate', 'Sitzung: Frühling', 'Saal'],
  ]);
  expect(told('fi')).toEqual([
    ['p.closes@mossgate', 'Vote closes: Suppe', 'The outcome: passed.'],
    ['s.begins@mossgate', 'Meeting: Frühling', 'Saal'],
  ]);
});

test('sessions are shown with the number of people present', () => {
  const came = (person: string): PresenceEvent => ({ type: 'CheckedIn', data: { session: S, person } });
  const view = given(
    sessionsView,
    convened(),
    opened,
    came(ZARA),
    came(NOOR),
    { type: 'CheckedOut', data: { session: S, person: ZARA } },
    closed('Closed'),
  );
  view.thenRow('session', S, { state: 'closed', title: 'Spring', openedAt: NOON, closedAt: NOON });
  view.thenRow('attendance', S, { present: 1 });
  given(sessionsView, convened(), closed('NeverOpened')).thenRow('session', S, {
    state: 'never-opened',
    closedAt: null,
  });
});
