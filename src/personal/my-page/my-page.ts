// Builds My page from other modules' queries: a person's status, what needs their attention, and every act done in
// their name.
import {
  listActsOfPerson,
  admissionsOf,
  awaitsSteward,
  isEligibleForNewRolls,
  listImportsAwaiting,
  readMember,
  readPersonName,
  readOwnSuspension,
  relinkingOf,
  listRelinkingsAwaiting,
  representativeKey,
  SELF,
  listStrikingsAwaiting,
  listSuspensionsAwaiting,
  type ActShown,
  type ActsTables,
  type AwaitedImport,
  type AwaitedSuspension,
  type CommunityTables,
  type MembershipState,
  type DecryptText,
  type OwnSuspension,
  type RelinkingShown,
  type Scope,
  type Somebody,
  type Term,
} from '#community';
import {
  outstandingReportsOf,
  listOpenOffersTo,
  listOverdueLots,
  listOpenRequestsTo,
  type AccountTables,
  type CustodyTables,
  type DutyRow,
  type LotRow,
  type RequestRow,
  type TransferRow,
} from '#custody';
import { reportsToCorroborate, type DefenceTables } from '#defence/defence-log';
import {
  amendmentsAwaiting,
  listAppealsForSteward,
  proposalsAwaitingAdmission,
  findRecordInPlaceOf,
  type ProposalRow,
  proposalsAwaitingTakeover,
  proposalsAwaitingRebase,
  votesAwaitingBallot,
  listBatchesToCount,
  listClaimsToRuleOn,
  listLostDelegations,
  listDisputesAwaitingOpinion,
  protocolsEndingSoon,
  isInvolvedInProposal,
  votesAwaitingKey,
  listObjectionsToRuleOn,
  ownProposalsAwaitingFreeze,
  sessionsToAttend,
  listStationsToConfirm,
  type AmendmentTables,
  type AwaitedAmendment,
  type AwaitedAppeal,
  type AwaitedBallot,
  type AwaitedBatch,
  type AwaitedClaim,
  type AwaitedDispute,
  type AwaitedKey,
  type AwaitedObjection,
  type AwaitedSession,
  type AwaitedStation,
  type CommentTables,
  type DelegationTables,
  type DisputeTables,
  type EndingProtocol,
  type LostDelegation,
  type OwnFreeze,
  type PollingTables,
  type protocolStatusView,
  type SessionTables,
  type TrusteeTables,
} from '#governance';
import type { Role, Viewer, Instant } from '#kernel';
import type { Page, ReaderOf } from '#runtime';

/** The most rows to load for each list on the page. Each list has a route of its own for the rest. */
const MAX_ROWS = 100;

/** The views that the page reads, all as of the same log position. */
export interface MyPageTables {
  readonly community: CommunityTables;
  readonly acts: ActsTables;
  readonly governance: ReaderOf<(typeof protocolStatusView)['tables']>;
  readonly comments: CommentTables;
  readonly amendments: AmendmentTables;
  readonly sessions: SessionTables;
  readonly trustees: TrusteeTables;
  readonly polling: PollingTables;
  readonly delegations: DelegationTables;
  readonly disputes: DisputeTables;
  readonly custody: CustodyTables;
  readonly accounts: AccountTables;
  readonly defence: DefenceTables;
}

/** A party that I may act for. */
export interface MyParty {
  readonly party: string;
  readonly name: string;
  readonly scope: readonly Scope[];
  /**
   * When the appointment ends. Null if the party is the community itself, which keepers represent for as long as they
   * hold the role.
   */
  readonly until: Instant | null;
}

