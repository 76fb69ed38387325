// Rules for opening a dispute about a vote, and for its recount. A proposal's disputes share one stream,
// so that ending the contest period can check atomically that none is open.
import {
  accept,
  after,
  decider,
  ignoreUnknown,
  instantOf,
  refuse,
  emptyBuckets,
  bucketOf,
  withBucket,
  type Act,
  type Decision,
  type Instant,
  type Recorded,
  type Rejection,
  type Fold,
  type Buckets,
} from '#kernel';
import { type Correctable, type Membership, isEligibleForNewRolls } from '#community';
import { hasVote } from '../proposal-state/on-roll.ts';
import type { OpenDispute, RecountVote } from './dispute.commands.ts';
import { effectOfResult } from '../voting/election.ts';
import type { DisputeEvent, Finding, Irregularity, DrawPool, RecountOnRecord, Remedy } from './dispute.events.ts';
import { MAX_DISPUTES_PER_VOTE } from '../counting/draw-secrets.ts';
import { couldChangeOutcome, fewestBallotsToChangeOutcome } from '../proposal-state/margin.ts';
import { waitOf, type Downtime, type Period } from '../outages/periods.ts';
import { answerDeadline, checkNames, type Candidates, type DrawTerms, type Holds } from './panel.ts';
import { disputeRejections } from './rejections.ts';
import type { Provisional } from '../paper-votes/provisional.ts';
import {
  lastCertifiedVote,
  hasConflictOfInterest,
  type ExistingProposal,
  type Proposal,
} from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { Certificate } from '../proposal-state/certificate.ts';

type Persons = Buckets<readonly string[]>;
const NOBODY: Persons = emptyBuckets([]);
const withPerson = (persons: Persons, person: string): Persons =>
  withBucket(persons, person, [...bucketOf(persons, person), person]);

/** Maps each claim's id to its claimant's PersonId. */
type Claims = Buckets<Readonly<Record<string, string>>>;
const withClaim = (claims: Claims, claim: string, by: string): Claims =>
  withBucket(claims, claim, { ...bucketOf(claims, claim), [claim]: by });

export interface Dispute {
  readonly dispute: string;
  readonly round: number;
  readonly irregularity: Irregularity;
  /** Everyone who opened or joined the dispute. */
  readonly by: Persons;
  /** The opening claim and the claims that joined it. */
  readonly claims: Claims;
  /** How often a claim was corrected, by its id. */
  readonly corrected: Readonly<Record<string, number>>;
  readonly remedy: Remedy;
  /** The members whom the complaint names. */
  readonly named: readonly string[];
  /** Those of them who have not given their side. The arbiters wait for them until `answerBy`. */
  readonly unheard: readonly string[];
  /** The others' answers, by author. */
  readonly answers: Readonly<Record<string, Correctable>>;
  readonly answerBy: Instant;
  readonly until: Instant;
  /** When `until` was set. Only later outages still count. */
  readonly countedFrom: Instant;
  /** The number of arbiters to draw. */
  readonly panel: number;
  readonly arbiters?: readonly string[];
  readonly steppedAside: readonly string[];
  /**
   * The inputs of the random draw of arbiters. They are kept so that the next candidate in line can replace an arbiter
   * who leaves.
   */
  readonly lot?: DrawPool & { readonly seed: string; readonly reserves: readonly DrawPool[] };
  /** `earlier` marks an opinion given before the latest claim joined. */
  readonly opinions: readonly { readonly arbiter: string; readonly finding: Finding; readonly earlier?: true }[];
  /** `upheld` means that the dispute succeeded, so the vote is to be recounted or annulled. */
  readonly status: 'open' | 'upheld' | 'settled';
  readonly recounted?: true;
  /** The log position at which the dispute was opened. Only people in office at that position can be drawn. */
  readonly opened: { readonly position: number };
}

/** A proposal's disputes, in order. */
export type Disputes = readonly Dispute[];

/** Whether the person opened or joined the dispute. */
export const isDisputedBy = ({ by }: Pick<Dispute, 'by'>, person: string): boolean =>
  bucketOf(by, person).includes(person);

/** Whether arbiters can still rule on a dispute. They cannot once the vote has been annulled or rerun. */
export const isAwaitingRuling = ({ status, until, round }: Dispute, vote: ExistingProposal, now: Instant): boolean =>
  status === 'open' && now < until && vote.status !== 'annulled' && vote.round === round;

