// Rejections for places, and for all commands that split, merge, move or book a lot.
import { defineRejections } from '#kernel';

export const movementRejections = defineRejections({
  LotIsEmpty: [409, 'nothing is left of this lot', 'Open its page to see what became of it, and choose another lot.'],
  LotIsPacked: [
    409,
    'this lot is packed in a container, which moves as one',
    'Take it out of the container first. If it is on offer, answer or withdraw the offer on the container’s page.',
  ],
  NotEnoughInLot: [
    422,
    'that is more than the books show for this lot',
    'Check the amount. If the books are wrong, correct them first.',
  ],
  NotInLotThen: [
    422,
    'this lot did not have that much to spare on that day',
    'Check the date and the amount. If a load is missing from the books, enter it first, with the day it came.',
  ],
  NothingWouldStay: [
    422,
    'that is the whole lot, so there is nothing to split off',
    'Enter a smaller amount, or use the lot as it is.',
  ],
  LotsDoNotMix: [
    422,
    'these lots cannot be merged',
    'Choose different lots with the same material, owner, holder, kind of unit and chain-of-custody model. Identity-preserved lots stay apart, as do those held in trust for different people.',
  ],
  LoadBeforeCount: [
    409,
    'this load is dated before its heap was counted, or entered as opening stock',
    'Say whether it was in the heap when that was counted.',
  ],
  NotHappenedYet: [422, 'that time is in the future', 'Enter when it happened, or leave the time out.'],
  MayNotAddPlace: [
    403,
    'you cannot add a place for this party',
    'Ask a keeper, a steward or someone who acts for the party.',
  ],
  NoSuchPlace: [
    422,
    'there is no such place',
    'Choose one from the list of places, or add it first. Outside parties can choose only their own.',
  ],
  PlaceIsInOtherHands: [
    422,
    'at that place the lot would be in someone else’s hands',
    'Offer them the lot instead, or choose another place.',
  ],
});
