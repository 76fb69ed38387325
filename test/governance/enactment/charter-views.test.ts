// Random sequences of votes, sessions and deadlines change the charter, and every view must cope with them.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { charter, membership, type Charter, type CharterEvent } from '#community';
import { textsView } from '#governance/deliberation/texts.view.ts';
import { enactMeasureDecider } from '#governance/enactment/enact-measure.ts';
import { charterChangeSince } from '#governance/proposal-state/charter-changes.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal } from '#governance/proposal-state/proposal.ts';
import { sunsetDecider } from '#governance/proposals/renewal.ts';
import { isBasedOnOutdatedCharter } from '#governance/protocol-status/charter-changes.rows.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { barrierEndDecider } from '#governance/mandates/barrier.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { suspensionDecider } from '#governance/suspensions/suspension.ts';
import { after, SYSTEM_ACTOR, type Decision, type Recorded } from '#kernel';
import { at, COMMAND, folded, NOON, recorded } from '../../support/given.ts';
import { RememberedView } from '../../support/memory-tables.ts';
import { admitted, clause, inForce, passed, text, ZARA } from '../village.ts';

interface Step {
  readonly measure: Measure;
  readonly emergency: boolean;
  /** How many charter revisions ago the proposal was frozen. */
  readonly ago: number;
  /** Which other action follows, and how many days later. */
  readonly deed: number;
  readonly days: number;
}

const code = fc.constantFrom('p-1', 'p-2');
const number = fc.nat(3);
const days = fc.constantFrom(1, 5, 20, 60);
const until = days.map((many) => after(NOON, { days: many }));
const scope = { materials: ['moss'], parties: 'all-external', exceptions: [] } as const;
const measure: fc.Arbitrary<Measure> = fc.oneof(
  fc.record({ protocol: code, until, said: fc.nat(2) }).map((one): Measure => ({
    kind: 'adopt-protocol',
    protocol: one.protocol,
    clauses: [{ ...clause, id: `c${one.said}` }],
    until: one.until,
  })),
  code.map((protocol): Measure => ({ kind: 'adopt-protocol', protocol, clauses: [clause] })),
  code.map((protocol): Measure => ({ kind: 'repeal-protocol', protocol })),
  until.map((end): Measure => ({ kind: 'raise-barrier', scope, transit: 'return', reasons: 'So.', until: end })),
  number.map((n): Measure => ({ kind: 'lift-barrier', barrier: `proposal-${n}` })),
  until.map((end): Measure => ({ kind: 'mandate-rally', purpose: 'Soup', place: 'The gate', until: end })),
  number.map((n): Measure => ({ kind: 'ratify-emergency', decision: `proposal-${n}` })),
);
const step: fc.Arbitrary<Step> = fc.record({
  measure,
  emergency: fc.boolean(),
  ago: fc.nat(3),
  deed: fc.nat(20),
  days: fc.constantFrom(0, 0, 4, 15),
});

const GUARDIAN = folded(membership, admitted(ZARA, ['member', 'guardian']));
const EMERGENCY = { session: 's', presence: { n: 1, d: 3 }, effect: { days: 14 } };

const rally: Measure = { kind: 'mandate-rally', purpose: 'Soup', place: 'The gate', until: after(NOON, { days: 60 }) };
/** A fixed example, because random steps rarely produce it. */
const LIFTED_FOR_A_TIME: Step[] = [
  {
    measure: { kind: 'raise-barrier', scope, transit: 'return', reasons: 'So.', until: after(NOON, { days: 60 }) },
    emergency: false,
    ago: 0,
    deed: 1,
    days: 0,
  },
  { measure: { kind: 'lift-barrier', barrier: 'proposal-0' }, emergency: true, ago: 0, deed: 1, days: 0 },
  { measure: rally, emergency: false, ago: 0, deed: 1, days: 15 },
];

test('no sequence of charter changes crashes a view, and views agree with the charter on which texts are outdated', async () => {
  const types = new Set<string>();
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 14 }), (steps) => {
      const events: Recorded<CharterEvent>[] = recorded([...inForce]);
      let state: Charter = folded(charter, ...inForce);
      let now = NOON;
      const take = (decision: Decision<CharterEvent>): void => {
        if (!decision.accepted) return;
        const more = recorded(decision.events.map((event, n) => at(event, { position: events.length + 1 + n })));
        events.push(...more);
        for (const { type } of more) types.add(type);
        state = more.reduce(charter.evolve, state);
      };
      const act = () => ({
        actor: SYSTEM_ACTOR,
        now,
        commandId: COMMAND,
        newId: (label?: string) => `${events.length} ${label ?? ''}`,
      });
      steps.forEach((one, n) => {
        now = after(now, { days: one.days });
        for (const protocol of ['p-1', 'p-2']) {
          if (one.deed % 2 === 0) take(sunsetDecider.decide.AnnounceSunset({ protocol }, state, act()));
          take(sunsetDecider.decide.EndProtocol({ protocol }, state, act()));
          if (one.deed % 5 === 0)
            take(
              suspensionDecider.decide.SuspendClause(
                { protocol, clause: 'c1', ground: 'endangers-people' } as never,
                state,
                {
                  ...act(),
                  actor: ZARA,
                  membership: GUARDIAN,
                  represented: [],
                },
              ),
            );
        }
        for (let barrier = 0; barrier < n; barrier += 1)
          take(barrierEndDecider.decide.UpdateBarrier({ barrier: `proposal-${barrier}` }, state, act()));
        const present = folded(proposalFold, ...(passed as readonly ProposalEvent[])) as ExistingProposal;
        const { frozen } = present;
        if (!frozen || state.status === 'absent') throw new Error('not passed');
        const isUrgent = one.emergency && !['ratify-emergency', 'repeal-protocol'].includes(one.measure.kind);
        const voted = {
          ...present,
          proposal: `proposal-${n}`,
          text: { ...text, measure: one.measure },
          frozen: {
            ...frozen,
            charterRevision: Math.max(1, state.revision - one.ago),
            ...(isUrgent ? { emergency: EMERGENCY } : {}),
          },
        };
        take(
          enactMeasureDecider.decide.EnactMeasure({ proposal: voted.proposal }, state, {
            ...act(),
            proposal: voted,
            isExternal: () => false,
          }),
        );
      });
      // Each view throws if an event changes a row that does not exist.
      const status = new RememberedView(protocolStatusView, events);
      new RememberedView(textsView, events);
      new RememberedView(mandatesView, events);
      // A proposer's page must call a text outdated exactly when the charter would.
      const tables = status.at(events.length);
      const revisions = Array.from({ length: state.status === 'absent' ? 0 : state.revision }, (_, n) => n + 1);
      for (const protocol of ['p-1', 'p-2']) {
        for (const would of [
          { kind: 'adopt-protocol', protocol, clauses: [] },
          { kind: 'repeal-protocol', protocol },
        ] satisfies Measure[]) {
          expect(
            revisions.filter((writtenAgainst) => isBasedOnOutdatedCharter(tables, { measure: would, writtenAgainst })),
          ).toEqual(revisions.filter((revision) => charterChangeSince(state, { measure: would }, revision)));
        }
      }
    }),
    { numRuns: 1_000, examples: [[LIFTED_FOR_A_TIME]] },
  );
  expect([...types].toSorted()).toEqual(
    expect.arrayContaining([
      'BarrierEnded',
      'BarrierLifted',
      'BarrierRestored',
      'ClauseSuspended',
      'EmergencyRatified',
      'ProtocolEnded',
      'ProtocolRepealed',
      'SunsetAnnounced',
    ]),
  );
});
