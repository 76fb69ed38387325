// Checks a transfer against the protocols and barriers in force. For a forbidden transfer, builds the rejection and the
// event that records it.
import {
  coversMaterialOrInputs,
  activeBarriersOf,
  protocolBindingsAt,
  bindsProducts,
  clauseKey,
  evaluateClauses,
  holdsRole,
  coversMaterial,
  materialAndInputs,
  barrierBlocks,
  describeBarrier,
  isMeasuredLikeRation,
  rationBalanceOf,
  rulesOf,
  type AllocationUsage,
  type BarrierResponse,
  type Binding,
  type Charter,
  type Clause,
  type Closure,
  type Denial,
  type Membership,
  type Movement,
  type RationBalance,
  type Taking,
  type Takings,
} from '#community';
import { withShortfall } from '../lot-state/quantities.ts';
import type { AttemptEvent, DecidingBarrier, QuotaFacts } from './attempt.events.ts';
import { defined, massOf, refuse, ROLES, type Act, type Instant, type Quantity, type Rejection } from '#kernel';
import { isOutside, type Holder } from '../lot-state/holder.ts';
import type { Passes } from '../lot-state/lot.events.ts';
import type { HeldLot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { findRemedies, type Remedy } from './remedies.ts';

/** What a member has left of a ration that refused them. */
export type RationLeft = RationBalance & Pick<Denial, 'protocol' | 'clause'> & { readonly member: string };

export interface Violations {
  /** Every clause that forbids the transfer, with its wording. */
  readonly clauses: readonly Denial[];
  /** Every barrier that blocks the transfer. Left out if there are none. */
  readonly barriers?: readonly DecidingBarrier[];
  /** The charter revision in force at the time of the check. */
  readonly charterRevision: number;
  /** What would get the transfer past each of the clauses, by `clauseKey`. */
  readonly remedies: ReadonlyMap<string, readonly Remedy[]>;
  readonly rations: readonly RationLeft[];
}

/** The violations as they are stored in events and reported in rejections. */
export const violationFields = ({ clauses, barriers, charterRevision }: Violations) => ({
  clauses,
  ...defined({ barriers }),
  charterRevision,
});

/** A transfer to check: the material, the party that would receive it, and the people involved. */
export interface TransferCheck extends Pick<Movement, 'act' | 'material' | 'madeOf' | 'gets' | 'step'> {
  readonly holder: Holder;
  /** The membership of the person who takes the material over. */
  readonly taker?: Membership;
  /** The membership of each other person who has confirmed the transfer. */
  readonly seconds?: readonly Membership[];
  /** The amount, if a quota, a ration or an allocation clause could limit it. */
  readonly quantity?: Quantity;
  /** The amounts already taken under the quotas that the receiver can use. */
  readonly takings?: Takings;
  /** When it counts against a quota, if a keeper stated an earlier time. */
  readonly countsAt?: Instant | undefined;
  /** The clauses under which the receiver has an overdue report or lot. */
  readonly overdue?: readonly string[];
  /** The times of the receiver's earlier siphon attempts, if a clause counts them. */
  readonly attempts?: readonly Instant[];
  /**
   * If the community is giving away material that an allocation clause divides among recipients: whose allocation the
   * transfer would count against, and how much of it is used.
   */
  readonly allotted?: AllocationUsage | undefined;
  /** If a member would take the community's material to keep: what they have taken under rations so far. */
  readonly rationed?: readonly Taking[] | undefined;
  /** What was sent but did not arrive. Rations count it on top of `quantity`, because only the member says so. */
  readonly shortfall?: Quantity | undefined;
  /** Whether a refusal may say what is left of a ration. Only that member and keepers may know. */
  readonly showsRation?: boolean;
  /**
   * Set only if the material would leave the community. `inTransitSince` is the log position at which a carrier took it
   * over.
   */
  readonly leaves?: { readonly inTransitSince?: number };
  /** What to advise if this check fails. Needed only if `holder` is not the recipient of a new handover. */
  readonly remedies?: readonly Remedy[];
}

/**
 * Returns the `leaves` field for a `TransferCheck`. The field is set if a lot that is owned or held inside the
 * community would go to an outside party.
 */
export function leavesCommunity(
  { heldSince }: HeldLot,
  { custodian, owner }: { readonly custodian: Holder; readonly owner: Holder },
  to: Holder,
): Pick<TransferCheck, 'leaves'> {
  if (!isOutside(to) || (isOutside(custodian) && isOutside(owner))) return {};
  return { leaves: custodian.kind === 'carrier' && custodian.id !== to.id ? { inTransitSince: heldSince } : {} };
}

const rolesOf = (membership: Membership | undefined): Movement['roles'] =>
  membership ? ROLES.filter((role) => holdsRole(membership, role)) : [];

/** Converts a check into the input that clauses are evaluated against. */
export function toClauseInput(
  {
    act,
    material,
    madeOf,
    gets,
    step,
    holder,
    taker,
    seconds = [],
    quantity,
    takings,
    countsAt,
    overdue,
    attempts = [],
    allotted,
    rationed,
    shortfall,
  }: TransferCheck,
  at: Instant,
  keptIn = false,
): Movement {
  const mass = quantity && massOf(quantity);
  const limited = {
    ...(mass ? { mass } : {}),
    ...(takings ? { takings } : {}),
    ...(countsAt ? { countsAt } : {}),
    ...(overdue ? { overdue } : {}),
    ...(allotted ? { allotted } : {}),
    ...(rationed && quantity ? { rationed: { quantity: withShortfall(quantity, shortfall), earlier: rationed } } : {}),
  };
  return {
    act,
    material,
    madeOf,
    gets,
    step,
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

const findClause = (bindings: readonly Pick<Binding, 'protocol' | 'clauses'>[], { protocol, clause }: Denial) =>
  bindings.find((one) => one.protocol === protocol)?.clauses.find(({ id }) => id === clause);

function remediesFor(
  denial: Denial,
  bindings: readonly Binding[],
  check: TransferCheck,
  movement: Movement,
): readonly Remedy[] {
  const { protocol, clause: id } = denial;
  const clause = findClause(bindings, denial);
  const allows = (change: Partial<Movement>): boolean => {
    const verdict = evaluateClauses(bindings, { ...movement, ...change });
    return verdict.allowed || !verdict.denied.some((one) => one.protocol === protocol && one.clause === id);
  };
  return check.remedies ?? (clause ? findRemedies(clause, { movement, recipient: check.holder, allows }) : []);
}

function findViolations(
  bindings: readonly Binding[],
  charter: Charter,
  at: Instant,
  checks: readonly TransferCheck[],
): Violations | undefined {
  if (charter.status === 'absent') return undefined;
  const brokenClauses = new Map<string, Denial>();
  const remedies = new Map<string, readonly Remedy[]>();
  const rations = new Map<string, RationLeft>();
  const raised = activeBarriersOf(charter, at);
  for (const check of checks) {
    const keptIn = raised.some((barrier) =>
      materialAndInputs(check).some((material) => coversMaterial(barrier.scope, material)),
    );
    const movement = toClauseInput(check, at, keptIn);
    const verdict = evaluateClauses(bindings, movement);
    for (const denial of verdict.allowed ? [] : verdict.denied) {
      const key = clauseKey(denial.protocol, denial.clause);
      brokenClauses.set(key, denial);
      // The giver is checked after the recipient. If the clause bars both, only the advice for the giver helps.
      remedies.set(key, remediesFor(denial, bindings, check, movement));
      const clause = findClause(bindings, denial);
      if (clause?.kind !== 'ration' || !check.showsRation) continue;
      if (!check.quantity || !isMeasuredLikeRation(clause, check.quantity)) continue;
      const balance = rationBalanceOf(clause, check.rationed ?? [], at);
      rations.set(key, { protocol: denial.protocol, clause: clause.id, member: check.holder.id, ...balance });
    }
  }
  const barriers = raised.filter((barrier) =>
    checks.some(
      (check) =>
        check.leaves &&
        materialAndInputs(check).some((material) =>
          barrierBlocks(barrier, { material, party: check.holder.id, ...check.leaves }),
        ),
    ),
  );
  if (brokenClauses.size === 0 && barriers.length === 0) return undefined;
  const blockingBarriers = barriers.map((one) => ({ barrier: one.barrier, words: describeBarrier(one) }));
  return {
    clauses: [...brokenClauses.values()],
    ...(blockingBarriers.length > 0 ? { barriers: blockingBarriers } : {}),
    charterRevision: charter.revision,
    remedies,
    rations: [...rations.values()],
  };
}

/**
 * Returns each clause and barrier that forbids any of the transfers, without duplicates. Undefined if all are allowed.
 */
export const checkTransfer = (
  charter: Charter,
  at: Instant,
  ...checks: readonly TransferCheck[]
): Violations | undefined => findViolations(protocolBindingsAt(charter, at), charter, at, checks);

/** Like `checkTransfer`, but applies only the clauses that limit how much a party may take. Barriers still apply. */
export const checkTransferLimits = (charter: Charter, at: Instant, check: TransferCheck): Violations | undefined =>
  findViolations(
    protocolBindingsAt(charter, at).map((one) => ({
      ...one,
      clauses: one.clauses.filter((clause) => rulesOf(clause).limitsAmount),
    })),
    charter,
    at,
    [check],
  );

export const findClauseInForce = (charter: Charter, denial: Denial): Clause | undefined =>
  findClause(charter.status === 'absent' ? [] : charter.protocols, denial);

const barsParties = (clause: Clause | undefined): boolean =>
  clause !== undefined && rulesOf(clause).barsParties(clause);

/** Whether a barrier or clause barred the party from the material. Only then is the refusal a siphon attempt. */
export const isPartyBarred = (charter: Charter, { clauses, barriers }: Violations): boolean =>
  barriers !== undefined || clauses.some((denial) => barsParties(findClauseInForce(charter, denial)));

/**
 * Builds the rejection for a forbidden transfer. If the refusal is recorded as an event, pass that record's id as
 * `attempt`.
 */
export function toRejection(violations: Violations, attempt?: string): Rejection {
  const { clauses, barriers, rations } = violations;
  const remedies = new Set(
    clauses.flatMap(({ protocol, clause }) => violations.remedies.get(clauseKey(protocol, clause)) ?? []),
  );
  if (barriers) remedies.add('wait-for-barrier');
  const details = {
    ...violationFields(violations),
    remedies: [...remedies],
    ...defined({ attempt }),
    ...(rations.length > 0 ? { rations } : {}),
  };
  return custodyRejections[clauses.length > 0 ? 'DeniedByProtocol' : 'DeniedByBarrier'](details);
}

const refusalFields = ({ lot, material, quantity }: HeldLot, violations: Violations, { commandId, actor }: Act) => ({
  attempt: commandId,
  lot,
  material,
  quantity,
  ...violationFields(violations),
  actor,
});

const clausesThatCountAttempts = (charter: Charter): readonly BarrierResponse[] =>
  (charter.status === 'absent' ? [] : charter.protocols).flatMap(({ clauses }) =>
    clauses.flatMap((clause) => (clause.kind === 'barrier-response' && clause.closes ? clause : [])),
  );

export const areAttemptsCounted = (charter: Charter, material: string, madeOf?: readonly string[]): boolean =>
  clausesThatCountAttempts(charter).some((clause) => coversMaterialOrInputs(clause, { material, madeOf }));

/**
 * Whether repeated siphon attempts could bar a party from a lot of this material. A clause may cover the material
 * itself, or a material that the lot was made from.
 */
export const canBarAfterAttempts = (charter: Charter, material: string): boolean =>
  clausesThatCountAttempts(charter).some((clause) => coversMaterial(clause, material) || bindsProducts(clause));

/** The rules in force for barring a party after repeated siphon attempts. */
export const attemptLimitsInForce = (charter: Charter): readonly Closure[] =>
  clausesThatCountAttempts(charter).flatMap(({ closes }) => closes ?? []);

/** The fields that all siphon attempts share. */
const siphonAttemptFields = (lot: HeldLot, violations: Violations, act: Act & { readonly charter: Charter }) => ({
  ...refusalFields(lot, violations, act),
  ...(areAttemptsCounted(act.charter, lot.material, lot.madeOf) ? { counts: true as const } : {}),
  kind: 'automatic' as const,
});

/** The siphon attempt recorded when a party requests material that it may not have. */
export const siphonAttemptByRequest = (
  lot: HeldLot,
  party: string,
  violations: Violations,
  act: Act & { readonly charter: Charter },
): AttemptEvent => ({
  type: 'SiphonAttempted',
  data: { ...siphonAttemptFields(lot, violations, act), act: 'request', party },
});

/** The siphon attempt recorded when a party tries to accept an offer that has become forbidden since it was made. */
export const siphonAttemptByAcceptance = (
  lot: HeldLot,
  { to, transfer, passes }: { readonly to: string; readonly transfer: string; readonly passes: Passes },
  violations: Violations,
  act: Act & { readonly charter: Charter },
): AttemptEvent => ({
  type: 'SiphonAttempted',
  data: { ...siphonAttemptFields(lot, violations, act), act: 'acceptance', party: to, transfer, passes },
});

/**
 * Refuses a forbidden offer and records that, though not against the intended receiver. An offer that only goes beyond
 * a ration is not recorded, because it is no attack on the community.
 */
export function refuseOffer(
  lot: HeldLot,
  { to, passes, request }: { readonly to: string; readonly passes: Passes; readonly request?: string | undefined },
  violations: Violations,
  act: Act & { readonly charter: Charter } & QuotaFacts,
) {
  const isRation = (denial: Denial) => findClauseInForce(act.charter, denial)?.kind === 'ration';
  if (!violations.barriers && violations.clauses.every(isRation)) return refuse(toRejection(violations));
  const { countsAt, earlierLines } = act;
  const offer = { from: lot.custodian, intendedReceiver: to, passes, ...defined({ request, countsAt, earlierLines }) };
  const record: AttemptEvent = { type: 'OfferDenied', data: { ...refusalFields(lot, violations, act), ...offer } };
  return refuse(toRejection(violations, act.commandId), record);
}