/** The arbiters' time for their ruling. */
export const rulingPeriodOf = (
  { countedFrom: from, until }: Dispute,
  { frozen }: ExistingProposal,
  outage: Downtime['outage'],
): Period => waitOf('ruling', { from, until, length: frozen?.aftermath?.disputes?.ruling }, outage);

/** The person who made a claim; undefined if the claim is not part of this dispute. */
export const claimantOf = ({ claims }: Pick<Dispute, 'claims'>, claim: string): string | undefined =>
  bucketOf(claims, claim)[claim];

/** Adds an opinion, replacing any earlier one by the same arbiter. */
export const withOpinion = (opinions: Dispute['opinions'], given: Dispute['opinions'][number]): Dispute['opinions'] => [
  ...opinions.filter(({ arbiter }) => arbiter !== given.arbiter),
  given,
];

function toDispute({ data, time, position }: Recorded<Extract<DisputeEvent, { type: 'DisputeOpened' }>>): Dispute {
  const { dispute, round, by, irregularity, remedy, until, arbiters, named = [] } = data;
  return {
    dispute,
    round,
    by: withPerson(NOBODY, by),
    claims: withClaim(emptyBuckets({}), dispute, by),
    corrected: {},
    irregularity,
    remedy,
    named,
    unheard: named,
    answers: {},
    answerBy: answerDeadline(time, until),
    until,
    countedFrom: instantOf(time),
    panel: arbiters,
    steppedAside: [],
    opinions: [],
    status: 'open',
    opened: { position },
  };
}

function evolve(state: Disputes, event: Recorded<DisputeEvent>): Disputes {
  const updateDispute = (patch: (one: Dispute) => Partial<Dispute>): Disputes =>
    state.map((one) => (one.dispute === event.data.dispute ? { ...one, ...patch(one) } : one));
  switch (event.type) {
    case 'DisputeOpened':
      return [...state, toDispute(event)];
    case 'DisputeJoined': {
      const { claim, by, until } = event.data;
      return updateDispute((one) => ({
        by: withPerson(one.by, by),
        claims: withClaim(one.claims, claim, by),
        until,
        countedFrom: instantOf(event.time),
        opinions: one.opinions.map((given) => ({ ...given, earlier: true })),
      }));
    }
    case 'DisputeAnswered':
    case 'DisputeAnswerCorrected': {
      const { by } = event.data;
      return updateDispute(({ unheard, answers }) => ({
        unheard: unheard.filter((one) => one !== by),
        answers: { ...answers, [by]: { corrections: answers[by] ? answers[by].corrections + 1 : 0 } },
      }));
    }
    case 'ArbitersDrawn': {
      const { arbiters, seed, candidates, office = 'arbiter', reserves = [] } = event.data;
      return updateDispute(() => ({ arbiters, lot: { seed, candidates, office, reserves } }));
    }
    case 'ArbiterReplaced': {
      const { before, arbiter, from } = event.data;
      return updateDispute(({ arbiters = [], steppedAside }) => ({
        steppedAside: from ? [...steppedAside, before] : steppedAside,
        arbiters: arbiters.map((one) => (one === before ? arbiter : one)),
      }));
    }
    case 'OpinionGiven': {
      const { arbiter, finding } = event.data;
      return updateDispute(({ opinions }) => ({ opinions: withOpinion(opinions, { arbiter, finding }) }));
    }
    case 'DisputeRuled':
      return updateDispute(() => ({ status: event.data.finding === 'upheld' ? 'upheld' : 'settled' }));
    case 'RulingExtended': {
      const { until, answerBy } = event.data;
      return updateDispute((one) => ({
        until,
        answerBy: answerBy ?? one.answerBy,
        countedFrom: instantOf(event.time),
      }));
    }
    case 'DisputeLapsed':
      return updateDispute(() => ({ status: 'settled' }));
    case 'VoteRecounted':
      return updateDispute(() => ({ status: event.data.annuls ? 'upheld' : 'settled', recounted: true }));
    case 'DisputeCorrected': {
      const { claim } = event.data;
      return updateDispute(({ corrected }) => ({ corrected: { ...corrected, [claim]: (corrected[claim] ?? 0) + 1 } }));
    }
    default:
      return ignoreUnknown(state, event);
  }
}

