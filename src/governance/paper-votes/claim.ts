// Claims to a place on the roll. Two stewards must agree to decide one. Each proposal has one stream of claims.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  emptyBuckets,
  bucketOf,
  withBucket,
  type Act,
  type Decision,
  type Event,
  type Recorded,
  type Buckets,
} from '#kernel';
import { communityRejections, holdsRole, type Membership } from '#community';
import type { Encrypted } from '#runtime';
import type { ProposalState } from '../proposal-state/machine.ts';
import { hasConflictOfInterest, VOTING_STATES, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { FindOnClaim } from './claim.commands.ts';
import { pollingRejections } from './rejections.ts';
import { findSecondOpinion } from './second-opinion.ts';
import type { Provisional } from './provisional.ts';

export const claimsStream = (proposal: string): string => `claims-${proposal}`;

export const CLAIM_FINDINGS = ['upheld', 'rejected'] as const;
export type ClaimFinding = (typeof CLAIM_FINDINGS)[number];

interface OfClaim {
  readonly proposal: string;
  readonly round: number;
  readonly voter: string;
  readonly finding: ClaimFinding;
}

export type ClaimEvent =
  | Event<'ClaimJudged', OfClaim & { readonly steward: string; readonly reason: Encrypted }>
  /**
   * If the claim is upheld, `choice` holds the claimant's ballot, encoded like every other ballot in this vote. The
   * ballot then counts normally.
   */
  | Event<'ClaimSettled', OfClaim & { readonly stewards: readonly [string, string]; readonly choice?: string }>;

export const claimEvents = describeEvents<ClaimEvent>({
  ClaimJudged: {
    wire: 'governance.claim-judged.v1',
    visibility: ({ voter }) => [{ role: 'steward' }, { person: voter }],
  },
  ClaimSettled: { wire: 'governance.claim-settled.v1', visibility: ({ voter }) => ['community', { person: voter }] },
});

export const claimRejections = defineRejections({
  NoSuchClaim: [404, 'this person has no provisional ballot in this vote', 'Check the list of claims.'],
  ClaimIsSettled: [
    409,
    'this claim has been decided, or you have already given the same answer',
    'It takes two stewards who agree. Reload to see where things stand.',
  ],
});

type Judged = Readonly<Record<string, ClaimFinding>>;

/** The state of the claims in one round of voting: the latest round in which a steward ruled on a claim. */
export interface Claims {
  readonly round: number;
  /** The number of decided claims. */
  readonly settled: number;
  /** The stewards who have given a finding. */
  readonly judges: readonly string[];
  /** For each voter: each steward's finding, or the final finding once the claim is decided. */
  readonly findings: Buckets<Readonly<Record<string, Judged | ClaimFinding>>>;
}

/** The findings on a voter's claim in a round; undefined if there are none. */
const findingsOnClaim = (
  { round, findings }: Claims,
  currentRound: number,
  voter: string,
): Judged | ClaimFinding | undefined => (round === currentRound ? bucketOf(findings, voter)[voter] : undefined);

/** The final finding on a voter's claim in a round; undefined while it is undecided. */
export function claimOutcomeOf(state: Claims, currentRound: number, voter: string): ClaimFinding | undefined {
  const judged = findingsOnClaim(state, currentRound, voter);
  return typeof judged === 'string' ? judged : undefined;
}

const NONE: Claims = { round: 0, settled: 0, judges: [], findings: emptyBuckets({}) };

function evolve(before: Claims, event: Recorded<ClaimEvent>): Claims {
  if (event.type !== 'ClaimJudged' && event.type !== 'ClaimSettled') return ignoreUnknown(before, event);
  const { round, voter } = event.data;
  const state = round === before.round ? before : { ...NONE, round };
  const isSettled = event.type === 'ClaimSettled';
  const judged = isSettled
    ? event.data.finding
    : { ...(findingsOnClaim(state, round, voter) as Judged | undefined), [event.data.steward]: event.data.finding };
  const judges =
    isSettled || state.judges.includes(event.data.steward) ? state.judges : [...state.judges, event.data.steward];
  return {
    round,
    settled: state.settled + (isSettled ? 1 : 0),
    judges,
    findings: withBucket(state.findings, voter, { ...bucketOf(state.findings, voter), [voter]: judged }),
  };
}

export const claims = { name: 'claims', initial: NONE, evolve };

/** The stewards who have given a finding on any claim in a round. */
export const claimJudgesIn = ({ round, judges }: Claims, currentRound: number): readonly string[] =>
  round === currentRound ? judges : [];

export const countSettledClaims = ({ round, settled }: Claims, currentRound: number): number =>
  round === currentRound ? settled : 0;

/**
 * The proposal states in which stewards can decide claims. Open voting is included, so that they can decide before the
 * count shows whether a claim would change the result.
 */
export const CLAIM_RULING_STATES: readonly ProposalState[] = [
  'canvass',
  'polls-closed',
  ...VOTING_STATES,
] satisfies ProposalState[];

interface Context {
  readonly proposal: Proposal;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  /** The membership of the steward giving the finding. */
  readonly membership: Membership;
  readonly provisional: Provisional;
  /**
   * Takes a provisional ballot's concealed choice and re-encodes it like an ordinary ballot in this vote, so that it
   * can be counted.
   */
  readonly reveal: (choice: string) => string;
}

export const claimDecider = decider<ClaimEvent, Claims>()({
  ...claims,
  decide: {
    FindOnClaim(
      { voter, finding, reason }: FindOnClaim,
      state,
      { proposal, representatives, membership, provisional, reveal, actor, now, rehearsed }: Context & Act,
    ): Decision<ClaimEvent> {
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const { round, canvassUntil } = proposal;
      if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
      if (actor === voter || hasConflictOfInterest(proposal, actor, representatives))
        return refuse(proposalRejections.OwnCase());
      if (
        !CLAIM_RULING_STATES.some((state) => state === proposal.status) ||
        (canvassUntil !== undefined && now >= canvassUntil)
      )
        return refuse(pollingRejections.CanvassOver({ phase: proposal.status }));
      if (provisional?.round !== round) return refuse(claimRejections.NoSuchClaim());
      const judged = findingsOnClaim(state, round, voter);
      if (typeof judged === 'string' || judged?.[actor] === finding) return refuse(claimRejections.ClaimIsSettled());
      const of = { proposal: proposal.proposal, round, voter, finding };
      const found: ClaimEvent = { type: 'ClaimJudged', data: { ...of, steward: actor, reason } };
      const other = findSecondOpinion(judged ?? {}, finding, actor);
      if (other === undefined) return accept(found);
      // A dry run must not reveal the ballot, or a steward could base the finding on it.
      const counts =
        finding === 'upheld' ? { choice: rehearsed ? provisional.choice : reveal(provisional.choice) } : {};
      return accept<ClaimEvent>(found, { type: 'ClaimSettled', data: { ...of, stewards: [other, actor], ...counts } });
    },
  },
});
