// Decides on corrections. An entry's author may correct it alone if the change is small and nothing later depends on
// it. Otherwise a second person must confirm.
import { holdsRole, isLargeDifference, isMember, isOnlyEligibleConfirmer, type PartyId } from '#community';
import {
  accept,
  compare,
  decider,
  defined,
  isNegative,
  isPositive,
  negated,
  quantity as plain,
  refuse,
  subtract,
  type Act,
  type Quantity,
} from '#kernel';
import { toRejection, checkTransferLimits, type Violations } from '../enforcement/check-transfer.ts';
import type { AccountEvent } from '../limits/account.events.ts';
import { actsFor, speaksFor, canHold, isInNameOf, isOutside, type Holder } from '../lot-state/holder.ts';
import { findIntakeViolations, type IntakeContext } from '../lots/intake.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import { firstCountAfter } from '../lot-state/standing-counts.ts';
import { assertLotUnlocked } from '../movements/in-hand.ts';
import type { DailyStocks } from '../movements/daily-stock.ts';
import { goBack, takeMore, type Home } from '../movements/going-back.ts';
import { Movement } from '../movements/movement.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import {
  toBlockingAct,
  bookCorrection,
  amountMissingFor,
  entryCauseOf,
  takingCorrectionEvents,
  isWithinOffer,
  outflowsSinceEntry,
  absoluteQuantity,
  findBlockingSteps,
  affectedHandoversByAccount,
} from './correction-effects.ts';
import type { AcknowledgeCorrection, ConfirmCorrection, CorrectEntry, DropCorrection } from './correction.commands.ts';
import {
  correctionFold,
  type Correction,
  type CorrectionEvent,
  type CorrectionTerms,
  type ConfirmationReason,
} from './correction.events.ts';
import { changesHands, findArrivalDetails, currentChangeOf, entryPartyOf, type Trail } from './history.ts';
import { correctMarks, type MarkedLine } from './marked-lines.ts';
import { putRestBack, type FormerStock } from './never-left.ts';
import { correctionRejections as rejections } from './rejections.ts';
import { type Correctors } from '../lot-state/remedy.ts';

/**
 * The context of an intake, loaded for the correction's proposer and for the lot that holds the material now. So
 * `membership` is the proposer's, and `owner` and `custodian` are the current ones.
 */
export interface TrailContext extends IntakeContext {
  /** When the lot counts against its holder's quota, if a keeper stated that time. */
  readonly countsAt?: string | undefined;
  /** How much less the quota counts than the sale's mark says left, if the sale was marked as a breach. */
  readonly belowMark?: Quantity | undefined;
  readonly trail: Trail;
  readonly lot: HeldLot;
  readonly share?: IntakeContext['reckoning']['allotted'];
}

export interface CorrectionContext extends TrailContext, Correctors {
  /** The party that held the lot when the entry was made. For an arrival, the receiver. */
  readonly heldBy: Holder;
  /** Set if the entry is the theft of a part of a heap. */
  readonly robbed: Home | undefined;
  /** Of that heap. */
  readonly dailyStocks: DailyStocks;
  /** Set if the entry is a handover from our stock. */
  readonly formerStock: FormerStock | undefined;
  /** Makes the receiver's ration count the corrected arrival, instead of what was sent. */
  readonly shortfallEnd: readonly AccountEvent[];
}

type Events = CorrectionEvent | AnyLotEvent | AccountEvent;

/** The most blocking steps that a rejection lists. It keeps the latest ones. */
const MAX_BLOCKING_STEPS = 20;

/** Names the new lot that carries the difference between a theft and its heap, for `newId`. */
export const CARRIER = 'carrier';

export const currentEntryAmount = (trail: Trail): Quantity =>
  findArrivalDetails(trail)?.arrived ?? absoluteQuantity(currentChangeOf(trail, trail.entry));

/** By how much the lot changes if its entry is corrected to this amount. */
export function changeToReach(quantity: Quantity, trail: Trail): Quantity {
  const was = currentEntryAmount(trail);
  const isOutflow = !findArrivalDetails(trail) && isNegative(trail.entry.change);
  return isOutflow ? subtract(was, quantity) : subtract(quantity, was);
}

