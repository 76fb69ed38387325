// Joins the decisions on several lots into one, for a sale or a container.
import { accept, acceptAfter, refuse, Rejection, type Decision, type Event, type Prerequisite } from '#kernel';
import type { LotId } from '../lot-state/lot.events.ts';

/** An unauthorised actor must not learn which lots are involved. */
const withLot = (rejection: Rejection, lot: LotId): Rejection =>
  rejection.status === 403
    ? rejection
    : Rejection.fromJSON({ ...rejection.toJSON(), details: { ...rejection.details, lot } });

/** Adds the lot's id to any rejection that `work` throws. */
export function namingLot<T>(lot: LotId, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof Rejection ? withLot(error, lot) : error;
  }
}

/**
 * Accepts only if every lot is accepted. Otherwise returns the first refusal, with that lot's id. Nothing is reserved
 * until all lots have passed. Then the missing reservations are asked for, one in each round.
 */
export function decideAllOrNone<T extends { readonly lot: { readonly lot: LotId } }, E extends Event>(
  lines: readonly T[],
  decide: (line: T) => Decision<E>,
): Decision<E> {
  const events: E[] = [];
  let first: Prerequisite | undefined;
  for (const line of lines) {
    const { lot } = line.lot;
    const decision = namingLot(lot, () => decide(line));
    if (!decision.accepted) return refuse(withLot(decision.rejection, lot), ...decision.record);
    first ??= decision.first && { ...decision.first, orElse: withLot(decision.first.orElse, lot) };
    events.push(...decision.events);
  }
  return first ? acceptAfter(first, ...events) : accept(...events);
}
