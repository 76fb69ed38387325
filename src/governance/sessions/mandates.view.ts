// Mandates: the barriers that votes have raised and guardians ordered, the rallies that they have called, what emergencies have decided, and what has become of it.
import type { CharterEvent } from '#community';
import { instantOf } from '#kernel';
import { temporal, view, type RowsOf } from '#runtime';

export const BARRIER_STATES = ['raised', 'lifted', 'ended'] as const;

const tables = {
  /** By the id of the proposal that raised it, or of the guardian's order. */
  barrier: temporal(
    {
      /** The guardian who ordered it. */
      orderedBy: 'text?',
      state: 'text',
      title: 'text',
      scope: 'json',
      transit: 'text',
      reasons: 'text',
      raisedAt: 'instant',
      until: 'instant',
      /** Raised in an emergency: until when it would stand if an ordinary vote ratified it. */
      ifRatified: 'instant?',
      /** The proposal that lifted it; and until when, where that was in an emergency. */
      liftedBy: 'text?',
      liftedUntil: 'instant?',
    },
    [['state']],
  ),
  /** What emergency sessions have decided, by the id of the proposal, and guardians, by that of the order. */
  decision: temporal(
    {
      what: 'text',
      decidedAt: 'instant',
      /** When it ends, or has ended, unless an ordinary vote ratifies it until then. */
      until: 'instant',
      ratified: 'boolean',
      ratifiedBy: 'text?',
    },
    [['ratified']],
  ),
  /** By the id of the proposal that mandated it. */
  rally: temporal({
    title: 'text',
    purpose: 'text',
    place: 'text',
    calledAt: 'instant',
    until: 'instant',
    ifRatified: 'instant?',
  }),
};

/** What an emergency has decided. */
export const EMERGENCY_DEEDS = ['barrier-raised', 'barrier-lifted', 'rally-mandated', 'protocol-adopted'] as const;
type EmergencyDeed = (typeof EMERGENCY_DEEDS)[number];

function decided(
  rows: RowsOf<typeof tables>,
  what: EmergencyDeed,
  { data: { proposal }, time }: { readonly data: { readonly proposal: string }; readonly time: number },
  until: string | null | undefined,
): void {
  if (until)
    rows.decision.open(proposal, { what, decidedAt: instantOf(time), until, ratified: false, ratifiedBy: null });
}

export const mandatesView = view<CharterEvent>()({
  name: 'mandates',
  version: 2,
  tables,
  project: {
    ProtocolEnacted: (event, rows) =>
      decided(rows, 'protocol-adopted', event, event.data.ifRatified && event.data.until),
    BarrierRaised(event, rows) {
      const {
        data: { proposal, by = null, title, scope, transit, reasons, until, ifRatified = null },
        time,
      } = event;
      decided(rows, 'barrier-raised', event, ifRatified && until);
      rows.barrier.open(proposal, {
        orderedBy: by,
        title,
        scope,
        transit,
        reasons,
        until,
        ifRatified,
        state: 'raised',
        raisedAt: instantOf(time),
        liftedBy: null,
        liftedUntil: null,
      });
    },
    BarrierLifted(event, rows) {
      const { barrier, proposal, until = null } = event.data;
      // Of what an emergency has raised there is nothing to ratify.
      if (rows.barrier.current(barrier)?.ifRatified === null) decided(rows, 'barrier-lifted', event, until);
      rows.barrier.change(barrier, { state: 'lifted', liftedBy: proposal, liftedUntil: until });
    },
    BarrierRestored: ({ data: { barrier } }, rows) =>
      rows.barrier.change(barrier, { state: 'raised', liftedBy: null, liftedUntil: null }),
    BarrierEnded: ({ data: { barrier } }, rows) => rows.barrier.change(barrier, { state: 'ended' }),
    RallyMandated(event, rows) {
      const {
        data: { proposal, title, purpose, place, until, ifRatified = null },
        time,
      } = event;
      decided(rows, 'rally-mandated', event, ifRatified && until);
      rows.rally.open(proposal, { title, purpose, place, calledAt: instantOf(time), until, ifRatified });
    },
    EmergencyAnnulled({ data: { proposal }, time }, rows) {
      // What was ratified rests on another vote.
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