function whyConfirmationIsNeeded(
  { was, quantity }: CorrectionTerms,
  { trail, charter, actor, sidelined, robbed }: CorrectionContext,
): ConfirmationReason | undefined {
  const { entry, since } = trail;
  if (findArrivalDetails(trail)) return 'arrival';
  // Also compare with the original amount, so that many small corrections cannot add up to a large one.
  if ([was, absoluteQuantity(entry.change)].some((from) => isLargeDifference(charter, subtract(quantity, from))))
    return 'large';
  const countOfRobbedHeap = robbed && firstCountAfter(robbed.heap.counts, robbed.at, robbed.position);
  const wasMeasured = trail.measurement ?? trail.counted ?? countOfRobbedHeap;
  if (wasMeasured || outflowsSinceEntry(trail).length > 0 || since.some(changesHands)) return 'relied-on';
  if (sidelined.includes(actor)) return 'relied-on';
  const versions = [entry, ...since.filter((step) => step.kind === 'booked' && step.corrects === entry.position)];
  return versions.every(({ by }) => by === actor) ? undefined : 'not-the-author';
}

/**
 * Checks an increase against the protocols. If the holder took the lot under a quota or ration, the increase must fit
 * it. Otherwise it is checked like an intake. A higher arrival must also fit the share that it counted against.
 */
function checkIncrease(quantity: Quantity, context: TrailContext): Violations | undefined {
  const { lot, trail, charter, now, custodian: holder, owner, share } = context;
  const { takings, rationed } = context.reckoning;
  const isUnderQuota =
    affectedHandoversByAccount(trail).some(({ party }) => party === holder.id) &&
    (owner.id === holder.id || !isOutside(owner));
  const asIntake = isUnderQuota ? undefined : findIntakeViolations(lot, context);
  if (asIntake || !(isUnderQuota || share)) return asIntake;
  // The corrected arrival is within what was offered, so skip the quota check. Otherwise a receiver could understate a
  // load, use up the rest of the quota, and make the correction impossible.
  if (isWithinOffer(trail, lot, quantity)) return undefined;
  // A correction that cleared a breach may have been the mistake. Taking it back marks the sale again.
  if (context.belowMark && compare(quantity, context.belowMark) <= 0) return undefined;
  const gets = owner.id === holder.id ? 'ownership-and-custody' : 'custody';
  const check = {
    act: 'acceptance',
    material: lot.material,
    madeOf: lot.madeOf,
    quantity,
    holder,
    gets,
    takings,
    countsAt: context.countsAt,
    rationed,
    allotted: share,
    remedies: [],
  } as const;
  return checkTransferLimits(charter, now, isOutside(holder) ? { ...check, leaves: {} } : check);
}

function assertCorrectionPossible(change: Quantity, context: CorrectionContext): void {
  const { trail, lot, membership, heldBy } = context;
  const steps = findBlockingSteps(trail, lot, change);
  if (steps) {
    const visible = steps.filter(({ custodian }) => isMember(membership) || custodian === heldBy.id);
    const acts = visible.slice(-MAX_BLOCKING_STEPS).map(toBlockingAct);
    const missing = isMember(membership) ? amountMissingFor(trail, lot, change) : undefined;
    throw rejections.CorrectionBlocked({ acts, ...(missing && { missing, heap: lot.lot }) });
  }
  assertLotUnlocked(lot);
  assertIncreaseAllowed(change, context);
}

/** Throws if the protocols forbid the amount that a correction adds to the lot now holding the material. */
export function assertIncreaseAllowed(change: Quantity, context: TrailContext): void {
  const { trail, lot } = context;
  if (!isPositive(change) || trail.measurement || trail.counted) return;
  if (!canHold(context.custodian)) throw custodyRejections.CannotHold({ party: lot.custodian });
  const violations = checkIncrease(change, context);
  if (violations) throw toRejection(violations);
}

/**
 * The parties to notify of a correction:
 * - everyone who has held the material since the entry
 * - both sides, if the weight of a handover is corrected
 * - the current owner and holder, unless the proposer speaks for them
 */
