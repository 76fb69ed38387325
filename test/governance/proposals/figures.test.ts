// The dashboard's queries about decisions: a period's votes with their turnout, and each protocol's timeline.
import { afterAll, describe, expect, test } from '@jest/globals';
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { CharterEvent, Clause } from '#community';
import type { Certified, Counted } from '#governance/proposal-state/certificate.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { listProtocolCourses } from '#governance/protocol-status/courses.queries.ts';
import { findVisibleVotes, pageOfVotes } from '#governance/protocol-status/decided.queries.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { addUpVotes, countVotes } from '#governance/protocol-status/votes.queries.ts';
import { listProtocolsByState, type StateFilter } from '#governance/protocol-status/protocols.queries.ts';
import {
  addDays,
  dayOf,
  divideIntoSteps,
  instantOf,
  isInPeriod,
  msOf,
  STEPS,
  type Event,
  type Period,
  type Viewer,
} from '#kernel';
import { catalogue } from '#registry.ts';
import { layoutOf } from '#engine/runtime/views/layout.ts';
import { ViewFileBuild } from '#engine/runtime/views/view-file.ts';
import { tablesAt, ViewReader } from '#engine/runtime/views/view-reader.ts';
import { at, NOON, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { SEED } from '../../support/seed.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { VISITOR } from '../../support/visitor.ts';
import { clause, CLOSES, enacted, frozen, ILMARI, measure, opened, ORDINARY, text, ZARA } from '../village.ts';

const HOUR = 3_600_000;
const JUNE: Period = { from: '2026-06-01', to: '2026-06-30' };
const member: Viewer = { person: ZARA, linked: true, member: true, roles: ['member'], parties: [] };

const tablesOf = (...events: readonly Past[]) => tablesAfter(protocolStatusView, recorded(events));
/** Noon, this many days after the first event. */
const day = (days: number): string => instantOf(msOf(NOON) + days * 24 * HOUR);
const on = (days: number, event: Event): Past => at(event, { time: msOf(day(days)) });
const about = (proposal: string, type: string, data: object = {}): Event => ({ type, data: { ...data, proposal } });

const drafted = (proposal: string, what: Measure = measure, title = text.title): ProposalEvent => ({
  type: 'ProposalDrafted',
  data: { proposal, proposer: ILMARI, writtenAgainst: 1, ...text, title, measure: what },
});
const admitted = (proposal: string, days = 0, what?: Measure, title?: string): Past[] => [
  on(days, drafted(proposal, what, title)),
  about(proposal, 'ProposalSubmitted'),
  about(proposal, 'ProposalAdmitted', { by: ZARA }),
];
const inVoting = (proposal: string): Event[] => [frozen(), opened].map(({ type, data }) => about(proposal, type, data));
const certified = (proposal: string, counts: Counted, more: Partial<Certified> = {}): ProposalEvent => ({
  type: 'ProposalCertified',
  data: {
    proposal,
    roll: 10,
    rollRoot: 'root',
    rule: ORDINARY,
    frozenAt: 1,
    pollsClosedAt: 1,
    stampedLater: [],
    outcome: 'passed',
    ...counts,
    ...more,
  },
});
const SIX = { yes: 3, no: 2, abstain: 1 };
const putToVote = (proposal: string): Past[] => [...admitted(proposal), ...inVoting(proposal)];
const overrideOpened = (proposal: string, round: number): Event =>
  about(proposal, 'OverrideVotingOpened', { round, rule: ORDINARY, closesAt: CLOSES });

describe('the votes of a period', () => {
  const countInJune = (...events: readonly Past[]) => countVotes(tablesOf(...events), [JUNE], 'UTC')[0];
  const election = { method: 'approval', options: [], approvals: [] } as never;

  test.each<[string, Counted, Partial<Certified>, number]>([
    ['abstentions count as votes cast', SIX, {}, 6],
    ['an election counts ballots and abstentions', { ballots: 7, abstain: 1, election }, {}, 8],
    ['spoiled ballots do not count', SIX, { spoiled: 2 }, 6],
    ['sealed ballots count although nobody opened them', { unopened: 4 }, { outcome: 'Unopened' }, 4],
    ['delegated votes count once', SIX, { delegation: { delegates: 1, carried: 2, largest: 2, hash: '' } }, 6],
    ['a show of hands is measured against the roll', SIX, { hands: { session: 's', present: 7, tellers: [] } }, 6],
  ])('%s', (_, counts, more, voted) => {
    expect(countInJune(...putToVote('a'), certified('a', counts, more))).toEqual({ votes: 1, eligible: 10, voted });
  });

  test('a vote that is still open does not count', () => {
    expect(countInJune(...putToVote('a'))).toEqual({ votes: 0, eligible: 0, voted: 0 });
  });

  test('an override vote counts in addition to the first vote, and an annulled vote still counts', () => {
    const vetoed = [...putToVote('a'), certified('a', SIX), about('a', 'ProposalVetoed'), overrideOpened('a', 2)];
    const override = certified('a', { yes: 9, no: 0, abstain: 0 }, { override: true });
    expect(countInJune(...vetoed, override, about('a', 'ProposalAnnulled'))).toEqual({
      votes: 2,
      eligible: 20,
      voted: 15,
    });
  });

  test('a vote belongs to the day on which it was decided in the community’s time zone', () => {
    const tables = tablesOf(...putToVote('a'), at(certified('a', SIX), { time: msOf('2026-06-30T22:00:00.000Z') }));
    const months = [JUNE, { from: '2026-07-01', to: '2026-07-31' }];
    const votesIn = (timeZone: string) => countVotes(tables, months, timeZone).map(({ votes }) => votes);
    expect([votesIn('UTC'), votesIn('Europe/Berlin')]).toEqual([
      [1, 0],
      [0, 1],
    ]);
  });

  describe('the list of a period’s votes', () => {
    const tables = tablesOf(
      ...putToVote('a'),
      certified('a', SIX),
      ...admitted('b', 0, { kind: 'resolution' }, 'Tea at four'),
      ...inVoting('b'),
      certified('b', SIX),
    );
    const listed = (viewer: Viewer, asked = {}) =>
      findVisibleVotes(tables, viewer, JUNE, 'UTC', asked).map(({ proposal }) => proposal);

    test('is sorted newest first, and the other filters still apply', () => {
      expect(listed(member)).toEqual(['b', 'a']);
      expect(listed(member, { kind: 'adopt-protocol' })).toEqual(['a']);
      expect(listed(member, { search: 'tea' })).toEqual(['b']);
    });

    test('shows a non-member only the votes that involve them, while decisions are private', () => {
      const outsider = { ...VISITOR, decisionsArePublic: false };
      expect(listed(outsider)).toEqual([]);
      expect(listed({ ...outsider, person: ILMARI, isInvolvedIn: (proposal) => proposal === 'a' })).toEqual(['a']);
    });

    test('refuses a cursor from another list', () => {
      expect(() => pageOfVotes(tables, member, [], { after: 'a' })).toThrow(/does not match the list/);
    });
  });

  const place = temporaryDirectory();
  let files = 0;
  afterAll(() => place.remove());

  function readAllPages(tables: GovernanceTables, period: Period, timeZone: string) {
    const votes = findVisibleVotes(tables, member, period, timeZone);
    const rows = [];
    let next: string | undefined;
    do {
      const page = pageOfVotes(tables, member, votes, { after: next, limit: 3 });
      rows.push(...page.rows);
      next = page.next;
    } while (next !== undefined);
    return rows;
  }

  test('a series of votes adds up to the period’s total and list, and a rebuilt view gives the same answers about the past', async () => {
    const vote = fc.record({
      hoursLater: fc.oneof(fc.nat(2), fc.nat(400)),
      yes: fc.nat(50),
      away: fc.integer({ min: 1, max: 50 }),
      isOverride: fc.boolean(),
    });
    const law = fc.property(
      fc.array(vote, { maxLength: 40, size: 'max' }),
      fc.constantFrom('UTC', 'Europe/Berlin', 'America/Santiago', 'Pacific/Kiritimati'),
      fc.record({ start: fc.nat(80), length: fc.nat(200), step: fc.constantFrom(...STEPS), cut: fc.nat(100) }),
      (votes, timeZone, { start, length, step, cut }) => {
        let time = msOf(NOON);
        let proposal = '';
        let round = 0;
        const history = votes.flatMap(({ hoursLater, yes, away, isOverride }, index): Past[] => {
          const isNew = index === 0 || !isOverride;
          [time, proposal, round] = [time + hoursLater * HOUR, isNew ? `p${index}` : proposal, isNew ? 1 : round + 1];
          const before = isNew ? putToVote(proposal) : [overrideOpened(proposal, round)];
          const result = certified(proposal, { yes, no: 0, abstain: 0 }, { roll: yes + away });
          return [...before, result].map((event) => at(event, { time }));
        });
        const events = recorded(history);
        const known = events.slice(0, Math.ceil((events.length * (100 - cut)) / 100));
        const period = { from: addDays('2026-06-15', start), to: addDays('2026-06-15', start + length) };
        const steps = divideIntoSteps(period, step);
        const results = known.filter(({ type }) => type === 'ProposalCertified');
        const expectedIn = (days: Period) =>
          addUpVotes(
            votes
              .filter((_, i) => results[i] && isInPeriod(dayOf(results[i].time, timeZone), days))
              .map(({ yes, away }) => ({ voted: yes, eligible: yes + away })),
          );

        const path = join(place.path, `${files++}.sqlite`);
        const file = new ViewFileBuild(path, protocolStatusView, layoutOf(protocolStatusView));
        for (const event of events) file.writer.apply(event, catalogue);
        file.finish({ position: events.length, chain: 'chain' });
        const reader = new ViewReader(path, protocolStatusView, { chainAt: () => 'chain' });
        try {
          const rebuilt = tablesAt(protocolStatusView, known.length, () => reader);
          const live = tablesAfter(protocolStatusView, known);
          for (const tables of [rebuilt, live]) {
            expect(countVotes(tables, steps, timeZone)).toEqual(steps.map(expectedIn));
            expect(countVotes(tables, [period], timeZone)).toEqual([expectedIn(period)]);
            const listed = readAllPages(tables, period, timeZone).map(({ decidedVote }) => decidedVote);
            expect(addUpVotes(listed)).toEqual(expectedIn(period));
          }
          expect(listProtocolCourses(rebuilt)).toEqual(listProtocolCourses(live));
        } finally {
          reader.close();
        }
      },
    );
    await fc.assert(law, { seed: SEED, numRuns: 25 });
  });
});

describe('the timeline of a protocol', () => {
  const { protocol } = measure;
  const coursesOf = (...events: readonly Past[]) => listProtocolCourses(tablesOf(...events));
  const phase = (kind: string, proposal: string, start: number, end?: number) => ({
    kind,
    proposal,
    start: day(start),
    end: end === undefined ? null : day(end),
    ...(kind === 'in-force' && { materials: ['moss'] }),
  });
  const adopted = (proposal: string, from: number, to: number, revision = 2): Past[] => [
    ...admitted(proposal, from),
    on(to, enacted(proposal, revision)),
    about(proposal, 'ProposalEnacted'),
  ];
  const ended = (type: string): Event => about('end', type, { protocol, charterRevision: 9 });
  const ofClause = { protocol, clause: clause.id, charterRevision: 2 };
  const suspended: CharterEvent = {
    type: 'ClauseSuspended',
    data: { ...ofClause, ground: 'endangers-people', by: ZARA, until: day(9) },
  };

  test('starts with its admission, and goes through the vote into force', () => {
    const stateAfter = (...events: readonly Past[]) => coursesOf(...events).map(({ state }) => state);
    expect(stateAfter(drafted('a'), about('a', 'ProposalSubmitted'))).toEqual([]);
    expect(stateAfter(...admitted('a'))).toEqual(['proposed']);
    expect(stateAfter(...putToVote('a'))).toEqual(['voting']);
    expect(stateAfter(...putToVote('a'), certified('a', SIX))).toEqual(['passed']);
    expect(coursesOf(...putToVote('a'), certified('a', SIX), on(3, enacted('a', 2)))).toEqual([
      {
        kind: 'protocol',
        key: protocol,
        title: text.title,
        state: 'in-force',
        proposal: 'a',
        materials: ['moss'],
        phases: [phase('proposed', 'a', 0, 3), phase('in-force', 'a', 3)],
      },
    ]);
  });

  test('is left out once its proposal has failed or was withdrawn', () => {
    expect(coursesOf(...putToVote('a'), certified('a', SIX, { outcome: 'NotApproved' }))).toEqual([]);
    expect(coursesOf(...admitted('a'), about('a', 'ProposalWithdrawn'))).toEqual([]);
  });

  test('has one row for rival proposals, named after the one that is furthest along', () => {
    const rivals = coursesOf(...admitted('a', 0, measure, 'First'), ...admitted('b', 1), ...inVoting('b'));
    expect(rivals).toMatchObject([{ title: text.title, state: 'voting', proposal: 'b', phases: { length: 2 } }]);
  });

  test('can start as an option of an election, until another option wins', () => {
    const everything: Clause = { ...clause, materials: 'all' };
    const options = [
      { option: 'moss', ...text, measure },
      { option: 'all', ...text, measure: { ...measure, protocol: 'all-stays', clauses: [clause, everything] } },
    ];
    const voting = admitted('a', 0, { kind: 'choose-one', method: 'approval', tie: 'lot', options });
    const won = certified('a', { ballots: 5, abstain: 0, election: { elected: 'all' } as never });
    expect(coursesOf(...voting).map(({ key }) => key)).toEqual([protocol, 'all-stays']);
    expect(coursesOf(...voting, won)).toMatchObject([{ key: 'all-stays', state: 'passed', materials: 'all' }]);
  });

  test('goes on through an amendment, which is proposed while the earlier text applies', () => {
    const first = [phase('proposed', 'a', 0, 1)];
    expect(coursesOf(...adopted('a', 0, 1), ...admitted('b', 2, measure, 'Not yet'))).toMatchObject([
      {
        title: text.title,
        state: 'in-force',
        phases: [...first, phase('in-force', 'a', 1), phase('proposed', 'b', 2)],
      },
    ]);
    expect(coursesOf(...adopted('a', 0, 1), ...adopted('b', 2, 3, 3))).toMatchObject([
      {
        proposal: 'b',
        phases: [...first, phase('in-force', 'a', 1, 3), phase('proposed', 'b', 2, 3), phase('in-force', 'b', 3)],
      },
    ]);
  });

  test('has a gap between a repeal and a new text under the same code', () => {
    const repealed = [...adopted('a', 0, 1), on(2, ended('ProtocolRepealed'))];
    expect(coursesOf(...repealed, ...admitted('b', 3))).toMatchObject([{ state: 'repealed', proposal: 'a' }]);
    const [again] = coursesOf(...repealed, ...adopted('b', 3, 4));
    expect(again?.state).toBe('in-force');
    expect(again?.phases.filter(({ kind }) => kind === 'in-force')).toEqual([
      phase('in-force', 'a', 1, 2),
      phase('in-force', 'b', 4),
    ]);
  });

  test.each<[StateFilter, string, readonly Past[], boolean]>([
    ['suspended', 'a clause is suspended', [suspended], true],
    ['in-force', 'the suspension is over', [suspended, { type: 'SuspensionEnded', data: ofClause }], true],
    ['in-force', 'a new text replaces the suspended one', [suspended, enacted('b', 3)], true],
    ['repealed', 'a vote ends it', [suspended, ended('ProtocolRepealed')], false],
    ['expired', 'its time is up', [ended('ProtocolEnded')], false],
  ])('is %s once %s, and is listed under that state alone', (state, _, events, isEnforced) => {
    const tables = tablesOf(...adopted('a', 0, 1), ...events);
    expect(listProtocolCourses(tables)).toMatchObject([{ state }]);
    for (const asked of ['in-force', 'suspended', 'repealed', 'expired', 'all'] as const)
      expect(listProtocolsByState(tables, { state: asked }).rows).toMatchObject(
        asked === state || asked === 'all' ? [{ key: protocol, state, prose: text.prose, clauses: [clause] }] : [],
      );
    expect(listProtocolsByState(tables, {}).rows).toHaveLength(isEnforced ? 1 : 0);
  });

  test('exists for a barrier too, which can be lifted, come back and lapse', () => {
    const scope = { materials: ['moss'], parties: 'all-external', exceptions: [] };
    const raised = about('order', 'BarrierRaised', { by: ZARA, title: 'Keep it in', scope });
    const then = (days: number, type: string) => on(days, { type, data: { barrier: 'order' } });
    expect(coursesOf(raised, then(1, 'BarrierLifted'))).toMatchObject([{ state: 'repealed' }]);
    const tables = tablesOf(raised, then(1, 'BarrierLifted'), then(2, 'BarrierRestored'), then(3, 'BarrierEnded'));
    expect(listProtocolCourses(tables)).toEqual([
      {
        kind: 'barrier',
        key: 'order',
        title: 'Keep it in',
        state: 'expired',
        proposal: 'order',
        materials: ['moss'],
        phases: [phase('in-force', 'order', 0, 1), { ...phase('in-force', 'order', 2, 3), materials: undefined }],
      },
    ]);
    expect(listProtocolsByState(tables, { state: 'all' }).rows).toEqual([]);
  });
});
