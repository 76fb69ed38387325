// The protocol status projection: each proposal's state, with parts for the charter, ballots and presence.
import { instantOf, msOf, type Instant } from '#kernel';
import type { CharterEvent, MembershipEvent } from '#community';
import { view, type RowsOf } from '#runtime';
import type { RunoffEvent } from '../proposal-state/runoff.events.ts';
import type { TableVoteEvent } from '../proposal-state/table-vote.ts';
import type { EntryEvent, MarkEvent } from '../voting/paper-mark.ts';
import type { BallotEvent } from '../voting/ballot.events.ts';
import type { DisputeEvent } from '../disputes/dispute.events.ts';
import { ballotProjection } from '../voting/ballots.rows.ts';
import { charterProjection } from './charter.rows.ts';
import {
  accuses,
  decisionClassOf,
  partiesConcernedBy,
  personsConcernedBy,
  type Measure,
  type ProposedText,
} from '../proposal-state/measure.ts';
import { winnersOf, type SeatOrder } from '../proposal-state/seats.ts';
import { addMilestone, tables } from './protocol-status.tables.ts';
import { removeFromAdmissionQueue, addToAdmissionQueue } from './queue.rows.ts';
import { inMood, withoutNames, type Mood } from '../proposal-state/generated-titles.ts';
import type { SponsorEvent } from '../deliberation/sponsoring.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { UnsealingEvent } from '../privacy/unsealing.ts';
import { presenceProjection } from '../voting/presence.rows.ts';
import type { PresenceEvent } from '../voting/presence.ts';
import type { AboutProposal } from '../proposal-state/proposal-id.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import { resolutionProjection } from './resolutions.rows.ts';
import { runoffProjection } from './runoffs.rows.ts';
import { tableVoteProjection } from './table-votes.rows.ts';
import { recordVote } from './votes.rows.ts';
import { withoutProxies } from '../proposal-state/certificate.ts';
import { addExtensionReason } from '../proposal-state/extensions.ts';

type Rows = RowsOf<typeof tables>;

/** Empty values for the columns that a freeze fills. */
const UNFROZEN_COLUMNS = {
  frozenAt: null,
  frozenTime: null,
  equalLinks: null,
  membershipBeforeFreeze: null,
  corrections: null,
  councillors: null,
  charterRevision: null,
  rule: null,
  opensAt: null,
  closesAt: null,
  swingFrom: null,
  earlyClose: null,
  canvass: null,
  enteredBallots: null,
  outage: null,
  delegation: null,
  emergency: null,
  meeting: null,
  room: null,
  atTable: null,
  endsEarlierTerms: null,
  aftermath: null,
  contestableUntil: null,
  disputes: null,
  timelockedUntil: null,
  vetoUntil: null,
  vetoes: null,
  vetoedCertificate: null,
  sealing: null,
  unsealingUntil: null,
  rollSize: null,
  rollRoot: null,
  pollsClosedAt: null,
  canvassUntil: null,
  extended: null,
  outcome: null,
  elected: null,
  winners: null,
  holders: null,
  orders: null,
  certificate: null,
  touched: null,
  movedClauses: null,
  supersededBy: null,
  failure: null,
};

/** The columns that are derived from a proposal's text. */
const textColumnsOf = ({ title, prose, measure, topic, requires = [], privacy, decidedBy }: ProposedText) => ({
  requires,
  decidedBy: decidedBy ?? ('members' as const),
  topic: topic ?? null,
  privacy: privacy ?? null,
  title,
  prose,
  measure,
  kind: measure.kind,
  protocol: 'protocol' in measure ? measure.protocol : null,
  decisionClass: decisionClassOf(measure),
});

function addSubjects(
  rows: Rows,
  { proposal, measure }: { readonly proposal: string; readonly measure: Measure },
): void {
  for (const subject of [...personsConcernedBy(measure), ...partiesConcernedBy(measure)])
    rows.subject.add({ subject, proposal });
}

function hideIfAccusation({ proposal }: Rows, id: string): void {
  const { shown, measure } = proposal.require(id);
  if (shown === 'public' && accuses(measure)) proposal.change(id, { shown: 'involved' });
}

