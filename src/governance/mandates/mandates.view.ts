// The view of mandates: barriers, rallies and emergency decisions, with their current status.
import { type CharterEvent, type BarrierScope, type Transit, bodyOf, type Body } from '#community';
import { instantOf } from '#kernel';
import { temporal, view, json, oneOf, type RowsOf, nullable } from '#runtime';

export const BARRIER_STATES = ['raised', 'lifted', 'ended'] as const;

const tables = {
  /** Keyed by the id of the proposal or guardian's order that raised it. */
  barrier: temporal(
    {
      /** The guardian who ordered it. */
      orderedBy: 'text?',
      state: oneOf<(typeof BARRIER_STATES)[number]>(),
      title: 'text',
      scope: json<BarrierScope>(),
      transit: oneOf<Transit>(),
      reasons: 'text',
      raisedAt: 'instant',
      until: 'instant',
      /** For an emergency barrier, when it would expire if an ordinary vote ratified it. */
      ifRatified: 'instant?',
      /** The proposal that lifted the barrier, if any. */
      liftedBy: 'text?',
      liftedUntil: 'instant?',
      /** Null for a guardian's order. */
      decidedBy: nullable(oneOf<Body>()),
    },
    [['state']],
    { text: ['title', 'reasons'] },
  ),
  /** Emergency decisions, keyed by the id of the session's proposal or the guardian's order. */
  decision: temporal(
    {
      what: oneOf<EmergencyDecisionKind>(),
      decidedAt: 'instant',
      /** When it expires, unless an ordinary vote ratifies it first. */
      until: 'instant',
      ratified: 'boolean',
      ratifiedBy: 'text?',
    },
    [['ratified']],
  ),
  /** Keyed by the id of the proposal that called it. */
  rally: temporal({
    title: 'text',
    purpose: 'text',
    place: 'text',
    calledAt: 'instant',
    until: 'instant',
    ifRatified: 'instant?',
  }),
};

export const EMERGENCY_DECISION_KINDS = [
  'barrier-raised',
  'barrier-lifted',
  'rally-mandated',
  'protocol-adopted',
] as const;
type EmergencyDecisionKind = (typeof EMERGENCY_DECISION_KINDS)[number];

function recordEmergencyDecision(
  rows: RowsOf<typeof tables>,
  what: EmergencyDecisionKind,
  { data: { proposal }, time }: { readonly data: { readonly proposal: string }; readonly time: number },
  until: string | null | undefined,
): void {
  if (until)
    rows.decision.open(proposal, { what, decidedAt: instantOf(time), until, ratified: false, ratifiedBy: null });
}

export const mandatesView = view<CharterEvent>()({
  name: 'mandates',
  version: 4,
  tables,
  project: {
    ProtocolEnacted: (event, rows) =>
      recordEmergencyDecision(rows, 'protocol-adopted', event, event.data.ifRatified && event.data.until),
    BarrierRaised(event, rows) {
      const { proposal, by = null, title, scope, transit, reasons, until, ifRatified = null } = event.data;
      recordEmergencyDecision(rows, 'barrier-raised', event, ifRatified && until);
      rows.barrier.open(proposal, {
        orderedBy: by,
        decidedBy: by === null ? bodyOf(event.data) : null,
        title,
        scope,
        transit,
        reasons,
        until,
        ifRatified,
        state: 'raised',
        raisedAt: instantOf(event.time),
        liftedBy: null,
        liftedUntil: null,
      });
    },
    BarrierLifted(event, rows) {
      const { barrier, proposal, until = null } = event.data;
      // Lifting a barrier that is itself an unratified emergency measure needs no ratification.
      if (rows.barrier.current(barrier)?.ifRatified === null)
        recordEmergencyDecision(rows, 'barrier-lifted', event, until);
      rows.barrier.change(barrier, { state: 'lifted', liftedBy: proposal, liftedUntil: until });
    },
    BarrierRestored: ({ data: { barrier } }, rows) =>
      rows.barrier.change(barrier, { state: 'raised', liftedBy: null, liftedUntil: null }),
    BarrierEnded: ({ data: { barrier } }, rows) => rows.barrier.change(barrier, { state: 'ended' }),
    RallyMandated(event, rows) {
      const { proposal, title, purpose, place, until, ifRatified = null } = event.data;
      recordEmergencyDecision(rows, 'rally-mandated', event, ifRatified && until);
      rows.rally.open(proposal, { title, purpose, place, calledAt: instantOf(event.time), until, ifRatified });
    },
    EmergencyAnnulled({ data: { proposal }, time }, rows) {
      // If the decision has been ratified, it stays in force even though the emergency vote was annulled.
      if (rows.decision.current(proposal)?.ratified !== false) return;
      rows.decision.close(proposal);
      if (rows.rally.current(proposal)) rows.rally.change(proposal, { until: instantOf(time), ifRatified: null });
    },
    EmergencyRatified({ data: { proposal, decision, stands } }, rows) {
      rows.decision.change(decision, { ratified: true, ratifiedBy: proposal });
      if (stands?.kind === 'lifting') rows.barrier.change(stands.barrier, { liftedUntil: null });
      if (stands?.kind === 'barrier') rows.barrier.change(stands.barrier, { until: stands.until, ifRatified: null });
      if (stands?.kind === 'rally') rows.rally.change(decision, { until: stands.until, ifRatified: null });
    },
  },
});
