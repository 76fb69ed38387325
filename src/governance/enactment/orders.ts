// Carries out a vote's order on a person or party, such as granting a role. The event goes on that person's or party's
// stream. An order is either carried out or abandoned, never both: each of the two appends fails if the other's stream
// has changed.
import {
  accept,
  after,
  decider,
  defined,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Rejection,
} from '#kernel';
import {
  charter,
  CHARTER_STREAM,
  isMemberOrSuspended,
  communityRejections,
  findIndispensableRoles,
  holdsRole,
  isInForce,
  isMember,
  isRegistered,
  membership,
  needsSuccessor,
  party,
  partyStream,
  findEnactmentResult,
  type Membership,
  type MembershipEvent,
  type Office,
  type Order,
  type OrderOnParty,
  type OrderOnPerson,
  type OrderOnRole,
  type Party,
  type PartyEvent,
  loadCandidate,
  type Candidate,
} from '#community';
import type { Load } from '#runtime';
import type { ElectionFailure } from '../proposal-state/proposal.events.ts';
import type { CarryOutOnParty, CarryOutOnPerson } from './enactment.commands.ts';
import { firstDayOf, sharedTermOf, singleMeasuresOf } from '../proposal-state/measure.ts';
import {
  electedOptionsOf,
  proposalFold,
  proposalStream,
  type ExistingProposal,
  type Proposal,
} from '../proposal-state/proposal.ts';
import { enactmentRejections, proposalRejections } from '../proposal-state/rejections.ts';
import { grantsTo, recallsAfter } from '../proposal-state/seats.ts';
import { undertakingSettledEvent } from '../proposal-state/undertaking.events.ts';
import { findVotesWon, loadWonTerms } from '../protocol-status/won-terms.queries.ts';
import { loadRivalElections } from './rival-elections.ts';

/** An order, with the current state of the person or party it applies to. */
export type OrderTarget =
  | {
      readonly order: OrderOnPerson;
      readonly membership: Candidate;
      /** The person's roles that too few other people hold. */
      readonly indispensable: readonly Office[];
      /** For a recall, the votes whose terms it ends before they begin. Being replaced by an election ends none. */
      readonly wonIn?: readonly string[];
      /** For a grant, whether the winner has declined it or was recalled. */
      readonly isForgone?: boolean;
      /** For a replaced holder, whether another vote has given them a term with the same first day. */
      readonly isSpared?: boolean;
      /** Whether a later election has filled the seats. */
      readonly isOvertaken?: boolean;
      /** Set for an order of an election to a role. It is filled once every winner has taken their seat, or never will. */
      readonly election?: { readonly isFilled: boolean };
    }
  | { readonly order: OrderOnParty; readonly party: Party };

/**
 * The active roles that the person would lose through an order. Empty for an order that grants a role. Also empty for a
 * suspended person, whose roles are already inactive.
 */
function rolesLostBy(order: OrderOnPerson, standing: Membership): readonly string[] {
  if (order.kind === 'grant-role' || !isMember(standing)) return [];
  return standing.roles.filter((role) => order.kind !== 'recall-role' || role === order.role);
}

const hasForgone = ({ forgone = [] }: Membership, proposal: string): boolean => forgone.includes(proposal);

async function loadOrderTarget(order: Order, proposal: string, load: Load, now: Instant): Promise<OrderTarget> {
  if (!('person' in order)) return { order, party: load(party, partyStream(order.party)) };
  const standing = loadCandidate(order.person, load);
  return {
    order,
    membership: standing,
    indispensable: findIndispensableRoles(rolesLostBy(order, standing), order.person, load),
    wonIn: order.kind === 'recall-role' ? findVotesWon(await loadWonTerms(load, now), order) : [],
    isForgone: hasForgone(standing, proposal),
  };
}

