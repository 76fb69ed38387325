// Checks a transfer against the protocols and barriers in force. For a forbidden transfer, builds the rejection and the
// event that records it.
import {
  appliesTo,
  barriersRaised,
  bindingsOf,
  bindsProducts,
  evaluate,
  holdsRole,
  inForceAs,
  isAbout,
  keepsIn,
  materialsWithin,
  stops,
  wordsOfBarrier,
  type Allotted,
  type BarrierResponse,
  type Binding,
  type Charter,
  type Clause,
  type ClauseKind,
  type Closure,
  type Denial,
  type Membership,
  type Movement,
  type Takings,
} from '#community';
import type { AttemptEvent, DecidingBarrier } from './attempt.events.ts';
import { massOf, ROLES, type Act, type Instant, type Quantity, type Rejection, type Role } from '#kernel';
import { isOutside, type Holder } from '../lots/holder.ts';
import type { Passes } from '../lots/lot.events.ts';
import type { HeldLot } from '../lots/lot.ts';
import { custodyRejections } from '../rejections.ts';

export interface Denied {
  /** Every clause that forbids the transfer, with its wording. */
  readonly clauses: readonly Denial[];
  /** Every barrier that blocks the transfer. Left out if there are none. */
  readonly barriers?: readonly DecidingBarrier[];
  /** The charter revision in force at the time of the check. */
  readonly charterRevision: number;
}

/** A transfer to check: the material, the party that would receive it, and the people involved. */
export interface Asked extends Pick<Movement, 'act' | 'material' | 'madeOf' | 'gets'> {
  readonly holder: Holder;
  /** The membership of the person who takes the material over. */
  readonly taker?: Membership;
  /** The membership of each other person who has confirmed the transfer. */
  readonly seconds?: readonly Membership[];
  /** The amount, if a quota or share could apply. */
  readonly quantity?: Quantity;
  /** The amounts already taken under the quotas that the receiver can use. */
  readonly takings?: Takings;
  /** The clauses under which the receiver has an overdue report or lot. */
  readonly overdue?: readonly string[];
  /** The times of the receiver's earlier siphon attempts, if a clause counts them. */
  readonly attempts?: readonly Instant[];
  /** The share that the transfer would use, if the community is giving the material away. */
  readonly allotted?: Allotted | undefined;
  /**
   * Set only if the material would leave the community. `inTransitSince` is the log position at which a carrier took it
   * over.
   */
  readonly leaves?: { readonly inTransitSince?: number };
}

/**
 * Returns the `leaves` field of a check. It is set if a lot that is owned or held inside the community would go to an
 * outside party.
 */
export function leaving(
  { heldSince }: HeldLot,
  { custodian, owner }: { readonly custodian: Holder; readonly owner: Holder },
  to: Holder,
): Pick<Asked, 'leaves'> {
  if (!isOutside(to) || (isOutside(custodian) && isOutside(owner))) return {};
  return { leaves: custodian.kind === 'carrier' && custodian.id !== to.id ? { inTransitSince: heldSince } : {} };
}

const rolesOf = (standing: Membership | undefined): readonly Role[] =>
  standing ? ROLES.filter((role) => holdsRole(standing, role)) : [];

/** Converts a check into the input that clauses are evaluated against. */
export function movement(
  {
    act,
    material,
    madeOf,
    gets,
    holder,
    taker,
    seconds = [],
    quantity,
    takings,
    overdue,
    attempts = [],
    allotted,
  }: Asked,
  at: Instant,
  keptIn = false,
): Movement {
  const mass = quantity && massOf(quantity);
  const limited = {
    ...(mass ? { mass } : {}),
    ...(takings ? { takings } : {}),
    ...(overdue ? { overdue } : {}),
    ...(allotted ? { allotted } : {}),
  };
  return {
    act,
    material,
    madeOf,
    gets,
    party: holder.id,
    external: isOutside(holder),
    roles: rolesOf(taker),
    seconded: seconds.map(rolesOf),
    attempts,
    ...(keptIn ? { keptIn } : {}),
    ...limited,
    at,
  };
}

function deniedBy(
  bindings: readonly Binding[],
  charter: Charter,
  at: Instant,
  asked: readonly Asked[],
): Denied | undefined {
  if (charter.status === 'absent') return undefined;
  const found = new Map<string, Denial>();
  const raised = barriersRaised(charter, at);
  for (const one of asked) {
    const keptIn = raised.some((barrier) => materialsWithin(one).some((material) => keepsIn(barrier, material)));
    const verdict = evaluate(bindings, movement(one, at, keptIn));
    if (!verdict.allowed) for (const denial of verdict.denied) found.set(`${denial.protocol} ${denial.clause}`, denial);
  }
  const barriers = raised.filter((barrier) =>
    asked.some(
      (one) =>
        one.leaves &&
        materialsWithin(one).some((material) => stops(barrier, { material, party: one.holder.id, ...one.leaves })),
    ),
  );
  if (found.size === 0 && barriers.length === 0) return undefined;
  const standing = barriers.map((one) => ({ barrier: one.barrier, words: wordsOfBarrier(one) }));
  return {
    clauses: [...found.values()],
    ...(standing.length > 0 ? { barriers: standing } : {}),
    charterRevision: charter.revision,
  };
}

