// Works out what follows a certificate: a contest period, a timelock or an override vote.
import { after, msOfDuration, type Duration, type Instant, defined } from '#kernel';
import type { DecisionClass, Rules } from '#community';
import { earliestEnactment, longerDuration } from '../proposal-state/earliest-start.ts';
import { contestPeriodOf } from '../proposal-state/contest-period.ts';
import { applicableSettings, firstDayOf, type Measure } from '../proposal-state/measure.ts';
import type { ProposalEvent, TimelockReason } from '../proposal-state/proposal.events.ts';
import type { ExistingProposal } from '../proposal-state/proposal.ts';
import type { Certificate, FrozenTerms, EnactmentDelays } from '../proposal-state/certificate.ts';
import { outageWatchFlag } from '../proposal-state/extensions.ts';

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
  const contest = longestApplicablePeriod((one, of) => one.contest?.[of]);
  const timelock = longestApplicablePeriod((one, of) => one.timelock?.[of]);
  // The extra wait after a close result gives people time to dispute it. Without arbiters there can be no dispute, so
  // there is no extra wait.
  const hasArbiters = rules.disputes !== undefined && rules.disputes.arbiters > 0;
  const close = hasArbiters ? longestApplicablePeriod(closeResultContestPeriodOf, contest) : undefined;
  const veto = rules.veto && rules.veto.guardians > 0 ? { ...rules.veto, voting: rules.voting } : undefined;
  const disputes = (contest || close) && rules.disputes && hasArbiters ? { disputes: rules.disputes } : {};
  const notBefore = firstDayOf(measure);
  return contest || close || timelock || veto || notBefore
    ? {
        ...(contest ? { contest } : {}),
        ...(close ? { close } : {}),
        ...(timelock ? { timelock } : {}),
        ...(veto ? { veto } : {}),
        ...disputes,
        ...defined({ notBefore }),
      }
    : undefined;
}

/**
 * Builds the event that starts the timelock, or returns undefined if none applies. Guardians can veto during the
 * timelock, unless a vote has already overridden their veto.
 */
export function startTimelock(
  { proposal: id, frozen }: ExistingProposal,
  reason: TimelockReason,
  now: Instant,
): ProposalEvent | undefined {
  const { timelock = {}, veto, notBefore = now } = frozen?.aftermath ?? {};
  const vetoed = reason === 'VetoOverridden' ? undefined : veto;
  const until = earliestEnactment(now, { timelock, notBefore, ...defined({ veto: vetoed }) });
  if (until <= now && !vetoed && reason !== 'VetoOverridden') return undefined;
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
  const renewable = outcome !== 'passed' && disputes ? { renewable: true as const } : {};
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
