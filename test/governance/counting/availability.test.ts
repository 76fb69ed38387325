// Heartbeats ("signs of life") during a vote: which gaps count as an outage, and how an outage extends the vote.
import { describe, expect, test } from '@jest/globals';
import { findRulesFault, FOUNDING_RULES, areRulesEquivalent } from '#community';
import {
  availability,
  heartbeatProcess,
  availabilityWatchProcess,
  availabilityDecider,
  outagesDuringVote,
  type Availability,
  type AvailabilityEvent,
} from '#governance/counting/availability.ts';
import { votingDecider } from '#governance/counting/certifying.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal } from '#governance/proposal-state/proposal.ts';
import { outageTermsFor } from '#governance/proposals/freezing.ts';
import { closePollsProcess } from '#governance/proposals/proposal.process.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { after, msOf, type Duration } from '#kernel';
import { at, folded, given, type Past } from '../../support/given.ts';
import { CLOSES, EXTENDED_TO, frozen, inDeliberation, OPENS, P, pollsClosed, sealed } from '../village.ts';

const HALF_AN_HOUR = 1_800_000;
const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
const opened = (late: Duration = {}): Past<ProposalEvent> =>
  at(
    { type: 'VotingOpened', data: { proposal: P, closesAt: CLOSES, watched: true } },
    { time: msOf(after(OPENS, late)) },
  );
const open = (late: Duration = {}): readonly Past<ProposalEvent>[] => [
  ...inDeliberation,
  { ...freeze, data: { ...freeze.data, outage: { hours: 1 } } },
  sealed(),
  opened(late),
];

const into = (time: Duration) => after(OPENS, time);
const watched = (place: { time: string; position?: number } = { time: OPENS }): Past<AvailabilityEvent> =>
  at(
    {
      type: 'AvailabilityWatched',
      data: {
        proposal: P,
        since: place.time,
        until: CLOSES,
        everyMs: HALF_AN_HOUR,
        next: after(place.time, { minutes: 30 }),
      },
    },
    { ...place, time: msOf(place.time) },
  );
const sign = (time: string, position = 20, last = false): Past<AvailabilityEvent> =>
  at(
    { type: 'AvailabilityConfirmed', data: last ? {} : { next: after(time, { minutes: 30 }) } },
    { time: msOf(time), position },
  );

describe('signs of life', () => {
  test('are scheduled only while a vote that an outage would extend is open', () => {
    const body = { proposal: P, since: OPENS };
    given(availabilityWatchProcess, opened()).thenRuns(P, { command: 'WatchAvailability', body });
    given(availabilityWatchProcess, opened(), watched()).thenOwed();
    given(availabilityWatchProcess, { type: 'VotingOpened', data: { proposal: P, closesAt: CLOSES } }).thenOwed();
    given(heartbeatProcess, watched()).thenRuns(
      'self',
      { command: 'ConfirmAvailability', body: {} },
      into({ minutes: 30 }),
    );
    given(heartbeatProcess, watched(), sign(into({ minutes: 30 }))).thenRuns(
      'self',
      { command: 'ConfirmAvailability', body: {} },
      into({ hours: 1 }),
    );
    given(heartbeatProcess, watched(), sign(CLOSES, 20, true)).thenOwed();
  });

  test('are recorded twice per tolerated outage period, without duplicates from other replicas', () => {
    const watch = { proposal: folded(proposalFold, ...open()) };
    given(availabilityDecider, watch)
      .when('WatchAvailability', { proposal: P, since: OPENS }, { now: OPENS })
      .then(watched());
    given(availabilityDecider, watched(), watch)
      .when('ConfirmAvailability', {}, { now: into({ minutes: 30 }) })
      .then(sign(into({ minutes: 30 })));
    given(availabilityDecider, watched(), sign(into({ minutes: 30 })), watch)
      .when('ConfirmAvailability', {}, { now: into({ minutes: 30 }) })
      .thenRefused('NotYetDue', { due: into({ hours: 1 }) });
    given(availabilityDecider, watched(), watch)
      .when('ConfirmAvailability', {}, { now: CLOSES })
      .then(sign(CLOSES, 20, true));
    given(availabilityDecider, watch).when('ConfirmAvailability', {}).thenRefused('NotYetDue');
  });

  test('are not postponed when another vote opens meanwhile', () => {
    const { decision } = given(availabilityDecider, watched(), { proposal: folded(proposalFold, ...open()) }).when(
      'WatchAvailability',
      { proposal: P, since: OPENS },
      { now: into({ minutes: 20 }) },
    );
    expect(decision).toMatchObject({ accepted: true, events: [{ data: { next: into({ minutes: 30 }) } }] });
  });
});

