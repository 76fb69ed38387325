// Queries on the protocol status view: the proposals that a viewer may see, their counts, and the viewer's own ballot.
import {
  listStewardsInOffice,
  type Admission,
  type DecisionRule,
  type VoteClass,
  type Body,
  isForCouncil,
  type CommunityTables,
  admissionsOf,
} from '#community';
import { hasVote } from '../proposal-state/on-roll.ts';
import { contentHash, maySee, msOf, seesAllDecisions, hasPrivatePast, type Viewer, type Instant } from '#kernel';
import {
  mapPage,
  toPageOptions,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
  type TableReader,
  slicePage,
} from '#runtime';
import { isElection, type ChooseOne, type Measure } from '../proposal-state/measure.ts';
import { decideElection, type ElectionTerms } from '../voting/election.ts';
import { outlookOf, countOutstandingVoters, type Outlook } from '../voting/outlook.ts';
import { ballotKey, voteKey } from '../voting/vote-key.ts';
import type { protocolStatusView } from './protocol-status.view.ts';
import { wasAtSession } from '../voting/presence.rows.ts';
import { VOTING_STATES } from '../proposal-state/proposal.ts';
import type { ClaimState } from '../paper-votes/paper-votes.view.ts';
import { privacyRejections } from '../proposal-state/privacy.ts';
import { overrideDecisionRule } from '../voting/rule-asked.ts';
import type { Certificate, ElectionCounts, PlainCounts } from '../proposal-state/certificate.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import type { Count } from '../voting/result.ts';

type Tables = ReaderOf<(typeof protocolStatusView)['tables']>;
export type GovernanceTables = Tables;
type RowIn<K extends keyof Tables> = Tables[K] extends TableReader<infer C> ? Read<C> : never;

export type ProposalRow = RowIn<'proposal'>;
export type BallotRow = RowIn<'ballot'>;

/** The counts shown for a yes/no vote, an election, or a vote with encrypted ballots. */
export type BallotCounts = PlainCounts | MarkedCounts | UnreadCounts;

export interface MarkedCounts {
  readonly marked: number;
  readonly abstain: number;
}

/** The count shown while ballots are secret or sealed. */
export interface UnreadCounts {
  /** The number of ballots cast. */
  readonly cast: number;
}

/** A proposal with its running counts, or its certified ones. */
export type ProposalPage = ProposalRow & { readonly counts: BallotCounts | null };

/** `certificateHash` is the certificate's content hash, which a recount should reproduce. */
export type ProposalShown = ProposalPage & { readonly certificateHash: string | null };

export const mayReadProposal = (viewer: Viewer, { key, shown }: ProposalRow): boolean =>
  maySee(shown === 'involved' ? { ...viewer, decisionsArePublic: false } : viewer, [
    shown === 'community' ? shown : { decision: key },
  ]);

/** Hides accusations from non-members, and other proposals until they are admitted. Rows need `mayReadProposal` too. */
export const admittedFilter = (viewer: Viewer) => (maySee(viewer, ['community']) ? {} : { shown: 'public' as const });

/** The newest proposals in a state, without those that the viewer may not read. */
export const newestVisibleProposals = (
  tables: Tables,
  viewer: Viewer,
  state: ProposalState,
  limit: number,
): ProposalRow[] =>
  [admittedFilter(viewer), ...(viewer.isInvolvedIn ? [{ shown: 'involved' as const }] : [])]
    .flatMap((shown) => tables.proposal.list({ where: { ...shown, state }, order: 'newest', limit }).rows)
    .filter((row) => mayReadProposal(viewer, row));

/** The key of the proposal's current vote, or of its next one if it is not frozen. */
export const currentVoteKey = ({ key, round, frozenAt }: ProposalRow): string =>
  voteKey(key, frozenAt === null ? round + 1 : round);

/** The election in the latest vote, if it is one. An override vote is always yes/no. */
export const electionOf = ({ measure, vetoedCertificate }: ProposalRow): ChooseOne | undefined =>
  isElection(measure) && vetoedCertificate === null ? measure : undefined;

export const isElectionVote = (row: ProposalRow): boolean => electionOf(row) !== undefined;

/** Whether the current vote's ballots are secret or sealed. */
const hasPrivateBallots = ({ privacy, frozenAt }: ProposalRow): boolean => frozenAt !== null && privacy !== 'open';

/**
 * Checks that a vote's running counts may be shown. A secret or sealed vote publishes counts only in its certificate.
 * @throws Rejection CountsNotTold
 */
