// Heartbeats during a vote and the waits after it: which gaps count as an outage, and how each is made up.
import { describe, expect, test } from '@jest/globals';
import { findRulesFault, FOUNDING_RULES, areRulesEquivalent } from '#community';
import { restoreDecider } from '#community/restores/restore.ts';
import {
  availabilityWatchProcess,
  heartbeatProcess,
  makingUpProcess,
} from '#governance/outages/availability.process.ts';
import {
  availability,
  availabilityDecider,
  gapsUpTo,
  type AvailabilityEvent,
} from '#governance/outages/availability.ts';
import { votingDecider } from '#governance/counting/certifying.ts';
import { makingUpDecider } from '#governance/outages/making-up.ts';
import { currentPeriodOf } from '#governance/outages/periods.ts';
import { contestEndProcess } from '#governance/enactment/enactment.process.ts';
import type { FrozenTerms, MissedPeriod } from '#governance/proposal-state/certificate.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { outageTermsFor } from '#governance/proposals/freezing.ts';
import { closePollsProcess, closeVotingProcess } from '#governance/proposals/proposal.process.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { after, msOf, type Duration } from '#kernel';
import { at, folded, given, type Past } from '../../support/given.ts';
import {
  certified,
  CLOSES,
  EXTENDED_TO,
  frozen,
  inDeliberation,
  OPENS,
  ORDINARY,
  P,
  pollsClosed,
  sealed,
  votingClosed,
} from '../village.ts';

const HALF_AN_HOUR = 1_800_000;
const AN_HOUR = { hours: 1 };
const into = (time: Duration) => after(OPENS, time);
const past = (time: Duration) => after(CLOSES, time);
const on = <E extends ProposalEvent | AvailabilityEvent>(time: string, event: E) => at(event, { time: msOf(time) });

const { outage: _, ...TERMS } = (frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>).data;
const opened = (late: Duration = {}) =>
  on(into(late), { type: 'VotingOpened', data: { proposal: P, closesAt: CLOSES, watched: true } });
const open = (terms: Partial<FrozenTerms> = { outage: AN_HOUR }, late: Duration = {}): Past<ProposalEvent>[] => [
  ...inDeliberation,
  { type: 'ProposalFrozen', data: { ...TERMS, ...terms } },
  sealed(),
  opened(late),
];

const WATCHED = { proposal: P, until: CLOSES, everyMs: HALF_AN_HOUR };
const watched = (since = OPENS): Past<AvailabilityEvent> =>
  on(since, { type: 'AvailabilityWatched', data: { ...WATCHED, since, next: after(since, { minutes: 30 }) } });
const beat = (time: string, next: string | null = after(time, { minutes: 30 })) =>
  on(time, { type: 'AvailabilityConfirmed', data: next === null ? {} : { next } });
const interrupted = (since: string) =>
  on(since, {
    type: 'AvailabilityWatched',
    data: { ...WATCHED, since, next: after(since, { minutes: 1 }), interrupted: true },
  });
const periodOf = (history: readonly Past<ProposalEvent>[], outage: Duration = AN_HOUR) => ({
  period: currentPeriodOf(folded(proposalFold, ...history), outage),
});
const beats = (history: readonly Past<AvailabilityEvent>[], now: string) =>
  given(availabilityDecider, history, { period: undefined }).when('ConfirmAvailability', {}, { now });

const makesUp = (history: readonly Past<ProposalEvent>[], gaps: readonly MissedPeriod[], more: object = {}) =>
  given(makingUpDecider, history, { outage: AN_HOUR, gaps, isDisputed: false, hasKeys: false, ...more }).when(
    'MakeUpForOutage',
    { proposal: P },
    { now: gaps.at(-1)!.to },
  );
const closes = (history: readonly Past<ProposalEvent>[], now: string, more: object = {}) =>
  given(votingDecider, history, at(pollsClosed, { position: 42 }), { swing: undefined, outage: AN_HOUR, ...more }).when(
    'CloseVoting',
    { proposal: P },
    { now },
  );
const extended = (closesAt: string, missed: readonly MissedPeriod[], pollsClosedAt = 0): ProposalEvent => ({
  type: 'VotingExtended',
  data: { proposal: P, reason: 'Outage', pollsClosedAt, closesAt, missed, watched: true },
});

