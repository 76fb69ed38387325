// The steps between certification and enactment: contest period, timelock, guardians' veto and override vote.
import {
  accept,
  after,
  decider,
  defineRejections,
  msOfDuration,
  refuse,
  type Act,
  type Decision,
  type Duration,
  type Instant,
} from '#kernel';
import { holdsRole, type DecisionClass, type Membership, type Rules } from '#community';
import type { EndContest, EndTimelock, VetoProposal } from './enactment.commands.ts';
import { blockingDisputes, type Disputes } from '../disputes/dispute.ts';
import { isCloseResult } from '../disputes/margin.ts';
import { decidedTextOf, applicableSettings, type Measure, type SingleMeasure } from '../proposals/measure.ts';
import type { ProposalEvent, TimelockReason } from '../proposals/proposal.events.ts';
import {
  electedOptionOf,
  hasConflictOfInterest,
  proposalFold,
  type ExistingProposal,
  type Proposal,
} from '../proposals/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposals/rejections.ts';
import { undertakingSettledEvent } from '../proposals/undertaking.events.ts';
import type { Certificate, FrozenTerms, EnactmentDelays } from '../voting/certificate.ts';
import { restartsAfterOutage, outageWatchFlag } from '../voting/extensions.ts';

const vetoRejections = defineRejections({
  NoVeto: [
    409,
    'this proposal cannot be vetoed',
    'The charter allows no veto on it, it concerns the guardians, or a vote has overridden the veto. You can propose reversing it instead.',
  ],
  GroundNotListed: [422, 'the charter does not allow a veto on this ground', 'Choose one of the grounds it lists.'],
  VetoedAlready: [409, 'you have already vetoed this proposal', 'You do not need to do anything else.'],
  VetoWindowOver: [409, 'the deadline for a veto has passed', 'You can propose reversing the decision instead.'],
});

const longerDuration = (a: Duration = {}, b: Duration = {}): Duration => (msOfDuration(b) > msOfDuration(a) ? b : a);

/**
 * The contest period (the time allowed for disputes) after a close result. Undefined if the voting period is shorter
 * than it, so that a community that votes within hours does not then wait for days.
 */
export const closeResultContestPeriodOf = ({ contest, voting }: Rules): Duration | undefined =>
  msOfDuration(voting) >= msOfDuration(contest?.close ?? {}) ? contest?.close : undefined;

/**
 * The waiting periods and veto rules that apply before a measure is enacted. If several periods apply, the longest
 * wins.
 */
export function enactmentDelaysFor(measure: Measure, rules: Rules): EnactmentDelays | undefined {
  const longestApplicablePeriod = (
    said: (rules: Rules, of: DecisionClass) => Duration | undefined,
    least: Duration = {},
  ): Duration | undefined => {
    const time = applicableSettings(measure, rules, said).reduce<Duration>(longerDuration, least);
    return msOfDuration(time) > msOfDuration(least) ? time : undefined;
  };
  const [contest, timelock] = [
    longestApplicablePeriod((one, of) => one.contest?.[of]),
    longestApplicablePeriod((one, of) => one.timelock?.[of]),
  ];
  // The extra wait after a close result gives people time to dispute it. Without arbiters there can be no dispute, so
  // there is no extra wait.
  const hasArbiters = rules.disputes !== undefined && rules.disputes.arbiters > 0;
  const close = hasArbiters ? longestApplicablePeriod(closeResultContestPeriodOf, contest) : undefined;
  const veto = rules.veto && rules.veto.guardians > 0 ? { ...rules.veto, voting: rules.voting } : undefined;
  const disputes = (contest || close) && rules.disputes && hasArbiters ? { disputes: rules.disputes } : {};
  return contest || close || timelock || veto
    ? {
        ...(contest ? { contest } : {}),
        ...(close ? { close } : {}),
        ...(timelock ? { timelock } : {}),
        ...(veto ? { veto } : {}),
        ...disputes,
      }
    : undefined;
}

/** The earliest time at which a proposal certified at `certified` can be enacted. */
export const earliestEnactment = (
  certified: Instant,
  { contest, close, timelock, veto }: EnactmentDelays = {},
): Instant => after(after(certified, longerDuration(contest, close)), longerDuration(timelock, veto?.window));

