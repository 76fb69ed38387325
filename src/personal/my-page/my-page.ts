// My page: who I am here, what waits for me, and every act done in my name. Composed of the other modules' queries.
import {
  actsOf,
  admissionsOf,
  hasSuffrage,
  importsAwaiting,
  memberShown,
  nameOf,
  ownSuspension,
  relinkingOf,
  relinkingsAwaiting,
  representativeKey,
  SELF,
  strikingsAwaiting,
  suspensionsAwaiting,
  type ActShown,
  type ActsTables,
  type AwaitedImport,
  type AwaitedSuspension,
  type CommunityTables,
  type MembershipState,
  type Open,
  type OwnSuspension,
  type RelinkingShown,
  type Scope,
  type Somebody,
  type Term,
} from '#community';
import {
  dutiesOf,
  offersTo,
  overdueLots,
  requestsTo,
  type AccountTables,
  type CustodyTables,
  type DutyRow,
  type LotRow,
  type RequestRow,
  type TransferRow,
} from '#custody';
import { awaitingCorroborationBy, type DefenceTables } from '#defence/defence-log';
import {
  amendmentsAwaiting,
  appealsAwaiting,
  awaitingAdmission,
  awaitingProposer,
  awaitingRebase,
  ballotsAwaited,
  batchesAwaiting,
  claimsAwaiting,
  delegationsLost,
  disputesAwaiting,
  endingSoon,
  isPartyTo,
  keysAwaited,
  objectionsAwaiting,
  ownFreezes,
  sessionsAwaiting,
  stationsAwaiting,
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
  type protocolStatus,
  type SessionTables,
  type TrusteeTables,
} from '#governance';
import type { Role, Viewer, Instant } from '#kernel';
import type { Page, ReaderOf } from '#runtime';

/** Rows of each kind on the page; the lists behind it have the rest. */
const MOST = 100;

/** The views that the page is made of, all as of one position. */
export interface MyPageTables {
  readonly community: CommunityTables;
  readonly acts: ActsTables;
  readonly governance: ReaderOf<(typeof protocolStatus)['tables']>;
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
  /** null for the community itself, for which its keepers act. */
  readonly until: Instant | null;
}

