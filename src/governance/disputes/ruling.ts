// Rules for deciding a dispute: drawing the arbiters, their majority ruling, and what happens if they miss the
// deadline.
import { accept, after, decider, refuse, type Act, type Decision, type Instant } from '#kernel';
import { holdsRole, drawCandidates, type Membership } from '#community';
import { hasConflictOfInterest, type ExistingProposal, type Proposal } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import { undertakingSettledEvent } from '../proposals/undertaking.events.ts';
import type { DrawArbiters, GiveOpinion, LapseDispute, ReplaceArbiter } from './dispute.commands.ts';
import {
  claimantOf,
  disputeRejections,
  disputes,
  isDisputedBy,
  isAwaitingRuling,
  resumesFieldAfterSettling,
  withOpinion,
  type Dispute,
  type Disputes,
} from './dispute.ts';
import { BENCHES, type Bench, type DisputeEvent, type Finding } from './dispute.events.ts';
import { computeDrawSeed } from './draw-secrets.ts';
import { restartsAfterOutage } from '../voting/extensions.ts';

interface Context {
  readonly proposal: Proposal;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  readonly membership: Membership;
  /** The office holders at the time the dispute was opened. */
  readonly candidates: Readonly<Record<Bench, readonly string[]>>;
  /** The disputed vote's polling officers, and the stewards who named them or decided whose votes count. */
  readonly hands: readonly string[];
  /** The service's secret for this dispute's draw. Each dispute has its own. */
  readonly secret: string;
  /** Whether the person currently holds the office. */
  readonly holds: (office: Bench, person: string) => boolean;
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
  holds: Context['holds'],
  now: Instant,
): string | undefined {
  const { status, arbiters = [], lot, opinions, until } = dispute;
  const isArbiter = (person: string): boolean => lot !== undefined && holds(lot.office, person);
  const isMissing =
    status === 'open' &&
    now < until &&
    arbiters.includes(arbiter) &&
    opinions.every((one) => one.arbiter !== arbiter) &&
    !isArbiter(arbiter);
  return isMissing && lot
    ? drawCandidates(lot.seed, lot.candidates, lot.candidates.length).find(
        (one) => !arbiters.includes(one) && !isDisputedBy(dispute, one) && isArbiter(one),
      )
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
  const [needed, counts] = [Math.floor(arbiters.length / 2) + 1, { for: upheld, against: opinions.length - upheld }];
  if (upheld >= needed) return { finding: 'upheld', ...counts };
  return counts.against > arbiters.length - needed ? { finding: 'rejected', ...counts } : counts;
}

/**
 * How many arbiters to draw. If there are too few candidates for a full panel, draws an odd number of them, so that
 * upholding and rejecting need the same majority.
 */
export const panelSizeFor = (panel: number, candidates: number): number =>
  candidates < panel && candidates % 2 === 0 ? Math.max(0, candidates - 1) : panel;

export const rulingDecider = decider<DisputeEvent, Disputes>()({
  ...disputes,
  name: 'ruling',
  decide: {
    DrawArbiters(
      { dispute: id }: DrawArbiters,
      state,
      { proposal, representatives, candidates, hands, secret }: Context & Act,
    ): Decision<DisputeEvent> {
      return withOpenDispute(state, proposal, id, (dispute, present) => {
        if (dispute.arbiters) return refuse(disputeRejections.DisputeSettled());
        const seed = computeDrawSeed((present.roll as NonNullable<typeof present.roll>).root, secret, id);
        const isImpartial = (person: string): boolean =>
          !isDisputedBy(dispute, person) && !hasConflictOfInterest(present, person, representatives);
        const findCandidatesExcluding = (others: readonly string[]) =>
          BENCHES.map((office) => ({
            office,
            impartial: candidates[office].filter((one) => isImpartial(one) && !others.includes(one)).toSorted(),
          })).find((bench) => bench.impartial.length > 0);
        // Prefer candidates who did not help to run the vote, but fall back to the helpers if nobody else is left.
        // Without this fallback, two stewards could rule out every arbiter by making them polling officers, and then
        // judge their own case.
        const { office, impartial } = findCandidatesExcluding(hands) ??
          findCandidatesExcluding([]) ?? { office: 'arbiter', impartial: [] };
        const arbiters = drawCandidates(seed, impartial, panelSizeFor(dispute.panel, impartial.length));
        const drawn: DisputeEvent = {
          type: 'ArbitersDrawn',
          data: {
            proposal: present.proposal,
            dispute: id,
            secret,
            seed,
            candidates: impartial,
            arbiters,
            ...(office === 'steward' ? { office } : {}),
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

    /** If there is no replacement, the seat stays empty and the ruling needs the same majority as before. */
    ReplaceArbiter(
      { proposal: of, dispute: id, arbiter }: ReplaceArbiter,
      state,
      { holds, now }: Context & Act,
    ): Decision<DisputeEvent> {
      const dispute = state.find((one) => one.dispute === id);
      const successor = dispute && findReplacementArbiter(arbiter, dispute, holds, now);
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
        if (!dispute.arbiters?.includes(actor) || !holdsRole(membership, dispute.lot?.office ?? 'arbiter'))
          return refuse(disputeRejections.NotAnArbiter());
        if (!isAwaitingRuling(dispute, present, now))
          return refuse(disputeRejections.DisputeSettled({ until: dispute.until }));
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

    LapseDispute({ dispute: id }: LapseDispute, state, { proposal, now }: Context & Act): Decision<DisputeEvent> {
      return withOpenDispute(state, proposal, id, ({ until, again = false }, present) => {
        if (now < until) return refuse(proposalRejections.NotYetDue({ due: until }));
        const { ruling } = present.frozen?.aftermath?.disputes ?? {};
        if (ruling && restartsAfterOutage({ ...present, again }, until, now)) {
          return accept({
            type: 'RulingExtended',
            data: { proposal: present.proposal, dispute: id, reason: 'Outage', until: after(now, ruling) },
          });
        }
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
