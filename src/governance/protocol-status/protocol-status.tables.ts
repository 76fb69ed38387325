// The tables of the protocol status projection.
import type {
  Clause,
  DecisionRule,
  Outcome,
  SuspensionGround,
  CharterPart,
  Privacy,
  VoteClass,
  Body,
} from '#community';
import { instantOf, type Duration } from '#kernel';
import { facts, json, nullable, oneOf, temporal, type RowsOf } from '#runtime';
import type { SeatOrder } from '../proposal-state/seats.ts';
import type { Sealing } from '../voting/sealing.ts';
import type {
  Certificate,
  EarlyClose,
  EnactmentDelays,
  Extended,
  FrozenDelegation,
  FrozenEmergency,
} from '../proposal-state/certificate.ts';
import type { RollCorrections } from '../proposal-state/on-roll.ts';
import type { EqualLinks } from '../voting/schulze.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import type { Measure } from '../proposal-state/measure.ts';
import { ballotTables } from '../voting/ballots.rows.ts';
import { charterChangeTables } from './charter-changes.rows.ts';
import { courseTables } from './courses.rows.ts';
import { queueTables } from './queue.rows.ts';
import type { Veto, Shown } from '../proposal-state/proposal.events.ts';
import { resolutionTables } from './resolutions.rows.ts';
import { runoffTables } from './runoffs.rows.ts';
import { tableVoteTables } from './table-votes.rows.ts';
import { voteTables } from './votes.rows.ts';
import { presenceTables } from '../voting/presence.rows.ts';

export const protocolColumns = {
  title: 'text',
  prose: 'text',
  clauses: json<readonly Clause[]>(),
  proposal: 'text',
  charterRevision: 'integer',
  enactedAt: 'instant',
  /** The protocol's expiry date, if it has one. */
  until: 'instant?',
  announcedAt: 'instant?',
  suspended: json<readonly SuspendedClause[]>(),
  decidedBy: oneOf<Body>(),
} as const;

