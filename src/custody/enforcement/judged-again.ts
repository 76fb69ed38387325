// A refusal on record, put to the protocols once more.
import type { AttemptEvent } from './attempt.events.ts';
import { defined, instantOf, type Act, type Recorded } from '#kernel';
import type { Load, WholeLog } from '#runtime';
import { loadReckoning } from '../limits/account.ts';
import { isOutside, isUnrepresented, loadHolder } from '../lots/holder.ts';
import type { Lot } from '../lots/lot.ts';
import { passingOn, receiving } from '../lots/receiving.ts';
import { loadOffer, loadStanding } from '../lots/transfer.context.ts';
import { denied, type Denied } from './denial.ts';

function deniedAgain(refusal: Recorded<AttemptEvent>, state: Lot, load: Load): Denied | undefined {
  const { material, quantity, passes = 'custody', actor } = refusal.data;
  const { to, kind, transfer } =
    refusal.type === 'OfferDenied'
      ? { to: refusal.data.intendedReceiver, kind: 'offer' as const, transfer: undefined }
      : { to: refusal.data.party, kind: refusal.data.act, transfer: refusal.data.transfer };
  const now = instantOf(refusal.time);
  const act: Act = { actor, now, commandId: refusal.commandId, newId: () => refusal.commandId };
  const { charter, membership } = loadStanding(load, act);

  if (state.status === 'absent') {
    const holder = loadHolder(to, charter, load);
    const reckoning = loadReckoning(holder, { charter, material, now, transfer }, load);
    const leaves = isOutside(holder) ? { leaves: {} } : {};
    return denied(charter, now, { act: kind, material, quantity, holder, gets: passes, ...reckoning, ...leaves });
  }

  const lot = { ...state, quantity };
  const context = { ...act, ...loadOffer(lot, { to, passes, transfer }, load, act) };
  const taker = isUnrepresented(context.recipient, now) ? undefined : membership;
  const asked = { ...receiving(lot, passes, context), act: kind, ...defined({ taker }) };
  if (kind !== 'offer') return denied(charter, now, asked);
  // A sale that a keeper enters is offered and accepted in one act, and is recorded as a denied offer.
  return denied(charter, now, asked, { ...asked, act: 'acceptance' }, ...passingOn(lot, passes, context));
}

/**
 * Whether each clause and barrier that a refusal names does forbid the act. `before` ends just before the refusal. Without the lot,
 * the act is judged like a request for an amount. A refusal does not record an offer's purpose, so `false` does not prove it wrong.
 */
export function isDeniedAgain(refusal: Recorded<AttemptEvent>, lot: Lot, before: WholeLog): boolean {
  // Custody's contexts load nothing but folds.
  const found = deniedAgain(refusal, lot, before.fold.bind(before) as Load);
  const { clauses, barriers = [] } = refusal.data;
  return (
    found !== undefined &&
    clauses.every((named) =>
      found.clauses.some((one) => one.protocol === named.protocol && one.clause === named.clause),
    ) &&
    barriers.every((named) => found.barriers?.some((one) => one.barrier === named.barrier))
  );
}