/**
 * Returns each clause and barrier that forbids any of the transfers, without duplicates. Undefined if all are allowed.
 */
export const denied = (charter: Charter, at: Instant, ...asked: readonly Asked[]): Denied | undefined =>
  deniedBy(bindingsOf(charter, at), charter, at, asked);

/** The kinds of clause that limit how much a party may take. */
const LIMITING: readonly ClauseKind[] = ['untouchable', 'allocation'];

/** Like `checkTransfer`, but applies only the clauses that limit how much a party may take. Barriers still apply. */
export const deniedByLimits = (charter: Charter, at: Instant, asked: Asked): Denied | undefined =>
  deniedBy(
    bindingsOf(charter, at).map((one) => ({
      ...one,
      clauses: one.clauses.filter(({ kind }) => LIMITING.includes(kind)),
    })),
    charter,
    at,
    [asked],
  );

/**
 * Whether a clause bars certain parties from a material. Other clauses only regulate how it moves, whoever receives it.
 */
const keepsOut = (clause: Clause): boolean =>
  clause.kind === 'untouchable' || (clause.kind === 'barrier-response' && clause.closes !== undefined);

/** Whether a barrier or clause barred the party from the material. Only then is the refusal a siphon attempt. */
export const isKeptOut = (charter: Charter, { clauses, barriers }: Denied): boolean =>
  barriers !== undefined ||
  clauses.some(({ protocol, clause: id }) =>
    inForceAs(charter, protocol)?.clauses.some((clause) => clause.id === id && keepsOut(clause)),
  );

/** Builds the rejection for a forbidden transfer. `attempt` is the id under which the refusal is recorded, if it is. */
export const denial = (by: Denied, attempt?: string): Rejection =>
  custodyRejections[by.clauses.length > 0 ? 'DeniedByProtocol' : 'DeniedByBarrier'](
    attempt === undefined ? { ...by } : { ...by, attempt },
  );

const refused = ({ lot, material, quantity }: HeldLot, by: Denied, { commandId, actor }: Act) => ({
  attempt: commandId,
  lot,
  material,
  quantity,
  ...by,
  actor,
});

const closingClauses = (charter: Charter): readonly BarrierResponse[] =>
  (charter.status === 'absent' ? [] : charter.protocols).flatMap(({ clauses }) =>
    clauses.flatMap((clause) => (clause.kind === 'barrier-response' && clause.closes ? clause : [])),
  );

export const countsAttempts = (charter: Charter, material: string, madeOf?: readonly string[]): boolean =>
  closingClauses(charter).some((clause) => appliesTo(clause, { material, madeOf }));

/**
 * Whether repeated siphon attempts could bar a party from a lot of this material, directly or through its ingredients.
 */
export const canBeClosed = (charter: Charter, material: string): boolean =>
  closingClauses(charter).some((clause) => isAbout(clause, material) || bindsProducts(clause));

/** The rules in force for barring a party after repeated siphon attempts. */
export const closuresIn = (charter: Charter): readonly Closure[] =>
  closingClauses(charter).flatMap(({ closes }) => closes ?? []);

/** The fields that all siphon attempts share. */
const attempted = (lot: HeldLot, by: Denied, act: Act & { readonly charter: Charter }) => ({
  ...refused(lot, by, act),
  ...(countsAttempts(act.charter, lot.material, lot.madeOf) ? { counts: true as const } : {}),
  kind: 'automatic' as const,
});

/** The siphon attempt recorded when a party requests material that it may not have. */
export const attemptByRequest = (
  lot: HeldLot,
  party: string,
  by: Denied,
  act: Act & { readonly charter: Charter },
): AttemptEvent => ({
  type: 'SiphonAttempted',
  data: { ...attempted(lot, by, act), act: 'request', party },
});

/** The siphon attempt recorded when a party tries to accept an offer that has become forbidden since it was made. */
export const attemptByAcceptance = (
  lot: HeldLot,
  { to, transfer, passes }: { readonly to: string; readonly transfer: string; readonly passes: Passes },
  by: Denied,
  act: Act & { readonly charter: Charter },
): AttemptEvent => ({
  type: 'SiphonAttempted',
  data: { ...attempted(lot, by, act), act: 'acceptance', party: to, transfer, passes },
});

/** The event recorded when a holder makes a forbidden offer. It does not count against the intended receiver. */
export const deniedOffer = (
  lot: HeldLot,
  { to, passes, request }: { readonly to: string; readonly passes: Passes; readonly request?: string | undefined },
  by: Denied,
  act: Act,
): AttemptEvent => ({
  type: 'OfferDenied',
  data: {
    ...refused(lot, by, act),
    from: lot.custodian,
    intendedReceiver: to,
    passes,
    ...(request === undefined ? {} : { request }),
  },
});