export const tables = {
  /** The protocols in force, keyed by code. A row's `since` is the log position from which it applies. */
  protocol: temporal(protocolColumns, [], { ordered: ['until'] }),
  /** Keyed by ProposalId. */
  proposal: temporal(
    {
      state: oneOf<ProposalState>(),
      /** 'community' until it is admitted, then 'public'. It may still be kept to members: ask `seesDecision`. */
      /** `involved` is an admitted accusation, which besides members only its subject and its roll may read. */
      shown: oneOf<Shown | 'involved'>(),
      proposer: 'text',
      title: 'text',
      prose: 'text',
      measure: json<Measure>(),
      /** The current revision number. */
      textRevision: 'integer',
      kind: oneOf<Measure['kind']>(),
      protocol: 'text?',
      /** The charter topic that determines which delegations apply. */
      topic: 'text?',
      /** The ids of the proposals that must be enacted first. */
      requires: json<readonly string[]>(),
      /** The ballot privacy: the requested level before the freeze, and the actual level after it. */
      privacy: nullable(oneOf<Privacy>()),
      /** The trustees' keys and other sealing settings, if the vote is sealed. */
      sealing: nullable(json<Sealing>()),
      unsealingUntil: 'instant?',
      /** The charter revision that the text is based on. */
      writtenAgainst: 'integer',
      /** For a renewal: the proposal that enacted the previous text. */
      renews: 'text?',
      corrects: 'text?',
      correctedBy: 'text?',
      draftedAt: 'instant',
      /** When it was admitted or last rewritten. */
      standsSince: 'instant',
      /** How many members sponsor the current revision. */
      sponsors: 'integer',
      /** A steward's ruling that it is inadmissible, even if sponsors overturned it. */
      inadmissible: nullable(json<{ readonly by: string; readonly reason: string }>()),
      /** The number of the current round of voting; 0 before the first freeze. */
      round: 'integer',
      /** If it needs a rebase, the part of the charter that has changed. */
      touched: nullable(oneOf<CharterPart>()),
      /** If the proposal needs a rebase, the protocol's clauses that have changed since it was frozen. */
      movedClauses: nullable(json<readonly string[]>()),
      /** The proposal that made this one pointless, by doing the same thing or making it impossible. */
      supersededBy: 'text?',
      /** If enactment failed, the name of the rejection. */
      failure: 'text?',
      /** The log position of the freeze. Together with the next two columns, it determines who is on the roll. */
      frozenAt: 'integer?',
      frozenTime: 'instant?',
      membershipBeforeFreeze: nullable(json<Duration>()),
      /** Changes to the roll from upheld objections. */
      corrections: nullable(json<RollCorrections>()),
      charterRevision: 'integer?',
      /** Which of the charter's decision rules applies. It is derived from the measure, and fixed at the freeze. */
      decisionClass: oneOf<VoteClass>(),
      rule: nullable(json<DecisionRule>()),
      opensAt: 'instant?',
      closesAt: 'instant?',
      /** The start of the late-swing period. A change of outcome after this time extends the vote. */
      swingFrom: 'instant?',
      /** Set if the vote can be closed early. */
      earlyClose: nullable(json<EarlyClose>()),
      equalLinks: nullable(oneOf<EqualLinks>()),
      rollSize: 'integer?',
      rollRoot: 'text?',
      pollsClosedAt: 'integer?',
      /**
       * How long officials have after the close to count papers and decide provisional ballots. Null if the vote takes
       * neither.
       */
      canvass: nullable(json<Duration>()),
      /** The deadline for counting paper ballots. */
      canvassUntil: 'instant?',
      /** True if stewards can enter ballots for members without a sign-in. */
      enteredBallots: 'boolean?',
      /** An outage longer than this extends the vote. */
      outage: nullable(json<Duration>()),
      /** Why the vote was extended, if it was. */
      extended: nullable(oneOf<Extended>()),
      outcome: nullable(oneOf<Outcome>()),
      /** The winning option of an election. */
      elected: 'text?',
      winners: nullable(json<readonly string[]>()),
      /** In an election that replaces a role's holders, who held it at the freeze. */
      holders: nullable(json<readonly string[]>()),
      /** Whether it also ends the terms that were won in elections called before it. */
      endsEarlierTerms: 'boolean?',
      orders: nullable(json<readonly SeatOrder[]>()),
      forgone: nullable(json<readonly { readonly person: string; readonly how: 'declined' | 'recalled' }[]>()),
      certificate: nullable(json<Certificate>()),
      /** The waiting periods and veto rules before enactment, as fixed at the freeze. */
      aftermath: nullable(json<EnactmentDelays>()),
      /** Set if votes can be delegated. */
      delegation: nullable(json<FrozenDelegation>()),
      /** Set if the vote is held in an emergency session. */
      emergency: nullable(json<FrozenEmergency>()),
      /** The id of the session that decides the proposal by a show of hands, if any. */
      meeting: 'text?',
      /** The id of the session that holds the vote in the room, if any. */
      room: 'text?',
      /** True if the council took the vote at a table. Its record is in `tableVote`. */
      atTable: 'boolean?',
      contestableUntil: 'instant?',
      /** How many disputes are open on its vote. */
      disputes: 'integer?',
      /** When the timelock ends and the proposal can be enacted. */
      timelockedUntil: 'instant?',
      vetoUntil: 'instant?',
      vetoes: nullable(json<readonly VetoShown[]>()),
      vetoedCertificate: nullable(json<Certificate>()),
      decidedBy: oneOf<Body>(),
      /** The roll of a council's vote. */
      councillors: nullable(json<readonly string[]>()),
    },
    // A search starts from the first of the longest lists that fit. Nearly every proposal is shown, so those come last.
    [
      ['state'],
      ['proposer'],
      ['protocol'],
      ['kind'],
      ['decisionClass'],
      ['shown'],
      ['proposer', 'state'],
      ['kind', 'state'],
      ['shown', 'state'],
    ],
    { text: ['title', 'prose', 'protocol'] },
  ),
  /** The people and parties that a proposal is about, or was about in an earlier revision. */
  subject: facts({ subject: 'text', proposal: 'text' }, [['subject']]),
  /** When a steward ruled a proposal inadmissible. */
  declining: facts({ proposal: 'text', by: 'text', at: 'instant' }),
  ...resolutionTables,
  /** Decisions in the order they took effect. `about` is a proposal id or a protocol code. */
  milestone: facts({ what: oneOf<Milestone>(), about: 'text', title: 'text', at: 'instant' }, [['what'], ['about']]),
  ...ballotTables,
  ...voteTables,
  ...courseTables,
  ...charterChangeTables,
  ...queueTables,
  ...presenceTables,
  ...runoffTables,
  ...tableVoteTables,
};

export type Milestone = 'vote-decided' | 'protocol-enacted' | 'protocol-ended' | 'barrier-raised';

export const addMilestone = (
  rows: RowsOf<typeof tables>,
  what: Milestone,
  about: string,
  title: string,
  { time }: { readonly time: number },
): void => rows.milestone.add({ what, about, title, at: instantOf(time) });

/** A guardian's veto, with the time it was cast. */
export type VetoShown = Veto & { readonly at: string };
export interface SuspendedClause {
  readonly clause: string;
  readonly ground: SuspensionGround;
  readonly by: string;
  readonly until: string;
}