const GUARDED = { guardians: 1, grounds: [], window: { days: 2 }, override: ORDINARY, voting: { days: 7 } };
const counted = (yes = 5, no = 1): Past<ProposalEvent>[] => [
  ...open({ outage: AN_HOUR, aftermath: { contest: { days: 2 }, veto: GUARDED } }),
  pollsClosed,
  votingClosed(7),
  certified(yes, no, yes > no ? 'passed' : 'NotApproved'),
];
const contestable = (until = past({ days: 2 }), more: object = {}): ProposalEvent => ({
  type: 'ProposalContestable',
  data: { proposal: P, until, outcome: 'passed', ...more },
});
const timelocked = (until: string, vetoUntil: string, more: object = {}): ProposalEvent => ({
  type: 'ProposalTimelocked',
  data: { proposal: P, reason: 'ContestOver', until, vetoUntil, ...more },
});

describe('heartbeats', () => {
  test('are scheduled only while an outage would move a deadline', () => {
    const body = { proposal: P, since: OPENS };
    given(availabilityWatchProcess, opened()).thenRuns(`watch ${P}`, { command: 'WatchAvailability', body });
    given(availabilityWatchProcess, opened(), watched()).thenOwed();
    given(availabilityWatchProcess, { type: 'VotingOpened', data: { proposal: P, closesAt: CLOSES } }).thenOwed();
    const confirm = { command: 'ConfirmAvailability', body: {} };
    given(heartbeatProcess, watched()).thenRuns('self', confirm, into({ minutes: 30 }));
    given(heartbeatProcess, watched(), beat(into({ minutes: 30 }))).thenRuns('self', confirm, into(AN_HOUR));
    given(heartbeatProcess, watched(), beat(CLOSES, null)).thenOwed();
  });

  test('are recorded twice per tolerated outage period, without duplicates from other replicas', () => {
    given(availabilityDecider, periodOf(open()))
      .when('WatchAvailability', { proposal: P, since: OPENS }, { now: OPENS })
      .then(watched());
    const now = into({ minutes: 30 });
    beats([watched()], now).then(beat(now));
    beats([watched(), beat(now)], now).thenRefused('NotYetDue', { due: into(AN_HOUR) });
    beats([], now).thenRefused('NotYetDue');
  });

  test('fall on the deadline, and stop with the one after it', () => {
    const before = watched(past({ minutes: -40 }));
    const last = beat(past({ minutes: -10 }), CLOSES);
    beats([before], past({ minutes: -10 })).then(last);
    beats([before, last], CLOSES).then(beat(CLOSES));
    beats([before, last, beat(CLOSES)], past({ minutes: 30 })).then(beat(past({ minutes: 30 }), null));
  });

  test('are not postponed when another vote opens meanwhile', () => {
    const now = into({ minutes: 20 });
    const { decision } = given(availabilityDecider, watched(), periodOf(open())).when(
      'WatchAvailability',
      { proposal: P, since: now },
      { now },
    );
    expect(decision).toMatchObject({ accepted: true, events: [{ data: { next: into({ minutes: 30 }) } }] });
  });

  test('come every minute after a gap, and then slow down', () => {
    const back = into({ hours: 9 });
    const first = beat(back, after(back, { minutes: 1 }));
    beats([watched()], back).then(first, interrupted(back));
    const paceAfter = (minutes: number, pace: number) => {
      const now = after(back, { minutes });
      const steady = Array.from({ length: minutes }, (__, n) =>
        beat(after(back, { minutes: n }), after(back, { minutes: n + 1 })),
      );
      beats([watched(), first, interrupted(back), ...steady], now).then(beat(now, after(now, { minutes: pace })));
    };
    paceAfter(1, 1);
    paceAfter(40, 10);
    paceAfter(300, 30);
  });

  test('report an outage to 500 votes in batches, each once', () => {
    const back = into({ hours: 9 });
    const history = Array.from({ length: 500 }, (__, n): Past<AvailabilityEvent> => {
      const data = { ...WATCHED, proposal: `p${n}`, since: OPENS, next: into({ minutes: 30 }) };
      return on(OPENS, { type: 'AvailabilityWatched', data });
    });
    const told: string[] = [];
    for (let { decision } = beats(history, back); decision.accepted; { decision } = beats(history, back)) {
      expect(decision.events.length).toBeLessThanOrEqual(51);
      history.push(...decision.events.map((event) => on(back, event)));
      told.push(...decision.events.flatMap(({ data }) => (data as { proposal?: string }).proposal ?? []));
    }
    expect([told.length, new Set(told).size]).toEqual([500, 500]);
  });

  test('show a gap before the heartbeat that ends it, and one before the very first', () => {
    const back = into({ hours: 9 });
    expect(gapsUpTo(folded(availability, watched()), back)).toEqual([{ from: OPENS, to: back }]);
    expect(gapsUpTo(folded(availability, watched()), into({ minutes: 34 }))).toEqual([]);
    const { decision } = given(availabilityDecider, periodOf(open())).when(
      'WatchAvailability',
      { proposal: P, since: OPENS },
      { now: back },
    );
    expect(decision).toMatchObject({ events: [{ data: { since: OPENS } }, { data: { interrupted: true } }] });
  });
});