/** How long enactment waits for disputes. The period is longer if the result was close. */
function contestPeriodOf({ frozen }: ExistingProposal, certificate: Certificate): Duration {
  const { contest = {}, close } = frozen?.aftermath ?? {};
  return close && isCloseResult(certificate, frozen?.corrections) ? close : contest;
}

/**
 * Builds the event that starts the timelock, or returns undefined if none applies. Guardians can veto during the
 * timelock, unless a vote has already overridden their veto.
 */
function startTimelock(
  { proposal: id, frozen }: ExistingProposal,
  reason: TimelockReason,
  now: Instant,
): ProposalEvent | undefined {
  const { timelock = {}, veto } = frozen?.aftermath ?? {};
  const vetoed = reason === 'VetoOverridden' ? undefined : veto;
  if (msOfDuration(timelock) === 0 && !vetoed && reason !== 'VetoOverridden') return undefined;
  const until = after(now, longerDuration(timelock, vetoed?.window));
  return {
    type: 'ProposalTimelocked',
    data: { proposal: id, reason, until, ...(vetoed ? { vetoUntil: after(now, vetoed.window) } : {}) },
  };
}

/**
 * The events recorded together with a certificate; none if the charter sets no step before enactment. `lot` is the
 * service's commitment to its secrets for drawing arbiters.
 */
export function eventsAfterCertification(
  present: ExistingProposal,
  certificate: Certificate,
  { now, lot }: { readonly now: Instant; readonly lot?: string | undefined },
): ProposalEvent[] {
  const { proposal: id, frozen, rollRound } = present;
  const { outcome } = certificate;
  const { disputes } = frozen?.aftermath ?? {};
  const contest = contestPeriodOf(present, certificate);
  // An emergency decision takes effect at once. Ordinary voters can still dispute it, for as long as it may stay in
  // force without ratification.
  if (frozen?.emergency)
    return disputes
      ? [
          {
            type: 'ProposalDisputable',
            data: { proposal: id, until: after(now, frozen.emergency.effect), ...(lot === undefined ? {} : { lot }) },
          },
        ]
      : [];
  const upheld: ProposalEvent[] =
    rollRound !== undefined && outcome !== 'passed' ? [{ type: 'VetoUpheld', data: { proposal: id, outcome } }] : [];
  const renewable = outcome !== 'passed' && disputes && frozen?.outage ? { renewable: true as const } : {};
  // An override vote gets a contest period only if the charter allows disputes.
  if (msOfDuration(contest) > 0 && (rollRound === undefined || disputes))
    return [
      ...upheld,
      {
        type: 'ProposalContestable',
        data: {
          proposal: id,
          until: after(now, contest),
          outcome,
          ...(lot === undefined ? {} : { lot }),
          ...renewable,
        },
      },
    ];
  return outcome === 'passed'
    ? [startTimelock(present, rollRound === undefined ? 'Certified' : 'VetoOverridden', now) ?? []].flat()
    : upheld;
}

/**
 * Opens a vote on overriding the guardians' veto, using the previous vote's roll. `sealing` is set if ballots are
 * sealed.
 */
export const openOverrideVote = (
  present: ExistingProposal,
  now: Instant,
  sealing: FrozenTerms['sealing'],
): ProposalEvent[] => {
  const { proposal: id, round, frozen } = present;
  const { veto } = frozen?.aftermath ?? {};
  return veto
    ? [
        {
          type: 'OverrideVotingOpened',
          data: {
            proposal: id,
            round: round + 1,
            rule: veto.override,
            closesAt: after(now, veto.voting),
            ...outageWatchFlag(present),
            ...(sealing ? { sealing } : {}),
          },
        },
      ]
    : [];
};

/**
 * Whether a measure removes a guardian or changes only the veto rules. Guardians cannot veto such a measure. They can
 * veto one that also changes other rules, so that nobody can avoid a veto by bundling.
 */
function targetsGuardians(measure: SingleMeasure, membershipOf: (person: string) => Membership): boolean {
  switch (measure.kind) {
    case 'recall-role':
      return measure.role === 'guardian';
    case 'expel-member':
      return membershipOf(measure.person).roles.includes('guardian');
    case 'change-rules':
      return Object.keys(measure.rules).every((rule) => rule === 'veto');
    default:
      return false;
  }
}

interface VetoContext {
  readonly membership: Membership;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  readonly membershipOf: (person: string) => Membership;
  /** Returns the sealing settings for the next round, if this round's ballots were sealed. */
  readonly sealedFor?: () => FrozenTerms['sealing'];
}

