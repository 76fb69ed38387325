// The part of the protocol status projection that follows the charter: protocols, barriers and rules.
import { canonicalJson, instantOf, type Instant } from '#kernel';
import { type CharterEvent, bodyOf, trackedPartOf } from '#community';
import type { Projection, RowsOf } from '#runtime';
import { recordCharterChange, recordCharterExpiry, recordRules, recordRulesChange } from './charter-changes.rows.ts';
import { courseKey, endInForce, materialsCoveredBy, restoreBarrier, startInForce } from './courses.rows.ts';
import { addMilestone, type SuspendedClause, type tables } from './protocol-status.tables.ts';

type Rows = RowsOf<typeof tables>;

const protocolRef = (rule: string) => ({ kind: 'protocol', rule }) as const;
const barrierRef = (rule: string) => ({ kind: 'barrier', rule }) as const;

const wordingOf = ({ title, prose, clauses }: Record<'title' | 'prose' | 'clauses', unknown>): string =>
  canonicalJson([title, prose, clauses]);

function setSuspendedClauses(rows: Rows, protocol: string, suspended: readonly SuspendedClause[]): void {
  rows.protocol.change(protocol, { suspended });
  rows.course.change(courseKey(protocolRef(protocol)), { state: suspended.length > 0 ? 'suspended' : 'in-force' });
}

const setSuspensionEnd = (
  rows: Rows,
  { protocol, clause, until }: { readonly protocol: string; readonly clause: string; readonly until: Instant },
): void =>
  rows.protocol.change(protocol, {
    suspended: rows.protocol
      .require(protocol)
      .suspended.map((one) => (one.clause === clause ? { ...one, until } : one)),
  });

function endProtocol(rows: Rows, protocol: string, state: 'repealed' | 'expired', time: number): void {
  endInForce(rows, protocolRef(protocol), state, time, { ...rows.protocol.require(protocol), suspended: [] });
  rows.protocol.close(protocol);
}

export const charterProjection: Projection<CharterEvent, typeof tables> = {
  CommunityFounded: ({ data, time }, rows) => recordRules(rows, data.rules, time),
  RulesChanged: ({ data, time }, rows) =>
    recordRulesChange(rows, data.rules, data.charterRevision, data.proposal, time),
  CommunityRenamed: ({ data }, rows) => recordCharterChange(rows, 'name', data.charterRevision, data.proposal),
  CharterTextChanged: ({ data }, rows) => recordCharterChange(rows, 'text', data.charterRevision, data.proposal),

  ProtocolEnacted(event, rows) {
    const { data, time } = event;
    const { protocol, title, prose, clauses, proposal, charterRevision, until = null, ifRatified } = data;
    const row = {
      title,
      prose,
      clauses,
      proposal,
      charterRevision,
      enactedAt: instantOf(time),
      until,
      announcedAt: null,
      suspended: [],
      decidedBy: bodyOf(data),
    };
    const before = rows.protocol.current(protocol);
    const isAmendment = before !== undefined && wordingOf(before) !== wordingOf(row);
    rows.protocol.put(protocol, row);
    const text = { title, proposal, materials: materialsCoveredBy(clauses) };
    startInForce(rows, protocolRef(protocol), text, time, isAmendment);
    if (ifRatified === undefined)
      recordCharterChange(rows, trackedPartOf(`protocol ${protocol}`, data), charterRevision, proposal);
    rows.lastVote.put(protocol, { decidedBy: bodyOf(data) });
    addMilestone(rows, 'protocol-enacted', protocol, title, event);
  },
  EmergencyRatified({ data: { proposal, decision, stands } }, rows) {
    rows.ratification.put(decision, { by: proposal });
    if (stands?.kind !== 'protocol') return;
    const { protocol, until } = stands;
    rows.protocol.change(protocol, { until });
    recordCharterChange(rows, `protocol ${protocol}`, rows.protocol.require(protocol).charterRevision, decision);
  },
  SunsetAnnounced: ({ data, time }, rows) => rows.protocol.change(data.protocol, { announcedAt: instantOf(time) }),
  ProtocolRepealed({ data, time }, rows) {
    endProtocol(rows, data.protocol, 'repealed', time);
    recordCharterChange(rows, trackedPartOf(`protocol ${data.protocol}`, data), data.charterRevision, data.proposal);
    rows.lastVote.put(data.protocol, { decidedBy: bodyOf(data) });
  },
  MeasureRefused: ({ data: { closes } }, rows) => closes && rows.lastVote.put(closes, { decidedBy: 'members' }),
  ProtocolEnded(event, rows) {
    const { protocol, charterRevision, proposal } = event.data;
    addMilestone(rows, 'protocol-ended', protocol, rows.protocol.require(protocol).title, event);
    endProtocol(rows, protocol, 'expired', event.time);
    recordCharterExpiry(rows, `protocol ${protocol}`, charterRevision, proposal);
  },

  ClauseSuspended: ({ data: { protocol, clause, ground, by, until } }, rows) =>
    setSuspendedClauses(rows, protocol, [
      ...rows.protocol.require(protocol).suspended.filter((one) => one.clause !== clause),
      { clause, ground, by, until },
    ]),
  SuspensionRatified({ data }, rows) {
    setSuspensionEnd(rows, data);
    rows.lastVote.put(data.protocol, { decidedBy: 'members' });
  },
  EmergencyAnnulled: ({ data: { suspended } }, rows) => suspended && setSuspensionEnd(rows, suspended),
  SuspensionEnded({ data: { protocol, clause, charterRevision } }, rows) {
    if (rows.protocol.current(protocol)?.charterRevision !== charterRevision) return;
    const others = rows.protocol.require(protocol).suspended.filter((one) => one.clause !== clause);
    setSuspendedClauses(rows, protocol, others);
  },

  BarrierRaised(event, rows) {
    const { proposal, title, scope } = event.data;
    startInForce(rows, barrierRef(proposal), { title, proposal, materials: scope.materials }, event.time);
    addMilestone(rows, 'barrier-raised', proposal, title, event);
  },
  BarrierLifted: ({ data, time }, rows) => endInForce(rows, barrierRef(data.barrier), 'repealed', time),
  BarrierRestored: ({ data, time }, rows) => restoreBarrier(rows, data.barrier, time),
  BarrierEnded: ({ data, time }, rows) => endInForce(rows, barrierRef(data.barrier), 'expired', time),
};