describe('an outage during a vote', () => {
  const night = { from: into({ days: 1 }), to: into({ days: 1, hours: 9 }) };
  const goesOn = extended(past({ hours: 9 }), [night]);
  const once = [...open(), on(night.to, goesOn)];

  test('moves the deadline by its length as soon as the service is back', () => {
    given(makingUpProcess, watched(), interrupted(night.to)).thenRuns(`make up ${P}`, {
      command: 'MakeUpForOutage',
      body: { proposal: P },
    });
    makesUp(open(), [night]).then(goesOn);
    given(makingUpProcess, interrupted(night.to), goesOn).thenOwed();
    expect(folded(proposalFold, ...once)).toMatchObject({
      status: 'voting',
      extended: 'Outage',
      frozen: { lateSwing: { until: after(EXTENDED_TO, { hours: 9 }) } },
    });
    given(closePollsProcess, once).thenRuns(P, { command: 'ClosePolls', body: { proposal: P } }, past({ hours: 9 }));
    given(protocolStatusView, once).thenRow('proposal', P, { state: 'voting', closesAt: past({ hours: 9 }) });
  });

  test('is made up each time, but never twice', () => {
    const second = { from: into({ days: 2 }), to: into({ days: 2, hours: 3 }) };
    makesUp(once, [night, second]).then(extended(past({ hours: 12 }), [second]));
    makesUp(once, [night]).thenRefused('WrongPhase');
    closes(once, past({ hours: 9 }), { gaps: [night] }).then(votingClosed(42));
  });

  test('is not made up if it is no longer than the charter’s', () => {
    makesUp(open(), [{ from: into({ days: 1 }), to: into({ days: 1, hours: 1 }) }]).thenRefused('WrongPhase');
  });

  test('that takes in the deadline leaves at least the charter’s period the first time, and later only what was lost', () => {
    const atTheEnd = { from: past({ minutes: -10 }), to: past({ minutes: 20 }) };
    closes(open(), atTheEnd.to, { gaps: [atTheEnd] }).then(
      extended(past({ minutes: 80 }), [{ ...atTheEnd, to: CLOSES }], 42),
    );
    const again = { from: past({ hours: 8, minutes: 50 }), to: past({ days: 3 }) };
    closes(once, again.to, { gaps: [night, again] }).then(
      extended(past({ days: 3, minutes: 10 }), [{ ...again, to: past({ hours: 9 }) }], 42),
    );
  });

  test('includes the time when the vote should have been open, but had not been opened', () => {
    const late = { from: OPENS, to: into({ hours: 5 }) };
    makesUp(open({ outage: AN_HOUR }, { hours: 5 }), [{ ...late, from: into({ days: -1 }) }]).then(
      extended(past({ hours: 5 }), [late]),
    );
  });

  test('leaves a late swing its own extension', () => {
    const swing = {
      before: { yes: 0, no: 3, abstain: 0, stampedLater: [] },
      now: { yes: 9, no: 3, abstain: 0, stampedLater: [] },
    };
    expect(closes(once, past({ hours: 9 }), { gaps: [night], swing }).decision).toMatchObject({
      events: [{ data: { reason: 'LateSwing', closesAt: after(EXTENDED_TO, { hours: 9 }) } }],
    });
  });

  test('does not hide a late swing that came before it', () => {
    const atTheEnd = { from: past({ hours: -9 }), to: past({ hours: -1 }) };
    expect(folded(proposalFold, ...open(), extended(past({ hours: 8 }), [atTheEnd]))).toMatchObject({
      frozen: { lateSwing: { from: TERMS.lateSwing?.from, until: after(EXTENDED_TO, { hours: 8 }) } },
    });
  });

  test('extends nothing under a charter whose `outage` is zero', () => {
    const gaps = [night, { from: past({ hours: -3 }), to: past({ days: 1 }) }];
    closes(open({}), past({ days: 1 }), { gaps, outage: {} }).then(votingClosed(42));
    const waiting = [...counted(), on(CLOSES, contestable())];
    makesUp(waiting, gaps, { outage: {} }).thenRefused('WrongPhase');
    given(availabilityDecider, periodOf(waiting, {}))
      .when('WatchAvailability', { proposal: P, since: CLOSES }, { now: CLOSES })
      .thenRefused('WrongPhase');
  });
});

