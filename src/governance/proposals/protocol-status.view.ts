// The protocol status projection: protocols in force, proposals under way, and their ballots and tallies.
import { instantOf, msOf, type Instant } from '#kernel';
import type { CharterEvent } from '#community';
import { view, type RowsOf } from '#runtime';
import type { MarkEvent } from '../polling/marking.ts';
import type { BallotEvent } from '../voting/ballot.ts';
import type { DisputeEvent } from '../disputes/dispute.events.ts';
import { ballotKey, record, voteKey } from './ballots-on-record.ts';
import { partEnded, partMoved } from './charter-changes.rows.ts';
import { decisionClassOf, type Measure, type ProposedText } from './measure.ts';
import { tables, type Milestone, type SuspendedClause, type VetoShown } from './protocol-status.tables.ts';
import { leavesQueue, queuesUp } from './queue.ts';
import { withoutNames } from '../deliberation/generated-titles.ts';
import type { SponsorEvent } from '../deliberation/sponsoring.ts';
import type { ProposalEvent } from './proposal.events.ts';
import type { UnsealingEvent } from '../privacy/unsealing.ts';
import { turned } from '../sessions/presence.rows.ts';
import type { PresenceEvent } from '../sessions/present.ts';
import type { AboutProposal } from './proposal-id.ts';
import type { Extended } from '../voting/certificate.ts';
import type { ProposalState } from './machine.ts';
import { extendedBy } from '../voting/vote.ts';

type Rows = RowsOf<typeof tables>;

/** Empty values for the columns that a freeze fills. */
const UNFROZEN = {
  frozenAt: null,
  frozenTime: null,
  equalLinks: null,
  membershipBeforeFreeze: null,
  corrections: null,
  charterRevision: null,
  rule: null,
  opensAt: null,
  closesAt: null,
  swingFrom: null,
  earlyClose: null,
  canvass: null,
  outage: null,
  delegation: null,
  emergency: null,
  meeting: null,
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
  certificate: null,
  touched: null,
  movedClauses: null,
  supersededBy: null,
  failure: null,
};

/** The columns that are derived from a proposal's text. */
const worded = ({ title, prose, measure, topic, requires = [], privacy }: ProposedText) => ({
  requires,
  topic: topic ?? null,
  privacy: privacy ?? null,
  title,
  prose,
  measure,
  kind: measure.kind,
  protocol: 'protocol' in measure ? measure.protocol : null,
  decisionClass: decisionClassOf(measure),
});

const milestone = (
  rows: Rows,
  what: Milestone,
  about: string,
  title: string,
  { time }: { readonly time: number },
): void => rows.milestone.add({ what, about, title, at: instantOf(time) });

const roundOf = (rows: Rows, proposal: string): number => rows.proposal.current(proposal)?.round ?? 0;

/** Moves the start of the late-swing period along with a new closing time, keeping its length. */
function swingBefore(closesAt: Instant, rows: Rows, proposal: string): { readonly swingFrom: Instant | null } {
  const { swingFrom = null, closesAt: closed = null } = rows.proposal.current(proposal) ?? {};
  return {
    swingFrom:
      swingFrom === null || closed === null ? null : instantOf(msOf(closesAt) - (msOf(closed) - msOf(swingFrom))),
  };
}

const suspendedIn = (rows: Rows, protocol: string) =>
  (rows.protocol.current(protocol)?.suspended ?? []) as readonly SuspendedClause[];
const suspendedUntil = (
  rows: Rows,
  { protocol, clause, until }: { readonly protocol: string; readonly clause: string; readonly until: Instant },
): void =>
  rows.protocol.change(protocol, {
    suspended: suspendedIn(rows, protocol).map((one) => (one.clause === clause ? { ...one, until } : one)),
  });

const moveTo = (state: ProposalState) => (event: AboutProposal, rows: Rows) =>
  rows.proposal.change(event.data.proposal, { state });

/** Sets a final state, and removes the proposal from the admission queue if it is there. */
const endsAs = (state: ProposalState) => (event: AboutProposal, rows: Rows) => {
  leavesQueue(rows, event.data.proposal);
  moveTo(state)(event, rows);
};

