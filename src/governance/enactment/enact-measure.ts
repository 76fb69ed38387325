// Enacts a passed proposal on the charter, or refuses if the relevant part of the charter has changed since the
// proposal was frozen. Both outcomes are recorded on the charter's stream, so only one of two rival proposals can win.
import {
  accept,
  after,
  decider,
  refuse,
  Rejection,
  type Act,
  type Decision,
  type Duration,
  type Instant,
  defined,
} from '#kernel';
import {
  applyRulesChange,
  charter,
  capByEmergencyLimit,
  findHoldToRepeat,
  findProtocolInForce,
  isInForce,
  isBarrierLiftable,
  MAX_HOLD_HOURS,
  findRemainingEffect,
  resolutionTermsOf,
  suspensionOf,
  findEnactmentResult,
  type Charter,
  type CharterEvent,
  type CharterInForce,
  type ProtocolInForce,
  type CharterPart,
  councilFlagOf,
  isForCouncil,
} from '#community';
import { seatOrdersOf, type OrderOutcome } from './orders.ts';
import { decidedTextOf, expiresBy, type ProposedText, type SingleMeasure } from '../proposal-state/measure.ts';
import { findCharterConflict } from '../proposal-state/overtaken.ts';
import type { ConcludeEnactment, EnactMeasure } from './enactment.commands.ts';
import type { ElectionFailure, ProposalEvent } from '../proposal-state/proposal.events.ts';
import { electedOptionOf, proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { enactmentRejections, proposalRejections, withProposalInPhase } from '../proposal-state/rejections.ts';
import { checkResolutionEnding, termsInEffect } from '../proposal-state/resolutions.ts';
import { requirementStatusOf, type RequiredProposals } from './requirements.ts';
import { NO_RIVALS, type RivalElections } from './rival-elections.ts';
import { checkEmergencyMeasure } from './emergency-limits.ts';
import { councilRecordOf, whyCouncilCannotDecide, type CouncilSetting } from '../proposal-state/council.ts';

const NOT_IN_TIME = 'NotEnactedInTime';

/**
 * The outcome of trying to enact a proposal, including carrying out any order on a person or party. Empty while
 * enactment is pending.
 */
export interface MeasureEnactmentResult {
  readonly enacted?: { readonly charterRevision: number };
  readonly refused?: { readonly touched: CharterPart; readonly movedTo: number; readonly clauses?: readonly string[] };
  /** Other changes have left the proposal with nothing to do. */
  readonly superseded?: { readonly touched: CharterPart; readonly movedTo: number; readonly by?: string };
  /** The measure or its order cannot be carried out. */
  readonly failed?: { readonly cause: string };
}

/**
 * Reads a proposal's enactment result from the charter. If it produced an order, `outcomeOf` gives that order's status.
 */
export function enactmentResultOf(
  state: Charter,
  proposal: string,
  outcomeOf: () => OrderOutcome,
): MeasureEnactmentResult {
  const settled = state.status === 'absent' ? undefined : findEnactmentResult(state, proposal);
  if (!settled) return {};
  if (settled.cause !== undefined) return { failed: { cause: settled.cause } };
  if (settled.ordered) {
    const outcome = outcomeOf();
    if (outcome === 'carried-out') return { enacted: { charterRevision: settled.charterRevision } };
    return outcome === 'pending' ? {} : { failed: { cause: outcome.name } };
  }
  const { refused: touched, charterRevision, superseded, clauses, by } = settled;
  if (touched === undefined) return { enacted: { charterRevision } };
  const moved = { touched, movedTo: charterRevision };
  return superseded
    ? { superseded: { ...moved, ...(by === undefined ? {} : { by }) } }
    : { refused: { ...moved, ...(clauses ? { clauses } : {}) } };
}

function ratifyEmergency(id: string, proposal: string, state: CharterInForce, now: string): CharterEvent {
  const decision = state.emergencies.find((one) => one.proposal === id);
  if (!decision) return { type: 'MeasureRefused', data: { proposal, cause: 'NothingToRatify' } };
  const stands = findRemainingEffect(state, decision, now);
  return { type: 'EmergencyRatified', data: { proposal, decision: id, ...(stands ? { stands } : {}) } };
}

function ratifySuspension(
  { kind: _kind, until: _asked, ...suspended }: Extract<SingleMeasure, { kind: 'ratify-suspension' }>,
  proposal: string,
  state: CharterInForce,
  until: Instant,
): CharterEvent {
  // A suspension applies to one revision of the protocol: the one now in force.
  const { charterRevision } = findProtocolInForce(state, suspended.protocol) as ProtocolInForce;
  return { type: 'SuspensionRatified', data: { proposal, ...suspended, charterRevision, until } };
}

function repeatHold(id: string, proposal: string, state: CharterInForce, now: string): CharterEvent {
  const found = findHoldToRepeat(state, id);
  if (found instanceof Rejection) return { type: 'MeasureRefused', data: { proposal, cause: found.name } };
  const { hold, incident, location } = found;
  const until = after(now, { hours: MAX_HOLD_HOURS });
  return { type: 'HoldRepeated', data: { proposal, hold, incident, location, until } };
}

function liftBarrier(
  barrier: string,
  proposal: string,
  state: CharterInForce,
  now: Instant,
  effect: Duration | undefined,
): CharterEvent {
  // Special case: the barrier was raised by an emergency decision that is not ratified yet. Another emergency decision
  // then lifts it for the whole of its remaining term.
  const unratified = state.barriers.find((one) => one.barrier === barrier && one.ifRatified !== undefined);
  return {
    type: 'BarrierLifted',
    data: {
      proposal,
      barrier,
      ...(effect ? { until: unratified?.until ?? after(now, effect) } : {}),
      charterRevision: state.revision + 1,
    },
  };
}

/**
 * Builds the charter event that enacts a measure. `effect` is set only for an emergency decision, and says how long the
 * decision may stay in force without ratification.
 */
function toCharterEvent(
  text: ProposedText<SingleMeasure>,
  proposal: string,
  state: CharterInForce,
  { newId, now }: Act,
  effect: Duration | undefined,
): CharterEvent {
  const { title, prose, measure } = text;
  const charterRevision = state.revision + 1;
  switch (measure.kind) {
    case 'adopt-protocol':
      return {
        type: 'ProtocolEnacted',
        data: {
          proposal,
          protocol: measure.protocol,
          title,
          prose,
          clauses: measure.clauses,
          ...(measure.origin ? { origin: measure.origin } : {}),
          ...(measure.until === undefined ? {} : capByEmergencyLimit(measure.until, now, effect)),
          charterRevision,
        },
      };
    case 'repeal-protocol':
      return { type: 'ProtocolRepealed', data: { proposal, protocol: measure.protocol, charterRevision } };
    case 'change-rules':
      return {
        type: 'RulesChanged',
        data: { proposal, rules: applyRulesChange(state.rules, measure.rules), charterRevision },
      };
    case 'change-charter-text':
      return { type: 'CharterTextChanged', data: { proposal, charterText: measure.text, charterRevision } };
    case 'rename-community':
      return { type: 'CommunityRenamed', data: { proposal, name: measure.name, charterRevision } };
    case 'raise-barrier': {
      const { kind: _, until, ...barrier } = measure;
      return {
        type: 'BarrierRaised',
        data: { proposal, title, ...barrier, ...capByEmergencyLimit(until, now, effect), charterRevision },
      };
    }
    case 'lift-barrier':
      return liftBarrier(measure.barrier, proposal, state, now, effect);
    case 'mandate-rally': {
      const { purpose, place, until } = measure;
      return {
        type: 'RallyMandated',
        data: { proposal, title, purpose, place, ...capByEmergencyLimit(until, now, effect) },
      };
    }
    case 'ratify-emergency':
      return ratifyEmergency(measure.decision, proposal, state, now);
    case 'ratify-suspension':
      return ratifySuspension(measure, proposal, state, capByEmergencyLimit(measure.until, now, effect).until);
    case 'repeat-hold':
      return repeatHold(measure.hold, proposal, state, now);
    case 'register-party':
      return { type: 'MeasureOrdered', data: { proposal, order: { ...measure, party: newId('party') } } };
    case 'grant-role':
    case 'recall-role':
    case 'expel-member':
    case 'ally-party':
    case 'expel-party':
      return { type: 'MeasureOrdered', data: { proposal, order: measure } };
    case 'resolution':
      return {
        type: 'ResolutionAdopted',
        data: { proposal, title, prose, ...termsInEffect(resolutionTermsOf(measure), text, state) },
      };
  }
}

/** How long a passed proposal waits for the proposals it requires before it expires. */
const MAX_WAIT = { days: 365 };

interface EnactmentContext extends Act, CouncilSetting {
  readonly proposal: Proposal;
  readonly required?: RequiredProposals;
  readonly forgoers?: readonly string[];
  readonly rivals?: RivalElections;
}

export const enactMeasureDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'enactment',
  decide: {
    EnactMeasure(
      _: EnactMeasure,
      state,
      { proposal, required = {}, forgoers = [], rivals = NO_RIVALS, ...act }: EnactmentContext,
    ): Decision<CharterEvent> {
      if (!isInForce(state) || proposal.status !== 'passed' || !proposal.frozen)
        return refuse(enactmentRejections.NotPassed());
      const { proposal: id, frozen } = proposal;
      const before = findEnactmentResult(state, id);
      // A proposal is enacted or refused only once. The exception is one that was refused, then rebased and passed
      // again.
      if (before && (before.refused === undefined || before.frozenAt === frozen.charterRevision))
        return refuse(enactmentRejections.AlreadyConcluded());
      const { now } = act;
      const giveUp = (cause: string, closes?: string) =>
        accept<CharterEvent>({ type: 'MeasureRefused', data: { proposal: id, cause, ...defined({ closes }) } });
      const others = requirementStatusOf(proposal.text, required, now);
      if (others === 'failed') return giveUp('CannotBeRequired');
      if (others === 'pending') {
        if (proposal.passedAt !== undefined && now >= after(proposal.passedAt, MAX_WAIT)) return giveUp(NOT_IN_TIME);
        return refuse(enactmentRejections.AwaitsAnother({ requires: proposal.text.requires }));
      }
      const decided = decidedTextOf(proposal.text, electedOptionOf(proposal));
      const { measure } = decided;
      const overtaken = findCharterConflict(state, decided, frozen, now);
      if (overtaken) {
        const { superseded, ...moved } = overtaken;
        return accept({
          type: 'EnactmentRefused',
          data: {
            proposal: id,
            ...moved,
            frozenAt: frozen.charterRevision,
            reason: superseded ? 'Superseded' : 'NeedsRebase',
          },
        });
      }
      if (expiresBy(measure, now)) return giveUp('SunsetTooEarly');
      // An emergency protocol expires without changing the charter's revision, so the conflict check above misses it.
      if (measure.kind === 'repeal-protocol' && !findProtocolInForce(state, measure.protocol)) {
        const wasOfCouncil = councilRecordOf(state).lastDecidedBy(measure.protocol) === 'council';
        return giveUp('ProtocolNotInForce', wasOfCouncil && !isForCouncil(decided) ? measure.protocol : undefined);
      }
      if (measure.kind === 'lift-barrier' && !isBarrierLiftable(state, measure.barrier, now))
        return giveUp('BarrierNotRaised');
      if (measure.kind === 'ratify-suspension' && !suspensionOf(state, measure, now))
        return giveUp('ClauseNotSuspended');
      const cannotEnd = checkResolutionEnding(decided, state);
      if (cannotEnd) return giveUp(cannotEnd.name);
      // Two emergency sessions may have passed the same measure. The members may have overtaken their council.
      const fault = frozen.emergency
        ? checkEmergencyMeasure(measure, state)
        : whyCouncilCannotDecide(decided, councilRecordOf(state), act);
      if (fault) return giveUp(fault.name);
      if (rivals.isOvertaken) return giveUp(enactmentRejections.SeatsFilledSince().name);
      const orders = seatOrdersOf(proposal, forgoers, rivals.earlierWinners);
      if (orders[0]) return accept({ type: 'MeasureOrdered', data: { proposal: id, order: orders[0], orders } });
      const event = toCharterEvent(decided, id, state, act, frozen.emergency?.effect);
      return accept({ ...event, data: { ...event.data, ...councilFlagOf(decided) } } as CharterEvent);
    },
  },
});

/** Records the result of enactment on the proposal's own stream. */
export const enactmentConclusionDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    ConcludeEnactment(
      _: ConcludeEnactment,
      state,
      { found, orders }: { readonly found: MeasureEnactmentResult; readonly orders?: ElectionFailure } & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'passed', ({ proposal: id }) => {
        if (found.enacted) {
          return accept({
            type: 'ProposalEnacted',
            data: { proposal: id, charterRevision: found.enacted.charterRevision },
          });
        }
        if (found.failed?.cause === NOT_IN_TIME)
          return accept({ type: 'ProposalExpired', data: { proposal: id, reason: NOT_IN_TIME, admitted: true } });
        if (found.failed)
          return accept({ type: 'EnactmentFailed', data: { proposal: id, ...found.failed, ...orders } });
        if (found.superseded)
          return accept({ type: 'ProposalSuperseded', data: { proposal: id, ...found.superseded } });
        if (found.refused) return accept({ type: 'ProposalNeedsRebase', data: { proposal: id, ...found.refused } });
        return refuse(proposalRejections.NotYetDue({ due: 'its enactment' }));
      });
    },
  },
});
