// Barriers: raised and lifted by vote, for a time, and over to the instant.
import { describe, expect, test } from '@jest/globals';
import { activeBarriersOf, charter, membership, type CharterEvent, type CharterInForce } from '#community';
import { checkEmergencyMeasure } from '#governance/enactment/emergency-limits.ts';
import { enactMeasureDecider } from '#governance/enactment/enact-measure.ts';
import { charterChangeSince } from '#governance/proposal-state/charter-changes.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { concludeEnactmentProcess, enactMeasureProcess } from '#governance/proposals/proposal.process.ts';
import { barrierOrderDecider } from '#governance/mandates/barrier-order.ts';
import { barrierEndDecider, barrierEndProcess } from '#governance/mandates/barrier.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { after, instantOf, msOf } from '#kernel';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admitted,
  certified,
  CLOSES,
  drafted,
  ILMARI,
  inForce,
  inVoting,
  living,
  member,
  NOOR,
  P,
  pollsClosed,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const UNTIL = after(CLOSES, { days: 30 });
const raise = {
  kind: 'raise-barrier',
  scope: { materials: ['moss'], parties: 'all-external', exceptions: [] },
  transit: 'return',
  reasons: 'The gate is blocked.',
  until: UNTIL,
} as const satisfies Measure;
const raised: CharterEvent = {
  type: 'BarrierRaised',
  data: {
    proposal: P,
    title: text.title,
    scope: raise.scope,
    transit: 'return',
    reasons: raise.reasons,
    until: UNTIL,
    charterRevision: 2,
  },
};
const OTHER = '00000000-0000-5000-8000-0000000000bb';
const lift = { kind: 'lift-barrier', barrier: P } as const satisfies Measure;
const lifted: CharterEvent = { type: 'BarrierLifted', data: { proposal: OTHER, barrier: P, charterRevision: 3 } };
const ended: CharterEvent = { type: 'BarrierEnded', data: { barrier: P, charterRevision: 3 } };
const standing = (events: readonly Past<CharterEvent>[], now: string) =>
  activeBarriersOf(folded(charter, ...inForce, ...events), now).map(({ barrier }) => barrier);

describe('a barrier', () => {
  const draft = (measure: Measure, more: object = {}) =>
    given(proposalDecider, [], {
      charter: living,
      membership: member,
      unregistered: [],
      uncatalogued: [],
      concerned: { persons: {}, parties: {} },
      ...more,
    }).when('DraftProposal', { title: text.title, prose: text.prose, measure }, { actor: ILMARI, newId: () => P });

  test('must name existing materials and parties, and end in the future', () => {
    draft(raise).then(drafted(ILMARI, 1, { ...text, measure: raise }));
    draft(raise, { uncatalogued: ['mos'] }).thenRefused('NotInTheCatalogue', { materials: ['mos'] });
    draft(raise, { unregistered: [OTHER] }).thenRefused('PartyNotRegistered');
    draft({ ...raise, until: NOON }).thenRefused('SunsetTooEarly');
  });

  test('can be lifted while it is in force', () => {
    draft(lift).thenRefused('BarrierNotRaised');
    draft(lift, { charter: folded(charter, ...inForce, raised) }).then(drafted(ILMARI, 2, { ...text, measure: lift }));
  });

  test('is in force from its enactment until it is lifted or the instant it expires', () => {
    const passed = (measure: Measure): readonly Past<ProposalEvent>[] => [
      drafted(ILMARI, 1, { ...text, measure }),
      ...inVoting.slice(1),
      pollsClosed,
      votingClosed(7),
      certified(5, 1, 'passed'),
    ];
    given(enactMeasureDecider, inForce, { proposal: folded(proposalFold, ...passed(raise)) })
      .when('EnactMeasure', { proposal: P })
      .then(raised);
    expect([
      standing([], NOON),
      standing([raised], NOON),
      standing([raised, lifted], NOON),
      standing([raised, ended], NOON),
    ]).toEqual([[], [P], [], []]);
    expect([standing([raised], instantOf(msOf(UNTIL) - 1)), standing([raised], UNTIL)]).toEqual([[P], []]);
    expect(charterChangeSince(folded(charter, ...inForce, raised, lifted), { measure: lift }, 2)).toMatchObject({
      touched: `barrier ${P}`,
      movedTo: 3,
    });
  });

  test('is recorded as ended when it expires, but not if it was lifted', () => {
    const end = (now: string, ...past: readonly CharterEvent[]) =>
      given(barrierEndDecider, [...inForce, ...past]).when('UpdateBarrier', { barrier: P }, { now });
    end(NOON, raised).thenRefused('NotYetDue', { due: UNTIL });
    end(UNTIL, raised).then(ended);
    end(UNTIL, raised, lifted).thenRefused('BarrierNotRaised');
    given(barrierEndProcess, [raised]).thenRuns(P, { command: 'UpdateBarrier', body: { barrier: P } }, UNTIL);
    for (const over of [lifted, ended]) given(barrierEndProcess, [raised, over]).thenOwed();
    given(enactMeasureProcess, [certified(5, 1, 'passed'), raised]).thenOwed();
    given(concludeEnactmentProcess, [raised]).thenOwed(P);
  });

  test('is shown with its current state', () => {
    const { scope, transit, reasons, until } = raise;
    const row = {
      state: 'raised' as const,
      orderedBy: null,
      decidedBy: 'members' as const,
      title: text.title,
      scope,
      transit,
      reasons,
      raisedAt: NOON,
      until,
      ifRatified: null,
      liftedBy: null,
      liftedUntil: null,
    };
    given(mandatesView, raised).then('barrier', { [P]: row });
    given(mandatesView, raised, lifted).thenRow('barrier', P, { state: 'lifted', liftedBy: OTHER });
    given(mandatesView, raised, at(ended, {})).thenRow('barrier', P, { state: 'ended' });
  });
});