export function assertCountsVisible(row: ProposalRow): void {
  if (hasPrivateBallots(row)) throw privacyRejections.CountsNotTold({ privacy: row.privacy });
}

/** The counts in a tally row that apply to this kind of vote. The others are omitted rather than shown as zero. */
export function runningCountsOf(row: ProposalRow, { yes, no, abstain, marked }: RowIn<'tally'>): BallotCounts {
  if (hasPrivateBallots(row)) return { cast: marked };
  return isElectionVote(row) ? { marked, abstain } : { yes, no, abstain };
}

/**
 * The counts in a certificate. Unlike the running tally, they include paper ballots, upheld claims and delegated votes.
 */
export function certifiedCountsOf(certificate: Certificate): BallotCounts {
  if ('unopened' in certificate) return { cast: certificate.unopened };
  const { abstain } = certificate;
  return 'election' in certificate
    ? { marked: certificate.ballots, abstain }
    : { yes: certificate.yes, no: certificate.no, abstain };
}

/** Adds the counts to a proposal. Only members see running counts; everyone sees certified ones. */
const withCounts = (tables: Tables, viewer: Viewer, row: ProposalRow): ProposalPage => {
  if (row.certificate !== null) return { ...row, counts: certifiedCountsOf(row.certificate) };
  const tally = maySee(viewer, ['community']) ? tables.tally.get(currentVoteKey(row)) : undefined;
  return { ...row, counts: tally ? runningCountsOf(row, tally) : null };
};

/** Whether a person is on the roll that was fixed at the proposal's freeze. */
export function isOnProposalRoll(
  { frozenAt, frozenTime, membershipBeforeFreeze, corrections, councillors }: ProposalRow,
  person: string,
  admissions: readonly Admission[],
): boolean {
  if (frozenAt === null || frozenTime === null || membershipBeforeFreeze === null) return false;
  const at = { position: frozenAt, time: msOf(frozenTime) };
  return hasVote({ at, membershipBeforeFreeze, corrections, councillors }, person, { admissions });
}

/** The community at the moment that a question is about. */
export interface Electorate {
  readonly people: CommunityTables;
  readonly now: Instant;
}

/** The councillors on a vote's roll who are no longer in office. */
export function listFormerCouncillors({ councillors }: ProposalRow, { people, now }: Electorate): string[] {
  if (!councillors) return [];
  const inOffice = listStewardsInOffice(people, now);
  return councillors.filter((person) => !inOffice.includes(person));
}

export const hasVotedOnPaper = (tables: Tables, row: ProposalRow, voter: string): boolean =>
  tables.onPaper.get(ballotKey(currentVoteKey(row), voter)) !== undefined;

/** In an emergency vote, whether the voter was present at the freeze. Always true for other votes. */
export function meetsPresenceRule(tables: Tables, { emergency, frozenAt }: ProposalRow, voter: string): boolean {
  return emergency === null || (frozenAt !== null && wasAtSession(tables, emergency.session, voter, frozenAt));
}

export const ballotOf = (tables: Tables, row: ProposalRow, voter: string): BallotRow | undefined =>
  tables.ballot.get(ballotKey(currentVoteKey(row), voter));

/** Prepares a proposal for a response. Only members see who is on a council's roll, or was added to or struck off one. */
export const toProposalShown = (viewer: Viewer, page: ProposalPage): ProposalShown => ({
  ...page,
  ...(!maySee(viewer, ['community']) && { corrections: null, councillors: null }),
  certificateHash: page.certificate === null ? null : contentHash(page.certificate),
});

export function findVisibleProposal(tables: Tables, viewer: Viewer, proposal: string): ProposalPage | undefined {
  const row = tables.proposal.get(proposal);
  return row && mayReadProposal(viewer, row) ? withCounts(tables, viewer, row) : undefined;
}

/**
 * The title that a proposal had at a log position. A title from before admission is for members, so others get the
 * present one instead.
 */
export function findTitleAt(tables: Tables, viewer: Viewer, proposal: string, position: number): string | undefined {
  const row = tables.proposal.get(proposal);
  if (!row || !mayReadProposal(viewer, row)) return undefined;
  const then = row.textRevision === 1 ? row : tables.proposal.getAt(proposal, position);
  return then && mayReadProposal(viewer, then) ? then.title : row.title;
}