function partiesToNotify({ proposedBy }: CorrectionTerms, context: TrailContext): PartyId[] {
  const { trail, owner, custodian, membership, charter } = context;
  const proposer = { act: { ...context, actor: proposedBy }, membership };
  const others = [owner, custodian].filter(
    (party) => party.kind !== 'community' && !speaksFor(party, proposer, 'transfers'),
  );
  const isCommunity = (party: PartyId) => charter.status !== 'absent' && party === charter.community;
  const receiver = findArrivalDetails(trail)?.receiver;
  const formerHolder = receiver === undefined || receiver === custodian.id ? [] : [receiver];
  const sides = receiver === undefined ? [] : [trail.entry.custodian, trail.entry.owner, ...formerHolder];
  return [
    ...new Set([
      ...sides.filter((party) => !isCommunity(party)),
      ...trail.since.filter(changesHands).map((step) => step.custodian),
      ...others.map(({ id }) => id),
    ]),
  ];
}

export const correctionMadeEvent = (terms: CorrectionTerms, context: TrailContext): CorrectionEvent => ({
  type: 'CorrectionMade',
  data: { ...terms, bookedOn: context.lot.lot, told: partiesToNotify(terms, context) },
});

function bookChange({ correction: id, reason }: CorrectionTerms, change: Quantity, context: CorrectionContext) {
  const { trail, lot, robbed } = context;
  // A correction that changes a count is always confirmed.
  const movement = new Movement({ ...context, isSeconded: true }, [lot]);
  bookCorrection(movement, trail, change, { ...defined({ reason }), partOf: { kind: 'correction', id } });
  if (!robbed || !isPositive(change)) return movement.events;
  const notStolen = { quantity: change, carrier: context.newId(CARRIER) };
  return [...movement.events, ...goBack(context, movement.lot(lot.lot), robbed, notStolen).events];
}

/** If more was stolen than its lot has, that first comes out of the heap. Returns the context after that. */
function fetchStolen(change: Quantity, context: CorrectionContext) {
  const { trail, lot, robbed } = context;
  const quantity = amountMissingFor(trail, lot, change);
  const movement = robbed && quantity && takeMore(context, lot, robbed, { quantity, carrier: context.newId(CARRIER) });
  if (!movement) return { fetched: [], context };
  return {
    fetched: movement.events,
    context: { ...context, lot: movement.lot(lot.lot), trail: { ...trail, least: undefined } },
  };
}

export function carryOutCorrection(terms: CorrectionTerms, asked: CorrectionContext): Events[] {
  const { trail } = asked;
  const change = changeToReach(terms.quantity, trail);
  const { fetched, context } = fetchStolen(change, asked);
  assertCorrectionPossible(change, context);
  return [
    correctionMadeEvent(terms, context),
    ...fetched,
    ...(terms.neverLeft ? putRestBack(negated(change), terms.correction, context) : bookChange(terms, change, context)),
    ...takingCorrectionEvents(trail, change),
    ...context.shortfallEnd,
  ];
}

/** Whether the entry is our own figure for a handover. A receiver's weight is not: it stays a difference. */
export const isOurFigure = ({ trail, formerStock }: Pick<CorrectionContext, 'trail' | 'formerStock'>): boolean =>
  formerStock !== undefined && findArrivalDetails(trail)?.isWeighed === false;

/** Another correction, a cancellation or the receiver's weight may have come since this one was proposed. */
function isOvertaken({ was, neverLeft }: CorrectionTerms, context: CorrectionContext): boolean {
  const { trail } = context;
  if (trail.isCancelled || compare(currentEntryAmount(trail), was) !== 0) return true;
  return neverLeft === true && !isOurFigure(context);
}

export function buildCorrectionTerms(
  { lot, quantity: stated, reason }: CorrectEntry,
  { trail, newId, actor }: CorrectionContext,
): CorrectionTerms {
  const { position: entry, material, partOf, corrects } = trail.entry;
  const arrival = findArrivalDetails(trail);
  const custodian = entryPartyOf(trail);
  const cause = arrival ? 'arrival' : entryCauseOf(trail.entry);
  const belongsToOtherAct = cause === 'made' || (partOf && !arrival) || corrects !== undefined;
  if (belongsToOtherAct || trail.isCancelled) throw rejections.NoEntryToCorrect();
  const was = currentEntryAmount(trail);
  const quantity = stated ? plain(stated.amount, stated.unit) : { ...was, amount: '0' };
  if (compare(quantity, was) === 0) throw rejections.EntrySaysSoAlready();
  if (cause === 'recovered' && compare(quantity, was) > 0) throw rejections.RecoveryCannotGrow();
  if (arrival && !isPositive(arrival.refused ? subtract(quantity, arrival.refused) : quantity))
    throw rejections.ArrivalTooSmall();
  if (!isPositive(quantity) && reason === undefined) throw rejections.StrikingOutNeedsReason();
  return {
    correction: newId(),
    lot,
    entry,
    cause,
    material,
    custodian,
    was,
    quantity,
    ...defined({ reason }),
    proposedBy: actor,
  };
}

