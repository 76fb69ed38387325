// The terms fixed when a proposal is frozen, and the certificate that records the result of its vote.
import type { Duration, Instant } from '#kernel';
import {
  hasQuorum,
  type DecisionRule,
  type Fraction,
  type Outcome,
  type VoteClass,
  type DisputeRule,
  type VetoGround,
} from '#community';
import type { ClosedPrivacy } from './privacy.ts';
import type { Sealing } from '../voting/sealing.ts';
import type { Election } from '../voting/election.ts';
import type { RollCorrections } from './on-roll.ts';
import type { EqualLinks } from '../voting/schulze.ts';

/** The terms that a freeze fixes. Later changes to the charter or membership never affect the vote. */
export interface FrozenTerms {
  /** The content hash of the text. In the oldest events it covers protocol, title, prose and clauses. */
  readonly textHash: string;
  /** The revision that was frozen. Missing from events recorded before texts could be revised. */
  readonly textRevision?: number;
  /** The charter revision that these terms were taken from. */
  readonly charterRevision: number;
  /** The class of the vote, which decides its rule. */
  readonly decisionClass: VoteClass;
  /** The quorum and majority that the proposal needs. */
  readonly rule: DecisionRule;
  /** How long one must have been a member to be on the roll. */
  readonly membershipBeforeFreeze: Duration;
  /** When voting opens. */
  readonly opensAt: Instant;
  /** When voting closes, unless it is extended or closed early. */
  readonly closesAt: Instant;
  /**
   * If the outcome at the close differs from the outcome at `from`, the vote is extended to `until`. Unset if a swing
   * cannot extend it.
   */
  readonly lateSwing?: { readonly from: Instant; readonly until: Instant };
  /** Absent if the vote cannot be closed early. */
  readonly earlyClose?: EarlyClose;
  /** An outage longer than this extends the vote. Unset if outages do not extend it. */
  readonly outage?: Duration;
  /** Set if delegates can vote for members who cast no ballot. */
  readonly delegation?: FrozenDelegation;
  /** Set for a vote in an emergency session, where only those present are on the roll. */
  readonly emergency?: FrozenEmergency;
  /** Set if the council votes. Its roll is in the `CouncilListed` just before. */
  readonly council?: true;
  /** Set if the council took the vote at a table, and councillors have confirmed its record. */
  readonly atTable?: true;
  /** The session that decides by a show of hands. Unset for a vote by ballot. */
  readonly meeting?: string;
  /** The session at which the vote was started, to be decided in the room. It has the ordinary roll. */
  readonly room?: string;
  /** The waiting periods and veto rules between certification and enactment, if any. */
  readonly aftermath?: EnactmentDelays;
  /**
   * Changes to the roll from upheld objections, if any. They come from `RollCorrected`. Only older `ProposalFrozen`
   * events contain them directly.
   */
  readonly corrections?: RollCorrections;
  /**
   * The time after the close for counting paper ballots and deciding provisional ones. Unset if the vote takes neither.
   */
  readonly canvass?: Duration;
  /** Set if two stewards can enter the ballot of a member who has no sign-in. */
  readonly enteredBallots?: true;
  /** Unset if ballots are open. */
  readonly privacy?: ClosedPrivacy;
  /** For a sealed vote: the trustees' keys, and how long they have to release them. */
  readonly sealing?: Sealing & { readonly release: Duration };
  /**
   * For a ranked election, how to compare two head-to-head wins that have the same number of supporters. If unset, they
   * count as equally strong.
   */
  readonly equalLinks?: EqualLinks;
}

export interface EarlyClose {
  /**
   * How long all ballots must have been unchanged before the vote can close early. There is no wait if the ballots are
   * open (not secret or sealed) and all agree.
   */
  readonly quiet: Duration;
}

export interface FrozenEmergency {
  readonly session: string;
  /** The share of all eligible voters who must be present. */
  readonly presence: Fraction;
  /** How long the decision lasts unless it is ratified. */
  readonly effect: Duration;
}

/** A period in which people could not vote. */
export interface MissedPeriod {
  readonly from: Instant;
  readonly to: Instant;
}

/** The reasons for extending a vote: a late change in the outcome, or an outage. */
export const EXTENSIONS = ['LateSwing', 'Outage'] as const;

export type Extension = (typeof EXTENSIONS)[number];

/** Why a vote was extended. `Both` means for each reason. */
export type Extended = Extension | 'Both';

/** The delegation rules that apply to a vote. */
export interface FrozenDelegation {
  /** The session whose proxies apply. Set for a vote in its room. */
  readonly session?: string;
  readonly topic?: string;
  readonly cap?: number;
}

/** A proxy ends with its meeting, so it has no say in overriding a veto. */
export function withoutProxies(delegation: FrozenDelegation): FrozenDelegation {
  const { session: _, ...terms } = delegation;
  return terms;
}

/** A vote's result, with enough detail to check it against the log. All positions are log positions. */
export type Certificate = Certified & Counted;

/** These outcomes return a proposal to discussion, because a thin room must not be able to kill it. */
export const isUndecidedInRoom = (outcome: Outcome | null): boolean =>
  outcome === 'NoQuorum' || outcome === 'NoMajorityOfAll';

/** How many papers and sealed ballots of people on the roll are in none of a certificate's figures. */
export function countUnread({ paper, spoiled = 0 }: Certificate): number {
  const { marked = 0, invalid = 0, differences = [] } = paper ?? {};
  const missing = differences.reduce((sum, station) => sum + Math.max(0, station.marked - station.papers), 0);
  return spoiled + Math.min(marked, invalid + missing);
}