/** Filters for the list of proposals. All of them must match. */
export interface ProposalQuery {
  /** Words to find in the title, prose or protocol code. */
  readonly search?: string;
  readonly state?: ProposalState;
  readonly kind?: Measure['kind'];
  readonly decisionClass?: VoteClass;
  readonly decidedBy?: Body;
  readonly proposer?: string;
  readonly protocol?: string;
  readonly after?: string;
  readonly limit?: number;
}

/**
 * Lists proposals, newest first. Non-members see only admitted ones. The query itself applies that filter, so page
 * sizes and cursors reveal nothing about the rest.
 */
export function listProposals(
  tables: Tables,
  viewer: Viewer,
  { after, limit, search, ...asked }: ProposalQuery,
): Page<ProposalShown> {
  const find = (page: RequestedPage) =>
    tables.proposal.find({
      ...toPageOptions(page),
      order: 'newest',
      where: { ...(seesAllDecisions(viewer) && admittedFilter(viewer)), ...asked },
      ...(search === undefined ? {} : { text: search }),
    });
  const page = (seesAllDecisions(viewer) ? pageOfOpenProposals : pageOfOwnProposals)(viewer, find, { after, limit });
  return mapPage(page, (row) => toProposalShown(viewer, withCounts(tables, viewer, row)));
}

/**
 * The proposals from before decisions were opened up are the oldest, so the list ends where they begin. A cursor that
 * led to them would reveal that one of them matches the search.
 */
function pageOfOpenProposals(
  viewer: Viewer,
  find: (page: RequestedPage) => Page<ProposalRow>,
  asked: RequestedPage,
): Page<ProposalRow> {
  const page = find(asked);
  if (!hasPrivatePast(viewer)) return page;
  const readableOf = ({ rows }: Page<ProposalRow>) => rows.filter((row) => mayReadProposal(viewer, row));
  const hasMore = page.next !== undefined && readableOf(find({ after: page.next })).length > 0;
  return { ...(hasMore && page), rows: readableOf(page) };
}

/**
 * While decisions are private, a non-member sees only the proposals that involve them. All matches are filtered before
 * the page is cut, because a cursor would otherwise reveal that a hidden proposal matches the search.
 */
function pageOfOwnProposals(
  viewer: Viewer,
  find: (page: RequestedPage) => Page<ProposalRow>,
  asked: RequestedPage,
): Page<ProposalRow> {
  if (!viewer.isInvolvedIn) return { rows: [] };
  const own: ProposalRow[] = [];
  let next: string | undefined;
  do {
    const page = find({ after: next });
    own.push(...page.rows.filter((row) => mayReadProposal(viewer, row)));
    next = page.next;
  } while (next !== undefined);
  return slicePage(own, ({ key }) => key, asked);
}

/**
 * How many proposals the viewer can see, in total or in one state. Undefined if that would need a full scan: with
 * other filters, or for a non-member unless decisions have always been public.
 */
export function countProposals({ proposal }: Tables, viewer: Viewer, asked: ProposalQuery): number | undefined {
  const { after: _after, limit: _limit, state, ...others } = asked;
  if (!seesAllDecisions(viewer) || hasPrivatePast(viewer)) return undefined;
  if (Object.values(others).some((value) => value !== undefined)) return undefined;
  return proposal.count({ ...admittedFilter(viewer), ...(state === undefined ? {} : { state }) });
}

interface OpenVote {
  /** The number of people on the roll. */
  readonly roll: number;
  readonly rule: DecisionRule;
  readonly closesAt: string;
}
export type VoteOutlook = OpenVote & Outlook & PlainCounts;
/** An election has no `yesNeeded`, because what an option needs depends on the votes for the others. */
export type ElectionOutlook = OpenVote & Omit<Outlook, 'yesNeeded'> & ElectionCounts;

export const isVotingOpen = ({ state }: ProposalRow): boolean => VOTING_STATES.includes(state);

/** The terms that decide the current vote. Undefined until its roll is sealed. */
export const outcomeTermsIn = ({
  rule,
  rollSize: roll,
  rollRoot,
  equalLinks,
}: ProposalRow): ElectionTerms | undefined =>
  rule && roll !== null && rollRoot !== null
    ? { rule, roll, rollRoot, equalLinks: equalLinks ?? undefined }
    : undefined;

/**
 * How an open vote would end if it closed now; undefined if it is not open. `overrides` replaces parts of its decision
 * rule. Pass `counted` for elections and delegated votes, which are counted from the log.
 * @throws Rejection InvalidRules
 */