/** The key of the scheduled task that ends a proposal's contest period. */
export const contestEndKey = (proposal: string): string => `contest ${proposal}`;

export const preEnactmentDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    EndContest(
      _: EndContest,
      state,
      { disputes, now }: { readonly disputes: Disputes } & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, ['contestable', 'failed', 'veto-upheld'], (present) => {
        const { status, certificate, contestableUntil: until } = present;
        if (until === undefined || now < until) return refuse(proposalRejections.NotYetDue({ due: until ?? null }));
        if (blockingDisputes(disputes, present.round).length > 0)
          return refuse(proposalRejections.NotYetDue({ due: 'the end of its disputes' }));
        // After an outage, restart the contest period. Do not restart it if the vote was disputed, because then the
        // delay may be due to the dispute.
        if (disputes.every(({ round }) => round !== present.round) && restartsAfterOutage(present, until, now)) {
          const counted = certificate as Certificate;
          return accept({
            type: 'ProposalContestable',
            data: {
              proposal: present.proposal,
              until: after(now, contestPeriodOf(present, counted)),
              outcome: counted.outcome,
              again: true,
            },
          });
        }
        // The proposal failed, so there is nothing to release. Just mark the scheduled task as done.
        if (status !== 'contestable')
          return refuse(
            proposalRejections.WrongPhase({ phase: status }),
            undertakingSettledEvent(contestEndKey(present.proposal)),
          );
        return accept(
          startTimelock(present, present.rollRound === undefined ? 'ContestOver' : 'VetoOverridden', now) ?? {
            type: 'ProposalReleased',
            data: { proposal: present.proposal, reason: 'ContestOver' },
          },
        );
      });
    },

    EndTimelock(_: EndTimelock, state, { now }: Act): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'timelocked', (present) => {
        const { reason, until: due, vetoUntil } = present.timelock as NonNullable<typeof present.timelock>;
        if (now < due) return refuse(proposalRejections.NotYetDue({ due }));
        const { window } = present.frozen?.aftermath?.veto ?? {};
        if (vetoUntil !== undefined && window && restartsAfterOutage(present, due, now)) {
          const until = after(now, window);
          return accept({
            type: 'ProposalTimelocked',
            data: { proposal: present.proposal, reason, until, vetoUntil: until, again: true },
          });
        }
        return accept({ type: 'ProposalReleased', data: { proposal: present.proposal, reason: 'TimelockOver' } });
      });
    },

    VetoProposal(
      { ground, reasons }: VetoProposal,
      state,
      { membership, representatives, membershipOf, sealedFor, actor, now }: VetoContext & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'timelocked', (present) => {
        const { proposal: id, text, frozen, timelock, vetoes = [] } = present;
        const { veto } = frozen?.aftermath ?? {};
        const vetoUntil = timelock?.vetoUntil;
        if (!holdsRole(membership, 'guardian')) return refuse(proposalRejections.GuardianRequired());
        // Guardians cannot use the veto to keep each other in office or to protect their own powers.
        if (
          !veto ||
          vetoUntil === undefined ||
          targetsGuardians(decidedTextOf(text, electedOptionOf(present)).measure, membershipOf)
        )
          return refuse(vetoRejections.NoVeto());
        if (now >= vetoUntil) return refuse(vetoRejections.VetoWindowOver({ vetoUntil }));
        if (hasConflictOfInterest(present, actor, representatives)) return refuse(proposalRejections.OwnCase());
        if (!veto.grounds.includes(ground)) return refuse(vetoRejections.GroundNotListed({ grounds: veto.grounds }));
        if (vetoes.some(({ guardian }) => guardian === actor)) return refuse(vetoRejections.VetoedAlready());
        const cast: ProposalEvent = { type: 'VetoCast', data: { proposal: id, guardian: actor, ground, reasons } };
        const guardians = [...vetoes.map(({ guardian }) => guardian), actor];
        if (guardians.length < veto.guardians) return accept(cast);
        const sealing = frozen?.sealing && sealedFor?.();
        return accept<ProposalEvent>(
          cast,
          { type: 'ProposalVetoed', data: { proposal: id, guardians } },
          ...openOverrideVote(present, now, sealing),
        );
      });
    },
  },
});
