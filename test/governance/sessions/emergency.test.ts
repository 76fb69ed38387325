// What an emergency may do: within the charter's limits, by what a decision does and not by its name, and until an ordinary vote ratifies it.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  activeBarriersOf,
  areRulesEquivalent,
  protocolBindingsAt,
  charter,
  evaluateClauses,
  findRulesFault,
  FOUNDING_RULES,
  findProtocolInForce,
  effectsOverlap,
  effectsOfClause,
  effectOfBarrierScope,
  barrierBlocks,
  type Barrier,
  type BarrierScope,
  type Charter,
  type CharterEvent,
  type CharterInForce,
  type Clause,
  type EmergencyRule,
  type Rules,
} from '#community';
import { undoEmergencyProcess, undoEmergencyDecider } from '#governance/disputes/undo-emergency.ts';
import { checkEmergencyMeasure } from '#governance/enactment/emergency-limits.ts';
import { enactMeasureDecider } from '#governance/enactment/enact-measure.ts';
import { charterChangeSince } from '#governance/proposal-state/charter-changes.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal } from '#governance/proposal-state/proposal.ts';
import { sunsetProcess } from '#governance/proposals/renewal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { barrierEndDecider, barrierEndProcess } from '#governance/mandates/barrier.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { suspensionEndProcess } from '#governance/suspensions/suspension.ts';
import { after } from '#kernel';
import { at, folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import {
  certified,
  clause,
  drafted,
  enacted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  opened,
  P,
  pollsClosed,
  sealed,
  text,
  votingClosed,
} from '../village.ts';

const LIMITS: EmergencyRule = {
  conveners: ['guardian'],
  notice: { minutes: 30 },
  voting: { minutes: 15 },
  decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  presence: { n: 1, d: 3 },
  effect: { days: 14 },
  every: { days: 30 },
};
const [OTHER, PARTY] = ['bb', 'cc'].map((end) => `00000000-0000-5000-8000-0000000000${end}`) as [string, string];
const EFFECT_ENDS = after(NOON, { days: 14 });
const LATER = after(NOON, { days: 90 });

const scope: BarrierScope = { materials: ['moss'], parties: 'all-external', exceptions: [] };
const raise = {
  kind: 'raise-barrier',
  scope,
  transit: 'return',
  reasons: 'The gate is blocked.',
  until: LATER,
} as const satisfies Measure;
const raised = (more: object = {}, by = OTHER): CharterEvent => ({
  type: 'BarrierRaised',
  data: {
    proposal: by,
    title: text.title,
    scope,
    transit: 'return',
    reasons: raise.reasons,
    until: LATER,
    charterRevision: 2,
    ...more,
  },
});
const inEmergency = { until: EFFECT_ENDS, ifRatified: LATER };
const adopt = (more: object = {}): Measure => ({
  kind: 'adopt-protocol',
  protocol: 'for-now',
  clauses: [clause],
  until: LATER,
  ...more,
});
const lift: Measure = { kind: 'lift-barrier', barrier: OTHER };
const rally: Measure = { kind: 'mandate-rally', purpose: 'Soup', place: 'The gate', until: LATER };
const living = (...events: readonly CharterEvent[]) => folded(charter, ...inForce, ...events) as CharterInForce;

describe('an emergency', () => {
  const fault = (measure: Measure, ...events: readonly CharterEvent[]) =>
    checkEmergencyMeasure(measure, living(...events))?.name;

  test('raises or lifts a barrier, mandates a rally, and adopts clauses of a new protocol for a time', () => {
    expect([raise, rally, adopt()].map((measure) => fault(measure))).toEqual([undefined, undefined, undefined]);
    expect(fault(lift, raised())).toBeUndefined();
  });

  test.each<[string, Measure]>([
    ['the charter’s text', { kind: 'change-charter-text', replaces: 'Ours.', text: 'All ours.' }],
    ['rules, its own limits among them', { kind: 'change-rules', rules: { emergency: LIMITS } }],
    ['a role that is granted', { kind: 'grant-role', person: ILMARI, role: 'guardian' }],
    ['a role that is recalled', { kind: 'recall-role', person: ILMARI, role: 'guardian' }],
    ['who is a party', { kind: 'expel-party', party: PARTY }],
    ['what is in force', { kind: 'repeal-protocol', protocol: 'moss-stays' }],
    ['its own ratification', { kind: 'ratify-emergency', decision: OTHER }],
    ['a protocol without an end', { kind: 'adopt-protocol', protocol: 'for-ever', clauses: [clause] }],
    ['a protocol of words alone', adopt({ clauses: [] })],
    [
      'one of these among options',
      {
        kind: 'choose-one',
        method: 'approval',
        tie: 'status-quo',
        options: [
          { option: 'a', ...text, measure: raise },
          { option: 'b', ...text, measure: { kind: 'repeal-protocol', protocol: 'x' } },
        ],
      },
    ],
  ])('never touches %s', (_, measure) => {
    expect(fault(measure)).toBe('NotForEmergency');
  });

  test('cannot replace a protocol in force, or exempt a party by using the code that its mandate names', () => {
    const enacted = (protocol: string, clauses: readonly Clause[]): CharterEvent => ({
      type: 'ProtocolEnacted',
      data: { proposal: OTHER, protocol, ...text, clauses, charterRevision: 2 },
    });
    expect(fault(adopt(), enacted('for-now', []))).toBe('NotForEmergency');
    expect(
      fault(adopt(), enacted('moss-stays', [{ ...clause, mandates: [{ party: PARTY, protocol: 'for-now' }] }])),
    ).toBe('NotForEmergency');
  });

  test('can decide a matter only once until it is ratified, even after the decision has expired', () => {
    const ended: CharterEvent = { type: 'BarrierEnded', data: { barrier: OTHER, charterRevision: 3 } };
    const ratified: CharterEvent = { type: 'EmergencyRatified', data: { proposal: P, decision: OTHER } };
    expect(fault(raise, raised())).toBeUndefined();
    expect(fault(raise, raised(inEmergency))).toBe('AwaitsRatification');
    expect(fault(adopt(), raised(inEmergency), ended)).toBe('AwaitsRatification');
    expect(fault(adopt({ clauses: [{ ...clause, materials: ['silk'] }] }), raised(inEmergency))).toBeUndefined();
    expect(fault(raise, raised(inEmergency), ended, ratified)).toBeUndefined();
    expect(
      fault(rally, {
        type: 'RallyMandated',
        data: { proposal: OTHER, title: 'T', purpose: 'Songs', place: 'The quay', ...inEmergency },
      }),
    ).toBe('AwaitsRatification');
    // What an emergency has raised, another may lift.
    expect(fault(lift, raised(inEmergency))).toBeUndefined();
  });

  test('treats all reporting duties as one matter, which is a ban only if a late report shuts a party out', () => {
    const duty: Clause = { kind: 'reporting', id: 'r', materials: ['moss'], report: 'Stock', every: { days: 7 } };
    const imposed: CharterEvent = {
      type: 'ProtocolEnacted',
      data: { proposal: OTHER, protocol: 'duty', ...text, clauses: [duty], charterRevision: 2, ...inEmergency },
    };
    expect(fault(adopt({ clauses: [{ ...duty, materials: ['silk'] }] }), imposed)).toBe('AwaitsRatification');
    expect(fault(raise, imposed)).toBeUndefined();
    expect(fault(adopt({ clauses: [duty] }), raised(inEmergency))).toBeUndefined();
    expect(fault(adopt({ clauses: [{ ...duty, closes: true }] }), raised(inEmergency))).toBe('AwaitsRatification');
  });
});

describe('the same matter', () => {
  const MATERIALS = ['moss', 'silk', 'flax'];
  const PARTIES = ['a', 'b', 'c'];
  const some = (of: readonly string[], all: string) =>
    fc.oneof(fc.constant(all), fc.subarray([...of], { minLength: 1 }));
  const scopes = fc.record({
    materials: some(MATERIALS, 'all'),
    parties: some(PARTIES, 'all-external'),
    exceptions: fc.subarray([...PARTIES]),
  }) as fc.Arbitrary<BarrierScope>;
  const clauses: fc.Arbitrary<Clause> = fc.oneof(
    scopes.map((one): Clause => ({ kind: 'untouchable', id: 'c', ...one })),
    fc
      .record({ materials: some(MATERIALS, 'all'), exceptions: fc.subarray([...PARTIES]) })
      .map((one) => ({ kind: 'certified-keeper', id: 'c', roles: ['keeper'], ...one }) as Clause),
    some(MATERIALS, 'all').map((materials) => ({ kind: 'two-person', id: 'c', second: 'keeper', materials }) as Clause),
  );
  type Decided = { readonly scope: BarrierScope } | { readonly clause: Clause };
  const decided: fc.Arbitrary<Decided> = fc.oneof(
    scopes.map((one) => ({ scope: one })),
    clauses.map((one) => ({ clause: one })),
  );
  const matterOf = (one: Decided) =>
    'scope' in one ? effectOfBarrierScope('closes', one.scope) : effectsOfClause(one.clause)[0]!;

  /** Whether it keeps a material from a party outside. */
  const keepsFrom = (one: Decided, material: string, party: string): boolean => {
    if ('scope' in one)
      return barrierBlocks({ scope: one.scope, transit: 'return', since: 1 } as Barrier, { material, party });
    const bindings = [{ protocol: 'p', title: 'T', clauses: [one.clause] }];
    return !evaluateClauses(bindings, {
      act: 'acceptance',
      material,
      party,
      external: true,
      gets: 'custody',
      roles: [],
      seconded: [],
      attempts: [],
      at: NOON,
    }).allowed;
  };

  test('means keeping the same material from the same party, by a barrier or any kind of clause, under any name', async () => {
    await fc.assert(
      fc.property(decided, decided, (one, other) => {
        const both = MATERIALS.some((material) =>
          [...PARTIES, 'another'].some((party) => keepsFrom(one, material, party) && keepsFrom(other, material, party)),
        );
        expect(effectsOverlap(matterOf(one), matterOf(other))).toBe(both);
        expect(effectsOverlap(matterOf(other), matterOf(one))).toBe(both);
      }),
      { numRuns: 2_000 },
    );
  });
});

test('a temporary emergency decision does not force a full vote on the same part of the charter to be repeated', () => {
  const moved = (...events: readonly CharterEvent[]) =>
    charterChangeSince(living(...events), { measure: { kind: 'adopt-protocol', protocol: 'for-now', clauses: [] } }, 1)
      ?.movedTo;
  const text_: CharterEvent = {
    type: 'ProtocolEnacted',
    data: {
      proposal: OTHER,
      protocol: 'for-now',
      title: 'T',
      prose: '',
      clauses: [clause],
      ...inEmergency,
      charterRevision: 2,
    },
  };
  const ended: CharterEvent = {
    type: 'ProtocolEnded',
    data: { proposal: OTHER, protocol: 'for-now', charterRevision: 3 },
  };
  const ratified: CharterEvent = {
    type: 'EmergencyRatified',
    data: { proposal: P, decision: OTHER, stands: { kind: 'protocol', protocol: 'for-now', until: LATER } },
  };
  expect([moved(text_), moved(text_, ended), moved(text_, ratified)]).toEqual([undefined, undefined, 2]);
});

describe('an emergency decision', () => {
  const passed = (measure: Measure, emergency = true): readonly Past<ProposalEvent>[] => {
    // Frozen after what the barrier's raising made of the charter.
    const freeze = frozen(2) as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
    const data = emergency
      ? {
          ...freeze.data,
          decisionClass: 'emergency' as const,
          emergency: { session: 's', presence: LIMITS.presence, effect: LIMITS.effect },
        }
      : freeze.data;
    return [
      drafted(ILMARI, 1, { ...text, measure }),
      ...inDeliberation.slice(1),
      { ...freeze, data },
      sealed(),
      opened,
      pollsClosed,
      votingClosed(7),
      certified(5, 1, 'passed'),
    ];
  };
  const enact = (measure: Measure, past: readonly CharterEvent[] = [], emergency = true, now = NOON) =>
    given(enactMeasureDecider, [...inForce, ...past], {
      proposal: folded(proposalFold, ...passed(measure, emergency)),
    }).when('EnactMeasure', { proposal: P }, { now });

  test('ends after the charter’s effect period, or at its own end date if that is earlier', () => {
    enact(raise).then(raised(inEmergency, P));
    enact({ ...raise, until: after(NOON, { days: 3 }) }).then(
      raised({ until: after(NOON, { days: 3 }), ifRatified: after(NOON, { days: 3 }) }, P),
    );
    enact(raise, [], false).then(raised({}, P));
    enact(adopt()).then({
      type: 'ProtocolEnacted',
      data: {
        proposal: P,
        protocol: 'for-now',
        title: text.title,
        prose: text.prose,
        clauses: [clause],
        ...inEmergency,
        charterRevision: 2,
      },
    });
    enact(rally).then({
      type: 'RallyMandated',
      data: { proposal: P, title: text.title, purpose: 'Soup', place: 'The gate', ...inEmergency },
    });
  });

  test('made by two sessions comes from whichever vote reaches the charter first', () => {
    enact(raise, [raised(inEmergency)]).then({
      type: 'MeasureRefused',
      data: { proposal: P, cause: 'AwaitsRatification' },
    });
  });

  test('never covers the same matter as another unratified one, whatever sessions pass and in any order', async () => {
    const materials = fc.subarray(['moss', 'silk', 'flax'], { minLength: 1 });
    const measures: fc.Arbitrary<Measure> = fc.oneof(
      materials.map((some): Measure => ({ ...raise, scope: { ...scope, materials: some } })),
      fc
        .tuple(materials, fc.nat(1_000))
        .map(([some, code]) => adopt({ protocol: `p-${code}`, clauses: [{ ...clause, materials: some }] })),
      fc.nat(9).map((n): Measure => ({ kind: 'lift-barrier', barrier: `proposal-${n}` })),
      fc.constant(rally),
      fc.nat(9).map((n): Measure => ({ kind: 'ratify-emergency', decision: `proposal-${n}` })),
    );
    await fc.assert(
      fc.property(fc.array(fc.tuple(measures, fc.boolean()), { maxLength: 10 }), (steps) => {
        let state: Charter = living();
        steps.forEach(([measure, emergency], n) => {
          const one = {
            ...(folded(
              proposalFold,
              ...passed(measure, emergency && measure.kind !== 'ratify-emergency'),
            ) as ExistingProposal),
            proposal: `proposal-${n}`,
          };
          const frozenThen = one.frozen && {
            ...one.frozen,
            charterRevision: state.status === 'absent' ? 1 : state.revision,
          };
          const act = {
            actor: ILMARI,
            now: NOON,
            commandId: 'c',
            newId: () => 'id',
            proposal: { ...one, ...(frozenThen ? { frozen: frozenThen } : {}) },
          };
          const decision = enactMeasureDecider.decide.EnactMeasure({ proposal: one.proposal }, state, {
            ...act,
            isExternal: () => false,
          });
          if (!decision.accepted) throw decision.rejection;
          state = recorded(decision.events.map((event) => at(event, { position: 100 + n }))).reduce(
            charter.evolve,
            state,
          );
        });
        const { emergencies } = state as CharterInForce;
        for (const [n, one] of emergencies.entries()) {
          for (const other of emergencies.slice(n + 1))
            expect(one.matters.some((matter) => other.matters.some((another) => effectsOverlap(matter, another)))).toBe(
              false,
            );
        }
      }),
      { numRuns: 500 },
    );
  });

  test('that has expired cannot be repealed', () => {
    const protocol: CharterEvent = {
      type: 'ProtocolEnacted',
      data: {
        proposal: OTHER,
        protocol: 'for-now',
        title: 'T',
        prose: '',
        clauses: [clause],
        ...inEmergency,
        charterRevision: 2,
      },
    };
    const over: CharterEvent = {
      type: 'ProtocolEnded',
      data: { proposal: OTHER, protocol: 'for-now', charterRevision: 3 },
    };
    const repeal: Measure = { kind: 'repeal-protocol', protocol: 'for-now' };
    enact(repeal, [protocol], false).then({
      type: 'ProtocolRepealed',
      data: { proposal: P, protocol: 'for-now', charterRevision: 3 },
    });
    enact(repeal, [protocol, over], false).then({
      type: 'MeasureRefused',
      data: { proposal: P, cause: 'ProtocolNotInForce' },
    });
  });

  test('never takes effect after its end time, whatever delayed it', () => {
    for (const measure of [raise, rally, adopt()])
      for (const emergency of [true, false]) {
        enact(measure, [], emergency, LATER).then({
          type: 'MeasureRefused',
          data: { proposal: P, cause: 'SunsetTooEarly' },
        });
      }
  });

  test('lifts an ordinary barrier temporarily, and an emergency barrier until that barrier’s end', () => {
    const lifted = (more: object): CharterEvent => ({
      type: 'BarrierLifted',
      data: { proposal: P, barrier: OTHER, ...more, charterRevision: 3 },
    });
    enact(lift, [raised()]).then(lifted({ until: EFFECT_ENDS }));
    enact(lift, [raised()], false).then(lifted({}));
    const soon = after(NOON, { days: 3 });
    enact(lift, [raised({ until: soon, ifRatified: LATER })]).then(lifted({ until: soon }));
    // The vote of all comes while it is lifted for a time: then it is lifted for good.
    const forATime: CharterEvent = {
      type: 'BarrierLifted',
      data: { proposal: 'another', barrier: OTHER, until: EFFECT_ENDS, charterRevision: 3 },
    };
    enact(lift, [raised(), forATime], false).then({
      type: 'BarrierLifted',
      data: { proposal: P, barrier: OTHER, charterRevision: 4 },
    });
    const standsAt = (now: string) => activeBarriersOf(living(raised(), lifted({ until: EFFECT_ENDS })), now).length;
    expect([standsAt(NOON), standsAt(EFFECT_ENDS), standsAt(LATER)]).toEqual([0, 1, 0]);
    const update = (now: string) =>
      given(barrierEndDecider, [...inForce, raised(), lifted({ until: EFFECT_ENDS })]).when(
        'UpdateBarrier',
        { barrier: OTHER },
        { now },
      );
    update(NOON).thenRefused('NotYetDue');
    update(EFFECT_ENDS).then({ type: 'BarrierRestored', data: { barrier: OTHER, charterRevision: 4 } });
    update(LATER).then({ type: 'BarrierEnded', data: { barrier: OTHER, charterRevision: 4 } });
    given(barrierEndProcess, [raised(), lifted({ until: EFFECT_ENDS })]).thenRuns(
      `lifted ${OTHER}`,
      { command: 'UpdateBarrier', body: { barrier: OTHER } },
      EFFECT_ENDS,
    );
  });

  test('can be lifted by another one without ratification, and returns if a full vote ratifies the barrier', () => {
    const lifted: CharterEvent = {
      type: 'BarrierLifted',
      data: { proposal: P, barrier: OTHER, until: EFFECT_ENDS, charterRevision: 3 },
    };
    const there = living(raised(inEmergency), lifted);
    expect([
      activeBarriersOf(there, NOON),
      there.emergencies.map((one) => one.proposal),
      charterChangeSince(there, { measure: lift }, 2),
    ]).toEqual([[], [OTHER], undefined]);
    expect(checkEmergencyMeasure(lift, there)?.name).toBe('NotForEmergency');
    given(mandatesView, raised(inEmergency), lifted).thenRow('barrier', OTHER, { state: 'lifted', liftedBy: P });
    expect(Object.keys(given(mandatesView, raised(inEmergency), lifted).rows('decision'))).toEqual([OTHER]);
    const ratified = living(raised(inEmergency), lifted, {
      type: 'EmergencyRatified',
      data: { proposal: P, decision: OTHER, stands: { kind: 'barrier', barrier: OTHER, until: LATER } },
    });
    expect([NOON, EFFECT_ENDS].map((now) => activeBarriersOf(ratified, now).length)).toEqual([0, 1]);
  });

  test('lasts until its stated end once an ordinary vote ratifies it, but is not revived if it has expired', () => {
    const ratify: Measure = { kind: 'ratify-emergency', decision: OTHER };
    const stands = { kind: 'barrier', barrier: OTHER, until: LATER } as const;
    const ratified = (more: object = {}): CharterEvent => ({
      type: 'EmergencyRatified',
      data: { proposal: P, decision: OTHER, ...more },
    });
    enact(ratify, [raised(inEmergency)], false).then(ratified({ stands }));
    enact(ratify, [raised(inEmergency)], false, EFFECT_ENDS).then(ratified());
    enact(ratify, [raised()], false).then({ type: 'MeasureRefused', data: { proposal: P, cause: 'NothingToRatify' } });
    const after14 = living(raised(inEmergency), ratified({ stands }));
    expect([activeBarriersOf(after14, EFFECT_ENDS).length, after14.emergencies]).toEqual([1, []]);
    expect(activeBarriersOf(living(raised(inEmergency)), EFFECT_ENDS)).toEqual([]);
    given(barrierEndProcess, [raised(inEmergency), ratified({ stands })]).thenRuns(
      OTHER,
      { command: 'UpdateBarrier', body: { barrier: OTHER } },
      LATER,
    );
    const protocol: CharterEvent = {
      type: 'ProtocolEnacted',
      data: {
        proposal: OTHER,
        protocol: 'for-now',
        title: 'T',
        prose: '',
        clauses: [clause],
        ...inEmergency,
        charterRevision: 2,
      },
    };
    const kept = ratified({ stands: { kind: 'protocol', protocol: 'for-now', until: LATER } });
    enact(ratify, [protocol], false).then(kept);
    expect(findProtocolInForce(living(protocol, kept), 'for-now')?.until).toBe(LATER);
    given(sunsetProcess, [protocol, kept]).thenRuns(
      'for-now',
      { command: 'EndProtocol', body: { protocol: 'for-now' } },
      LATER,
    );
  });
});

describe('an emergency whose vote is annulled', () => {
  const undo = (past: readonly CharterEvent[], now = NOON, proposal_ = OTHER) =>
    given(undoEmergencyDecider, [...inForce, ...past]).when('UndoDecision', { proposal: proposal_ }, { now });
  const annulled = (proposal_ = OTHER): CharterEvent => ({ type: 'EmergencyAnnulled', data: { proposal: proposal_ } });
  const protocol: CharterEvent = {
    type: 'ProtocolEnacted',
    data: {
      proposal: OTHER,
      protocol: 'for-now',
      title: 'T',
      prose: '',
      clauses: [clause],
      ...inEmergency,
      charterRevision: 2,
    },
  };
  const lifted: CharterEvent = {
    type: 'BarrierLifted',
    data: { proposal: P, barrier: OTHER, until: EFFECT_ENDS, charterRevision: 3 },
  };

  test('has no further effect: what it raised or adopted ends, and what it lifted is back in force', () => {
    undo([raised(inEmergency)]).then(
      { type: 'BarrierEnded', data: { barrier: OTHER, charterRevision: 3 } },
      annulled(),
    );
    undo([protocol]).then(
      { type: 'ProtocolEnded', data: { proposal: OTHER, protocol: 'for-now', charterRevision: 3 } },
      annulled(),
    );
    for (const how of [{}, inEmergency])
      undo([raised(how), lifted], NOON, P).then(
        { type: 'BarrierRestored', data: { barrier: OTHER, charterRevision: 4 } },
        annulled(P),
      );
    undo([
      {
        type: 'RallyMandated',
        data: { proposal: OTHER, title: 'T', purpose: 'Songs', place: 'The quay', ...inEmergency },
      },
    ]).then(annulled());
  });

  test('leaves a clause suspended for the time that the guardian originally set', () => {
    const until = after(NOON, { hours: 72 });
    const of = { protocol: 'moss-stays', clause: 'c1', charterRevision: 2 };
    const key = 'moss-stays c1 2';
    const suspended: CharterEvent = {
      type: 'ClauseSuspended',
      data: { ...of, ground: 'endangers-people', by: ILMARI, until },
    };
    const ratified = (proposal_ = OTHER): CharterEvent => ({
      type: 'SuspensionRatified',
      data: { proposal: proposal_, ...of, until: LATER },
    });
    const past = [enacted(P, 2), suspended, ratified()];
    const shortened: CharterEvent = {
      type: 'EmergencyAnnulled',
      data: { proposal: OTHER, suspended: { ...of, until } },
    };
    undo(past).then(shortened);
    undo(past, until).then({ type: 'SuspensionEnded', data: of }, annulled());
    undo([enacted(P, 2), suspended, ratified(P)]).then(annulled());
    const state = living(...past, shortened);
    expect([NOON, until].map((now) => protocolBindingsAt(state, now)[0]?.suspended)).toEqual([['c1'], undefined]);
    // Another session can let it stand with right.
    expect(
      checkEmergencyMeasure({ kind: 'ratify-suspension', protocol: 'moss-stays', clause: 'c1', until: LATER }, state),
    ).toBeUndefined();
    given(suspensionEndProcess, past, shortened).thenRuns(key, { command: 'EndSuspension', body: of }, until);
    given(protocolStatusView, past, shortened).thenRow('protocol', 'moss-stays', {
      suspended: [{ clause: 'c1', ground: 'endangers-people', by: ILMARI, until }],
    });
  });

  test('does not affect decisions that have expired or were ratified by a full vote', () => {
    undo([raised(inEmergency)], EFFECT_ENDS).then(annulled());
    undo([
      raised(inEmergency),
      {
        type: 'EmergencyRatified',
        data: { proposal: P, decision: OTHER, stands: { kind: 'barrier', barrier: OTHER, until: LATER } },
      },
    ]).then(annulled());
    const view = (...events: readonly CharterEvent[]) => given(mandatesView, ...events, annulled()).rows('decision');
    expect(view(raised(inEmergency))).toEqual({});
    expect(
      view(raised(inEmergency), { type: 'EmergencyRatified', data: { proposal: P, decision: OTHER } }),
    ).toMatchObject({ [OTHER]: { ratified: true } });
  });

  test('does not stop another emergency from deciding the same, and forces no full vote to be repeated', () => {
    const after_ = living(
      raised(inEmergency),
      { type: 'BarrierEnded', data: { barrier: OTHER, charterRevision: 3 } },
      annulled(),
    );
    expect(checkEmergencyMeasure(raise, after_)).toBeUndefined();
    const over: CharterEvent = {
      type: 'ProtocolEnded',
      data: { proposal: OTHER, protocol: 'for-now', charterRevision: 3 },
    };
    expect(
      charterChangeSince(
        living(protocol, over, annulled()),
        { measure: { kind: 'adopt-protocol', protocol: 'for-now', clauses: [] } },
        1,
      ),
    ).toBeUndefined();
    const ends: ProposalEvent = {
      type: 'ProposalAnnulled',
      data: { proposal: P, dispute: 'd', reason: 'Irregularity', enacted: true },
    };
    given(undoEmergencyProcess, [ends]).thenRuns(P, { command: 'UndoDecision', body: { proposal: P } });
    given(undoEmergencyProcess, [
      { type: 'ProposalAnnulled', data: { proposal: P, dispute: 'd', reason: 'Irregularity' } },
    ]).thenOwed();
    given(undoEmergencyProcess, [ends], annulled(P)).thenOwed();
  });
});

test('a roll call changes the rules only where it is switched on', () => {
  const isUnchangedBy = (rollCall: boolean) =>
    areRulesEquivalent(
      { ...FOUNDING_RULES, emergency: LIMITS },
      { ...FOUNDING_RULES, emergency: { ...LIMITS, rollCall } },
    );
  expect([isUnchangedBy(false), isUnchangedBy(true)]).toEqual([true, false]);
});

test('the charter’s limits keep emergencies exceptional', () => {
  const fault = (of: Partial<EmergencyRule>, rules: Partial<Rules> = {}) =>
    findRulesFault({ ...FOUNDING_RULES, ...rules, emergency: { ...LIMITS, ...of } });
  expect([fault({}), fault({ conveners: [], presence: { n: 0, d: 1 } })]).toEqual([undefined, undefined]);
  const half = { ...LIMITS.decision, threshold: { n: 1, d: 2, strict: true } };
  for (const wrong of [
    { decision: half },
    { presence: { n: 0, d: 1 } },
    { notice: { days: 8 } },
    { voting: {} },
    { voting: { days: 3 } },
    { effect: {} },
    { effect: { days: 91 } },
    { every: { days: 366 } },
  ]) {
    expect(fault(wrong)).toEqual(expect.any(String));
  }
  // Three days to read, a week to vote, and three to contest it: what holds for two weeks can be ratified in time, what holds for twelve days cannot.
  expect([
    fault({}, { contest: { ordinary: { days: 3 } } }),
    fault({ effect: { days: 12 } }, { contest: { ordinary: { days: 3 } } }),
  ]).toEqual([undefined, expect.stringContaining('ratify')]);
  const brief: Rules = { ...FOUNDING_RULES, emergency: { ...LIMITS, effect: { days: 9 } } };
  // Who has such a charter from before can change the rest of it.
  expect([findRulesFault(brief), findRulesFault({ ...brief, reading: { days: 4 } }, brief)]).toEqual([
    expect.any(String),
    undefined,
  ]);
  expect(fault({}, { decision: { ...FOUNDING_RULES.decision, ordinary: FOUNDING_RULES.decision.charter } })).toEqual(
    expect.any(String),
  );
});