export function outlookFor(
  tables: Tables,
  row: ProposalRow,
  overrides: Partial<DecisionRule>,
  counted?: Count,
): VoteOutlook | ElectionOutlook | undefined {
  const count = counted ?? tables.tally.get(currentVoteKey(row));
  const { measure, closesAt } = row;
  const terms = outcomeTermsIn(row);
  if (!isVotingOpen(row) || !count || 'unopened' in count || !terms || closesAt === null) return undefined;
  const { roll } = terms;
  const rule = overrideDecisionRule(terms.rule, overrides);
  const open = { roll, rule, closesAt };
  if ('method' in count) {
    if (!isElection(measure)) return undefined;
    const { ballots, abstain } = count;
    const outstanding = countOutstandingVoters(roll, ballots + abstain);
    return { ...open, ballots, abstain, outstanding, ...decideElection(measure, count, { ...terms, rule }) };
  }
  const { yes, no, abstain } = count;
  return { ...open, yes, no, abstain, ...outlookOf(rule, { yes, no, abstain, roll }) };
}

/**
 * The status of a person's ballot. The less obvious ones:
 * `too-late-a-member`: admitted after the freeze, or not long enough before it.
 * `left-council`: on a council's roll, but no longer in office.
 * `struck-off`: removed from the roll by an upheld objection.
 * `on-paper`: marked as having voted at a polling station.
 * `provisional`: set aside until the claim to a place on the roll is decided.
 * `claim-undecided`: the claim was not decided by the end of the canvass.
 */
export const BALLOT_STANDINGS = [
  'counts',
  'spoiled',
  'no-ballot',
  'no-member',
  'too-late-a-member',
  'struck-off',
  'no-vote-yet',
  'on-paper',
  'not-present',
  'provisional',
  'claim-rejected',
  'claim-undecided',
  'not-on-council',
  'left-council',
] as const;

/** A person's ballot in a proposal's latest vote, and whether it counts. */
export interface OwnBallot {
  /**
   * The voter's choice, or null if they cast no ballot. It is also null while the ballot is sealed, and in a secret
   * vote, so that nobody can pressure a voter into showing it.
   */
  readonly choice: string | null;
  readonly castAt: string | null;
  readonly standing: (typeof BALLOT_STANDINGS)[number];
}

/** The status of a provisional ballot for each state of its claim. */
const STANDING_BY_CLAIM_STATE: Readonly<Record<ClaimState, OwnBallot['standing']>> = {
  open: 'provisional',
  upheld: 'counts',
  rejected: 'claim-rejected',
  undecided: 'claim-undecided',
};

/** Looks up a voter's ballot and its status. Pass `claim` if they cast a provisional ballot. */
export function ownBallotOf(
  tables: Tables,
  row: ProposalRow,
  voter: string,
  electorate: Electorate,
  claim?: { readonly state: ClaimState; readonly castAt: string },
): OwnBallot {
  const none = { choice: null, castAt: null };
  if (row.frozenAt === null) return { ...none, standing: 'no-vote-yet' };
  // Check for a ballot before checking the roll: a ballot still counts if its voter has since left.
  if (hasVotedOnPaper(tables, row, voter)) return { ...none, standing: 'on-paper' };
  const ballot = ballotOf(tables, row, voter);
  // A sealed ballot is spoiled if unsealing found no valid choice in it.
  const isSpoiled =
    row.privacy === 'sealed' && ballot?.choice === null && row.certificate !== null && row.outcome !== 'Unopened';
  if (ballot) return { choice: ballot.choice, castAt: ballot.castAt, standing: isSpoiled ? 'spoiled' : 'counts' };
  if (claim) return { choice: null, castAt: claim.castAt, standing: STANDING_BY_CLAIM_STATE[claim.state] };
  if (row.corrections?.struck.includes(voter)) return { ...none, standing: 'struck-off' };
  if (isVotingOpen(row) && listFormerCouncillors(row, electorate).includes(voter))
    return { ...none, standing: 'left-council' };
  const admissions = admissionsOf(electorate.people, voter);
  if (!isOnProposalRoll(row, voter, admissions)) {
    if (isForCouncil(row)) return { ...none, standing: 'not-on-council' };
    return { ...none, standing: admissions.length === 0 ? 'no-member' : 'too-late-a-member' };
  }
  return { ...none, standing: meetsPresenceRule(tables, row, voter) ? 'no-ballot' : 'not-present' };
}
