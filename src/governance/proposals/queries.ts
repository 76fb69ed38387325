// What people ask of governance: proposals as far as they may see them, and what awaits a voter.
import { eachShown, paging, type Admission, type DecisionRule } from '#community';
import { hasVote, type RollCorrections } from '../voting/on-roll.ts';
import { contentHash, maySee, msOf, type Duration, type Viewer } from '#kernel';
import type { Page, Read, ReaderOf, TableReader } from '#runtime';
import { isElection, type ChooseOne, type Measure } from './measure.ts';
import { elect } from '../voting/election.ts';
import { outlookOf, outstandingOf, type Outlook } from '../voting/outlook.ts';
import { ballotKey, voteKey } from './ballots-on-record.ts';
import type { protocolStatus } from './protocol-status.view.ts';
import { wasThere } from '../sessions/presence.rows.ts';
import { VOTING_STATES } from './proposal.ts';
import type { ClaimState } from '../polling/polling.view.ts';
import { privacyRejections } from '../privacy/privacy.ts';
import { proposalRejections } from './rejections.ts';
import { ruleUnder } from '../voting/rule-asked.ts';
import type { EqualLinks } from '../voting/schulze.ts';
import type { Certificate, ElectionCounts, FrozenEmergency, PlainCounts } from '../voting/certificate.ts';
import type { ProposalState } from './machine.ts';
import type { Count } from '../voting/result.ts';

type Tables = ReaderOf<(typeof protocolStatus)['tables']>;
export type GovernanceTables = Tables;
type RowIn<K extends keyof Tables> = Tables[K] extends TableReader<infer C> ? Read<C> : never;

export type ProposalRow = RowIn<'proposal'>;
export type BallotRow = RowIn<'ballot'>;

/** Ballots: of yes and no, or of options those that mark any. */
export type BallotCounts = PlainCounts | MarkedCounts | UnreadCounts;

export interface MarkedCounts {
  readonly marked: number;
  readonly abstain: number;
}

/** Of ballots that are not for everybody to read. */
export interface UnreadCounts {
  /** How many there are. */
  readonly cast: number;
}

/** A proposal with the ballots on record so far, or what its certificate counts. */
export type ProposalPage = ProposalRow & { readonly counts: BallotCounts | null };

/** `certificateHash`: content hash of the certificate, as a recount gives it. */
export type ProposalShown = ProposalPage & { readonly certificateHash: string | null };

/** @throws Rejection MembersOnly for who may not read the community's matters */
export function membersOnly(viewer: Viewer): void {
  if (!maySee(viewer, ['community'])) throw proposalRejections.MembersOnly();
}

const mayRead = (viewer: Viewer, row: ProposalRow): boolean => maySee(viewer, [row.shown as 'community' | 'public']);

/** The vote that a proposal is in, or that is to come. */
export const presentVote = ({ key, round, frozenAt }: ProposalRow): string =>
  voteKey(key, frozenAt === null ? round + 1 : round);

/** Whether its last vote is between options: to override a veto is a matter of yes and no. */
export const isBetweenOptions = ({ measure, vetoedCertificate }: ProposalRow): boolean =>
  isElection(measure as Measure) && vetoedCertificate === null;

/** Whether the ballots of its present vote are not for everybody to read at once. */
const isClosed = ({ privacy, frozenAt }: ProposalRow): boolean => frozenAt !== null && privacy !== 'open';

/** @throws Rejection CountsNotTold of a vote whose certificate alone tells how it stood */
export function countsTold(row: ProposalRow): void {
  if (isClosed(row)) throw privacyRejections.CountsNotTold({ privacy: row.privacy });
}

/** What a tally's row counts, by the method of the vote: what it does not ask for is not told as zero. */
export function countsIn(row: ProposalRow, { yes, no, abstain, marked }: RowIn<'tally'>): BallotCounts {
  if (isClosed(row)) return { cast: marked };
  return isBetweenOptions(row) ? { marked, abstain } : { yes, no, abstain };
}

/** What a certificate counts: papers, upheld claims and votes that delegates carried are in no tally before it. */
export function countsCertified(certificate: Certificate): BallotCounts {
  if ('unopened' in certificate) return { cast: certificate.unopened };
  const { abstain } = certificate;
  return 'election' in certificate
    ? { marked: certificate.ballots, abstain }
    : { yes: certificate.yes, no: certificate.no, abstain };
}