describe('an outage', () => {
  const vote = (late: Duration = {}) =>
    folded(proposalFold, ...open(late), at(pollsClosed, { position: 42 })) as ExistingProposal;
  const missed = (signs: readonly Past<AvailabilityEvent>[], of = vote()) =>
    outagesDuringVote(of, folded(availability, ...signs));

  test('is a gap between signs of life longer than the charter tolerates, by the log’s clock', () => {
    const away = { from: into({ days: 1 }), to: into({ days: 1, hours: 9 }) };
    expect(missed([watched({ time: away.from }), sign(away.to)])).toEqual([away]);
    expect(missed([watched({ time: away.from }), sign(into({ days: 1, hours: 1 }))])).toEqual([]);
    // The outage had not ended when the polls closed, and later events do not change the close.
    expect(missed([watched({ time: away.from }), sign(away.to, 43)])).toEqual([]);
  });

  test('includes time when the vote should have been open, even if it had not been opened yet', () => {
    expect(missed([watched({ time: after(CLOSES, { minutes: -20 }) }), sign(after(CLOSES, { days: 1 }))])).toEqual([]);
    expect(missed([], vote({ hours: 5 }))).toEqual([{ from: OPENS, to: into({ hours: 5 }) }]);
    expect(
      missed([watched({ time: after(OPENS, { days: -1 }) }), sign(into({ hours: 5 }))], vote({ hours: 5 })),
    ).toEqual([{ from: OPENS, to: into({ hours: 5 }) }]);
  });

  const none = { roll: undefined, tally: undefined, swing: undefined };
  const nineHours: Availability = folded(
    availability,
    watched({ time: into({ days: 1 }) }),
    sign(into({ days: 1, hours: 9 })),
  );
  const close = (past: readonly Past<ProposalEvent>[], swing?: object) =>
    given(votingDecider, past, at(pollsClosed, { position: 42 }), {
      ...none,
      missed: outagesDuringVote(
        folded(proposalFold, ...past, at(pollsClosed, { position: 42 })) as ExistingProposal,
        nineHours,
      ),
      ...(swing ? { swing: swing as never } : {}),
    }).when('CloseVoting', { proposal: P }, { now: CLOSES });
  const goesOn: ProposalEvent = {
    type: 'VotingExtended',
    data: {
      proposal: P,
      reason: 'Outage',
      pollsClosedAt: 42,
      closesAt: after(CLOSES, { hours: 9 }),
      missed: [{ from: into({ days: 1 }), to: into({ days: 1, hours: 9 }) }],
      watched: true,
    },
  };

  test('extends the vote once by its length, and a late swing at the new close extends it again', () => {
    close(open()).then(goesOn);
    const again = [...open(), pollsClosed, goesOn];
    const missed = [{ from: into({ days: 1 }), to: into({ days: 1, hours: 9 }) }];
    close(again).then({ type: 'VotingClosed', data: { proposal: P, pollsClosedAt: 42, missed } });
    const turned = {
      before: { yes: 0, no: 3, abstain: 0, stampedLater: [] },
      now: { yes: 9, no: 3, abstain: 0, stampedLater: [] },
    };
    expect(close(again, turned).decision).toMatchObject({
      accepted: true,
      events: [{ data: { reason: 'LateSwing' } }],
    });
    expect(folded(proposalFold, ...again)).toMatchObject({
      status: 'voting',
      extended: 'Outage',
      frozen: { lateSwing: { until: after(EXTENDED_TO, { hours: 9 }) } },
    });
    given(closePollsProcess, again).thenRuns(
      P,
      { command: 'ClosePolls', body: { proposal: P } },
      after(CLOSES, { hours: 9 }),
    );
    given(protocolStatusView, again).thenRow('proposal', P, {
      state: 'voting',
      extended: 'Outage',
      closesAt: after(CLOSES, { hours: 9 }),
    });
  });

  test('extends nothing unless the charter says so', () => {
    const {
      data: { watched: _, ...plain },
    } = opened() as Extract<ProposalEvent, { type: 'VotingOpened' }>;
    const {
      data: { outage: __, ...asked },
    } = freeze;
    close([...inDeliberation, { ...freeze, data: asked }, sealed(), { type: 'VotingOpened', data: plain }]).then({
      type: 'VotingClosed',
      data: { proposal: P, pollsClosedAt: 42 },
    });
  });
});

test('a short vote tolerates an outage of half its length, and a vote of a few minutes has no signs of life', () => {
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
  const { outage: _, ...silent } = FOUNDING_RULES;
  expect(areRulesEquivalent(silent, { ...FOUNDING_RULES, outage: { hours: 0 } })).toBe(true);
});