/** `Uncounted` is a quorum that was missed although enough people voted. */
export function toldOutcomeOf(certificate: Certificate, uncounted = countUnread(certificate)): Outcome | 'Uncounted' {
  const { outcome, rule, roll } = certificate;
  if (outcome !== 'NoQuorum' || 'unopened' in certificate) return outcome;
  const decisive = ('election' in certificate ? certificate.ballots : certificate.yes + certificate.no) + uncounted;
  return hasQuorum(rule, { decisive, any: decisive + certificate.abstain, roll }) ? 'Uncounted' : outcome;
}

export interface PlainCounts {
  /** The number of votes in favour. */
  readonly yes: number;
  /** The number of votes against. */
  readonly no: number;
  /** The number of abstentions. */
  readonly abstain: number;
}

export interface ElectionCounts {
  /** The number of ballots that approve or rank options. */
  readonly ballots: number;
  /** The number of abstentions. */
  readonly abstain: number;
  /** How the options fared. */
  readonly election: Election;
}

/** The count of a sealed vote whose trustees did not open it in time. */
export interface UnopenedCount {
  /** The number of unopened ballots. */
  readonly unopened: number;
}

export type Counted = PlainCounts | ElectionCounts | UnopenedCount;

export interface Certified {
  /** The number of people on the roll. */
  readonly roll: number;
  /** The root hash of the roll’s Merkle tree. */
  readonly rollRoot: string;
  /** The quorum and majority that the proposal needed. */
  readonly rule: DecisionRule;
  /** The log position at which the roll was fixed. */
  readonly frozenAt: number;
  /** The log position up to which ballots count. */
  readonly pollsClosedAt: number;
  /**
   * The log positions of ballots timestamped at or after the closing time. They still count, because they were accepted
   * before the deadline and only written to the log after it.
   */
  readonly stampedLater: readonly number[];
  /** Why the vote was extended, if it was. */
  readonly extended?: Extended;
  /** The vote closed before its deadline, because everybody had voted: on the roll or, at a meeting, in the room. */
  readonly closedEarly?: true;
  /** Set for a vote on overriding a veto, which uses the previous vote's roll. */
  readonly override?: true;
  /** Set for a vote of the council, whose roll is the stewards. */
  readonly council?: true;
  /** Set if the council took the vote at a table, and its ballots were entered from the record. */
  readonly atTable?: true;
  /** In a sealed vote, the number of ballots that could not be opened or held no valid choice. They are not counted. */
  readonly spoiled?: number;
  /** Delegated votes, which are included in the counts. Unset if delegation did not apply. */
  readonly delegation?: DelegatedVotes;
  /** The log position up to which paper ballots count. Unset if there was no canvass. */
  readonly canvassedAt?: number;
  /** Paper votes, which are included in the counts. Unset if there was no polling station. */
  readonly paper?: PaperVotes;
  /** The number of ballots that stewards entered, which are included in the counts. Unset if there were none. */
  readonly entered?: number;
  /** Present if the counts are those of a show of hands. */
  readonly hands?: ShowOfHands;
  /** Provisional ballots, if any. Upheld ones are included in the counts and the roll. */
  readonly provisional?: ProvisionalVotes;
  /** `passed`, or why the proposal failed. */
  readonly outcome: Outcome;
}

/** The waiting periods, veto and dispute rules between certification and enactment, as fixed at the freeze. */
export interface EnactmentDelays {
  readonly contest?: Duration;
  /** The contest period after a close result, if that is longer. */
  readonly close?: Duration;
  readonly timelock?: Duration;
  /** The first day of the term that the proposal grants. It is not enacted before then. */
  readonly notBefore?: Instant;
  readonly veto?: {
    readonly guardians: number;
    readonly grounds: readonly VetoGround[];
    readonly window: Duration;
    /** The decision rule for a vote on overriding the veto. */
    readonly override: DecisionRule;
    readonly voting: Duration;
  };
  readonly disputes?: DisputeRule;
}

/** A certificate's summary of delegated votes. */
export interface DelegatedVotes {
  /** How many delegates cast votes for other people. */
  readonly delegates: number;
  readonly carried: number;
  /** The most votes that any one delegate carried. */
  readonly largest: number;
  /** The SHA-256 of one line, `delegate number`, per delegate, sorted by id. */
  readonly hash: string;
}

/** A polling station where the numbers of papers and marked voters differ. */
export interface PaperDifference {
  readonly station: string;
  /** The number of people marked as having voted there. */
  readonly marked: number;
  /** The number of papers, including invalid ones. */
  readonly papers: number;
  /** The number of surplus papers, removed at random and not counted. */
  readonly drawn: number;
}

/** A certificate's summary of paper votes. */
export interface PaperVotes {
  readonly stations: number;
  readonly marked: number;
  /** The number of valid papers. */
  readonly papers: number;
  readonly invalid: number;
  /** Sorted by station code. Empty if papers and marked voters match everywhere. */
  readonly differences: readonly PaperDifference[];
  /**
   * The content hash of the agreed batches, in the order they were agreed. In a secret vote, their counts are hashed as
   * `null`.
   */
  readonly hash: string;
}

/** A certificate's summary of a show of hands. */
export interface ShowOfHands {
  readonly session: string;
  /** People on the roll whom both tellers confirmed as present. */
  readonly present: number;
  readonly tellers: readonly string[];
}

/** A certificate's summary of provisional ballots. */
export interface ProvisionalVotes {
  /** The number of people who claimed a place on the roll. */
  readonly claimed: number;
  /** The number of upheld claims, whose ballots count. */
  readonly upheld: number;
  readonly rejected: number;
}