/** What a passed election to a role orders: the winners take their seats, and then the replaced holders lose theirs. */
export function seatOrdersOf(
  proposal: ExistingProposal,
  forgoers: readonly string[],
  earlierWinners: readonly string[],
): OrderOnRole[] {
  const { measure } = proposal.text;
  const winners = sharedTermOf(measure) ? electedOptionsOf(proposal) : [];
  const holders = new Set([...(proposal.roll?.holders ?? []), ...earlierWinners]);
  const recalls = recallsAfter(measure, winners, [...holders], forgoers);
  const grants = grantsTo(measure, winners).filter(({ person }) => !recalls.some((one) => one.person === person));
  return [...grants, ...recalls];
}

/** The candidates who won, but will not begin their term. */
export const loadForgoers = (vote: ExistingProposal, load: Load): string[] =>
  grantsTo(vote.text.measure, electedOptionsOf(vote))
    .map(({ person }) => person)
    .filter((person) => hasForgone(loadCandidate(person, load), vote.proposal));

/** The key of the obligation for one of an election's orders. Obligations run in key order, so grants come first. */
export const seatOrderKey = (proposal: string, { kind, person }: Pick<OrderOnPerson, 'kind' | 'person'>): string =>
  `${proposal} ${kind} ${person}`;

/** Of two votes with one first day, neither unseats the other's winners, unless it ends an earlier election's terms. */
function hasBegunSameTerm(vote: Proposal, { role }: OrderOnRole, { carriedOut = [] }: Membership, load: Load): boolean {
  const from = vote.status === 'absent' ? undefined : firstDayOf(vote.text.measure);
  const grantsSameTerm = (other: Proposal) =>
    other.status !== 'absent' &&
    singleMeasuresOf(other.text.measure).some(
      (way) => way.kind === 'grant-role' && way.role === role && way.from === from,
    );
  return from !== undefined && carriedOut.some((id) => grantsSameTerm(load(proposalFold, proposalStream(id))));
}

/** Loads the orders that the charter recorded for a proposal, with their targets. Only an election has several. */
export async function loadOrderTargets(proposal: string, load: Load, now: Instant): Promise<OrderTarget[]> {
  const self = load(charter, CHARTER_STREAM);
  if (!isInForce(self)) return [];
  const { ordered, orders } = findEnactmentResult(self, proposal) ?? {};
  if (!orders) return ordered ? [await loadOrderTarget(ordered, proposal, load, now)] : [];
  const seats = orders.map((order) => ({ order, membership: loadCandidate(order.person, load) }));
  const winners = seats.filter(({ order }) => order.kind === 'grant-role');
  const vote = load(proposalFold, proposalStream(proposal));
  const leaversCount = vote.status !== 'absent' && vote.roll?.replacesDespiteLeavers;
  const fillsSeat = (winner: Membership) =>
    winner.carriedOut?.includes(proposal) ||
    hasForgone(winner, proposal) ||
    (leaversCount && !isMemberOrSuspended(winner));
  const election = { isFilled: winners.every((one) => fillsSeat(one.membership)) };
  // The list of a role's holders lags behind, and may not have the winners yet.
  const seated = winners.filter((one) => holdsRole(one.membership, one.order.role)).map(({ order }) => order);
  const { isOvertaken, earlierWinners } = await loadRivalElections(vote, load, now);
  return seats.map(({ order, membership: standing }) => {
    const lost = needsSuccessor(self.rules, order.role, seated) ? rolesLostBy(order, standing) : [];
    const indispensable = findIndispensableRoles(lost, order.person, load);
    const keepsTerm = () => !earlierWinners.includes(order.person) && hasBegunSameTerm(vote, order, standing, load);
    const isSpared = order.kind === 'recall-role' && (isOvertaken || keepsTerm());
    return {
      order,
      membership: standing,
      indispensable,
      isForgone: hasForgone(standing, proposal),
      isSpared,
      isOvertaken,
      election,
    };
  });
}

/**
 * Why an order cannot apply to this person. Ignores the minimum number of role holders, because a successor may be
 * found in time.
 */