export interface MyPage {
  readonly person: string;
  readonly name: string | null;
  /**
   * `none` means that the person is known to the community but has never applied or been a member, such as a party's
   * representative.
   */
  readonly status: 'none' | MembershipState;
  readonly roles: readonly Role[];
  /** Roles held for a fixed term, the earliest to end first. */
  readonly terms: readonly Term[];
  readonly parties: readonly MyParty[];
  /** My suspension, whether proposed or in force. `nextUntil` is the deadline for the next step, such as my appeal. */
  readonly suspension: OwnSuspension | null;
  /** A pending move of my account to a new identity. I can stop it until `effectiveAt`. */
  readonly relinking: RelinkingShown | null;
  /** When my membership will end, if two stewards have agreed to strike me off. I can stop that until then. */
  readonly endsAt: Instant | null;
  readonly waiting: {
    /** The charter, if I am a founder and have not accepted it yet. */
    readonly charter: { readonly name: string; readonly charterText: string } | null;
    /** Open votes in which I have not voted. */
    readonly ballots: readonly AwaitedBallot[];
    /** For members: upcoming sessions, and open ones that I have not checked in to. */
    readonly sessions: readonly AwaitedSession[];
    /** Sealed votes that are waiting for my key as a trustee. */
    readonly keys: readonly AwaitedKey[];
    /** Disputes that I was drawn for as an arbiter, and have not ruled on. */
    readonly disputes: readonly AwaitedDispute[];
    /** Offers to me or to a party that I represent. */
    readonly offers: readonly TransferRow[];
    /** Requests for lots held by me or by a party that I represent. */
    readonly requests: readonly RequestRow[];
    /** Lots held beyond their time limit. Keepers see all. Others see their own and those of parties they represent. */
    readonly overdue: readonly LotRow[];
    /** Reports that clauses require from me or from a party that I represent. */
    readonly reports: readonly DutyRow[];
    /** Reports of sabotage that I could corroborate. */
    readonly sabotage: readonly ReportToCorroborate[];
    /** For stewards: persons who have applied for membership, newest first. */
    readonly applications: readonly string[];
    /**
     * For stewards: other people's proposals that await admission, newest first. Only the latest few from each proposer
     * are listed at the top; their older ones come after everybody else's.
     */
    readonly proposals: readonly TitledProposal[];
    /** For stewards: admitted proposals that wait to be frozen, newest first. */
    readonly freezes: readonly TitledProposal[];
    /** For members: my proposals that are waiting for a steward to freeze them, and when I may do it myself. */
    readonly ownFreezes: readonly OwnFreeze[];
    /** For stewards: appeals against hidden comments, except those I am involved in. */
    readonly appeals: readonly AwaitedAppeal[];
    /** Suspensions for me to confirm as a steward, or to rule on as a judge. */
    readonly suspensions: readonly AwaitedSuspension[];
    /** For members: protocols that end soon, unless they are renewed by a vote. */
    readonly sunsets: readonly EndingProtocol[];
    /** For stewards: people whose new identity needs confirming. */
    readonly relinkings: readonly string[];
    /** For stewards: members whom another steward has proposed to strike off. */
    readonly strikings: readonly string[];
    /** For stewards: registers that another steward has uploaded. */
    readonly imports: readonly AwaitedImport[];
    /** For stewards: claims to a place on a roll that need a ruling. */
    readonly claims: readonly AwaitedClaim[];
    /** For stewards: objections to open rolls that need a ruling. */
    readonly objections: readonly AwaitedObjection[];
    /** For stewards: polling stations, or changes to their officers, that another steward has proposed. */
    readonly stations: readonly AwaitedStation[];
    /** For polling officers: batches of paper ballots that need another count. */
    readonly batches: readonly AwaitedBatch[];
    /** For members: my delegations that ended recently because the delegate is no longer a member. */
    readonly delegations: readonly LostDelegation[];
    /** For members: admitted proposals that I can take over because the proposer is no longer a member. */
    readonly orphans: readonly TitledProposal[];
    /** My proposals that need rewriting, because they could not be enacted or the charter has changed. */
    readonly rebases: readonly TitledProposal[];
    /** Amendments to my proposals, for me to accept or reject. */
    readonly amendments: readonly AwaitedAmendment[];
  };
  /** The latest actions taken by me or in my name, newest first. */
  readonly acts: Page<ActShown>;
}

