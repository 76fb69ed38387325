// Carrying out: what a vote has decided about a person or a party is done on the stream of theirs, once, or cannot be done any more. The
// proposal is guarded while it is done, and they are while it is given up: so one of the two comes first, and the other does not come.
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
  belongs,
  communityRejections,
  indispensable,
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
  type Party,
  type PartyEvent,
} from '#community';
import type { Load } from '#runtime';
import type { CarryOutOnParty, CarryOutOnPerson } from '../proposals/proposal.commands.ts';
import type { Proposal } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';

/** An order with whom it concerns, as the log knows them while it is decided. */
export type Concerned =
  | {
      readonly order: OrderOnPerson;
      readonly membership: Membership;
      /** Roles of the person that too few others hold. */
      readonly indispensable: readonly Office[];
    }
  | { readonly order: OrderOnParty; readonly party: Party };

/** Roles that others would have to do without. Of who is suspended they do already, and what is granted takes nothing away. */
function lostBy(order: OrderOnPerson, standing: Membership): readonly string[] {
  if (order.kind === 'grant-role' || !isMember(standing)) return [];
  return order.kind === 'recall-role' ? [order.role] : standing.roles;
}

export function concernedBy(order: Order, load: Load): Concerned {
  if (!('person' in order)) return { order, party: load(party, partyStream(order.party)) };
  const standing = load(membership, memberStream(order.person));
  return { order, membership: standing, indispensable: indispensable(lostBy(order, standing), order.person, load) };
}

/** Whom the charter's order by a proposal concerns; undefined where there is nothing to carry out. */
export function concernedIn(proposal: string, load: Load): Concerned | undefined {
  const self = load(charter, CHARTER_STREAM);
  const ordered = self.status === 'absent' ? undefined : self.settled[proposal]?.ordered;
  return ordered && concernedBy(ordered, load);
}

/** Why an order makes no sense, whoever else holds the role: until then, a successor can be found for who cannot be spared now. */
export function faultOnPerson(order: OrderOnPerson, standing: Membership, now: Instant): Rejection | undefined {
  if (order.kind === 'expel-member') return belongs(standing) ? undefined : communityRejections.NotAMember();
  const { role } = order;
  if (order.kind === 'recall-role')
    return standing.roles.includes(role) ? undefined : communityRejections.RoleNotHeld({ role });
  const { until } = order;
  // Who is suspended can be elected, and holds the office when that is over: no steward undoes a vote by suspending who won it.
  if (!belongs(standing)) return communityRejections.NotAMember();
  if (until !== undefined && until <= now) return proposalRejections.SunsetTooEarly({ until, earliest: now });
  return standing.roles.includes(role) && standing.terms?.[role] === until
    ? communityRejections.RoleHeldAlready({ role })
    : undefined;
}

export function faultOnParty(order: OrderOnParty, state: Party): Rejection | undefined {
  if (order.kind === 'register-party') return undefined;
  if (!isRegistered(state)) return communityRejections.PartyNotRegistered({ parties: [order.party] });
  return order.kind === 'ally-party' && state.status === 'allied' ? communityRejections.AlliedAlready() : undefined;
}

/** Who leaves while others vote on an expulsion does not escape it by that, nor comes back the next day. */
const escapes = (order: OrderOnPerson, { status, endedAt }: Membership): boolean =>
  order.kind === 'expel-member' && endedAt !== undefined && status !== 'expelled';

/** Why an order cannot be carried out now; undefined when it can. */
function hindrance(concerned: Concerned, now: Instant): Rejection | undefined {
  if ('party' in concerned) return faultOnParty(concerned.order, concerned.party);
  const { order, membership: standing, indispensable: needed } = concerned;
  return (
    (escapes(order, standing) ? undefined : faultOnPerson(order, standing, now)) ??
    (needed.length > 0 ? communityRejections.RoleMinimum({ roles: needed }) : undefined)
  );
}

function isCarriedOut(proposal: string, concerned: Concerned): boolean {
  if ('membership' in concerned) return concerned.membership.carriedOut?.includes(proposal) ?? false;
  return concerned.party.status !== 'absent' && concerned.party.carriedOut.includes(proposal);
}

/** What has come of an order; or why nothing can. */
export type CameOf = 'carried-out' | 'pending' | Rejection;

/** How long an order is tried again that cannot be carried out for a cause that may pass: until somebody else holds the role, say. */
const PATIENCE = { days: 30 };
const PASSING: readonly string[] = ['RoleMinimum'];

/** `since`: when it had passed, with nothing left between it and its enactment. */
export function cameOf(
  concerned: Concerned,
  proposal: string,
  { now, since }: { readonly now: Instant; readonly since: Instant },
): CameOf {
  if (isCarriedOut(proposal, concerned)) return 'carried-out';
  const cause = hindrance(concerned, now);
  return cause && !(PASSING.includes(cause.name) && now < after(since, PATIENCE)) ? cause : 'pending';
}

export interface CarryingOutContext {
  readonly concerned: Concerned | undefined;
  readonly proposal: Proposal;
}

/** Decides on an order that waits to be carried out. */
function carryOut<E extends Event>(
  { concerned, proposal, now }: CarryingOutContext & Act,
  deed: (of: Concerned, proposal: string) => E | undefined,
): Decision<E> {
  const waits = concerned && proposal.status === 'passed' && !isCarriedOut(proposal.proposal, concerned);
  const event = waits ? deed(concerned, proposal.proposal) : undefined;
  if (!waits || !event) return refuse(proposalRejections.NothingToCarryOut());
  const fault = hindrance(concerned, now);
  return fault ? refuse(fault) : accept(event);
}

function doneToPerson(concerned: Concerned, proposal: string): MembershipEvent | undefined {
  if (!('membership' in concerned)) return undefined;
  const { order, membership: standing } = concerned;
  if (order.kind === 'expel-member')
    return { type: 'MemberExpelled', data: { person: order.person, roles: standing.roles, proposal } };
  const { person, role } = order;
  if (order.kind === 'recall-role') return { type: 'RoleRecalled', data: { person, role, proposal } };
  return {
    type: 'RoleGranted',
    data: { person, role, ...(order.until === undefined ? {} : { until: order.until }), proposal },
  };
}

function doneToParty(concerned: Concerned, proposal: string): PartyEvent | undefined {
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

export const onPerson = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    CarryOutOnPerson: (_: CarryOutOnPerson, _state, context: CarryingOutContext & Act) =>
      carryOut(context, doneToPerson),
  },
});

export const onParty = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    CarryOutOnParty: (_: CarryOutOnParty, _state, context: CarryingOutContext & Act) => carryOut(context, doneToParty),
  },
});