export interface MyPage {
  readonly person: string;
  readonly name: string | null;
  /** none: linked, but neither member nor applicant. */
  readonly status: 'none' | MembershipState;
  readonly roles: readonly Role[];
  /** Of the roles that are held for a time: when they end, the first one first. */
  readonly terms: readonly Term[];
  readonly parties: readonly MyParty[];
  /** My suspension, moved or in force: I can appeal until `nextUntil`. */
  readonly suspension: OwnSuspension | null;
  /** Somebody says to be me under another identity: I can stop it until `effectiveAt`. */
  readonly relinking: RelinkingShown | null;
  /** When my membership ends, as two stewards say that I am gone: I can stop it until then. */
  readonly endsAt: Instant | null;
  readonly waiting: {
    /** The charter, to a founder who has a seat and has not accepted it. */
    readonly charter: { readonly name: string; readonly charterText: string } | null;
    /** Votes open for my ballot. */
    readonly ballots: readonly AwaitedBallot[];
    /** For who may be there: sessions to come, and those in progress where I have not checked in. */
    readonly sessions: readonly AwaitedSession[];
    /** Sealed votes that I am a trustee of, and that wait for my key. */
    readonly keys: readonly AwaitedKey[];
    /** Disputes that I was drawn for as an arbiter, and have not ruled on. */
    readonly disputes: readonly AwaitedDispute[];
    /** Offers to me, or to whom I act for. */
    readonly offers: readonly TransferRow[];
    /** Requests for lots held by me, or by whom I act for. */
    readonly requests: readonly RequestRow[];
    /** Lots that should have left who has them: to keepers all of them, to others what they or whom they act for have. */
    readonly overdue: readonly LotRow[];
    /** What I or whom I act for have to report, by clauses. */
    readonly reports: readonly DutyRow[];
    /** Reports of sabotage that I could corroborate. */
    readonly sabotage: readonly ReportToCorroborate[];
    /** For stewards: persons who have applied for membership, newest first. */
    readonly applications: readonly string[];
    /** For stewards: proposals that wait to be admitted, and that they have no part in. Newest first, but the last few of each proposer before the rest. */
    readonly proposals: readonly TitledProposal[];
    /** For stewards: admitted proposals that wait to be frozen, newest first. */
    readonly freezes: readonly TitledProposal[];
    /** For members: own proposals that wait for a steward to freeze them, and from when on they may do it themselves. */
    readonly ownFreezes: readonly OwnFreeze[];
    /** For stewards: appeals against the hiding of a comment, that they have no part in. */
    readonly appeals: readonly AwaitedAppeal[];
    /** Suspensions that wait for me: as a steward to be confirmed, as a judge to be judged. */
    readonly suspensions: readonly AwaitedSuspension[];
    /** For members: protocols that end soon, unless they are renewed by a vote. */
    readonly sunsets: readonly EndingProtocol[];
    /** For stewards: persons to be recognised, who are to be known by another identity. */
    readonly relinkings: readonly string[];
    /** For stewards: persons who are to be struck off, as another steward says. */
    readonly strikings: readonly string[];
    /** For stewards: registers that another steward has brought in. */
    readonly imports: readonly AwaitedImport[];
    /** For stewards: claims to a place on a roll, to be found on. */
    readonly claims: readonly AwaitedClaim[];
    /** For stewards: objections to open rolls, to be found on. */
    readonly objections: readonly AwaitedObjection[];
    /** For stewards: polling stations, and other officers for them, that another steward has named. */
    readonly stations: readonly AwaitedStation[];
    /** For officers of polling stations: batches of papers that wait for another count. */
    readonly batches: readonly AwaitedBatch[];
    /** For members: own delegations that ended lately, as the delegate is no member any more. */
    readonly delegations: readonly LostDelegation[];
    /** For members: admitted proposals that can be taken over, as their proposers are no members any more. */
    readonly orphans: readonly TitledProposal[];
    /** Own proposals that wait for a new text: they could not be enacted, or what they change has changed. */
    readonly rebases: readonly TitledProposal[];
    /** Amendments of own proposals, to be accepted or rejected. */
    readonly amendments: readonly AwaitedAmendment[];
  };
  /** Newest first. */
  readonly acts: Page<ActShown>;
}

export type Waiting = MyPage['waiting'];

export interface TitledProposal {
  readonly proposal: string;
  readonly title: string;
}

export interface ReportToCorroborate {
  readonly sabotage: string;
  readonly facility: string;
  readonly reportedAt: Instant;
  readonly corroborations: number;
  readonly needed: number;
}

export function myParties({ community }: Pick<MyPageTables, 'community'>, { parties, person }: Viewer): MyParty[] {
  const self = community.community.get(SELF);
  return parties.flatMap((party): MyParty[] => {
    if (self?.community === party) return [{ party, name: self.name, scope: ['transfers'], until: null }];
    const registered = community.party.get(party);
    const appointed = person === undefined ? undefined : community.representative.get(representativeKey(party, person));
    if (!registered || !appointed) return [];
    return [{ party, name: registered.name, scope: appointed.scope as readonly Scope[], until: appointed.until }];
  });
}

function charterFor({ community }: Pick<MyPageTables, 'community'>, person: string): MyPage['waiting']['charter'] {
  const self = community.community.get(SELF);
  if (self?.status !== 'forming' || (self.founders as readonly string[]).includes(person)) return null;
  // A seat that was offered anew is no longer the founder's who took it first.
  if (community.seat.count({ person }) === 0) return null;
  return { name: self.name, charterText: self.charterText };
}

/** What stewards are waited for. */
function stewardship(
  { community, governance, comments }: Pick<MyPageTables, 'community' | 'governance' | 'comments'>,
  viewer: Somebody,
): Pick<MyPage['waiting'], 'applications' | 'proposals' | 'freezes' | 'appeals'> {
  const { person, roles } = viewer;
  if (!roles.includes('steward')) return { applications: [], proposals: [], freezes: [], appeals: [] };
  // What nobody takes further stays: newest first, or it would keep stewards from what has come since.
  const applied = community.member.list({ where: { status: 'applied' }, order: 'newest', limit: MOST }).rows;
  const freezes = governance.proposal.list({ where: { state: 'deliberation' }, order: 'newest', limit: MOST }).rows;
  return {
    applications: applied.map(({ key }) => key),
    proposals: awaitingAdmission(governance, viewer, MOST).map(titled),
    freezes: freezes.map(titled),
    appeals: appealsAwaiting(comments, person, (proposal) => isPartyTo(governance, proposal, viewer), MOST),
  };
}