const sponsored = (rows: Rows, proposal: string, more: 1 | -1) =>
  rows.proposal.change(proposal, { sponsors: (rows.proposal.current(proposal)?.sponsors ?? 0) + more });

/** Adjusts the number of disputes that still await a ruling or its remedy. */
const disputed =
  (by: number) =>
  ({ data: { proposal } }: AboutProposal, rows: Rows) =>
    rows.proposal.change(proposal, { disputes: Math.max(0, (rows.proposal.current(proposal)?.disputes ?? 0) + by) });

export const protocolStatus = view<
  CharterEvent | ProposalEvent | SponsorEvent | BallotEvent | MarkEvent | DisputeEvent | UnsealingEvent | PresenceEvent
>()({
  name: 'protocol-status',
  version: 25,
  tables,
  project: {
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
      };
      if (rows.protocol.current(protocol)) rows.protocol.change(protocol, row);
      else rows.protocol.open(protocol, row);
      if (ifRatified === undefined) partMoved(rows, `protocol ${protocol}`, charterRevision, proposal);
      milestone(rows, 'protocol-enacted', protocol, title, event);
    },
    BarrierRaised: (event, rows) => milestone(rows, 'barrier-raised', event.data.proposal, event.data.title, event),
    ClauseSuspended: ({ data: { protocol, clause, ground, by, until } }, rows) =>
      rows.protocol.change(protocol, {
        suspended: [
          ...suspendedIn(rows, protocol).filter((one) => one.clause !== clause),
          { clause, ground, by, until },
        ],
      }),
    SuspensionRatified: ({ data }, rows) => suspendedUntil(rows, data),
    EmergencyAnnulled: ({ data: { suspended } }, rows) => suspended && suspendedUntil(rows, suspended),
    SuspensionEnded({ data: { protocol, clause, charterRevision } }, rows) {
      const text = rows.protocol.current(protocol);
      if (text?.charterRevision !== charterRevision) return;
      rows.protocol.change(protocol, {
        suspended: (text.suspended as readonly SuspendedClause[]).filter((one) => one.clause !== clause),
      });
    },
    SunsetAnnounced: ({ data, time }, rows) => rows.protocol.change(data.protocol, { announcedAt: instantOf(time) }),
    ProtocolRepealed({ data }, rows) {
      rows.protocol.close(data.protocol);
      partMoved(rows, `protocol ${data.protocol}`, data.charterRevision, data.proposal);
    },
    RulesChanged: ({ data }, rows) => partMoved(rows, 'rules', data.charterRevision, data.proposal),
    ProtocolEnded(event, rows) {
      const { protocol, charterRevision, proposal } = event.data;
      milestone(rows, 'protocol-ended', protocol, rows.protocol.current(protocol)?.title ?? protocol, event);
      rows.protocol.close(protocol);
      partEnded(rows, `protocol ${protocol}`, charterRevision, proposal);
    },
    ResolutionAdopted: ({ data: { proposal, title, prose }, time }, rows) =>
      rows.resolution.open(proposal, { title, prose, adoptedAt: instantOf(time) }),
    ProposalDrafted({ data, time }, rows) {
      const { proposal, proposer, writtenAgainst, renews = null } = data;
      const row = {
        state: 'draft',
        shown: 'community',
        proposer,
        ...worded(withoutNames(data)),
        textRevision: 1,
        writtenAgainst,
        renews,
        draftedAt: instantOf(time),
        standsSince: instantOf(time),
        sponsors: 0,
        inadmissible: null,
        round: 0,
      };
      rows.proposal.open(proposal, { ...row, ...UNFROZEN });
    },
    ProposalRevised: ({ data, time }, rows) =>
      rows.proposal.change(data.proposal, {
        ...worded(withoutNames(data)),
        textRevision: data.textRevision,
        writtenAgainst: data.writtenAgainst,
        standsSince: instantOf(time),
        sponsors: 0,
      }),
    ProposalRebased({ data, time }, rows) {
      const textRevision = (rows.proposal.current(data.proposal)?.textRevision ?? 0) + 1;
      rows.proposal.change(data.proposal, {
        state: 'deliberation',
        ...worded(withoutNames(data)),
        textRevision,
        writtenAgainst: data.writtenAgainst,
        standsSince: instantOf(time),
        ...UNFROZEN,
      });
    },
    ProposalSubmitted(event, rows) {
      moveTo('submitted')(event, rows);
      const { proposal } = event.data;
      queuesUp(rows, proposal, rows.proposal.current(proposal)?.proposer as string);
    },
    ProposalAdmitted({ data: { proposal }, time }, rows) {
      leavesQueue(rows, proposal);
      rows.proposal.change(proposal, { state: 'deliberation', shown: 'public', standsSince: instantOf(time) });
    },
    ProposalSponsored: ({ data }, rows) => sponsored(rows, data.proposal, 1),
    SponsorshipWithdrawn: ({ data }, rows) => sponsored(rows, data.proposal, -1),
    ProposalFoundInadmissible({ data: { proposal, by, reason } }, rows) {
      leavesQueue(rows, proposal);
      rows.proposal.change(proposal, { state: 'inadmissible', inadmissible: { by, reason } });
    },
    ProposalWithdrawn: endsAs('withdrawn'),
    ProposalTakenOver: ({ data }, rows) => rows.proposal.change(data.proposal, { proposer: data.proposer }),
    RollCorrected: ({ data: { proposal, added, struck } }, rows) =>
      rows.proposal.change(proposal, { corrections: { added, struck } }),
    ProposalFrozen({ data, position, time }, rows) {
      const { proposal, textHash: _, textRevision: _fixed, lateSwing, privacy = 'open', ...frozen } = data;
      const round = roundOf(rows, proposal) + 1;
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
    RollSealed: ({ data }, rows) => rows.proposal.change(data.proposal, { rollSize: data.size, rollRoot: data.root }),
    VotingOpened(event, rows) {
      moveTo('voting')(event, rows);
      const { proposal, closesAt } = event.data;
      rows.tally.open(voteKey(proposal, roundOf(rows, proposal)), {
        yes: 0,
        no: 0,
        abstain: 0,
        marked: 0,
        closesAt,
        stampedLater: {},
      });
    },
    ProposalLapsed: moveTo('lapsed'),
    ProposalReturned: ({ data: { proposal } }, rows) =>
      rows.proposal.change(proposal, {
        state: 'deliberation',
        ...UNFROZEN,
        decisionClass: decisionClassOf(rows.proposal.current(proposal)?.measure as Measure),
      }),
    CheckedIn: turned,
    CheckedOut: turned,
    MarkedPresent: turned,
    MarkedAbsent: turned,
    EmergencyRatified({ data: { decision, stands } }, rows) {
      if (stands?.kind !== 'protocol') return;
      const { protocol, until } = stands;
      rows.protocol.change(protocol, { until });
      partMoved(rows, `protocol ${protocol}`, rows.protocol.current(protocol)?.charterRevision ?? 0, decision);
    },
    ProposalExpired: endsAs('expired'),
    ProposalSuperseded: ({ data: { proposal, touched, by = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'superseded', touched, supersededBy: by }),
    BallotCast: ({ data, time, position }, rows) => record(rows, data, { choice: data.choice, time, position }),
    BallotWithdrawn: ({ data }, rows) => record(rows, data),
    PollsClosed({ data: { proposal, early }, position, time }, rows) {
      const closesAt = instantOf(time);
      const moved =
        early || rows.proposal.current(proposal)?.meeting ? { closesAt, ...swingBefore(closesAt, rows, proposal) } : {};
      rows.proposal.change(proposal, { state: 'polls-closed', pollsClosedAt: position, ...moved });
    },
    VotingExtended({ data: { proposal, closesAt, reason } }, rows) {
      const { extended: before, vetoedCertificate } = rows.proposal.current(proposal) ?? {};
      const state = vetoedCertificate === null ? 'voting' : 'override-voting';
      rows.proposal.change(proposal, {
        state,
        closesAt,
        extended: extendedBy(before as Extended | null, reason),
        ...swingBefore(closesAt, rows, proposal),
        pollsClosedAt: null,
      });
      // A swing that was late for the first close is not late for the extended one.
      rows.tally.change(voteKey(proposal, roundOf(rows, proposal)), { closesAt, stampedLater: {} });
    },
    VoterMarked({ data: { proposal, round, voter, station, assisted = false }, time }, rows) {
      const vote = voteKey(proposal, round);
      rows.onPaper.open(ballotKey(vote, voter), { vote, voter, station, assisted, markedAt: instantOf(time) });
    },
    VoterMarkStruck: ({ data: { proposal, round, voter } }, rows) =>
      rows.onPaper.close(ballotKey(voteKey(proposal, round), voter)),
    UnsealingBegan: ({ data: { proposal, until = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'unsealing', unsealingUntil: until }),
    BallotsUnsealed({ data: { proposal, round, ballots } }, rows) {
      for (const { voter, choice = null } of ballots)
        if (choice !== null) rows.ballot.change(ballotKey(voteKey(proposal, round), voter), { choice });
    },
    VotingClosed: ({ data: { proposal, canvassUntil = null } }, rows) =>
      rows.proposal.change(proposal, { state: canvassUntil === null ? 'voting-closed' : 'canvass', canvassUntil }),
    CanvassExtended: ({ data: { proposal, canvassUntil } }, rows) => rows.proposal.change(proposal, { canvassUntil }),
    CanvassClosed: moveTo('voting-closed'),
    ProposalCertified(event, rows) {
      const { proposal, ...certificate } = event.data;
      milestone(rows, 'vote-decided', proposal, rows.proposal.current(proposal)?.title ?? '', event);
      const state = certificate.outcome === 'passed' ? 'passed' : 'failed';
      rows.proposal.change(proposal, {
        state,
        outcome: certificate.outcome,
        certificate,
        ...('election' in certificate ? { elected: certificate.election.elected ?? null } : {}),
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
    ProposalReleased: moveTo('passed'),
    VetoCast({ data: { proposal, ...veto }, time }, rows) {
      const before = (rows.proposal.current(proposal)?.vetoes ?? []) as readonly VetoShown[];
      rows.proposal.change(proposal, { vetoes: [...before, { ...veto, at: instantOf(time) }] });
    },
    ProposalVetoed: moveTo('vetoed'),
    OverrideVotingOpened({ data: { proposal, round, rule, closesAt, sealing = null }, time }, rows) {
      const { certificate = null, vetoedCertificate = null } = rows.proposal.current(proposal) ?? {};
      rows.proposal.change(proposal, {
        state: 'override-voting',
        meeting: null,
        opensAt: instantOf(time),
        contestableUntil: null,
        timelockedUntil: null,
        vetoUntil: null,
        sealing,
        unsealingUntil: null,
        round,
        rule,
        closesAt,
        ...swingBefore(closesAt, rows, proposal),
        pollsClosedAt: null,
        canvassUntil: null,
        extended: null,
        outcome: null,
        certificate: null,
        vetoedCertificate: vetoedCertificate ?? certificate,
      });
      rows.tally.open(voteKey(proposal, round), { yes: 0, no: 0, abstain: 0, marked: 0, closesAt, stampedLater: {} });
    },
    VetoUpheld: moveTo('veto-upheld'),
    DisputeOpened: disputed(1),
    DisputeLapsed: disputed(-1),
    DisputeRuled: (event, rows) => {
      if (event.data.finding === 'rejected') disputed(-1)(event, rows);
    },
    VoteRecounted: (event, rows) => {
      if (!event.data.annuls) disputed(-1)(event, rows);
    },
    ProposalAnnulled: ({ data }, rows) => rows.proposal.change(data.proposal, { state: 'annulled', disputes: 0 }),
    ProposalEnacted: moveTo('enacted'),
    EnactmentFailed: ({ data }, rows) =>
      rows.proposal.change(data.proposal, { state: 'enactment-failed', failure: data.cause }),
    ProposalNeedsRebase: ({ data: { proposal, touched, clauses = null } }, rows) =>
      rows.proposal.change(proposal, { state: 'needs-rebase', touched, movedClauses: clauses }),
  },
});
