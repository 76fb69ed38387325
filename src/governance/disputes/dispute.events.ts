// The events of a dispute about a vote.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Office } from '#community';
import type { Sealed } from '#runtime';
import type { RecountedVote } from '../voting/recount.ts';

export const disputesStream = (proposal: string): string => `disputes-${proposal}`;

/** miscount: ballots were counted wrongly · roll: who voted was not to, or the other way round · ballot-refused · procedure · undue-influence: on who voted. */
export const IRREGULARITIES = ['miscount', 'roll', 'ballot-refused', 'procedure', 'undue-influence'] as const;
export type Irregularity = (typeof IRREGULARITIES)[number];

export const REMEDIES = ['recount', 'annul'] as const;
export type Remedy = (typeof REMEDIES)[number];

export const FINDINGS = ['upheld', 'rejected'] as const;
export type Finding = (typeof FINDINGS)[number];

/** `resumes`: when the contest ends, where no other dispute stays what passed. */
interface Settling {
  readonly proposal: string;
  readonly dispute: string;
  readonly resumes?: Instant;
}

/** As counted from the log alone, and whether it is what the certificate says. */
export interface RecountOnRecord {
  readonly recounted: RecountedVote;
  readonly agrees: boolean;
}

/** What somebody says of a vote. */
interface Claim {
  readonly by: string;
  /** So many persons' ballots. */
  readonly affected: number;
  readonly reasons: Sealed;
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
        /** How many arbiters are to be drawn, and until when they have. */
        readonly arbiters: number;
        readonly until: Instant;
      }
    >
  /** The same irregularity and the same remedy: heard together, with time for both. `claim`: its own id. */
  | Event<
      'DisputeJoined',
      Claim & { readonly proposal: string; readonly dispute: string; readonly claim: string; readonly until: Instant }
    >
  /** Who claims it has mistyped something: this takes the place of what was said. `dispute`: where it is heard. */
  | Event<'DisputeCorrected', Claim & { readonly proposal: string; readonly dispute: string; readonly claim: string }>
  /** `secret`, `seed` and `candidates` let anybody draw them once more; earlier draws had no secret. `office`: that of the candidates, where there was no arbiter. */
  | Event<
      'ArbitersDrawn',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly secret?: string;
        readonly seed: string;
        readonly candidates: readonly string[];
        readonly arbiters: readonly string[];
        readonly office?: 'steward';
      }
    >
  /** The office of the one `before` had ended: the next of the lot takes the place. */
  | Event<
      'ArbiterReplaced',
      { readonly proposal: string; readonly dispute: string; readonly before: string; readonly arbiter: string }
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
      Settling & { readonly finding: Finding; readonly remedy: Remedy; readonly for: number; readonly against: number }
    >
  /** Its time was over while the service was away: the arbiters have all of it once more. */
  | Event<
      'RulingExtended',
      { readonly proposal: string; readonly dispute: string; readonly reason: 'Outage'; readonly until: Instant }
    >
  /** The decision stands. */
  | Event<'DisputeLapsed', Settling & { readonly reason: 'NoRuling' | 'NoArbiters' }>
  /** `annuls`: by it, something else would have been done. */
  | Event<'VoteRecounted', Settling & RecountOnRecord & { readonly annuls: boolean }>;

export const disputeEvents = describeEvents<DisputeEvent>({
  DisputeOpened: { wire: 'governance.dispute-opened.v1', visibility: 'community' },
  DisputeJoined: { wire: 'governance.dispute-joined.v1', visibility: 'community' },
  DisputeCorrected: { wire: 'governance.dispute-corrected.v1', visibility: 'community' },
  ArbitersDrawn: { wire: 'governance.arbiters-drawn.v1', visibility: 'community' },
  ArbiterReplaced: { wire: 'governance.arbiter-replaced.v1', visibility: 'community' },
  OpinionGiven: { wire: 'governance.opinion-given.v1', visibility: 'community' },
  DisputeRuled: { wire: 'governance.dispute-ruled.v1', visibility: 'public' },
  RulingExtended: { wire: 'governance.ruling-extended.v1', visibility: 'public' },
  DisputeLapsed: { wire: 'governance.dispute-lapsed.v1', visibility: 'public' },
  VoteRecounted: { wire: 'governance.vote-recounted.v1', visibility: 'public' },
});

/** Offices whose holders rule on disputes: stewards where there is no arbiter who could. */
export const BENCHES = ['arbiter', 'steward'] as const satisfies readonly Office[];
export type Bench = (typeof BENCHES)[number];