export type Waiting = MyPage['waiting'];

export interface TitledProposal {
  readonly proposal: string;
  readonly title: string;
}

export interface ReportToCorroborate {
  readonly sabotage: string;
  readonly facility: string | null;
  readonly location: string | null;
  readonly reportedAt: Instant;
  readonly corroborations: number;
  readonly needed: number;
}

export function listRepresentedParties(
  { community }: Pick<MyPageTables, 'community'>,
  { parties, person }: Viewer,
): MyParty[] {
  const self = community.community.get(SELF);
  return parties.flatMap((party): MyParty[] => {
    if (self?.community === party) return [{ party, name: self.name, scope: ['transfers'], until: null }];
    const registered = community.party.get(party);
    const appointed = person === undefined ? undefined : community.representative.get(representativeKey(party, person));
    if (!registered || !appointed) return [];
    return [{ party, name: registered.name, scope: appointed.scope, until: appointed.until }];
  });
}

function charterAwaitingAcceptance(
  { community }: Pick<MyPageTables, 'community'>,
  person: string,
): MyPage['waiting']['charter'] {
  const self = community.community.get(SELF);
  if (self?.status !== 'forming' || self.founders.includes(person)) return null;
  // If this founder's invitation was replaced, they no longer have a seat and cannot accept the charter.
  if (community.seat.count({ person }) === 0) return null;
  return { name: self.name, charterText: self.charterText };
}

function listStewardWork(
  tables: Pick<MyPageTables, 'community' | 'governance' | 'sessions' | 'comments'>,
  viewer: Somebody,
  now: Instant,
): Pick<MyPage['waiting'], 'applications' | 'proposals' | 'freezes' | 'appeals'> {
  const { community, governance, comments } = tables;
  const { person, roles } = viewer;
  if (!roles.includes('steward')) return { applications: [], proposals: [], freezes: [], appeals: [] };
  // List the newest first. Otherwise abandoned items would pile up and hide the recent ones.
  const applied = community.member.list({ where: { status: 'applied' }, order: 'newest', limit: MAX_ROWS }).rows;
  const freezes = governance.proposal.list({ where: { state: 'deliberation' }, order: 'newest', limit: MAX_ROWS }).rows;
  const needsStewards = (row: ProposalRow): boolean => !findRecordInPlaceOf(tables, row, now);
  return {
    applications: applied.map(({ key }) => key).filter((applicant) => awaitsSteward(community, applicant, person)),
    proposals: proposalsAwaitingAdmission(governance, viewer, MAX_ROWS).filter(needsStewards).map(toTitledProposal),
    freezes: freezes.filter(needsStewards).map(toTitledProposal),
    appeals: listAppealsForSteward(
      comments,
      person,
      (proposal) => isInvolvedInProposal(governance, proposal, viewer),
      MAX_ROWS,
    ),
  };
}

const toTitledProposal = ({
  key: proposal,
  title,
}: {
  readonly key: string;
  readonly title: string;
}): TitledProposal => ({
  proposal,
  title,
});

/** The viewer's own id, and the ids of the parties that they may transfer material for. */
export const transferPartiesOf = (tables: Pick<MyPageTables, 'community'>, viewer: Somebody): string[] => [
  viewer.person,
  ...listRepresentedParties(tables, viewer)
    .filter(({ scope }) => scope.includes('transfers'))
    .map(({ party }) => party),
];

/**
 * Lists everything that needs the viewer's attention. When reading a past log position, `now` is that position's time,
 * but the viewer's roles and parties are still the current ones.
 */
