// If one line of a sale needs a second person, all wait: the truck leaves as a whole.
import type { Membership } from '#community';
import { accept, refuse, type Decision, type Event, type Role } from '#kernel';
import { checkTransfer, findClauseInForce, toRejection } from '../enforcement/check-transfer.ts';
import type { HeldLot } from '../lot-state/lot.ts';
import { buildRecipientCheck } from '../lots/receiving.ts';
import type { AnswerContext, TransferContext } from '../lots/transfer.context.ts';
import { confirmerMemberships } from '../recorded-handovers/recorded-handover.ts';

interface Line<Context = TransferContext> {
  readonly lot: HeldLot;
  readonly context: Context;
}

export const isAcceptance = ({ type }: Event): boolean => type === 'OfferAccepted';

/** An acceptance and what follows from it. A merge puts a lent part back into its lot. */
const COMPLETING = ['OfferAccepted', 'BreachRecorded', 'LotMerged'];

/** Drops the lines' acceptances, unless every line has one. */
export function completeTogether<E extends Event>(decision: Decision<E>, lines: number): Decision<E> {
  if (!decision.accepted || decision.events.filter(isAcceptance).length === lines) return decision;
  return accept(...decision.events.filter(({ type }) => !COMPLETING.includes(type)));
}

/** The two-person clauses that still hold the line back, and the roles that they ask for. */
function findMissingSeconds({ lot, context }: Line, seconds: readonly Membership[]) {
  const { charter, now } = context;
  const check = buildRecipientCheck(lot, 'ownership-and-custody', context);
  const violations = checkTransfer(charter, now, { ...check, act: 'acceptance', seconds });
  const missing = (violations?.clauses ?? []).flatMap((denial) => {
    const clause = findClauseInForce(charter, denial);
    return clause?.kind === 'two-person' ? { denial, role: clause.second } : [];
  });
  return { violations, clauses: missing.map(({ denial }) => denial), roles: missing.map(({ role }) => role) };
}

/** Tells each offer of a new sale whose confirmation the sale needs, so that the lot's own routes wait for it too. */
export function markWaitingOffers<E extends Event>(events: readonly E[], lines: readonly Line[]): readonly E[] {
  if (lines.length === 1 || events.some(isAcceptance)) return events;
  const saleNeeds: Role[] = [...new Set(lines.flatMap((line) => findMissingSeconds(line, []).roles))];
  if (saleNeeds.length === 0) return events;
  return events.map((event) =>
    event.type === 'CustodyOffered' ? { ...event, data: { ...(event.data as object), saleNeeds } } : event,
  );
}

/**
 * Refuses if the line still lacks its second person. Other clauses stop only the line that they forbid.
 * `saleNeeds` does not replace this check, because offers stored by 1.1 lack it.
 */
export function checkSecondPerson(line: Line<AnswerContext>): Decision<never> {
  const { violations, clauses } = findMissingSeconds(line, confirmerMemberships(line.context, line.context.actor));
  return violations && clauses.length > 0 ? refuse(toRejection({ ...violations, clauses })) : accept();
}