/** Moves the start of the late-swing period along with a new closing time, keeping its length. */
function shiftSwingStart(closesAt: Instant, rows: Rows, proposal: string): { readonly swingFrom: Instant | null } {
  const { swingFrom, closesAt: closed } = rows.proposal.require(proposal);
  return {
    swingFrom:
      swingFrom === null || closed === null ? null : instantOf(msOf(closesAt) - (msOf(closed) - msOf(swingFrom))),
  };
}

const setState = (state: ProposalState) => (event: AboutProposal, rows: Rows) =>
  rows.proposal.change(event.data.proposal, { state });

/** A generated title says "Ada is expelled" only while she is. */
function retitle(rows: Rows, proposal: string, mood: Mood): void {
  const row = rows.proposal.require(proposal);
  const { title, prose } = inMood(row, mood);
  if (title !== row.title) rows.proposal.change(proposal, { title, prose });
}

/** Sets a final state, and removes the proposal from the admission queue if it is there. */
const setFinalState = (state: ProposalState) => (event: AboutProposal, rows: Rows) => {
  removeFromAdmissionQueue(rows, event.data.proposal);
  setState(state)(event, rows);
};

const adjustSponsorCount = (rows: Rows, proposal: string, delta: 1 | -1) =>
  rows.proposal.change(proposal, { sponsors: rows.proposal.require(proposal).sponsors + delta });

/** Adjusts the number of disputes that still await a ruling or its remedy. */
const adjustDisputeCount =
  (delta: number) =>
  ({ data: { proposal } }: AboutProposal, rows: Rows) =>
    rows.proposal.change(proposal, { disputes: Math.max(0, (rows.proposal.require(proposal).disputes ?? 0) + delta) });

function markOrderDone(
  { data: { proposal, person } }: Extract<MembershipEvent, { type: 'RoleGranted' | 'RoleRecalled' }>,
  rows: Rows,
): void {
  const orders = rows.proposal
    .cell(proposal, 'orders')
    ?.map((order) => (order.person === person ? { ...order, isDone: true } : order));
  if (orders) rows.proposal.change(proposal, { orders });
}

function markTermsForgone(
  { type, data: { person, wonIn = [] } }: Extract<MembershipEvent, { type: 'RoleDeclined' | 'RoleRecalled' }>,
  rows: Rows,
): void {
  const how = type === 'RoleDeclined' ? 'declined' : 'recalled';
  for (const id of wonIn)
    rows.proposal.change(id, { forgone: [...(rows.proposal.cell(id, 'forgone') ?? []), { person, how }] });
}

export const protocolStatusView = view<
  | CharterEvent
  | ProposalEvent
  | SponsorEvent
  | MembershipEvent
  | BallotEvent
  | MarkEvent
  | EntryEvent
  | DisputeEvent
  | UnsealingEvent
  | PresenceEvent
  | RunoffEvent
  | TableVoteEvent
