// The terms fixed when a proposal is frozen, and the certificate that records the result of its vote.
import type { Duration, Instant } from '#kernel';
import type { DecisionRule, Fraction, Outcome, VoteClass, DisputeRule, VetoGround } from '#community';
import type { ClosedPrivacy } from '../privacy/privacy.ts';
import type { Sealing } from '../privacy/sealing.ts';
import type { Election } from './election.ts';
import type { RollCorrections } from './on-roll.ts';
import type { EqualLinks } from './schulze.ts';

/** All that a freeze fixes: later changes of charter or membership never touch the vote. */
export interface Frozen {
  /** Content hash of title, prose and measure; of freezes that the first version wrote, of protocol, title, prose and clauses. */
  readonly textHash: string;
  /** Number of the text revision; absent in freezes from before texts were revised. */
  readonly textRevision?: number;
  readonly charterRevision: number;
  readonly decisionClass: VoteClass;
  readonly rule: DecisionRule;
  /** How long one must have been a member to be on the roll. */
  readonly membershipBeforeFreeze: Duration;
  readonly opensAt: Instant;
  readonly closesAt: Instant;
  /** What would pass at the close but not at `from`, or the other way round, extends the vote to `until`; absent where nothing does. */
  readonly lateSwing?: { readonly from: Instant; readonly until: Instant };
  /** Absent if the vote cannot be closed early. */
  readonly earlyClose?: EarlyClose;
  /** An outage of the service that is longer, while the vote is open, extends it; absent: none does. */
  readonly outage?: Duration;
  /** Votes of who casts none are carried by delegates; absent: they are not. */
  readonly delegation?: FrozenDelegation;
  /** Of a vote in an emergency session, on whose roll are those present; absent: it is none. */
  readonly emergency?: FrozenEmergency;
  /** The session whose show of hands decides. Absent: ballots do. */
  readonly meeting?: string;
  /** What stands between the certificate and enactment; absent: nothing does. */
  readonly aftermath?: Aftermath;
  /** What upheld objections have changed of the roll; absent: nothing. On record it was with the freeze once, for everybody to read. */
  readonly corrections?: RollCorrections;
  /** How long papers are counted and provisional ballots decided on after the close; absent: there are none. */
  readonly canvass?: Duration;
  /** Absent: ballots are open. */
  readonly privacy?: ClosedPrivacy;
  /** Of a sealed vote: whom its ballots are sealed for, and how long trustees have to open them. */
  readonly sealing?: Sealing & { readonly release: Duration };
  /** Of a vote between options: how rankings tell links of equal support apart; absent: they do not. */
  readonly equalLinks?: EqualLinks;
}

export interface EarlyClose {
  /** How long no ballot must have changed, unless the vote is open and unanimous. */
  readonly quiet: Duration;
}

export interface FrozenEmergency {
  readonly session: string;
  /** Share of all who could vote ordinarily that has to be present. */
  readonly presence: Fraction;
  /** How long what it decides holds without ratification. */
  readonly effect: Duration;
}

/** Time in which people could not vote. */
export interface Missed {
  readonly from: Instant;
  readonly to: Instant;
}

/** It turned at the last moment, or people could not vote for too long: each extends a vote once. */
export const EXTENSIONS = ['LateSwing', 'Outage'] as const;

export type Extension = (typeof EXTENSIONS)[number];

/** Why a vote went on after a close; `Both`: once for each. */
export type Extended = Extension | 'Both';

/** What of delegation holds for a vote. */
export interface FrozenDelegation {
  readonly topic?: string;
  readonly cap?: number;
}

/** Result of a vote, complete enough to be checked against the log. Positions are those of the log. */
export type Certificate = Certified & Counted;

export interface PlainCounts {
  readonly yes: number;
  readonly no: number;
  readonly abstain: number;
}

export interface ElectionCounts {
  /** Those that approve or rank options. */
  readonly ballots: number;
  readonly abstain: number;
  readonly election: Election;
}