/** @throws Rejection NoSuchCorrection, CorrectionSettled */
export function requireWaitingCorrection(state: Correction): CorrectionTerms {
  if (state.status === 'waiting') return state.terms;
  throw state.status === 'absent' ? rejections.NoSuchCorrection() : rejections.CorrectionSettled();
}

export function whyCannotDrop(proposedBy: string, { actor, seconds, decliners }: Act & Correctors) {
  if (actor === proposedBy || decliners.includes(actor)) return undefined;
  return seconds.includes(actor) ? rejections.InvolvedCannotDecline() : rejections.MayNotSecondCorrection();
}

type DecidingContext = CorrectionContext & { readonly marked: readonly MarkedLine[] };

const acceptWithMarks = (events: readonly Events[], context: DecidingContext) =>
  accept<Events>(...events, ...correctMarks(events, context));

export const correctionDecider = decider<Events, Correction>()({
  ...correctionFold,
  decide: {
    CorrectEntry(command: CorrectEntry, _, context: DecidingContext) {
      const { membership, heldBy, empowered, actor } = context;
      const isHolder = actsFor(heldBy, { act: context, membership }, 'transfers');
      const keepsBooks = holdsRole(membership, 'keeper') || empowered.includes(actor);
      if (!keepsBooks && !isHolder) return refuse(rejections.MayNotCorrect());
      if (!isInNameOf(context, heldBy)) return refuse(custodyRejections.InAnotherName());
      const asked = buildCorrectionTerms(command, context);
      // A receiver can say what arrived, but not what is still in our stock.
      const isMistyped =
        keepsBooks && !command.isLost && isOurFigure(context) && compare(asked.quantity, asked.was) < 0;
      const terms: CorrectionTerms = isMistyped ? { ...asked, neverLeft: true } : asked;
      // Work out the events even if confirmation is needed, so that nobody is asked to confirm an impossible
      // correction.
      const events = carryOutCorrection(terms, context);
      const because = whyConfirmationIsNeeded(terms, context);
      if (because === undefined || isOnlyEligibleConfirmer(context)) return acceptWithMarks(events, context);
      return accept<Events>({ type: 'CorrectionProposed', data: { ...terms, because } });
    },

    ConfirmCorrection(_: ConfirmCorrection, state, context: DecidingContext) {
      const terms = requireWaitingCorrection(state);
      if (!context.seconds.includes(context.actor)) return refuse(rejections.MayNotSecondCorrection());
      if (!isInNameOf(context, context.heldBy)) return refuse(custodyRejections.InAnotherName());
      if (isOvertaken(terms, context)) return refuse(rejections.CorrectionOvertaken());
      return acceptWithMarks(carryOutCorrection(terms, context), context);
    },

    DropCorrection(_: DropCorrection, state, context: CorrectionContext) {
      const { correction, custodian, proposedBy } = requireWaitingCorrection(state);
      const obstacle = whyCannotDrop(proposedBy, context);
      if (obstacle) return refuse(obstacle);
      if (!isInNameOf(context, context.heldBy)) return refuse(custodyRejections.InAnotherName());
      return accept<Events>({ type: 'CorrectionDropped', data: { correction, custodian } });
    },
  },
});

export const correctionAcknowledgementDecider = decider<CorrectionEvent, Correction>()({
  ...correctionFold,
  decide: {
    /** `parties` lists the parties that the actor acts for. */
    AcknowledgeCorrection(
      { correction }: AcknowledgeCorrection,
      state,
      { parties }: Act & { readonly parties: readonly PartyId[] },
    ) {
      if (state.status === 'absent') return refuse(rejections.NoSuchCorrection());
      const unread = state.status === 'made' ? state.unreadBy.filter((party) => parties.includes(party)) : [];
      if (unread.length === 0) return refuse(rejections.NoCorrectionToAcknowledge());
      return accept(
        ...unread.map((party): CorrectionEvent => ({ type: 'CorrectionAcknowledged', data: { correction, party } })),
      );
    },
  },
});
