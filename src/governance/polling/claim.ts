// Claims to a place on the roll, decided by two stewards who find the same. One stream per proposal.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Recorded,
} from '#kernel';
import { communityRejections, holdsRole, type Membership } from '#community';
import type { Sealed } from '#runtime';
import { emptyBuckets, bucketOf, withBucket, type PersonBuckets } from '../proposals/person-buckets.ts';
import { isConcerned, VOTING_STATES, type Proposal } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import type { FindOnClaim } from './claim.commands.ts';
import { pollingRejections } from './polling.rejections.ts';
import { otherWhoAgrees } from './second-opinion.ts';
import type { Provisional } from './provisional.ts';
import type { ProposalState } from '../proposals/machine.ts';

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
  | Event<'ClaimJudged', OfClaim & { readonly steward: string; readonly reason: Sealed }>
  /** `choice`: of an upheld one, as a ballot of this vote has it. From here on it counts like any other. */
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

/** Claims of the last round on which anybody has found anything. */
export interface Claims {
  readonly round: number;
  /** How many are decided. */
  readonly settled: number;
  /** Stewards who have found anything. */
  readonly judges: readonly string[];
  /** Findings by steward, of each voter; what was found, when it is decided. */
  readonly findings: PersonBuckets<Readonly<Record<string, Judged | ClaimFinding>>>;
}

/** undefined where nobody has found anything. */
const judgedIn = ({ round, findings }: Claims, present: number, voter: string): Judged | ClaimFinding | undefined =>
  round === present ? bucketOf(findings, voter)[voter] : undefined;

/** What became of somebody's claim in a round; undefined where it is not decided. */
export function findingOn(state: Claims, present: number, voter: string): ClaimFinding | undefined {
  const judged = judgedIn(state, present, voter);
  return typeof judged === 'string' ? judged : undefined;
}

const NONE: Claims = { round: 0, settled: 0, judges: [], findings: emptyBuckets({}) };

function evolve(before: Claims, event: Recorded<ClaimEvent>): Claims {
  const { round, voter } = event.data;
  const state = round === before.round ? before : { ...NONE, round };
  const isSettled = event.type === 'ClaimSettled';
  const judged = isSettled
    ? event.data.finding
    : { ...(judgedIn(state, round, voter) as Judged | undefined), [event.data.steward]: event.data.finding };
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

/** Stewards who have found anything on a round's claims. */
export const judgesIn = ({ round, judges }: Claims, present: number): readonly string[] =>
  round === present ? judges : [];

export const settledIn = ({ round, settled }: Claims, present: number): number => (round === present ? settled : 0);

/** Claims are decided in these: not in the canvass alone, when everybody knows how close the vote is. */
export const JUDGED_IN: readonly string[] = ['canvass', 'polls-closed', ...VOTING_STATES] satisfies ProposalState[];

interface Context {
  readonly proposal: Proposal;
  /** Who acts for the parties that its measure is about. */
  readonly representatives: readonly string[];
  /** Who judges. */
  readonly membership: Membership;
  readonly provisional: Provisional;
  /** What a concealed choice goes on record as, now that it counts. */
  readonly reveal: (choice: string) => string;
}

export const judgingClaims = decider<ClaimEvent, Claims>()({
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
      if (actor === voter || isConcerned(proposal, actor, representatives)) return refuse(proposalRejections.OwnCase());
      if (!JUDGED_IN.includes(proposal.status) || (canvassUntil !== undefined && now >= canvassUntil))
        return refuse(pollingRejections.CanvassOver({ phase: proposal.status }));
      if (provisional?.round !== round) return refuse(claimRejections.NoSuchClaim());
      const judged = judgedIn(state, round, voter);
      if (typeof judged === 'string' || judged?.[actor] === finding) return refuse(claimRejections.ClaimIsSettled());
      const of = { proposal: proposal.proposal, round, voter, finding };
      const found: ClaimEvent = { type: 'ClaimJudged', data: { ...of, steward: actor, reason } };
      const other = otherWhoAgrees(judged ?? {}, finding, actor);
      if (other === undefined) return accept(found);
      // Who only tries it out does not learn what the ballot says, to decide by that.
      const counts =
        finding === 'upheld' ? { choice: rehearsed ? provisional.choice : reveal(provisional.choice) } : {};
      return accept<ClaimEvent>(found, { type: 'ClaimSettled', data: { ...of, stewards: [other, actor], ...counts } });
    },
  },
});
