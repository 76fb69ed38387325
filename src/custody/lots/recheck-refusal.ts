// Checks a recorded refusal against the protocols again, to verify it.
import { loadCharterAndMembership } from '#community';
import type { AttemptEvent } from '../enforcement/attempt.events.ts';
import { defined, instantOf, type Act, type Recorded } from '#kernel';
import type { Load, WholeLog } from '#runtime';
import { loadAccountSummary } from '../limits/account.ts';
import { isOutside, isUnrepresented, loadHolder } from '../lot-state/holder.ts';
import type { Lot } from '../lot-state/lot.ts';
import { buildOnwardTransferChecks, buildRecipientCheck } from './receiving.ts';
import { loadOfferContext } from './transfer.context.ts';
import { checkTransfer, type Violations } from '../enforcement/check-transfer.ts';

function recheckRefusal(refusal: Recorded<AttemptEvent>, state: Lot, load: Load): Violations | undefined {
  const { material, quantity, passes = 'custody', actor } = refusal.data;
  const { to, kind, transfer } =
    refusal.type === 'OfferDenied'
      ? { to: refusal.data.intendedReceiver, kind: 'offer' as const, transfer: undefined }
      : { to: refusal.data.party, kind: refusal.data.act, transfer: refusal.data.transfer };
  const now = instantOf(refusal.time);
  const act: Act = { actor, now, commandId: refusal.commandId, newId: () => refusal.commandId };
  const { charter, membership } = loadCharterAndMembership(load, act);

  if (state.status === 'absent') {
    const holder = loadHolder(to, charter, load);
    const reckoning = loadAccountSummary(holder, { charter, material, now, transfer }, load);
    const leaves = isOutside(holder) ? { leaves: {} } : {};
    return checkTransfer(charter, now, {
      act: kind,
      material,
      quantity,
      holder,
      gets: passes,
      ...reckoning,
      ...leaves,
    });
  }

  const lot = { ...state, quantity };
  const { countsAt, earlierLines = [] } = refusal.type === 'OfferDenied' ? refusal.data : {};
  const context = { ...act, ...loadOfferContext(lot, { to, passes, transfer }, load, act) };
  const taker = isUnrepresented(context.recipient, now) ? undefined : membership;
  const alone = buildRecipientCheck(lot, passes, context);
  const planned = earlierLines.map((line) => ({ ...line, countsAt }));
  const takings = Object.fromEntries(
    Object.entries(alone.takings ?? {}).map(([party, taken]) => [party, [...taken, ...planned]]),
  );
  const check = { ...alone, takings, countsAt, act: kind, ...defined({ taker }) };
  if (kind !== 'offer') return checkTransfer(charter, now, check);
  // A keeper's sale is offered and accepted in one step but recorded as a denied offer, so check the acceptance too.
  return checkTransfer(
    charter,
    now,
    check,
    { ...check, act: 'acceptance' },
    ...buildOnwardTransferChecks(lot, passes, context),
  );
}

/**
 * Whether every clause and barrier named in a refusal really forbids the transfer. `before` is the log up to just
 * before the refusal. If there is no lot, the transfer is checked as a request for an amount of material.
 * The result can be `false` for a correct refusal, because the record leaves out the offer's purpose.
 */
export function isRefusalReproducible(refusal: Recorded<AttemptEvent>, lot: Lot, before: WholeLog): boolean {
  // The cast is safe because custody's context loaders only load folds.
  const violations = recheckRefusal(refusal, lot, before.fold.bind(before) as Load);
  const { clauses, barriers = [] } = refusal.data;
  return (
    violations !== undefined &&
    clauses.every((named) =>
      violations.clauses.some((one) => one.protocol === named.protocol && one.clause === named.clause),
    ) &&
    barriers.every((named) => violations.barriers?.some((one) => one.barrier === named.barrier))
  );
}