export const disputes: Fold<DisputeEvent, Disputes> = { name: 'disputes', initial: [], evolve };

/**
 * The disputes that delay enactment: those about the current round of voting that are waiting for a ruling or a remedy.
 */
export const blockingDisputes = (state: Disputes, currentRound: number): readonly Dispute[] =>
  state.filter(({ round, status }) => round === currentRound && status !== 'settled');

/** Whether a proposal's vote can be disputed at `now`. */
const isContestable = ({ status, contestableUntil }: ExistingProposal, now: Instant): boolean =>
  ['contestable', 'failed', 'veto-upheld', 'enacted'].includes(status) &&
  contestableUntil !== undefined &&
  now < contestableUntil;

/** The judges who stepped aside from any dispute about the proposal, in any round of voting. */
export const everSteppedAside = (state: Disputes): string[] => state.flatMap(({ steppedAside }) => steppedAside);

/** What is needed to tell who can judge a dispute. */
export interface BenchContext extends Candidates {
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  /** If the vote is a runoff, the first round's proposer and candidates. */
  readonly firstRound: readonly string[];
  /** The disputed vote's polling officers, and the stewards who named them or decided whose votes count. */
  readonly hands: readonly string[];
  readonly holds: Holds;
}

/** The council does not judge its own vote, even if it has been elected anew since. */
export const isCouncillorOrSuccessor = (
  { councillors }: { readonly councillors?: readonly string[] | null },
  { steward }: Candidates['holders'],
  person: string,
): boolean => Boolean(councillors && (councillors.includes(person) || steward.includes(person)));

/**
 * People who helped to run the vote are a last resort, not barred. Otherwise two stewards could rule out every arbiter
 * by making them polling officers, and then judge their own case.
 */
export function drawTermsFor(
  vote: ExistingProposal,
  state: Disputes,
  isClaimant: (person: string) => boolean,
  { holders, stewardsThen = [], members, representatives, firstRound, hands }: BenchContext,
): DrawTerms {
  const isInvolved = (person: string): boolean =>
    isClaimant(person) || firstRound.includes(person) || hasConflictOfInterest(vote, person, representatives);
  // Somebody with a complaint of their own about the vote cannot stand in for an arbiter.
  const hasOwnComplaint = (person: string): boolean =>
    !holders.arbiter.includes(person) && state.some((one) => one.round === vote.round && isDisputedBy(one, person));
  const isBarred = (person: string): boolean =>
    isInvolved(person) || hasOwnComplaint(person) || isCouncillorOrSuccessor(vote.frozen ?? {}, holders, person);
  return { holders, stewardsThen, members, isBarred, steppedAside: everSteppedAside(state), lastResort: hands };
}

interface Context extends BenchContext {
  readonly proposal: Proposal;
  readonly membership: Membership;
  /** The actor's latest provisional ballot. */
  readonly provisional?: Provisional;
  readonly recount: RecountOnRecord | undefined;
}

/**
 * Builds the `resumes` field for an event that settles a dispute: the time at which the contest period ends. Returns an
 * empty object if another dispute is still unsettled, or if the proposal is not waiting to be enacted.
 */
export function resumesFieldAfterSettling(
  { status, round, contestableUntil }: ExistingProposal,
  state: Disputes,
  settled: string,
): { readonly resumes?: Instant } {
  const isLast =
    blockingDisputes(state, round).every(({ dispute }) => dispute === settled) &&
    state.some((one) => one.dispute === settled && one.round === round);
  return status === 'contestable' && isLast && contestableUntil !== undefined ? { resumes: contestableUntil } : {};
}

/** Refuses an annulment if too few ballots are affected to change the outcome. */
export const checkRemedy = (
  remedy: Remedy,
  affected: number,
  certificate: Certificate | undefined,
): Rejection | undefined =>
  remedy === 'annul' && certificate && !couldChangeOutcome(certificate, affected)
    ? disputeRejections.CouldNotChangeOutcome({ least: fewestBallotsToChangeOutcome(certificate) ?? null })
    : undefined;