>()({
  name: 'protocol-status',
  version: 44,
  tables,
  parts: [
    charterProjection,
    resolutionProjection,
    ballotProjection,
    presenceProjection,
    runoffProjection,
    tableVoteProjection,
  ],
  project: {
    ProposalDrafted({ data, time }, rows) {
      const { proposal, proposer, writtenAgainst, renews = null, corrects = null } = data;
      rows.proposal.open(proposal, {
        state: 'draft',
        shown: 'community',
        proposer,
        ...textColumnsOf(withoutNames(inMood(data, 'proposed'))),
        textRevision: 1,
        writtenAgainst,
        renews,
        corrects,
        correctedBy: null,
        forgone: null,
        draftedAt: instantOf(time),
        standsSince: instantOf(time),
        sponsors: 0,
        inadmissible: null,
        round: 0,
        ...UNFROZEN_COLUMNS,
      });
      if (corrects !== null) rows.proposal.change(corrects, { correctedBy: proposal });
      addSubjects(rows, data);
    },
    ProposalRevised({ data, time }, rows) {
      rows.proposal.change(data.proposal, {
        ...textColumnsOf(withoutNames(inMood(data, 'proposed'))),
        textRevision: data.textRevision,
        writtenAgainst: data.writtenAgainst,
        standsSince: instantOf(time),
        sponsors: 0,
      });
      addSubjects(rows, data);
      hideIfAccusation(rows, data.proposal);
    },
    ProposalRebased({ data, time }, rows) {
      addSubjects(rows, data);
      const textRevision = rows.proposal.require(data.proposal).textRevision + 1;
      rows.proposal.change(data.proposal, {
        state: 'deliberation',
        ...textColumnsOf(withoutNames(inMood(data, 'proposed'))),
        textRevision,
        writtenAgainst: data.writtenAgainst,
        standsSince: instantOf(time),
        ...UNFROZEN_COLUMNS,
      });
      hideIfAccusation(rows, data.proposal);
    },
    ProposalSubmitted(event, rows) {
      setState('submitted')(event, rows);
      const { proposal } = event.data;
      addToAdmissionQueue(rows, proposal, rows.proposal.require(proposal).proposer);
    },
    ProposalAdmitted({ data: { proposal }, time }, rows) {
      removeFromAdmissionQueue(rows, proposal);
      rows.proposal.change(proposal, { state: 'deliberation', shown: 'public', standsSince: instantOf(time) });
      hideIfAccusation(rows, proposal);
      rows.admission.open(proposal, { admittedAt: instantOf(time) });
    },
    ProposalSponsored: ({ data }, rows) => adjustSponsorCount(rows, data.proposal, 1),
    SponsorshipWithdrawn: ({ data }, rows) => adjustSponsorCount(rows, data.proposal, -1),
    ProposalFoundInadmissible({ data: { proposal, by, reason }, time }, rows) {
      removeFromAdmissionQueue(rows, proposal);
      rows.declining.add({ proposal, by, at: instantOf(time) });
      rows.proposal.change(proposal, { state: 'inadmissible', inadmissible: { by, reason } });
    },
    ProposalWithdrawn: setFinalState('withdrawn'),
    ProposalTakenOver: ({ data }, rows) => rows.proposal.change(data.proposal, { proposer: data.proposer }),
    RollCorrected: ({ data: { proposal, added, struck } }, rows) =>
      rows.proposal.change(proposal, { corrections: { added, struck } }),
    CouncilListed: ({ data: { proposal, councillors } }, rows) => rows.proposal.change(proposal, { councillors }),
    ProposalFrozen({ data, position, time }, rows) {
      const {
        proposal,
        textHash: _,
        textRevision: _fixed,
        council: _council,
        lateSwing,
        privacy = 'open',
        ...frozen
      } = data;
      const round = rows.proposal.require(proposal).round + 1;
      rows.proposal.change(proposal, {
        state: 'frozen',
        round,
        frozenAt: position,
        frozenTime: instantOf(time),
        swingFrom: lateSwing?.from ?? null,
        privacy,
        ...frozen,
      });
    },
    RollSealed: ({ data }, rows) =>
      rows.proposal.change(data.proposal, {
        rollSize: data.size,
        rollRoot: data.root,
        holders: data.holders ?? null,
        endsEarlierTerms: data.endsEarlierTerms ?? null,
      }),
    VotingOpened: setState('voting'),
    ProposalLapsed: setState('lapsed'),
    ProposalReturned: ({ data: { proposal } }, rows) =>
      rows.proposal.change(proposal, {
        state: 'deliberation',
        ...UNFROZEN_COLUMNS,
        decisionClass: decisionClassOf(rows.proposal.require(proposal).measure),
      }),
    ProposalExpired: setFinalState('expired'),
    ProposalSuperseded: ({ data: { proposal, touched, by = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'superseded', touched, supersededBy: by }),
    PollsClosed({ data: { proposal, early }, position, time }, rows) {
      const closesAt = instantOf(time);
      const moved =
        early || rows.proposal.require(proposal).meeting
          ? { closesAt, ...shiftSwingStart(closesAt, rows, proposal) }
          : {};
      rows.proposal.change(proposal, { state: 'polls-closed', pollsClosedAt: position, ...moved });
    },
    VotingExtended({ data: { proposal, closesAt, reason } }, rows) {
      const { extended: before, vetoedCertificate } = rows.proposal.require(proposal);
      const state = vetoedCertificate === null ? 'voting' : 'override-voting';
      rows.proposal.change(proposal, {
        state,
        closesAt,
        extended: addExtensionReason(before, reason),
        ...shiftSwingStart(closesAt, rows, proposal),
        pollsClosedAt: null,
      });
    },
    UnsealingBegan: ({ data: { proposal, until = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'unsealing', unsealingUntil: until }),
    VotingClosed: ({ data: { proposal, canvassUntil = null } }, rows) =>
      rows.proposal.change(proposal, { state: canvassUntil === null ? 'voting-closed' : 'canvass', canvassUntil }),
    CanvassExtended: ({ data: { proposal, canvassUntil } }, rows) => rows.proposal.change(proposal, { canvassUntil }),
    CanvassClosed: setState('voting-closed'),
    ProposalCertified(event, rows) {
      const { proposal, ...certificate } = event.data;
      addMilestone(rows, 'vote-decided', proposal, rows.proposal.require(proposal).title, event);
      recordVote(rows, { proposal, round: rows.proposal.require(proposal).round, time: event.time }, certificate);
      const state = certificate.outcome === 'passed' ? 'passed' : 'failed';
      rows.proposal.change(proposal, {
        state,
        outcome: certificate.outcome,
        certificate,
        ...('election' in certificate
          ? { elected: certificate.election.elected ?? null, winners: winnersOf(certificate.election) }
          : {}),
      });
    },
    ProposalContestable({ data: { proposal, until, outcome } }, rows) {
      rows.proposal.change(proposal, {
        contestableUntil: until,
        ...(outcome === 'passed' ? { state: 'contestable' } : {}),
      });
    },
    ProposalDisputable: ({ data: { proposal, until } }, rows) =>
      rows.proposal.change(proposal, { contestableUntil: until }),
    ProposalTimelocked: ({ data: { proposal, until, vetoUntil = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'timelocked', timelockedUntil: until, vetoUntil }),
    ProposalReleased: setState('passed'),
    VetoCast({ data: { proposal, ...veto }, time }, rows) {
      const before = rows.proposal.require(proposal).vetoes ?? [];
      rows.proposal.change(proposal, { vetoes: [...before, { ...veto, at: instantOf(time) }] });
    },
    ProposalVetoed: setState('vetoed'),
    OverrideVotingOpened({ data: { proposal, round, rule, closesAt, sealing = null }, time }, rows) {
      const { certificate, vetoedCertificate, delegation } = rows.proposal.require(proposal);
      rows.proposal.change(proposal, {
        state: 'override-voting',
        meeting: null,
        room: null,
        delegation: delegation && withoutProxies(delegation),
        opensAt: instantOf(time),
        contestableUntil: null,
        timelockedUntil: null,
        vetoUntil: null,
        sealing,
        unsealingUntil: null,
        round,
        rule,
        closesAt,
        ...shiftSwingStart(closesAt, rows, proposal),
        pollsClosedAt: null,
        canvassUntil: null,
        extended: null,
        outcome: null,
        certificate: null,
        vetoedCertificate: vetoedCertificate ?? certificate,
      });
    },
    VetoUpheld: setState('veto-upheld'),
    DisputeOpened: adjustDisputeCount(1),
    DisputeLapsed: adjustDisputeCount(-1),
    DisputeRuled: (event, rows) => {
      if (event.data.finding === 'rejected') adjustDisputeCount(-1)(event, rows);
    },
    VoteRecounted: (event, rows) => {
      if (!event.data.annuls) adjustDisputeCount(-1)(event, rows);
    },
    ProposalAnnulled({ data: { proposal } }, rows) {
      rows.proposal.change(proposal, { state: 'annulled', disputes: 0 });
      retitle(rows, proposal, 'proposed');
    },
    ProposalEnacted({ data: { proposal } }, rows) {
      rows.proposal.change(proposal, { state: 'enacted' });
      retitle(rows, proposal, 'done');
    },
    MeasureOrdered: ({ data: { proposal, orders } }, rows) =>
      orders && rows.proposal.change(proposal, { orders: orders.map((order) => ({ ...order, isDone: false })) }),
    RoleGranted: markOrderDone,
    RoleRecalled(event, rows) {
      markOrderDone(event, rows);
      markTermsForgone(event, rows);
    },
    RoleDeclined: markTermsForgone,
    EnactmentFailed({ data: { proposal, cause: failure, undone } }, rows) {
      const withCause = (order: SeatOrder): SeatOrder => {
        const cause = undone ? undone.find(({ person }) => person === order.person)?.cause : failure;
        return order.isDone || cause === undefined ? order : { ...order, cause };
      };
      const orders = rows.proposal.cell(proposal, 'orders')?.map(withCause) ?? null;
      rows.proposal.change(proposal, { state: 'enactment-failed', failure, orders });
    },
    ProposalNeedsRebase: ({ data: { proposal, touched, clauses = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'needs-rebase', touched, movedClauses: clauses }),
  },
});
