// Between a certificate and its enactment: the contest, the timelock, and the guardians' veto with the vote that may override it.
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
import { staying, type Disputes } from '../disputes/dispute.ts';
import { isClose } from '../disputes/margin.ts';
import { decidedIn, saidFor, type Measure, type SingleMeasure } from '../proposals/measure.ts';
import type { ProposalEvent, TimelockReason } from '../proposals/proposal.events.ts';
import { electedIn, isConcerned, proposal, type PresentProposal, type Proposal } from '../proposals/proposal.ts';
import { inPhase, proposalRejections } from '../proposals/rejections.ts';
import { undertakingSettled } from '../proposals/undertaking.events.ts';
import type { Certificate, Frozen, Aftermath } from '../voting/certificate.ts';
import { comesAnew, watchedAs } from '../voting/vote.ts';

export const vetoRejections = defineRejections({
  NoVeto: [
    409,
    'this proposal cannot be vetoed',
    'The charter allows no veto on it, it concerns the guardians, or a vote has overridden the veto. You can propose reversing it instead.',
  ],
  GroundNotListed: [422, 'the charter does not allow a veto on this ground', 'Choose one of the grounds it lists.'],
  VetoedAlready: [409, 'you have already vetoed this proposal', 'You do not need to do anything else.'],
  VetoWindowOver: [409, 'the deadline for a veto has passed', 'You can propose reversing the decision instead.'],
});

const longer = (a: Duration = {}, b: Duration = {}): Duration => (msOfDuration(b) > msOfDuration(a) ? b : a);

/** How long a close result waits. A community that votes within hours does not wait for days. */
export const closeWaitIn = ({ contest, voting }: Rules): Duration | undefined =>
  msOfDuration(voting) >= msOfDuration(contest?.close ?? {}) ? contest?.close : undefined;

/** What stands between a measure's certificate and its enactment: of the times that it is held to, the longest. */
export function aftermathFor(measure: Measure, rules: Rules): Aftermath | undefined {
  const longest = (
    said: (rules: Rules, of: DecisionClass) => Duration | undefined,
    least: Duration = {},
  ): Duration | undefined => {
    const time = saidFor(measure, rules, said).reduce<Duration>(longer, least);
    return msOfDuration(time) > msOfDuration(least) ? time : undefined;
  };
  const [contest, timelock] = [longest((one, of) => one.contest?.[of]), longest((one, of) => one.timelock?.[of])];
  // A close vote waits so that it can be disputed: without arbiters nobody can.
  const hasArbiters = rules.disputes !== undefined && rules.disputes.arbiters > 0;
  const close = hasArbiters ? longest(closeWaitIn, contest) : undefined;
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

/** When what has passed at an instant is enacted at the earliest. */
export const earliestEnactment = (certified: Instant, { contest, close, timelock, veto }: Aftermath = {}): Instant =>
  after(after(certified, longer(contest, close)), longer(timelock, veto?.window));

/** How long a vote can be disputed with enactment waiting: longer, where so few could have turned it. */
function contestOf({ frozen }: PresentProposal, certificate: Certificate): Duration {
  const { contest = {}, close } = frozen?.aftermath ?? {};
  return close && isClose(certificate, frozen?.corrections) ? close : contest;
}

/** The wait that begins now, if there is one: guardians have their time in it, but not after a vote that overrode them. */
function waiting(
  { proposal: id, frozen }: PresentProposal,
  reason: TimelockReason,
  now: Instant,
): ProposalEvent | undefined {
  const { timelock = {}, veto } = frozen?.aftermath ?? {};
  const vetoed = reason === 'VetoOverridden' ? undefined : veto;
  if (msOfDuration(timelock) === 0 && !vetoed && reason !== 'VetoOverridden') return undefined;
  const until = after(now, longer(timelock, vetoed?.window));
  return {
    type: 'ProposalTimelocked',
    data: { proposal: id, reason, until, ...(vetoed ? { vetoUntil: after(now, vetoed.window) } : {}) },
  };
}

/**
 * What follows a certificate in the same breath; nothing where the charter has nothing between it and enactment. `lot`: what the service commits to for the
 * lots of arbiters, where there are any.
 */
export function afterCertified(
  present: PresentProposal,
  certificate: Certificate,
  { now, lot }: { readonly now: Instant; readonly lot?: string | undefined },
): ProposalEvent[] {
  const { proposal: id, frozen, rollRound } = present;
  const { outcome } = certificate;
  const { disputes } = frozen?.aftermath ?? {};
  const contest = contestOf(present, certificate);
  // It waits for nobody; but whoever could have voted ordinarily can have it looked at for as long as it holds by itself.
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
  // The vote on a veto waits for nothing but disputes.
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
    ? [waiting(present, rollRound === undefined ? 'Certified' : 'VetoOverridden', now) ?? []].flat()
    : upheld;
}

/** A vote of the roll of the one before on whether the guardians' veto stands; `sealing`: whom its ballots are sealed for, where they are. */
export const overrideVote = (present: PresentProposal, now: Instant, sealing: Frozen['sealing']): ProposalEvent[] => {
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
            ...watchedAs(present),
            ...(sealing ? { sealing } : {}),
          },
        },
      ]
    : [];
};

