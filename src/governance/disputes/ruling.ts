// Rules for deciding a dispute: drawing the arbiters, their majority ruling, and what happens if they miss the
// deadline.
import {
  accept,
  defined,
  instantOf,
  laterOf,
  msOf,
  decider,
  refuse,
  type Act,
  type Decision,
  type Instant,
} from '#kernel';
import { holdsRole, drawCandidates, type Membership } from '#community';
import { sealedRollOf, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { undertakingSettledEvent } from '../proposal-state/undertaking.events.ts';
import type {
  AnswerDispute,
  DrawArbiters,
  GiveOpinion,
  ExtendRuling,
  LapseDispute,
  ReplaceArbiter,
  StepAsideFromDispute,
} from './dispute.commands.ts';
import {
  claimantOf,
  disputes,
  drawTermsFor,
  everSteppedAside,
  isDisputedBy,
  isAwaitingRuling,
  rulingPeriodOf,
  resumesFieldAfterSettling,
  withOpinion,
  type BenchContext,
  type Dispute,
  type Disputes,
} from './dispute.ts';
import type { DisputeEvent, Finding } from './dispute.events.ts';
import { computeDrawSeed } from '../counting/draw-secrets.ts';
import { drawPanel, findSuccessor, panelRejections, roleRequiredOf, type Holds } from './panel.ts';
import { disputeRejections } from './rejections.ts';
import { nothingToMakeUp } from '../outages/making-up.ts';
import { newDeadlineFor, type Downtime } from '../outages/periods.ts';

interface Context extends BenchContext, Omit<Downtime, 'now'> {
  readonly proposal: Proposal;
  readonly membership: Membership;
  /** The service's secret for this dispute's draw. Each dispute has its own. */
  readonly secret: string;
}

/** The key of the scheduled task that replaces a dispute's arbiter who has left office. */
export const arbiterReplacementKey = ({ dispute, arbiter }: Pick<ReplaceArbiter, 'dispute' | 'arbiter'>): string =>
  `${dispute} ${arbiter}`;

/**
 * The replacement for an arbiter who left office before giving an opinion. Undefined if none is needed or available.
 */
function findReplacementArbiter(
  arbiter: string,
  dispute: Dispute,
  steppedAside: readonly string[],
  holds: Holds,
  now: Instant,
): string | undefined {
  const { status, arbiters = [], lot, opinions, until } = dispute;
  const isArbiter = (person: string): boolean => lot !== undefined && holds(roleRequiredOf(person, lot), person);
  const isMissing =
    status === 'open' &&
    now < until &&
    arbiters.includes(arbiter) &&
    opinions.every((one) => one.arbiter !== arbiter) &&
    !isArbiter(arbiter);
  return isMissing && lot
    ? [lot, ...lot.reserves]
        .flatMap(({ candidates }) => drawCandidates(lot.seed, candidates, Infinity))
        .find((one) => ![...arbiters, ...steppedAside].includes(one) && !isDisputedBy(dispute, one) && isArbiter(one))
    : undefined;
}

/** Runs `decide` if the dispute exists and is still open; otherwise refuses. */
function withOpenDispute(
  state: Disputes,
  of: Proposal,
  id: string,
  decide: (dispute: Dispute, present: ExistingProposal) => Decision<DisputeEvent>,
): Decision<DisputeEvent> {
  const dispute = state.find((one) => one.dispute === id);
  if (!dispute || of.status === 'absent') {
    const heardIn = state.find((one) => claimantOf(one, id) !== undefined)?.dispute;
    return refuse(disputeRejections.NoSuchDispute(heardIn === undefined ? {} : { heardIn }));
  }
  if (dispute.status !== 'open') return refuse(disputeRejections.DisputeSettled());
  return decide(dispute, of);
}

/**
 * Counts the opinions. The dispute is upheld by a majority of the panel, and rejected once that majority is out of
 * reach.
 */
function tallyOpinions({ arbiters = [], opinions }: Dispute): {
  readonly finding?: Finding;
  readonly for: number;
  readonly against: number;
} {
  const upheld = opinions.filter(({ finding }) => finding === 'upheld').length;
  const needed = Math.floor(arbiters.length / 2) + 1;
  const counts = { for: upheld, against: opinions.length - upheld };
  if (upheld >= needed) return { finding: 'upheld', ...counts };
  return counts.against > arbiters.length - needed ? { finding: 'rejected', ...counts } : counts;
}

/** The event that gives the arbiters, and those who have yet to give their side, the time that they lost. */
function extendRuling(
  dispute: Dispute,
  vote: ExistingProposal,
  downtime: Downtime,
  timing: { readonly isDue: boolean },
): DisputeEvent | undefined {
  if (vote.status === 'annulled' || vote.round !== dispute.round) return undefined;
  const period = rulingPeriodOf(dispute, vote, downtime.outage);
  const moved = newDeadlineFor(period, vote, downtime, timing);
  if (!moved) return undefined;
  const forAnswers =
    dispute.unheard.length > 0
      ? newDeadlineFor({ ...period, until: dispute.answerBy }, vote, downtime, { isDue: false })
      : undefined;
  // The arbiters wait for the answers, so they keep the time that they had after those.
  const afterAnswers = forAnswers && instantOf(msOf(forAnswers.until) + msOf(dispute.until) - msOf(dispute.answerBy));
  return {
    type: 'RulingExtended',
    data: {
      proposal: vote.proposal,
      dispute: dispute.dispute,
      reason: 'Outage',
      until: laterOf(moved.until, afterAnswers ?? moved.until),
      ...defined({ answerBy: forAnswers?.until }),
    },
  };
}

export const rulingDecider = decider<DisputeEvent, Disputes>()({
  ...disputes,
  name: 'ruling',
  decide: {
    DrawArbiters({ dispute: id }: DrawArbiters, state, context: Context & Act): Decision<DisputeEvent> {
      const { proposal, secret } = context;
      return withOpenDispute(state, proposal, id, (dispute, present) => {
        if (dispute.arbiters) return refuse(disputeRejections.DisputeSettled());
        const seed = computeDrawSeed(sealedRollOf(present).root, secret, id);
        const terms = drawTermsFor(present, state, (person) => isDisputedBy(dispute, person), context);
        const { office, judges: arbiters, ...pools } = drawPanel(seed, terms, dispute.panel, dispute.named);
        const drawn: DisputeEvent = {
          type: 'ArbitersDrawn',
          data: {
            proposal: present.proposal,
            dispute: id,
            secret,
            seed,
            ...pools,
            arbiters,
            ...(office === 'arbiter' ? {} : { office }),
          },
        };
        if (arbiters.length > 0) return accept(drawn);
        return accept<DisputeEvent>(drawn, {
          type: 'DisputeLapsed',
          data: {
            proposal: present.proposal,
            dispute: id,
            reason: 'NoArbiters',
            ...resumesFieldAfterSettling(present, state, id),
          },
        });
      });
    },

    AnswerDispute(
      { dispute: id, statement }: AnswerDispute,
      state,
      { proposal, actor: by, now }: Context & Act,
    ): Decision<DisputeEvent> {
      return withOpenDispute(state, proposal, id, (dispute, present) => {
        if (!dispute.named.includes(by)) return refuse(disputeRejections.NotNamedInDispute());
        if (!isAwaitingRuling(dispute, present, now))
          return refuse(disputeRejections.DisputeSettled({ until: dispute.until }));
        if (!dispute.unheard.includes(by)) return refuse(disputeRejections.DisputeAnsweredAlready());
        return accept({ type: 'DisputeAnswered', data: { proposal: present.proposal, dispute: id, by, statement } });
      });
    },

    StepAsideFromDispute({ dispute: id }: StepAsideFromDispute, state, context: Context & Act): Decision<DisputeEvent> {
      const { proposal, holds, actor, now } = context;
      return withOpenDispute(state, proposal, id, (dispute, present) => {
        const { arbiters, lot, opinions, named, until } = dispute;
        if (!lot || !arbiters?.includes(actor)) return refuse(disputeRejections.NotAnArbiter());
        if (!isAwaitingRuling(dispute, present, now)) return refuse(disputeRejections.DisputeSettled({ until }));
        if (opinions.some(({ arbiter }) => arbiter === actor)) return refuse(panelRejections.TooLateToStepAside());
        const terms = drawTermsFor(present, state, (person) => isDisputedBy(dispute, person), context);
        const next = findSuccessor(lot.seed, terms, { named, judges: arbiters }, holds);
        if (!next) return refuse(panelRejections.NobodyToStepIn());
        return accept({
          type: 'ArbiterReplaced',
          data: { proposal: present.proposal, dispute: id, before: actor, arbiter: next.judge, from: next.from },
        });
      });
    },

    /** If there is no replacement, the seat stays empty and the ruling needs the same majority as before. */
    ReplaceArbiter(
      { proposal: of, dispute: id, arbiter }: ReplaceArbiter,
      state,
      { holds, now }: Context & Act,
    ): Decision<DisputeEvent> {
      const dispute = state.find((one) => one.dispute === id);
      const successor = dispute && findReplacementArbiter(arbiter, dispute, everSteppedAside(state), holds, now);
      if (successor === undefined)
        return refuse(
          disputeRejections.DisputeSettled(),
          undertakingSettledEvent(arbiterReplacementKey({ dispute: id, arbiter })),
        );
      return accept({
        type: 'ArbiterReplaced',
        data: { proposal: of, dispute: id, before: arbiter, arbiter: successor },
      });
    },

    GiveOpinion(
      { dispute: id, finding, reasons }: GiveOpinion,
      state,
      { proposal, membership, actor, now }: Context & Act,
    ): Decision<DisputeEvent> {
      return withOpenDispute(state, proposal, id, (dispute, present) => {
        const { arbiters, lot, unheard, answerBy } = dispute;
        if (!lot || !arbiters?.includes(actor) || !holdsRole(membership, roleRequiredOf(actor, lot)))
          return refuse(disputeRejections.NotAnArbiter());
        if (!isAwaitingRuling(dispute, present, now))
          return refuse(disputeRejections.DisputeSettled({ until: dispute.until }));
        if (unheard.length > 0 && now < answerBy)
          return refuse(panelRejections.OtherSideNotHeard({ awaited: unheard, until: answerBy }));
        if (dispute.opinions.some((one) => one.arbiter === actor && one.finding === finding && !one.earlier))
          return refuse(disputeRejections.OpinionGivenAlready());
        const given: DisputeEvent = {
          type: 'OpinionGiven',
          data: { proposal: present.proposal, dispute: id, arbiter: actor, finding, reasons },
        };
        const { finding: ruling, ...voices } = tallyOpinions({
          ...dispute,
          opinions: withOpinion(dispute.opinions, { arbiter: actor, finding }),
        });
        if (!ruling) return accept(given);
        const resumes = ruling === 'rejected' ? resumesFieldAfterSettling(present, state, id) : {};
        return accept<DisputeEvent>(given, {
          type: 'DisputeRuled',
          data: {
            proposal: present.proposal,
            dispute: id,
            finding: ruling,
            remedy: dispute.remedy,
            ...voices,
            ...resumes,
          },
        });
      });
    },

    ExtendRuling({ dispute: id }: ExtendRuling, state, context: Context & Act): Decision<DisputeEvent> {
      const { proposal } = context;
      const dispute = state.find((one) => one.dispute === id && one.status === 'open');
      const extension =
        dispute && proposal.status !== 'absent' && extendRuling(dispute, proposal, context, { isDue: false });
      return extension ? accept(extension) : nothingToMakeUp(id);
    },

    LapseDispute({ dispute: id }: LapseDispute, state, context: Context & Act): Decision<DisputeEvent> {
      return withOpenDispute(state, context.proposal, id, (dispute, present) => {
        if (context.now < dispute.until) return refuse(proposalRejections.NotYetDue({ due: dispute.until }));
        const extension = extendRuling(dispute, present, context, { isDue: true });
        if (extension) return accept(extension);
        return accept({
          type: 'DisputeLapsed',
          data: {
            proposal: present.proposal,
            dispute: id,
            reason: 'NoRuling',
            ...resumesFieldAfterSettling(present, state, id),
          },
        });
      });
    },
  },
});