const titled = ({ key: proposal, title }: { readonly key: string; readonly title: string }): TitledProposal => ({
  proposal,
  title,
});

/** The person, and the parties that it may move material for. */
export const moversOf = (tables: Pick<MyPageTables, 'community'>, viewer: Somebody): string[] => [
  viewer.person,
  ...myParties(tables, viewer)
    .filter(({ scope }) => scope.includes('transfers'))
    .map(({ party }) => party),
];

/** What waits for a linked person. `parties` and `roles` are the viewer's of now, rows those of the position read; `now`: when that was. */
export function waitingFor(tables: Omit<MyPageTables, 'acts'>, viewer: Somebody, now: Instant): MyPage['waiting'] {
  const { person } = viewer;
  const movers = moversOf(tables, viewer);
  const admissions = admissionsOf(tables.community, person);
  const isThere = (proposer: string): boolean =>
    ['member', 'suspended'].includes(tables.community.member.get(proposer)?.status ?? 'none');
  return {
    charter: charterFor(tables, person),
    ballots: ballotsAwaited(tables.governance, person, admissions),
    keys: keysAwaited(tables.trustees, tables.governance, person, MOST),
    disputes: disputesAwaiting(tables.disputes, tables.governance, person, MOST),
    offers: movers.flatMap((party) => offersTo(tables.custody, party, MOST)),
    requests: movers.flatMap((party) => requestsTo(tables.custody, party, MOST)),
    overdue: overdueLots(tables.custody, viewer, MOST, viewer.roles.includes('keeper') ? undefined : movers),
    reports: movers.flatMap((party) => dutiesOf(tables.accounts, party, MOST)),
    sabotage: awaitingCorroborationBy(tables.defence, viewer, MOST).map(
      ({ key: sabotage, facility, reportedAt, corroborations, needed }) => ({
        sabotage,
        facility,
        reportedAt,
        corroborations,
        needed,
      }),
    ),
    ...stewardship(tables, viewer),
    suspensions: suspensionsAwaiting(tables.community, viewer, now, MOST),
    sessions: hasSuffrage(admissions) ? sessionsAwaiting(tables.sessions, tables.governance, person, MOST) : [],
    sunsets: viewer.member ? endingSoon(tables.governance, MOST) : [],
    relinkings: relinkingsAwaiting(tables.community, viewer, now, MOST),
    strikings: strikingsAwaiting(tables.community, viewer, MOST),
    imports: importsAwaiting(tables.community, viewer, MOST),
    claims: claimsAwaiting(tables.polling, tables.governance, viewer, MOST),
    objections: objectionsAwaiting(tables.polling, tables.governance, viewer, MOST),
    delegations: viewer.member ? delegationsLost(tables.delegations, person, now, MOST) : [],
    stations: stationsAwaiting(tables.polling, tables.governance, viewer, MOST),
    batches: batchesAwaiting(tables.polling, tables.governance, viewer, MOST),
    orphans: viewer.member ? awaitingProposer(tables.governance, viewer, isThere, MOST).map(titled) : [],
    ownFreezes: viewer.member ? ownFreezes(tables.governance, viewer, MOST) : [],
    rebases: awaitingRebase(tables.governance, person, MOST).map(titled),
    amendments: amendmentsAwaiting(tables.amendments, tables.governance, person, MOST),
  };
}

/** The page of a linked person. */
export function myPage(tables: MyPageTables, viewer: Somebody, open: Open, now: Instant): MyPage {
  const { person } = viewer;
  const member = memberShown(tables.community, viewer, open, person);
  return {
    person,
    name: nameOf(tables.community, person, viewer, open),
    status: member?.status ?? 'none',
    roles: member?.roles ?? [],
    terms: member?.terms ?? [],
    parties: myParties(tables, viewer),
    suspension: ownSuspension(tables.community, person),
    relinking: relinkingOf(tables.community, person),
    endsAt: member?.endsAt ?? null,
    waiting: waitingFor(tables, viewer, now),
    acts: actsOf(tables.acts, person, {}),
  };
}