export function checkOrderOnPerson(
  order: OrderOnPerson,
  standing: Candidate,
  now: Instant,
  wonIn: readonly string[] = [],
): Rejection | undefined {
  if (order.kind === 'expel-member')
    return isMemberOrSuspended(standing) ? undefined : communityRejections.NotAMember();
  const { role } = order;
  if (order.kind === 'recall-role')
    return standing.roles.includes(role) || wonIn.length > 0 ? undefined : communityRejections.RoleNotHeld({ role });
  const isHeld = standing.roles.includes(role) && standing.terms?.[role] === order.until;
  return checkCandidate(order, standing, now) ?? (isHeld ? communityRejections.RoleHeldAlready({ role }) : undefined);
}

/** Why a person cannot be elected to a role. In an election, its present holders may stand. */
export function checkCandidate(
  { role, until }: { readonly role: Office; readonly until?: Instant },
  standing: Candidate,
  now: Instant,
): Rejection | undefined {
  // A suspended member can be elected, and takes office when the suspension ends. Otherwise a steward could undo a vote
  // by suspending the winner.
  const isFromOutside = role === 'auditor' && standing.isOutsideRepresentative === true;
  if (!isMemberOrSuspended(standing) && !isFromOutside) return communityRejections.NotAMember();
  if (isFromOutside && until === undefined) return communityRejections.AuditNeedsLastDay();
  return until !== undefined && until <= now ? proposalRejections.SunsetTooEarly({ until, earliest: now }) : undefined;
}

export function checkOrderOnParty(order: OrderOnParty, state: Party): Rejection | undefined {
  if (order.kind === 'register-party') return undefined;
  if (!isRegistered(state)) return communityRejections.PartyNotRegistered({ parties: [order.party] });
  return order.kind === 'ally-party' && state.status === 'allied' ? communityRejections.AlliedAlready() : undefined;
}

/** A member who leaves during the vote on their expulsion is still expelled, so they cannot rejoin the next day. */
const leftBeforeExpulsion = (order: OrderOnPerson, { status, endedAt }: Membership): boolean =>
  order.kind === 'expel-member' && endedAt !== undefined && status !== 'expelled';

/** Why an order cannot be carried out now; undefined when it can. */
function whyCannotCarryOut(concerned: OrderTarget, now: Instant): Rejection | undefined {
  if ('party' in concerned) return checkOrderOnParty(concerned.order, concerned.party);
  const { order, membership: standing, indispensable: needed, election, wonIn, isForgone } = concerned;
  if (concerned.isOvertaken) return enactmentRejections.SeatsFilledSince();
  if (isForgone && order.kind === 'grant-role') return communityRejections.TermForgone();
  if (election && order.kind === 'grant-role') return checkCandidate(order, standing, now);

  if (election && !election.isFilled) return proposalRejections.NotYetDue({ due: 'the filling of every seat' });
  return (
    (leftBeforeExpulsion(order, standing) ? undefined : checkOrderOnPerson(order, standing, now, wonIn)) ??
    (needed.length > 0 ? communityRejections.RoleMinimum({ roles: needed }) : undefined)
  );
}

function isCarriedOut(proposal: string, concerned: OrderTarget): boolean {
  if ('party' in concerned) return concerned.party.status !== 'absent' && concerned.party.carriedOut.includes(proposal);
  const { order, membership: standing, election } = concerned;
  if (concerned.isSpared) return true;
  // A holder who has stepped down need not be replaced.
  if (election && order.kind === 'recall-role' && !standing.roles.includes(order.role)) return true;
  return standing.carriedOut?.includes(proposal) ?? false;
}

/** The status of an order, or the reason it cannot be carried out. */
export type OrderOutcome = 'carried-out' | 'pending' | Rejection;

/** How long to retry an order that is blocked for a temporary reason, such as too few other holders of a role. */
const RETRY_PERIOD = { days: 30 };
const TEMPORARY_REJECTIONS: readonly string[] = ['RoleMinimum'];

/**
 * Whether an order is carried out, still pending, or has failed. `since` is when the proposal became ready for
 * enactment, which starts the retry period.
 */
export function orderOutcomeOf(
  concerned: OrderTarget,
  proposal: string,
  { now, since }: { readonly now: Instant; readonly since: Instant },
): OrderOutcome {
  if (isCarriedOut(proposal, concerned)) return 'carried-out';
  const cause = whyCannotCarryOut(concerned, now);
  return cause && !(TEMPORARY_REJECTIONS.includes(cause.name) && now < after(since, RETRY_PERIOD)) ? cause : 'pending';
}