export function listAwaitingAttention(
  tables: Omit<MyPageTables, 'acts'>,
  viewer: Somebody,
  now: Instant,
): MyPage['waiting'] {
  const { person } = viewer;
  const movers = transferPartiesOf(tables, viewer);
  const admissions = admissionsOf(tables.community, person);
  const isStillMember = (proposer: string): boolean =>
    ['member', 'suspended'].includes(tables.community.member.get(proposer)?.status ?? 'none');
  return {
    charter: charterAwaitingAcceptance(tables, person),
    ballots: votesAwaitingBallot(tables.governance, person, { people: tables.community, now }),
    keys: votesAwaitingKey(tables.trustees, tables.governance, person, MAX_ROWS),
    disputes: listDisputesAwaitingOpinion(tables.disputes, tables.governance, person, MAX_ROWS),
    offers: movers.flatMap((party) => listOpenOffersTo(tables.custody, party, MAX_ROWS)),
    requests: movers.flatMap((party) => listOpenRequestsTo(tables.custody, party, MAX_ROWS)),
    overdue: listOverdueLots(tables.custody, viewer, MAX_ROWS, viewer.roles.includes('keeper') ? undefined : movers),
    reports: movers.flatMap((party) => outstandingReportsOf(tables.accounts, party, MAX_ROWS)),
    sabotage: reportsToCorroborate(tables.defence, viewer, MAX_ROWS).map(
      ({ key: sabotage, facility, location, reportedAt, corroborations, needed }) => ({
        sabotage,
        facility,
        location,
        reportedAt,
        corroborations,
        needed,
      }),
    ),
    ...listStewardWork(tables, viewer, now),
    suspensions: listSuspensionsAwaiting(tables.community, viewer, now, MAX_ROWS),
    sessions: isEligibleForNewRolls(admissions)
      ? sessionsToAttend(tables.sessions, tables.governance, viewer, MAX_ROWS)
      : [],
    sunsets: viewer.member ? protocolsEndingSoon(tables.governance, MAX_ROWS) : [],
    relinkings: listRelinkingsAwaiting(tables.community, viewer, now, MAX_ROWS),
    strikings: listStrikingsAwaiting(tables.community, viewer, MAX_ROWS),
    imports: listImportsAwaiting(tables.community, viewer, MAX_ROWS),
    claims: listClaimsToRuleOn(tables.polling, tables.governance, viewer, MAX_ROWS),
    objections: listObjectionsToRuleOn(tables.polling, tables.governance, viewer, MAX_ROWS),
    delegations: viewer.member ? listLostDelegations(tables, person, now, MAX_ROWS) : [],
    stations: listStationsToConfirm(tables.polling, tables.governance, viewer, MAX_ROWS),
    batches: listBatchesToCount(tables.polling, tables.governance, viewer, MAX_ROWS),
    orphans: viewer.member
      ? proposalsAwaitingTakeover(tables.governance, viewer, isStillMember, MAX_ROWS).map(toTitledProposal)
      : [],
    ownFreezes: viewer.member ? ownProposalsAwaitingFreeze(tables.governance, viewer, MAX_ROWS) : [],
    rebases: proposalsAwaitingRebase(tables.governance, person, MAX_ROWS).map(toTitledProposal),
    amendments: amendmentsAwaiting(tables.amendments, tables.governance, person, MAX_ROWS),
  };
}

export function buildMyPage(tables: MyPageTables, viewer: Somebody, open: DecryptText, now: Instant): MyPage {
  const { person } = viewer;
  const member = readMember(tables.community, viewer, open, person);
  return {
    person,
    name: readPersonName(tables.community, person, viewer, open),
    status: member?.status ?? 'none',
    roles: member?.roles ?? [],
    terms: member?.terms ?? [],
    parties: listRepresentedParties(tables, viewer),
    suspension: readOwnSuspension(tables.community, person),
    relinking: relinkingOf(tables.community, person),
    endsAt: member?.endsAt ?? null,
    waiting: listAwaitingAttention(tables, viewer, now),
    acts: listActsOfPerson(tables.acts, person, {}),
  };
}
