// Carries out a vote's order on a person or party, such as granting a role. The event goes on that person's or party's
// stream. An order is either carried out or abandoned, never both: each of the two appends fails if the other's stream
// has changed.
import {
  accept,
  after,
  decider,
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
  isMember,
  isRegistered,
  membership,
  memberStream,
  party,
  partyStream,
  type Membership,
  type MembershipEvent,
  type Office,
  type Order,
  type OrderOnParty,
  type OrderOnPerson,
  type OrderOnRole,
  type Party,
  type PartyEvent,
} from '#community';
import type { Load } from '#runtime';
import type { CarryOutOnParty, CarryOutOnPerson } from './enactment.commands.ts';
import type { Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';

/** An order, with the current state of the person or party it applies to. */
export type OrderTarget =
  | {
      readonly order: OrderOnPerson;
      readonly membership: Membership;
      /** The person's roles that too few other people hold. */
      readonly indispensable: readonly Office[];
    }
  | { readonly order: OrderOnParty; readonly party: Party };

/**
 * The active roles that the person would lose through an order. Empty for an order that grants a role. Also empty for a
 * suspended person, whose roles are already inactive.
 */
function rolesLostBy(order: OrderOnPerson, standing: Membership): readonly string[] {
  if (order.kind === 'grant-role' || !isMember(standing)) return [];
  return order.kind === 'recall-role' ? [order.role] : standing.roles;
}

export function loadOrderTarget(order: Order, load: Load): OrderTarget {
  if (!('person' in order)) return { order, party: load(party, partyStream(order.party)) };
  const standing = load(membership, memberStream(order.person));
  return {
    order,
    membership: standing,
    indispensable: findIndispensableRoles(rolesLostBy(order, standing), order.person, load),
  };
}

/** Loads the order that the charter recorded for a proposal, with its target. Undefined if there is no order. */
export function findOrderTarget(proposal: string, load: Load): OrderTarget | undefined {
  const self = load(charter, CHARTER_STREAM);
  const ordered = self.status === 'absent' ? undefined : self.settled[proposal]?.ordered;
  return ordered && loadOrderTarget(ordered, load);
}

/**
 * Why an order cannot apply to this person. Ignores the minimum number of role holders, because a successor may be
 * found in time.
 */
export function checkOrderOnPerson(order: OrderOnPerson, standing: Membership, now: Instant): Rejection | undefined {
  if (order.kind === 'expel-member')
    return isMemberOrSuspended(standing) ? undefined : communityRejections.NotAMember();
  const { role } = order;
  if (order.kind === 'recall-role')
    return standing.roles.includes(role) ? undefined : communityRejections.RoleNotHeld({ role });
  const isHeld = standing.roles.includes(role) && standing.terms?.[role] === order.until;
  return checkCandidate(order, standing, now) ?? (isHeld ? communityRejections.RoleHeldAlready({ role }) : undefined);
}

/** Why a person cannot be elected to a role. In an election, its present holders may stand. */
export function checkCandidate(
  { until }: { readonly until?: Instant },
  standing: Membership,
  now: Instant,
): Rejection | undefined {
  // A suspended member can be elected, and takes office when the suspension ends. Otherwise a steward could undo a vote
  // by suspending the winner.
  if (!isMemberOrSuspended(standing)) return communityRejections.NotAMember();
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
  const { order, membership: standing, indispensable: needed } = concerned;
  return (
    (leftBeforeExpulsion(order, standing) ? undefined : checkOrderOnPerson(order, standing, now)) ??
    (needed.length > 0 ? communityRejections.RoleMinimum({ roles: needed }) : undefined)
  );
}

function isCarriedOut(proposal: string, concerned: OrderTarget): boolean {
  if ('membership' in concerned) return concerned.membership.carriedOut?.includes(proposal) ?? false;
  return concerned.party.status !== 'absent' && concerned.party.carriedOut.includes(proposal);
}

/** The status of an order, or the reason it cannot be carried out. */
export type OrderOutcome = 'carried-out' | 'pending' | Rejection;

/** How long to retry an order that is blocked for a temporary reason, such as too few other holders of a role. */
export const RETRY_PERIOD = { days: 30 };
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
  const { order, membership: standing } = concerned;
  if (order.kind === 'expel-member')
    return { type: 'MemberExpelled', data: { person: order.person, roles: standing.roles, proposal } };
  return toRoleEvent(order, proposal);
}

export function toRoleEvent(order: OrderOnRole, proposal: string): MembershipEvent {
  const { person, role } = order;
  if (order.kind === 'recall-role') return { type: 'RoleRecalled', data: { person, role, proposal } };
  return {
    type: 'RoleGranted',
    data: { person, role, ...(order.until === undefined ? {} : { until: order.until }), proposal },
  };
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
    CarryOutOnPerson: (_: CarryOutOnPerson, _state, context: CarryingOutContext & Act) =>
      carryOut(context, toMembershipEvent),
  },
});

export const partyOrderDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    CarryOutOnParty: (_: CarryOutOnParty, _state, context: CarryingOutContext & Act) => carryOut(context, toPartyEvent),
  },
});
