// Decides on corrections. An entry's author may correct it alone if the change is small and nothing later depends on
// it. Otherwise a second person must confirm.
import { holdsRole, isLargeDifference, isMember, isOnlyOfficer, type PartyId } from '#community';
import {
  accept,
  compare,
  decider,
  defined,
  isNegative,
  isPositive,
  quantity as plain,
  refuse,
  subtract,
  type Act,
  type Quantity,
} from '#kernel';
import { denial, deniedByLimits, type Denied } from '../enforcement/denial.ts';
import type { AccountEvent } from '../limits/account.events.ts';
import { actsFor, speaksFor, canHold, isInNameOf, isOutside, type Holder } from '../lots/holder.ts';
import { deniedIntake, type IntakeContext } from '../lots/intake.ts';
import type { AnyLotEvent, HeldLot } from '../lots/lot.ts';
import { assertFree } from '../movements/in-hand.ts';
import { Movement } from '../movements/movement.ts';
import { custodyRejections } from '../rejections.ts';
import {
  actOf,
  bookingsFor,
  carriedForward,
  causeOf,
  correctedTakings,
  isWithinOffer,
  outflows,
  sizeOf,
  stepsInTheWay,
  takingsOn,
} from './consequences.ts';
import type { AcknowledgeCorrection, ConfirmCorrection, CorrectEntry, DropCorrection } from './correction.commands.ts';
import {
  correctionFold,
  type Correction,
  type CorrectionEvent,
  type CorrectionTerms,
  type GroundForASecond,
} from './correction.events.ts';
import { arrivalOf, correctedChanges, partyOf, type Step, type Trail } from './history.ts';
import { correctionRejections as rejections } from './rejections.ts';

/** `membership` belongs to the proposer. `lot`, `owner` and `custodian` describe where the material is now. */
export interface TrailContext extends IntakeContext {
  readonly trail: Trail;
  readonly lot: HeldLot;
}

export interface CorrectionContext extends TrailContext {
  /** The party that held the lot when the entry was made. For an arrival, the receiver. */
  readonly heldBy: Holder;
  /** Ids of the people who may confirm the correction. */
  readonly seconds: readonly string[];
}

type Events = CorrectionEvent | AnyLotEvent | AccountEvent;

/** The most blocking steps that a rejection lists. It keeps the latest ones. */
const MOST_NAMED = 20;

const amountOf = (trail: Trail): Quantity =>
  arrivalOf(trail)?.arrived ?? sizeOf(correctedChanges(trail).get(trail.entry.position) ?? trail.entry.change);
export const changesHands = ({ kind }: Step): boolean => kind === 'handed-over' || kind === 'passed';

function groundForASecond(
  { was, quantity }: CorrectionTerms,
  { trail, charter, actor }: CorrectionContext,
): GroundForASecond | undefined {
  const { entry, since } = trail;
  if (arrivalOf(trail)) return 'arrival';
  // Also compare with the original amount, so that many small corrections cannot add up to a large one.
  if ([was, sizeOf(entry.change)].some((from) => isLargeDifference(charter, subtract(quantity, from)))) return 'large';
  if (outflows(trail).length > 0 || since.some(changesHands) || trail.measurement || trail.explained)
    return 'relied-on';
  const versions = [entry, ...since.filter((step) => step.kind === 'booked' && step.corrects === entry.position)];
  return versions.every(({ by }) => by === actor) ? undefined : 'not-the-author';
}

/**
 * Checks an increase against the protocols. If the holder took the lot under a quota, the increase must fit that quota.
 * Otherwise it is checked like an intake.
 */
function deniedMore(quantity: Quantity, context: TrailContext): Denied | undefined {
  const {
    lot,
    trail,
    charter,
    now,
    custodian: holder,
    owner,
    reckoning: { takings },
  } = context;
  const isUnderQuota =
    takingsOn(trail).some(({ party }) => party === holder.id) && (owner.id === holder.id || !isOutside(owner));
  if (!isUnderQuota) return deniedIntake(lot, context);
  // Skip the quota check, or a receiver could understate a load, use up the quota and so block the correction.
  if (isWithinOffer(trail, lot, quantity)) return undefined;
  const gets = owner.id === holder.id ? 'ownership-and-custody' : 'custody';
  const asked = {
    act: 'acceptance',
    material: lot.material,
    madeOf: lot.madeOf,
    quantity,
    holder,
    gets,
    takings,
  } as const;
  return deniedByLimits(charter, now, isOutside(holder) ? { ...asked, leaves: {} } : asked);
}

function assertPossible(change: Quantity, context: CorrectionContext): void {
  const { trail, lot, membership, heldBy } = context;
  const steps = stepsInTheWay(trail, lot, change);
  if (steps) {
    const visible = steps.filter(({ custodian }) => isMember(membership) || custodian === heldBy.id);
    throw rejections.CorrectionBlocked({ acts: visible.slice(-MOST_NAMED).map(actOf) });
  }
  assertFree(lot);
  assertMayHave(change, context);
}

