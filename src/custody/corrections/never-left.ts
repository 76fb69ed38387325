// A handover from our stock that was typed too high. The rest never left, so it is neither passed on nor lost.
import { findDwellDeadline, type Charter } from '#community';
import { defined, negated, subtract, type Act, type Instant, type Quantity } from '#kernel';
import type { Load } from '#runtime';
import { isOurs, loadHolder } from '../lot-state/holder.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import type { LotSplit } from '../lot-state/movement.events.ts';
import { goBack, type Home } from '../movements/going-back.ts';
import { assertLotUnlocked } from '../movements/in-hand.ts';
import { assertWholePieces, Movement } from '../movements/movement.ts';
import { placeFieldsOf, placeFold, placeStream } from '../movements/place.ts';
import { bookDifferenceChange, settlementFor } from './correction-effects.ts';
import { changesHands, currentChangeOf, findArrivalDetails, loadHome, type Trail } from './history.ts';
import { correctionRejections } from './rejections.ts';

/** Where a lot was before it was handed over from our stock. */
export interface FormerStock {
  /** The lot just before the handover. */
  readonly before: HeldLot;
  /** The log position of the acceptance. */
  readonly acceptance: number;
  readonly at: Instant;
  /** With the name that the place has today. */
  readonly whereabouts: Pick<HeldLot, 'location' | 'place'>;
  /** Undefined if it was a lot of its own. */
  readonly home: Home | undefined;
}

/** Undefined unless the entry is a handover of what we owned, held and had not borrowed. */
export function loadFormerStock(trail: Trail, charter: Charter, load: Load): FormerStock | undefined {
  const handover = findArrivalDetails(trail)?.acceptance;
  if (!handover) return undefined;
  const { before, position: acceptance, occurredAt: at } = handover;
  const { lot, owner, custodian, loan, location, place, counts } = before;
  if (loan || ![owner, custodian].every((id) => isOurs(loadHolder(id, charter, load)))) return undefined;
  const whereabouts = place === undefined ? { location } : placeFieldsOf(load(placeFold, placeStream(place)));
  // A part that was counted by itself lay apart from its heap.
  return { before, acceptance, at, whereabouts, home: counts ? undefined : loadHome(lot, load) };
}

/** Our time limit runs on as if the material had never left. */
export function resumedStayOf({ material, custodian, heldSince, heldFrom }: HeldLot, charter: Charter, now: Instant) {
  const leaveBy = findDwellDeadline(charter, { material, party: custodian, since: heldFrom }, now);
  return { heldSince, heldFrom, ...defined({ leaveBy }) };
}

/** What a handover says that we sent, whatever the receiver weighed. The trail starts at the arrival. */
export const currentSentAmount = (trail: Trail, arrived: Quantity): Quantity =>
  subtract(arrived, currentChangeOf(trail, trail.entry));

/** Names the new lot with the rest, for `newId`. */
export const REST = 'rest';

interface Context extends Act, Pick<Movement['act'], 'charter' | 'membership'> {
  readonly trail: Trail;
  /** The receiver's lot that has the material now. */
  readonly lot: HeldLot;
  readonly formerStock: FormerStock | undefined;
}

/**
 * Takes the rest off the receiver's lot, and puts it back. If the receiver has weighed the load, that weight stays, and
 * its difference changes instead.
 * @throws Rejection RestCannotGoBack, PiecesAreWhole, and those of `assertLotUnlocked`
 */
export function putRestBack(rest: Quantity, correction: string, context: Context): AnyLotEvent[] {
  const { trail, lot, formerStock, charter, now } = context;
  const arrival = findArrivalDetails(trail);
  const hasMovedOn = trail.since.filter(changesHands).length > 1;
  if (!arrival || !formerStock || hasMovedOn) throw correctionRejections.RestCannotGoBack();
  assertLotUnlocked(lot);
  assertWholePieces(rest);

  const movement = new Movement({ ...context, isSeconded: true }, [lot]);
  if (arrival.isWeighed) bookDifferenceChange(movement, trail, rest, { kind: 'correction', id: correction });
  else movement.bookAgainst(lot.lot, [], settlementFor(trail, negated(rest)));

  const { before, acceptance, whereabouts, home } = formerStock;
  const { material, owner, custodian, model, madeOf } = before;
  const split: LotSplit['data'] = {
    lot: lot.lot,
    part: context.newId(REST),
    quantity: rest,
    left: subtract(movement.lot(lot.lot).quantity, rest),
    occurredAt: trail.via.occurredAt,
    material,
    owner,
    custodian,
    model,
    ...whereabouts,
    ...resumedStayOf(before, charter, now),
    ...defined({ madeOf }),
    neverLeft: {
      transfer: arrival.transfer,
      acceptance,
      owner: lot.owner,
      custodian: lot.custodian,
      sent: subtract(currentSentAmount(trail, arrival.arrived), rest),
      ...(!arrival.isWeighed && { arrived: subtract(arrival.arrived, rest) }),
    },
  };
  movement.add({ type: 'LotSplit', data: split });
  return [...movement.events, ...(home ? goBack(context, movement.lot(split.part), home).events : [])];
}
