// Denial by protocol: the question put to the protocols in force, the refusal with the clauses that decided, and its record.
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
  /** Every clause that denies, as a sentence. */
  readonly clauses: readonly Denial[];
  /** Every barrier that stands in the way; absent where none does. */
  readonly barriers?: readonly DecidingBarrier[];
  /** The charter's revision that it was judged under. */
  readonly charterRevision: number;
}

/** What would come to whom, by whose hands. */
export interface Asked extends Pick<Movement, 'act' | 'material' | 'madeOf' | 'gets'> {
  readonly holder: Holder;
  /** Standing of the person who takes it over. */
  readonly taker?: Membership;
  /** Standing of each other person who has confirmed it. */
  readonly seconds?: readonly Membership[];
  /** How much it is, where that counts. */
  readonly quantity?: Quantity;
  /** What was taken under the quotas that the holder can draw on. */
  readonly takings?: Takings;
  /** Clauses by which something is overdue from the holder. */
  readonly overdue?: readonly string[];
  /** When the holder's requests were refused, where a clause counts that. */
  readonly attempts?: readonly Instant[];
  /** What it would take of a share, where the community gives it away. */
  readonly allotted?: Allotted | undefined;
  /** Goods would leave the community's hands; `inTransitSince`: position from which a carrier has them. Absent: they would not. */
  readonly leaves?: { readonly inTransitSince?: number };
}

/** Whether a lot that is the community's, or in its hands, would come into those of a party outside. */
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

/** The question as clauses are asked it. */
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

/** undefined when nothing in force forbids any of it; else every clause and every barrier that does, once. */
export const denied = (charter: Charter, at: Instant, ...asked: readonly Asked[]): Denied | undefined =>
  deniedBy(bindingsOf(charter, at), charter, at, asked);

/** Kinds that say how much somebody may take. */
const LIMITING: readonly ClauseKind[] = ['untouchable', 'allocation'];

/** The same, of the clauses alone that say how much a party may take. */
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

/** Whether a clause keeps parties out; the others say how a material may move, whoever gets it. */
const keepsOut = (clause: Clause): boolean =>
  clause.kind === 'untouchable' || (clause.kind === 'barrier-response' && clause.closes !== undefined);

/** Whether a party was kept out: then its act is an attempt. */
export const isKeptOut = (charter: Charter, { clauses, barriers }: Denied): boolean =>
  barriers !== undefined ||
  clauses.some(({ protocol, clause: id }) =>
    inForceAs(charter, protocol)?.clauses.some((clause) => clause.id === id && keepsOut(clause)),
  );

/** `attempt`: under which id the refusal is on record. */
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

/** Whether refused requests can close a lot of this material, whatever it is made of. */
export const canBeClosed = (charter: Charter, material: string): boolean =>
  closingClauses(charter).some((clause) => isAbout(clause, material) || bindsProducts(clause));

/** How the clauses in force count refused requests. */
export const closuresIn = (charter: Charter): readonly Closure[] =>
  closingClauses(charter).flatMap(({ closes }) => closes ?? []);

/** The fields that all siphon attempts share. */
const attempted = (lot: HeldLot, by: Denied, act: Act & { readonly charter: Charter }) => ({
  ...refused(lot, by, act),
  ...(countsAttempts(act.charter, lot.material, lot.madeOf) ? { counts: true as const } : {}),
  kind: 'automatic' as const,
});

/** A party asked for what it may not have. */
export const attemptByRequest = (
  lot: HeldLot,
  party: string,
  by: Denied,
  act: Act & { readonly charter: Charter },
): AttemptEvent => ({
  type: 'SiphonAttempted',
  data: { ...attempted(lot, by, act), act: 'request', party },
});

/** A party tried to accept an offer that has been forbidden since it was made. */
export const attemptByAcceptance = (
  lot: HeldLot,
  { to, transfer, passes }: { readonly to: string; readonly transfer: string; readonly passes: Passes },
  by: Denied,
  act: Act & { readonly charter: Charter },
): AttemptEvent => ({
  type: 'SiphonAttempted',
  data: { ...attempted(lot, by, act), act: 'acceptance', party: to, transfer, passes },
});

/** A holder made a forbidden offer. This does not count against the intended receiver. */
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
