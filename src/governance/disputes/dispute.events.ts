// The events of a dispute about a vote.
import { describeEvents, type Event, type Instant } from '#kernel';
import { proposalReaders, type Office } from '#community';
import type { Encrypted } from '#runtime';
import type { RecountedVote } from '../counting/recount.ts';

export const disputesStream = (proposal: string): string => `disputes-${proposal}`;

/**
 * What a dispute can allege: ballots were miscounted, the roll wrongly included or left out a voter, a ballot was
 * refused, procedure was broken, or voters were unduly influenced.
 */
export const IRREGULARITIES = ['miscount', 'roll', 'ballot-refused', 'procedure', 'undue-influence'] as const;
export type Irregularity = (typeof IRREGULARITIES)[number];

export const REMEDIES = ['recount', 'annul'] as const;
export type Remedy = (typeof REMEDIES)[number];

export const FINDINGS = ['upheld', 'rejected'] as const;
export type Finding = (typeof FINDINGS)[number];

/**
 * The fields shared by the events that settle a dispute. `resumes` is the end of the contest period, after which the
 * measure can be enacted. It is set only if no other dispute still delays enactment.
 */
interface Settlement {
  readonly proposal: string;
  readonly dispute: string;
  readonly resumes?: Instant;
}

/** The result recounted from the log alone, and whether it matches the certificate. */
export interface RecountOnRecord {
  readonly recounted: RecountedVote;
  readonly agrees: boolean;
}

/** One person's complaint about a vote. */
interface Claim {
  readonly by: string;
  /** How many voters' ballots are said to be affected. */
  readonly affected: number;
  readonly reasons: Encrypted;
}

interface Answer {
  readonly proposal: string;
  readonly dispute: string;
  readonly by: string;
  readonly statement: Encrypted;
}

export type DisputeEvent =
  | Event<
      'DisputeOpened',
      Claim & {
        readonly proposal: string;
        readonly dispute: string;
        readonly round: number;
        readonly irregularity: Irregularity;
        readonly remedy: Remedy;
        /** The members whom the complaint names. They are asked for their side, and are not drawn. */
        readonly named?: readonly string[];
        /** The number of arbiters to draw. */
        readonly arbiters: number;
        readonly until: Instant;
      }
    >
  /**
   * A claim with the same irregularity and remedy joins an open dispute and extends its deadline. `claim` is the new
   * claim's id.
   */
  | Event<
      'DisputeJoined',
      Claim & { readonly proposal: string; readonly dispute: string; readonly claim: string; readonly until: Instant }
    >
  /**
   * The claimant corrected their claim, and this version replaces the earlier one. `dispute` is the id of the dispute
   * that the claim opened or joined.
   */
  | Event<
      'DisputeCorrected',
      Claim & {
        readonly proposal: string;
        readonly dispute: string;
        readonly claim: string;
        /** Absent in older events, whose authors were promised that the earlier wording would be replaced. */
        readonly keepsEarlier?: true;
      }
    >
  /** Somebody whom the complaint names gave their side. */
  | Event<'DisputeAnswered', Answer>
  /** This version replaces the earlier one. */
  | Event<'DisputeAnswerCorrected', Answer>
  /**
   * Anyone can repeat the draw from `secret`, `seed`, `candidates` and `reserves`. Older events have no secret.
   * `office` is set if the candidates are not arbiters.
   */
  | Event<
      'ArbitersDrawn',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly secret?: string;
        readonly seed: string;
        readonly candidates: readonly string[];
        readonly arbiters: readonly string[];
        readonly office?: Exclude<JudgeRole, 'arbiter'>;
        readonly reserves?: readonly DrawPool[];
      }
    >
  /**
   * The arbiter in `before` left office or stepped aside, and the next in the draw takes over. `from` is set only if
   * they stepped aside.
   */
  | Event<
      'ArbiterReplaced',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly before: string;
        readonly arbiter: string;
        readonly from?: DrawPool;
      }
    >
  | Event<
      'OpinionGiven',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly arbiter: string;
        readonly finding: Finding;
        readonly reasons: string;
      }
    >
  | Event<
      'DisputeRuled',
      Settlement & {
        readonly finding: Finding;
        readonly remedy: Remedy;
        readonly for: number;
        readonly against: number;
      }
    >
  /** The arbiters’ deadline was moved, to make up for an outage. */
  | Event<
      'RulingExtended',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly reason: 'Outage';
        readonly until: Instant;
        /** The new deadline of those who have yet to give their side, if they lost time too. */
        readonly answerBy?: Instant;
      }
    >
  /** There was no ruling, so the vote's result remains valid. */
  | Event<'DisputeLapsed', Settlement & { readonly reason: 'NoRuling' | 'NoArbiters' | 'VoteReturned' }>
  /** `annuls` is true if the recount leads to a different decision, so that the vote must be annulled. */
  | Event<'VoteRecounted', Settlement & RecountOnRecord & { readonly annuls: boolean }>;

export const disputeEvents = describeEvents<DisputeEvent>({
  DisputeOpened: { wire: 'governance.dispute-opened.v1', visibility: 'community' },
  DisputeJoined: { wire: 'governance.dispute-joined.v1', visibility: 'community' },
  DisputeCorrected: { wire: 'governance.dispute-corrected.v1', visibility: 'community' },
  DisputeAnswered: { wire: 'governance.dispute-answered.v1', visibility: 'community' },
  DisputeAnswerCorrected: { wire: 'governance.dispute-answer-corrected.v1', visibility: 'community' },
  ArbitersDrawn: { wire: 'governance.arbiters-drawn.v1', visibility: 'community' },
  ArbiterReplaced: { wire: 'governance.arbiter-replaced.v1', visibility: 'community' },
  OpinionGiven: { wire: 'governance.opinion-given.v1', visibility: 'community' },
  DisputeRuled: { wire: 'governance.dispute-ruled.v1', visibility: proposalReaders },
  RulingExtended: { wire: 'governance.ruling-extended.v1', visibility: proposalReaders },
  DisputeLapsed: {
    wire: 'governance.dispute-lapsed.v1',
    visibility: proposalReaders,
    // It then lapses in the proposal's stream, in the same append as the vote returns.
    touches: ({ proposal, reason }) => (reason === 'VoteReturned' ? [disputesStream(proposal)] : []),
  },
  VoteRecounted: { wire: 'governance.vote-recounted.v1', visibility: proposalReaders },
});

/** The offices that rule on disputes. Stewards and other members stand in if no arbiter is eligible. */
export const BENCHES = ['arbiter', 'steward'] as const satisfies readonly Office[];
export type Bench = (typeof BENCHES)[number];

/** The roles from which seats are filled, in their usual order. */
export const JUDGE_ROLES = [...BENCHES, 'member'] as const;
export type JudgeRole = (typeof JUDGE_ROLES)[number];

/** People who share a role and could be drawn, sorted by id. */
export interface DrawPool {
  readonly office: JudgeRole;
  readonly candidates: readonly string[];
}
