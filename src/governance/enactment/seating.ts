// Carries out an election to a role: the winners take their seats, and then the holders whom they replace lose theirs.
// Each order goes on its person's stream, as an obligation of its own.
import {
  charter,
  CHARTER_STREAM,
  communityRejections,
  findIndispensableRoles,
  holdsRole,
  isInForce,
  isMember,
  membership,
  memberStream,
  needsSuccessor,
  type Membership,
  type MembershipEvent,
  type OrderOnRole,
} from '#community';
import { accept, after, decider, refuse, Rejection, type Act, type Decision, type Instant } from '#kernel';
import type { Load } from '#runtime';
import { contestedRoleOf } from '../proposal-state/measure.ts';
import { electedOptionsOf, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { grantsTo, outgoingHoldersOf } from '../proposal-state/seats.ts';
import { undertakingSettledEvent } from '../proposal-state/undertaking.events.ts';
import type { CarryOutOnSeat } from './enactment.commands.ts';
import { checkCandidate, RETRY_PERIOD, toRoleEvent, type OrderOutcome } from './orders.ts';

/** What a passed election to a role orders, grants first. Empty for any other proposal. */
export function seatOrdersOf(proposal: ExistingProposal): OrderOnRole[] {
  const { measure } = proposal.text;
  const role = contestedRoleOf(measure);
  if (!role) return [];
  const winners = electedOptionsOf(proposal);
  const outgoing = outgoingHoldersOf(measure, winners, proposal.roll?.holders ?? []);
  return [...grantsTo(measure, winners), ...outgoing.map((person) => ({ kind: 'recall-role' as const, person, role }))];
}

/** The key of an order's obligation. Obligations run in the order of their keys, so grants come before recalls. */
export const seatOrderKey = (proposal: string, { kind, person }: Pick<OrderOnRole, 'kind' | 'person'>): string =>
  `${proposal} ${kind} ${person}`;

/** An election's orders, and the state of the people whom they concern. */
export interface Seating {
  readonly orders: readonly OrderOnRole[];
  readonly membershipOf: (person: string) => Membership;
  /** Whether the role would have fewer holders than the charter requires without this one. */
  readonly isIndispensable: (order: OrderOnRole) => boolean;
}

/** Undefined unless the charter has recorded the orders of an election to a role. */
export function loadSeating(proposal: string, load: Load): Seating | undefined {
  const self = load(charter, CHARTER_STREAM);
  if (!isInForce(self)) return undefined;
  const orders = self.settled[proposal]?.orders;
  if (!orders) return undefined;
  const membershipOf = (person: string): Membership => load(membership, memberStream(person));
  return {
    orders,
    membershipOf,
    isIndispensable({ person, role }) {
      // The list of a role's holders lags behind, and may not have the winners yet.
      const seated = orders.filter((one) => one.kind === 'grant-role' && holdsRole(membershipOf(one.person), role));
      return needsSuccessor(self.rules, role, seated) && findIndispensableRoles([role], person, load).length > 0;
    },
  };
}

/** `due` if an order can be carried out now, or else the reason why it cannot. */
type OrderStatus = 'done' | 'due' | Rejection;

function statusOf(order: OrderOnRole, seating: Seating, proposal: string, now: Instant): OrderStatus {
  const standing = seating.membershipOf(order.person);
  if (standing.carriedOut?.includes(proposal)) return 'done';
  if (order.kind === 'grant-role') return checkCandidate(order, standing, now) ?? 'due';
  if (!standing.roles.includes(order.role)) return 'done';
  // If a winner has left in the meantime, a seat stays empty, and so nobody is removed.
  if (seating.orders.some((one) => one.kind === 'grant-role' && statusOf(one, seating, proposal, now) !== 'done'))
    return proposalRejections.NotYetDue({ due: 'the filling of every seat' });
  return isMember(standing) && seating.isIndispensable(order)
    ? communityRejections.RoleMinimum({ roles: [order.role] })
    : 'due';
}

/**
 * Whether an election is carried out, still pending, or has failed in part. It fails only once everything else that
 * can be done has been done. `since` starts the period for which a recall waits for enough other holders.
 */
export function seatingOutcomeOf(
  seating: Seating,
  proposal: string,
  { now, since }: { readonly now: Instant; readonly since: Instant },
): OrderOutcome {
  const statuses = seating.orders.map((order) => statusOf(order, seating, proposal, now));
  if (statuses.includes('due')) return 'pending';
  const cause = statuses.find((status) => status instanceof Rejection);
  if (!cause) return 'carried-out';
  return cause.name === 'RoleMinimum' && now < after(since, RETRY_PERIOD) ? 'pending' : cause;
}

interface Context extends Act {
  readonly proposal: Proposal;
  readonly seating: Seating | undefined;
}

export const seatingDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    CarryOutOnSeat(command: CarryOutOnSeat, _, { proposal, seating, now }: Context): Decision<MembershipEvent> {
      const { proposal: id, person } = command;
      const order = seating?.orders.find((one) => one.person === person);
      const nothing = proposalRejections.NothingToCarryOut();
      if (!seating || !order) return refuse(nothing);
      // An order that is impossible or needless stays owed until the enactment is concluded, because that can change.
      if (proposal.status !== 'passed') return refuse(nothing, undertakingSettledEvent(seatOrderKey(id, order)));
      const status = statusOf(order, seating, id, now);
      if (status === 'due') return accept(toRoleEvent(order, id));
      return refuse(status === 'done' ? nothing : status);
    },
  },
});