/** Ballots are the members' to see while the vote is on; the certificate is everybody's. */
const withCounts = (tables: Tables, viewer: Viewer, row: ProposalRow): ProposalPage => {
  if (row.certificate !== null) return { ...row, counts: countsCertified(row.certificate as Certificate) };
  const tally = maySee(viewer, ['community']) ? tables.tally.get(presentVote(row)) : undefined;
  return { ...row, counts: tally ? countsIn(row, tally) : null };
};

/** Whether somebody is on the roll of a proposal's freeze. */
export function isOnItsRoll(
  { frozenAt, frozenTime, membershipBeforeFreeze, corrections }: ProposalRow,
  person: string,
  admissions: readonly Admission[],
): boolean {
  if (frozenAt === null || frozenTime === null) return false;
  const at = { position: frozenAt, time: msOf(frozenTime) };
  return hasVote(
    {
      at,
      membershipBeforeFreeze: membershipBeforeFreeze as Duration,
      corrections: corrections as RollCorrections | null,
    },
    person,
    { admissions },
  );
}

/** Whether somebody was marked as having voted on paper. */
export const hasVotedOnPaper = (tables: Tables, row: ProposalRow, voter: string): boolean =>
  tables.onPaper.get(ballotKey(presentVote(row), voter)) !== undefined;

/** Whether somebody was there, where the vote is one of those present. */
export function wasPresent(tables: Tables, { emergency, frozenAt }: ProposalRow, voter: string): boolean {
  return (
    emergency === null ||
    (frozenAt !== null && wasThere(tables, (emergency as FrozenEmergency).session, voter, frozenAt))
  );
}

export const ballotOf = (tables: Tables, row: ProposalRow, voter: string): BallotRow | undefined =>
  tables.ballot.get(ballotKey(presentVote(row), voter));

/** As it is answered. Whom objections have struck off a roll, or added to it, is the members' to know. */
export const shownTo = (viewer: Viewer, page: ProposalPage): ProposalShown => ({
  ...page,
  corrections: maySee(viewer, ['community']) ? page.corrections : null,
  certificateHash: page.certificate === null ? null : contentHash(page.certificate),
});

export function proposalFor(tables: Tables, viewer: Viewer, proposal: string): ProposalPage | undefined {
  const row = tables.proposal.get(proposal);
  return row && mayRead(viewer, row) ? withCounts(tables, viewer, row) : undefined;
}

/** What the board is filtered by; every part of it must fit. */
export interface ProposalsAsked {
  /** Words of title, prose or the protocol's code. */
  readonly search?: string;
  readonly state?: string;
  readonly kind?: string;
  readonly decisionClass?: string;
  readonly proposer?: string;
  readonly protocol?: string;
  readonly after?: string;
  readonly limit?: number;
}

/**
 * The proposal board, newest first. Who is no member finds what was admitted: what is hidden is no part of the search, so neither pages nor
 * cursors tell of it.
 */
export function proposalsFor(
  tables: Tables,
  viewer: Viewer,
  { after, limit, search, ...asked }: ProposalsAsked,
): Page<ProposalShown> {
  const shown = maySee(viewer, ['community']) ? {} : { shown: 'public' };
  const where = { ...shown, ...asked };
  const page = tables.proposal.find({
    ...paging({ after, limit }),
    order: 'newest',
    where,
    ...(search === undefined ? {} : { text: search }),
  });
  return eachShown(page, (row) => shownTo(viewer, withCounts(tables, viewer, row)));
}

/** How many proposals the viewer can see, in all or in one state. Other filters would mean reading them. */
export function proposalCount({ proposal }: Tables, viewer: Viewer, asked: ProposalsAsked): number | undefined {
  const { after: _after, limit: _limit, state, ...others } = asked;
  if (Object.values(others).some((value) => value !== undefined)) return undefined;
  return proposal.count({
    ...(maySee(viewer, ['community']) ? {} : { shown: 'public' }),
    ...(state === undefined ? {} : { state }),
  });
}