describe('an outage after the vote', () => {
  const night = { from: past({ days: 1 }), to: past({ days: 1, hours: 9 }) };
  const later = past({ days: 2, hours: 9 });

  test('moves the deadline for a dispute, whether the proposal passed or failed', () => {
    makesUp([...counted(), on(CLOSES, contestable())], [night]).then(contestable(later, { again: true }));
    const failed = { outcome: 'NotApproved', renewable: true };
    makesUp([...counted(1, 5), on(CLOSES, contestable(undefined, failed))], [night]).then(
      contestable(later, { ...failed, again: true }),
    );
  });

  test('does so while a dispute is open, and still leaves the end of the wait to that dispute', () => {
    const moved = contestable(later, { again: true, disputed: true });
    makesUp([...counted(), on(CLOSES, contestable())], [night], { isDisputed: true }).then(moved);
    given(contestEndProcess, moved).thenOwed();
  });

  test('moves the deadline for a veto, and the enactment only as far as that needs', () => {
    const waits = (until: string) => [...counted(), on(CLOSES, timelocked(until, past({ days: 2 })))];
    makesUp(waits(past({ days: 2 })), [night]).then(timelocked(later, later, { again: true }));
    makesUp(waits(past({ days: 5 })), [night]).then(timelocked(past({ days: 5 }), later, { again: true }));
    makesUp(waits(past({ days: 5 })), [{ from: past({ days: 3 }), to: past({ days: 4 }) }]).thenRefused('WrongPhase');
  });

  test('moves the trustees’ deadline, unless they have released enough keys', () => {
    const began = (until: string, more: object = {}): ProposalEvent => ({
      type: 'UnsealingBegan',
      data: { proposal: P, round: 1, until, ...more },
    });
    const unsealing = [...open(), pollsClosed, votingClosed(7), on(CLOSES, began(past({ days: 2 })))];
    makesUp(unsealing, [night]).then(began(later, { again: true }));
    makesUp(unsealing, [night], { hasKeys: true }).thenRefused('WrongPhase');
  });
});

describe('an upgrade from a release that watched no waits', () => {
  const waiting = [...counted(), on(CLOSES, contestable())];

  test('starts to watch a running wait, and takes its time so far for no outage', () => {
    given(availabilityWatchProcess, waiting).thenOwed(`watch ${P}`);
    const now = past({ days: 1 });
    const data = { ...WATCHED, since: now, until: past({ days: 2 }), next: after(now, { minutes: 30 }) };
    given(availabilityDecider, periodOf(waiting))
      .when('WatchAvailability', { proposal: P, since: CLOSES }, { now })
      .then({ type: 'AvailabilityWatched', data });
  });

  test('watches none that is over', () => {
    const released: ProposalEvent = { type: 'ProposalReleased', data: { proposal: P, reason: 'ContestOver' } };
    given(availabilityWatchProcess, waiting, released).thenOwed();
    given(availabilityWatchProcess, waiting, {
      type: 'UndertakingSettled',
      data: { undertaking: `contest ${P}` },
    }).thenOwed();
  });

  test('makes up, at its first heartbeat, an outage that was left for the deadline', () => {
    const back = into({ hours: 9 });
    const { decision } = beats([watched(), beat(back)], after(back, { minutes: 30 }));
    expect(decision).toMatchObject({ events: [{ type: 'AvailabilityConfirmed' }, { data: { interrupted: true } }] });
  });
});

