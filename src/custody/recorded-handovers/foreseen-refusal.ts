// Finds out whether a handover would be refused, before anybody sends it. Unlike a command's dry run, it also works
// for a buyer who is not registered yet.
import { defined, type Instant, type Quantity, type Rejection } from '#kernel';
import type { StreamCache } from '#runtime';
import { checkTransfer, type Violations } from '../enforcement/check-transfer.ts';
import { buildRecipientCheck } from '../lots/receiving.ts';
import { ANY_OUTSIDER, loaderOfCachedStreams, dryRunAct, UNREGISTERED_OUTSIDER } from '../lots/leaving.ts';
import { isUnrepresented } from '../lot-state/holder.ts';
import { lotStream, type Passes } from '../lot-state/lot.events.ts';
import { lotFold } from '../lot-state/lot.ts';
import { loadOfferContext } from '../lots/transfer.context.ts';
import { decideAuthorisedOffer } from '../lots/transfer.ts';
import type { ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import { recordBothSides, withoutTwoPersonClauses } from './recorded-handover.ts';

interface PlannedHandover {
  readonly lot: string;
  /** The recipient's id, or `ANY_OUTSIDER`. */
  readonly to: string;
  readonly passes: Passes;
  readonly purpose?: string;
  /** The whole lot by default. */
  readonly quantity?: Quantity;
  /** The time that a keeper states. */
  readonly leftAt?: Instant;
  readonly now: Instant;
}

/** The refusal, or else the rules that a late sale would be marked as having broken. */
export function foreseeHandover(
  { lot: id, quantity, now, ...terms }: PlannedHandover,
  folds: Pick<StreamCache, 'load'>,
): { readonly refusal?: Rejection; readonly broke?: readonly ForbiddingRule[] } {
  const load = loaderOfCachedStreams(folds);
  const act = dryRunAct(now);
  const whole = load(lotFold, lotStream(id));
  if (whole.status === 'absent') return {};
  // Only the rules matter here, so the part is not really split off.
  const lot = { ...whole, ...defined({ quantity }) };
  const transfer = act.newId();
  const loaded = loadOfferContext(lot, { ...terms, transfer }, load, act);
  const recipient = terms.to === ANY_OUTSIDER ? UNREGISTERED_OUTSIDER : loaded.recipient;
  const context = { ...act, ...loaded, recipient, destination: undefined };
  const decision = isUnrepresented(recipient, now)
    ? recordBothSides(lot, terms, { absent: [recipient], taker: context.membership }, context)
    : decideAuthorisedOffer(lot, terms, context, transfer);
  if (!decision.accepted) return { refusal: decision.rejection };
  return { broke: decision.events.flatMap(({ type, data }) => (type === 'BreachRecorded' ? data.broke : [])) };
}

/** The clauses that would stop a member from accepting this much of a lot as their own, once it is confirmed. */
export function foreseeTaking(
  { lot: id, to, quantity, now }: Required<Pick<PlannedHandover, 'lot' | 'to' | 'quantity' | 'now'>>,
  folds: Pick<StreamCache, 'load'>,
): Violations | undefined {
  const load = loaderOfCachedStreams(folds);
  const act = { ...dryRunAct(now), actor: to };
  const lot = load(lotFold, lotStream(id));
  if (lot.status === 'absent') return undefined;
  const passes = 'ownership-and-custody';
  const context = { ...act, ...loadOfferContext(lot, { to, passes }, load, act) };
  const { charter, membership: taker } = context;
  const check = buildRecipientCheck({ ...lot, quantity }, passes, context);
  return withoutTwoPersonClauses(charter, checkTransfer(charter, now, { ...check, act: 'acceptance', taker }));
}