interface OpenVote {
  /** Persons on the roll. */
  readonly roll: number;
  readonly rule: DecisionRule;
  readonly closesAt: string;
}
export type VoteOutlook = OpenVote & Outlook & PlainCounts;
/** Options have no number that they need: it hangs on what else the ballots say. */
export type ElectionOutlook = OpenVote & Omit<Outlook, 'yesNeeded'> & ElectionCounts;

export const isOpen = ({ state }: ProposalRow): boolean => VOTING_STATES.includes(state as ProposalState);

/**
 * How an open vote stands, by its own rule or with parts of another in its place; `counted`: between options, and where votes are carried by
 * delegates, what the log says. undefined when it is not open. @throws Rejection InvalidRules
 */
export function outlookFor(
  tables: Tables,
  row: ProposalRow,
  under: Partial<DecisionRule>,
  counted?: Count,
): VoteOutlook | ElectionOutlook | undefined {
  const count = counted ?? tables.tally.get(presentVote(row));
  const { rollSize: roll, rollRoot, equalLinks, closesAt } = row;
  if (!isOpen(row) || !count || 'unopened' in count || roll === null || rollRoot === null || closesAt === null)
    return undefined;
  const rule = ruleUnder(row.rule as DecisionRule, under);
  const open = { roll, rule, closesAt };
  if ('method' in count) {
    const { ballots, abstain } = count;
    return {
      ...open,
      ballots,
      abstain,
      outstanding: outstandingOf(roll, ballots + abstain),
      ...elect(row.measure as ChooseOne, count, {
        rule,
        roll,
        rollRoot,
        equalLinks: (equalLinks ?? undefined) as EqualLinks | undefined,
      }),
    };
  }
  const { yes, no, abstain } = count;
  return { ...open, yes, no, abstain, ...outlookOf(rule, { yes, no, abstain, roll }) };
}

/**
 * `too-late-a-member`: admitted after the freeze, or not long enough before it. `struck-off`: the roll, by an objection that was upheld. `on-paper`: marked at a polling station.
 * `provisional`: kept apart until the claim to a place on the roll is decided; `claim-undecided`: by the end of the canvass nobody had.
 */
export const STANDINGS = [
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
] as const;

/** Somebody's ballot in a proposal's last vote, and whether it counts. */
export interface OwnBallot {
  /** null as well while it is sealed, and where the vote is secret: what cannot be looked up is not asked for. */
  readonly choice: string | null;
  readonly castAt: string | null;
  readonly standing: (typeof STANDINGS)[number];
}

/** Of a provisional ballot, by what has become of the claim that it rests on. */
const BY_CLAIM: Readonly<Record<ClaimState, OwnBallot['standing']>> = {
  open: 'provisional',
  upheld: 'counts',
  rejected: 'claim-rejected',
  undecided: 'claim-undecided',
};

/** `claim`: of who has cast a provisional ballot. */
export function ownBallot(
  tables: Tables,
  row: ProposalRow,
  voter: string,
  admissions: readonly Admission[],
  claim?: { readonly state: ClaimState; readonly castAt: string },
): OwnBallot {
  const none = { choice: null, castAt: null };
  if (row.frozenAt === null) return { ...none, standing: 'no-vote-yet' };
  // What was cast counts, also of who has left since and is on no roll any more.
  if (hasVotedOnPaper(tables, row, voter)) return { ...none, standing: 'on-paper' };
  const ballot = ballotOf(tables, row, voter);
  // Opened, and nothing was found in it that fits.
  const isSpoiled =
    row.privacy === 'sealed' && ballot?.choice === null && row.certificate !== null && row.outcome !== 'Unopened';
  if (ballot) return { choice: ballot.choice, castAt: ballot.castAt, standing: isSpoiled ? 'spoiled' : 'counts' };
  if (claim) return { choice: null, castAt: claim.castAt, standing: BY_CLAIM[claim.state] };
  if ((row.corrections as RollCorrections | null)?.struck.includes(voter)) return { ...none, standing: 'struck-off' };
  if (!isOnItsRoll(row, voter, admissions))
    return { ...none, standing: admissions.length === 0 ? 'no-member' : 'too-late-a-member' };
  return { ...none, standing: wasPresent(tables, row, voter) ? 'no-ballot' : 'not-present' };
}