describe('a vote in the room', () => {
  const inRoom = (minutes: number) => open({ room: 's', closesAt: into({ minutes }) });
  const returned: [ProposalEvent, ProposalEvent] = [
    pollsClosed,
    { type: 'ProposalReturned', data: { proposal: P, reason: 'Interrupted' } },
  ];
  const ends = (minutes: number, late: number, more: object = {}) =>
    given(votingDecider, inRoom(minutes), { outage: AN_HOUR, ...more }).when(
      'ClosePolls',
      { proposal: P },
      { now: into({ minutes: minutes + late }) },
    );

  test('goes back to discussion, uncounted, if the service was down at its close', () => {
    ends(15, 20).then(...returned);
    ends(15, 0).then(pollsClosed);
    expect(folded(proposalFold, ...inRoom(15), ...returned)).toMatchObject({ status: 'deliberation' });
    given(closeVotingProcess, returned).thenOwed();
  });

  test('does so at once after an outage of over five minutes, or over half the vote', () => {
    const down = (minutes: number) => [{ from: into({ seconds: 10 }), to: into({ minutes, seconds: 10 }) }];
    makesUp(inRoom(15), down(6)).then(...returned);
    makesUp(inRoom(15), down(5)).thenRefused('WrongPhase');
    makesUp(inRoom(4), down(3)).then(...returned);
  });

  test('is counted all the same under a charter whose `outage` is zero', () => {
    ends(15, 20, { outage: {} }).then(pollsClosed);
  });

  test('is opened again after a restore', () => {
    const restore = { position: 99, upTo: into({ minutes: 1 }), at: into({ minutes: 35 }) };
    ends(15, 20, { restore }).then(pollsClosed);
    expect(closes(inRoom(15), restore.at, { restore }).decision).toMatchObject({
      events: [{ type: 'VotingExtended', data: { closesAt: after(restore.at, { days: 2 }) } }],
    });
  });

  test('is followed by an override vote that an outage extends', () => {
    const vetoed: Past<ProposalEvent>[] = [
      ...open({ room: 's', aftermath: { veto: GUARDED } }),
      pollsClosed,
      votingClosed(7),
      certified(5, 1, 'passed'),
      timelocked(past({ days: 2 }), past({ days: 2 })),
      { type: 'ProposalVetoed', data: { proposal: P, guardians: [] } },
      on(CLOSES, {
        type: 'OverrideVotingOpened',
        data: { proposal: P, round: 2, rule: ORDINARY, closesAt: past({ days: 7 }) },
      }),
    ];
    expect(makesUp(vetoed, [{ from: past({ days: 1 }), to: past({ days: 2 }) }]).decision).toMatchObject({
      events: [{ type: 'VotingExtended', data: { closesAt: past({ days: 8 }) } }],
    });
  });
});

test('a second restore does not hide the first', () => {
  const restored = (position: number, upTo: string, time: string) =>
    at({ type: 'BackupRestored' as const, data: { lastPosition: position - 1, upTo } }, { position, time: msOf(time) });
  const first = { from: past({ hours: -2 }), to: past({ hours: 1 }) };
  const now = past({ hours: 3 });
  const restore = folded(restoreDecider, restored(30, first.from, first.to), restored(31, past({ hours: 2 }), now));
  closes(open(), now, { restore }).then(extended(after(now, { days: 2 }), [first], 42));
});

test('a short vote tolerates an outage of half its length, and a vote of a few minutes has no heartbeats', () => {
  const fixed = (closesAt: string, outage: Duration = { hours: 12 }) =>
    outageTermsFor({ ...FOUNDING_RULES, outage }, OPENS, closesAt).outage;
  expect([
    fixed(CLOSES),
    fixed(into({ hours: 6 })),
    fixed(into({ minutes: 15 })),
    fixed(into({ minutes: 10 })),
  ]).toEqual([{ hours: 12 }, { seconds: 10_800 }, { seconds: 600 }, undefined]);
  expect([fixed(CLOSES, {}), fixed(into({ hours: 6 }), { minutes: 20 })]).toEqual([undefined, { minutes: 20 }]);
});

test('an outage limit of zero switches the rule off, and a limit short enough to flood the log is refused', () => {
  expect(findRulesFault({ ...FOUNDING_RULES, outage: { minutes: 9 } })).toBe(
    'an outage lasts between 10 minutes and 90 days',
  );
  for (const outage of [{}, { minutes: 10 }]) expect(findRulesFault({ ...FOUNDING_RULES, outage })).toBeUndefined();
  const { outage: __, ...silent } = FOUNDING_RULES;
  expect(areRulesEquivalent(silent, { ...FOUNDING_RULES, outage: { hours: 0 } })).toBe(true);
});