/** Of a sealed vote whose trustees did not open it in time. */
export interface UnopenedCount {
  /** Ballots that nobody has read. */
  readonly unopened: number;
}

export type Counted = PlainCounts | ElectionCounts | UnopenedCount;

export interface Certified {
  /** Persons on the roll, and the roll's Merkle root. */
  readonly roll: number;
  readonly rollRoot: string;
  readonly rule: DecisionRule;
  /** Where the roll was fixed. */
  readonly frozenAt: number;
  /** Up to where ballots count. */
  readonly pollsClosedAt: number;
  /** Ballots that count although the log stamped them at or after the closing time: accepted before it by the deciding clock. */
  readonly stampedLater: readonly number[];
  /** Why the vote went on after its first close; absent where it did not. */
  readonly extended?: Extended;
  /** A steward closed the vote before its deadline, because everybody had voted. */
  readonly closedEarly?: true;
  /** Of a vote on whether guardians are overridden, on the roll of the vote before it. */
  readonly override?: true;
  /** Of a sealed vote: ballots that could not be opened, or said nothing that fits. They are in no count. */
  readonly spoiled?: number;
  /** Votes that were carried by delegates, which are in the counts; absent where none could be. */
  readonly delegation?: DelegatedVotes;
  /** Up to where papers count; absent where the vote had no canvass. */
  readonly canvassedAt?: number;
  /** Votes on paper, which are in the counts; absent where there was no polling station. */
  readonly paper?: PaperVotes;
  /** Present if the counts are those of a show of hands. */
  readonly hands?: ShowOfHands;
  /** Provisional ballots: those that were upheld are in the counts, and their voters on the roll; absent where there were none. */
  readonly provisional?: ProvisionalVotes;
  readonly outcome: Outcome;
}

/** As fixed at the freeze. */
export interface Aftermath {
  readonly contest?: Duration;
  /** The contest after a close vote, where that is longer. */
  readonly close?: Duration;
  readonly timelock?: Duration;
  readonly veto?: {
    readonly guardians: number;
    readonly grounds: readonly VetoGround[];
    readonly window: Duration;
    /** The rule by which it is overridden, and how long that vote is open. */
    readonly override: DecisionRule;
    readonly voting: Duration;
  };
  readonly disputes?: DisputeRule;
}

/** What a certificate says of delegation. */
export interface DelegatedVotes {
  /** How many delegates carried votes, and how many votes, beside their own. */
  readonly delegates: number;
  readonly carried: number;
  /** The most that one of them carried. */
  readonly largest: number;
  /** SHA-256 over a line `delegate number` for each, in the order of PersonIds. */
  readonly hash: string;
}

/** A polling station where there are not as many papers as marks. */
export interface PaperDifference {
  readonly station: string;
  /** Persons marked as having voted there. */
  readonly marked: number;
  /** Papers found, counted or invalid. */
  readonly papers: number;
  /** Papers beyond the number of marks, drawn by lot and not counted. */
  readonly drawn: number;
}

/** What a certificate says of votes on paper. */
export interface PaperVotes {
  readonly stations: number;
  readonly marked: number;
  /** Counted; the invalid ones are not among them. */
  readonly papers: number;
  readonly invalid: number;
  /** In the order of the stations' codes; none where marks and papers are reconciled. */
  readonly differences: readonly PaperDifference[];
  /** Content hash of the batches that two officers have agreed on, in the order in which they did, as everybody may see them: what they say is `null` where the vote is secret. */
  readonly hash: string;
}

/** What a certificate says of a show of hands. */
export interface ShowOfHands {
  readonly session: string;
  /** People on the roll whom both tellers confirmed as present. */
  readonly present: number;
  readonly tellers: readonly string[];
}

/** What a certificate says of provisional ballots. */
export interface ProvisionalVotes {
  /** Persons who claimed a place on the roll. */
  readonly claimed: number;
  /** Whose ballots count. */
  readonly upheld: number;
  readonly rejected: number;
}