describe('a guardian’s order', () => {
  const guardian = folded(membership, admitted(NOOR, ['member', 'guardian']));
  const naming = {
    membership: guardian,
    represented: [],
    unregistered: [],
    uncatalogued: [],
    concerned: { persons: {}, parties: {} },
  };
  const { scope, transit, reasons } = raise;
  const asked = { title: 'The gate', scope, transit, reasons, until: UNTIL };
  const by = { actor: NOOR, newId: () => OTHER };
  const soon = after(NOON, { hours: 72 });
  const ordered = (until = soon, ifRatified = UNTIL): CharterEvent => ({
    type: 'BarrierRaised',
    data: {
      proposal: OTHER,
      by: NOOR,
      title: 'The gate',
      scope,
      transit,
      reasons,
      until,
      ifRatified,
      charterRevision: 2,
    },
  });
  const order = (past: readonly CharterEvent[] = [], more: object = {}, body: object = {}, act: object = {}) =>
    given(barrierOrderDecider, [...inForce, ...past], { ...naming, ...more }).when(
      'OrderBarrier',
      { ...asked, ...body },
      { ...by, ...act },
    );

  test('keeps goods in at once, for 72 hours at the most', () => {
    order().then(ordered());
    const evening = after(NOON, { hours: 8 });
    order([], {}, { until: evening }).then(ordered(evening, evening));
    expect([standing([ordered()], NOON), standing([ordered()], soon)]).toEqual([[OTHER], []]);
    given(barrierEndProcess, [ordered()]).thenRuns(OTHER, { command: 'UpdateBarrier', body: { barrier: OTHER } }, soon);
    given(mandatesView, ordered())
      .thenRow('barrier', OTHER, { orderedBy: NOOR, until: soon, ifRatified: UNTIL })
      .thenRow('decision', OTHER, { what: 'barrier-raised', ratified: false });
  });

  test('cannot be given by a guardian who acts for a party it exempts', () => {
    const represented = [ZARA];
    order([], { represented }, { scope: { ...scope, exceptions: [ZARA] } }).thenRefused('OwnCase');
    order([], { represented }).then(ordered());
  });

  test('must be given by a guardian, in their own name, for existing materials and parties', () => {
    order([], { membership: member }).thenRefused('GuardianRequired');
    order([], {}, {}, { onBehalfOf: ZARA }).thenRefused('GuardianRequired');
    order([], { uncatalogued: ['mos'] }).thenRefused('NotInTheCatalogue');
    order([], {}, { until: NOON }).thenRefused('SunsetTooEarly');
  });

  test('can be given once per matter until a full vote ratifies it, and then lasts until its stated end', () => {
    const over: CharterEvent = { type: 'BarrierEnded', data: { barrier: OTHER, charterRevision: 3 } };
    order([ordered(), over]).thenRefused('AwaitsRatification', { decision: OTHER });
    const ratified: CharterEvent = {
      type: 'EmergencyRatified',
      data: { proposal: P, decision: OTHER, stands: { kind: 'barrier', barrier: OTHER, until: UNTIL } },
    };
    expect(standing([ordered(), ratified], soon)).toEqual([OTHER]);
    order([ordered(), over, ratified]).then({
      ...ordered(),
      data: { ...ordered().data, charterRevision: 4 },
    } as CharterEvent);
  });

  test('leaves an emergency session free to decide the same for longer, and no proposal waits for it', () => {
    const fault = (...events: readonly CharterEvent[]) =>
      checkEmergencyMeasure(raise, folded(charter, ...inForce, ...events) as CharterInForce);
    expect(fault(ordered())).toBeUndefined();
    given(concludeEnactmentProcess, [ordered()]).thenOwed();
  });
});