export const disputeDecider = decider<DisputeEvent, Disputes>()({
  ...disputes,
  name: 'disputing',
  decide: {
    OpenDispute(command: OpenDispute, state, context: Context & Act): Decision<DisputeEvent> {
      const { proposal, representatives, membership, provisional, actor, now, newId } = context;
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const { frozen, round, certificate, contestableUntil } = proposal;
      const rule = frozen?.aftermath?.disputes;
      if (!frozen || !rule || !certificate || !isContestable(proposal, now)) {
        return refuse(
          disputeRejections.NotContestable({
            phase: proposal.status,
            until: contestableUntil ?? null,
            arbiters: rule?.arbiters ?? 0,
          }),
        );
      }
      // Any member may dispute what the council decided for them.
      const onRoll =
        hasVote(frozen, actor, membership) || (frozen.council && isEligibleForNewRolls(membership.admissions));
      const hasClaimed = provisional?.round === round;
      const wasStruck = frozen.corrections?.struck.includes(actor) === true;
      if (!onRoll && !hasClaimed && !wasStruck && !hasConflictOfInterest(proposal, actor, representatives))
        return refuse(disputeRejections.NoStanding());
      const onVote = state.filter((one) => one.round === round);
      if (onVote.some((one) => isDisputedBy(one, actor))) return refuse(disputeRejections.DisputedAlready());
      const { irregularity, affected, reasons } = command;
      // Hands cannot be counted again. A recount would only repeat the tellers' figures, and let a wrong result stand.
      const remedy = certificate.hands ? 'annul' : command.remedy;
      if (
        remedy === 'recount' &&
        onVote.some((one) => one.remedy === 'recount' && (one.recounted || one.status === 'upheld'))
      )
        return refuse(disputeRejections.RecountedAlready());
      const fault = checkRemedy(remedy, affected, certificate);
      if (fault) return refuse(fault);
      const until = after(now, rule.ruling);
      const named = [...new Set(command.named)];
      // A claim with the same irregularity and remedy as an open dispute joins that dispute. Repeated claims therefore
      // cannot use up the limit on disputes. A claim gets its own arbiters if it differs, names somebody new, or
      // comes after the ruling.
      const same = onVote.find(
        (one) =>
          one.status === 'open' &&
          now < one.until &&
          one.irregularity === irregularity &&
          one.remedy === remedy &&
          named.every((person) => one.named.includes(person)) &&
          !one.arbiters?.includes(actor),
      );
      if (same)
        return accept({
          type: 'DisputeJoined',
          data: {
            proposal: proposal.proposal,
            dispute: same.dispute,
            claim: newId(),
            by: actor,
            affected,
            reasons,
            until,
          },
        });
      if (onVote.length >= MAX_DISPUTES_PER_VOTE) return refuse(disputeRejections.TooManyDisputes());
      const terms = drawTermsFor(proposal, state, (person) => person === actor, context);
      const misnamed = checkNames(named, terms, rule.arbiters, context);
      if (misnamed) return refuse(misnamed);
      return accept({
        type: 'DisputeOpened',
        data: {
          proposal: proposal.proposal,
          dispute: newId(),
          round,
          by: actor,
          irregularity,
          affected,
          remedy,
          reasons,
          ...(named.length > 0 && { named }),
          arbiters: rule.arbiters,
          until,
        },
      });
    },

    RecountVote({ dispute: id }: RecountVote, state, { proposal, recount }: Context & Act): Decision<DisputeEvent> {
      const dispute = state.find((one) => one.dispute === id);
      const vote = proposal.status === 'absent' ? undefined : lastCertifiedVote(proposal);
      if (!dispute || proposal.status === 'absent' || !vote || !recount)
        return refuse(disputeRejections.NoSuchDispute());
      if (dispute.status !== 'upheld' || dispute.remedy !== 'recount')
        return refuse(disputeRejections.DisputeSettled());
      const stands = proposal.status !== 'annulled' && proposal.round === dispute.round;
      const annuls = stands && effectOfResult(vote.certificate) !== effectOfResult(recount.recounted);
      return accept({
        type: 'VoteRecounted',
        data: {
          proposal: proposal.proposal,
          dispute: id,
          recounted: recount.recounted,
          agrees: recount.agrees,
          annuls,
          ...(annuls ? {} : resumesFieldAfterSettling(proposal, state, id)),
        },
      });
    },
  },
});