/** Throws if the protocols forbid the amount that a correction adds to the lot now holding the material. */
export function assertMayHave(change: Quantity, context: TrailContext): void {
  const { trail, lot } = context;
  const more = carriedForward(trail, change);
  if (!isPositive(more) || trail.measurement) return;
  if (!canHold(context.custodian)) throw custodyRejections.CannotHold({ party: lot.custodian });
  const denied = deniedMore(more, context);
  if (denied) throw denial(denied);
}

/**
 * The parties to notify: later holders, the giver of a reweighed load, and any owner or holder for whom the proposer
 * does not speak.
 */
function partiesToTell({ proposedBy }: CorrectionTerms, context: TrailContext): PartyId[] {
  const { trail, owner, custodian, membership, charter } = context;
  const proposer = { act: { ...context, actor: proposedBy }, membership };
  const others = [owner, custodian].filter(
    (party) => party.kind !== 'community' && !speaksFor(party, proposer, 'transfers'),
  );
  const isCommunity = (party: PartyId) => charter.status !== 'absent' && party === charter.community;
  const givers = arrivalOf(trail)
    ? [trail.entry.custodian, trail.entry.owner].filter((party) => !isCommunity(party))
    : [];
  return [
    ...new Set([
      ...givers,
      ...trail.since.filter(changesHands).map((step) => step.custodian),
      ...others.map(({ id }) => id),
    ]),
  ];
}

export const correctionMade = (terms: CorrectionTerms, context: TrailContext): CorrectionEvent => ({
  type: 'CorrectionMade',
  data: { ...terms, bookedOn: context.lot.lot, told: partiesToTell(terms, context) },
});

function carriedOut(terms: CorrectionTerms, context: CorrectionContext): Events[] {
  const { trail, lot } = context;
  const { correction: id, was, quantity, reason } = terms;
  const change =
    terms.cause !== 'arrival' && isNegative(trail.entry.change) ? subtract(was, quantity) : subtract(quantity, was);
  assertPossible(change, context);
  const movement = new Movement(context, [lot]);
  for (const booking of bookingsFor(trail, change)) {
    movement.book(lot.lot, { ...booking, ...defined({ reason }), partOf: { kind: 'correction', id } });
  }
  return [correctionMade(terms, context), ...movement.events, ...correctedTakings(trail, change)];
}

function termsOf(
  { lot, quantity: stated, reason }: CorrectEntry,
  { trail, newId, actor }: CorrectionContext,
): CorrectionTerms {
  const { position: entry, material, partOf, corrects } = trail.entry;
  const [arrival, custodian] = [arrivalOf(trail), partyOf(trail)];
  const cause = arrival ? 'arrival' : causeOf(trail.entry);
  if (cause === 'made' || (partOf && !arrival) || corrects !== undefined) throw rejections.NoEntryToCorrect();
  const was = amountOf(trail);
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
export function waitingTerms(state: Correction): CorrectionTerms {
  if (state.status === 'waiting') return state.terms;
  throw state.status === 'absent' ? rejections.NoSuchCorrection() : rejections.CorrectionSettled();
}

export const correcting = decider<Events, Correction>()({
  ...correctionFold,
  decide: {
    CorrectEntry(command: CorrectEntry, _, context: CorrectionContext) {
      const { membership, heldBy } = context;
      const may = holdsRole(membership, 'keeper') || actsFor(heldBy, { act: context, membership }, 'transfers');
      if (!may) return refuse(rejections.MayNotCorrect());
      if (!isInNameOf(context, heldBy)) return refuse(custodyRejections.InAnotherName());
      const terms = termsOf(command, context);
      // Work out the events even if confirmation is needed, so that nobody is asked to confirm an impossible
      // correction.
      const events = carriedOut(terms, context);
      const because = groundForASecond(terms, context);
      if (because === undefined || isOnlyOfficer(context)) return accept(...events);
      return accept<Events>({ type: 'CorrectionProposed', data: { ...terms, because } });
    },

    ConfirmCorrection(_: ConfirmCorrection, state, context: CorrectionContext) {
      const terms = waitingTerms(state);
      if (!context.seconds.includes(context.actor)) return refuse(rejections.MayNotSecondCorrection());
      if (!isInNameOf(context, context.heldBy)) return refuse(custodyRejections.InAnotherName());
      if (compare(amountOf(context.trail), terms.was) !== 0) return refuse(rejections.CorrectionOvertaken());
      return accept(...carriedOut(terms, context));
    },

    DropCorrection(_: DropCorrection, state, context: CorrectionContext) {
      const { correction, custodian, proposedBy } = waitingTerms(state);
      if (![proposedBy, ...context.seconds].includes(context.actor)) return refuse(rejections.MayNotSecondCorrection());
      if (!isInNameOf(context, context.heldBy)) return refuse(custodyRejections.InAnotherName());
      return accept<Events>({ type: 'CorrectionDropped', data: { correction, custodian } });
    },
  },
});

export const acknowledging = decider<CorrectionEvent, Correction>()({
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