/** An election fails only once everything else that it orders has been done. */
export const combineOutcomes = (outcomes: readonly OrderOutcome[]): OrderOutcome =>
  outcomes.includes('pending') ? 'pending' : (outcomes.find((one) => one !== 'carried-out') ?? 'carried-out');

/** For an election, which orders have failed, and whether any other was carried out. */
export function summariseOrders(
  targets: readonly OrderTarget[],
  outcomes: readonly OrderOutcome[],
  proposal: string,
): ElectionFailure {
  if (!targets.some((one) => 'election' in one)) return {};
  const undone = targets.flatMap(({ order }, i) => {
    const outcome = outcomes[i];
    return 'person' in order && typeof outcome === 'object' ? { person: order.person, cause: outcome.name } : [];
  });
  const isPartlyDone = targets.some((one) => 'membership' in one && one.membership.carriedOut?.includes(proposal));
  return isPartlyDone ? { undone, partly: true } : { undone };
}

export interface CarryingOutContext {
  readonly concerned: OrderTarget | undefined;
  readonly proposal: Proposal;
}

/** Accepts a pending order with the event that `toEvent` builds, or refuses it. */
function carryOut<E extends Event>(
  { concerned, proposal, now }: CarryingOutContext & Act,
  toEvent: (of: OrderTarget, proposal: string) => E | undefined,
): Decision<E> {
  const waits = concerned && proposal.status === 'passed' && !isCarriedOut(proposal.proposal, concerned);
  const event = waits ? toEvent(concerned, proposal.proposal) : undefined;
  if (!waits || !event) return refuse(proposalRejections.NothingToCarryOut());
  const fault = whyCannotCarryOut(concerned, now);
  return fault ? refuse(fault) : accept(event);
}

function toMembershipEvent(concerned: OrderTarget, proposal: string): MembershipEvent | undefined {
  if (!('membership' in concerned)) return undefined;
  const { order, membership: standing, wonIn = [] } = concerned;
  const { person } = order;
  switch (order.kind) {
    case 'expel-member':
      return { type: 'MemberExpelled', data: { person, roles: standing.roles, proposal } };
    case 'recall-role': {
      const notHeld = standing.roles.includes(order.role) ? undefined : (true as const);
      const unbegun = wonIn.length > 0 ? defined({ wonIn, notHeld }) : {};
      return { type: 'RoleRecalled', data: { person, role: order.role, proposal, ...unbegun } };
    }
    case 'grant-role':
      return { type: 'RoleGranted', data: { person, role: order.role, ...defined({ until: order.until }), proposal } };
  }
}

function toPartyEvent(concerned: OrderTarget, proposal: string): PartyEvent | undefined {
  if (!('party' in concerned)) return undefined;
  const { order } = concerned;
  switch (order.kind) {
    case 'register-party':
      return {
        type: 'PartyRegistered',
        data: { party: order.party, kind: order.partyKind, name: order.name, proposal },
      };
    case 'ally-party':
      return { type: 'PartyAllied', data: { party: order.party, proposal } };
    case 'expel-party':
      return { type: 'PartyExpelled', data: { party: order.party, proposal } };
  }
}

export const personOrderDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    CarryOutOnPerson(command: CarryOutOnPerson, _, context: CarryingOutContext & Act): Decision<MembershipEvent> {
      const { concerned, proposal } = context;
      // An election's order that is impossible or needless stays owed until the enactment is concluded.
      if (concerned && 'election' in concerned && proposal.status !== 'passed') {
        const key = seatOrderKey(command.proposal, concerned.order);
        return refuse(proposalRejections.NothingToCarryOut(), undertakingSettledEvent(key));
      }
      return carryOut(context, toMembershipEvent);
    },
  },
});

export const partyOrderDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    CarryOutOnParty: (_: CarryOutOnParty, _state, context: CarryingOutContext & Act) => carryOut(context, toPartyEvent),
  },
});