/** Whether a measure ends what guardians are: it takes one of them out of office, or changes the rules of the veto, and nothing that could hide behind them. */
function isOnGuardians(measure: SingleMeasure, membershipOf: (person: string) => Membership): boolean {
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

interface Vetoing {
  readonly membership: Membership;
  /** Who acts for the parties that its measure is about. */
  readonly representatives: readonly string[];
  readonly membershipOf: (person: string) => Membership;
  /** What ballots of the next round are sealed for, where this one's were. */
  readonly sealedFor?: () => Frozen['sealing'];
}

/** What a proposal is owed at the end of its contest. */
export const contestOwed = (proposal: string): string => `contest ${proposal}`;

export const aftermath = decider<ProposalEvent, Proposal>()({
  ...proposal,
  decide: {
    EndContest(
      _: EndContest,
      state,
      { disputes, now }: { readonly disputes: Disputes } & Act,
    ): Decision<ProposalEvent> {
      return inPhase(state, ['contestable', 'failed', 'veto-upheld'], (present) => {
        const { status, certificate, contestableUntil: until } = present;
        if (until === undefined || now < until) return refuse(proposalRejections.NotYetDue({ due: until ?? null }));
        if (staying(disputes, present.round).length > 0)
          return refuse(proposalRejections.NotYetDue({ due: 'the end of its disputes' }));
        // A dispute keeps a contest from its end, too.
        if (disputes.every(({ round }) => round !== present.round) && comesAnew(present, until, now)) {
          const counted = certificate as Certificate;
          return accept({
            type: 'ProposalContestable',
            data: {
              proposal: present.proposal,
              until: after(now, contestOf(present, counted)),
              outcome: counted.outcome,
              again: true,
            },
          });
        }
        // Nothing waits for the end of it where it failed.
        if (status !== 'contestable')
          return refuse(
            proposalRejections.WrongPhase({ phase: status }),
            undertakingSettled(contestOwed(present.proposal)),
          );
        return accept(
          waiting(present, present.rollRound === undefined ? 'ContestOver' : 'VetoOverridden', now) ?? {
            type: 'ProposalReleased',
            data: { proposal: present.proposal, reason: 'ContestOver' },
          },
        );
      });
    },

    EndTimelock(_: EndTimelock, state, { now }: Act): Decision<ProposalEvent> {
      return inPhase(state, 'timelocked', (present) => {
        const { reason, until: due, vetoUntil } = present.timelock as NonNullable<typeof present.timelock>;
        if (now < due) return refuse(proposalRejections.NotYetDue({ due }));
        const { window } = present.frozen?.aftermath?.veto ?? {};
        if (vetoUntil !== undefined && window && comesAnew(present, due, now)) {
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
      { membership, representatives, membershipOf, sealedFor, actor, now }: Vetoing & Act,
    ): Decision<ProposalEvent> {
      return inPhase(state, 'timelocked', (present) => {
        const { proposal: id, text, frozen, timelock, vetoes = [] } = present;
        const { veto } = frozen?.aftermath ?? {};
        const vetoUntil = timelock?.vetoUntil;
        if (!holdsRole(membership, 'guardian')) return refuse(proposalRejections.GuardianRequired());
        // Guardians keep neither each other in office nor their own powers.
        if (
          !veto ||
          vetoUntil === undefined ||
          isOnGuardians(decidedIn(text, electedIn(present)).measure, membershipOf)
        )
          return refuse(vetoRejections.NoVeto());
        if (now >= vetoUntil) return refuse(vetoRejections.VetoWindowOver({ vetoUntil }));
        if (isConcerned(present, actor, representatives)) return refuse(proposalRejections.OwnCase());
        if (!veto.grounds.includes(ground)) return refuse(vetoRejections.GroundNotListed({ grounds: veto.grounds }));
        if (vetoes.some(({ guardian }) => guardian === actor)) return refuse(vetoRejections.VetoedAlready());
        const cast: ProposalEvent = { type: 'VetoCast', data: { proposal: id, guardian: actor, ground, reasons } };
        const guardians = [...vetoes.map(({ guardian }) => guardian), actor];
        if (guardians.length < veto.guardians) return accept(cast);
        const sealing = frozen?.sealing && sealedFor?.();
        return accept<ProposalEvent>(
          cast,
          { type: 'ProposalVetoed', data: { proposal: id, guardians } },
          ...overrideVote(present, now, sealing),
        );
      });
    },
  },
});
