// Rejections for requesting loads, weighing them on arrival and explaining differences.
import { defineRejections } from '#kernel';

/** The most photos that one handover can have. */
export const MAX_PHOTOS = 10;

export const handoverRejections = defineRejections({
  NothingAccepted: [
    422,
    'that leaves nothing to accept',
    'Check the amounts. If nothing arrived, or you refuse all of it, decline the offer.',
  ],
  RefusedMoreThanOffered: [422, 'you cannot refuse more than was offered', 'Check the amounts, or decline the offer.'],
  FarMoreThanOffered: [
    422,
    'that is more than twice the amount offered',
    'Check the scale and the unit. If the amount is right, decline the offer and ask for a corrected one.',
  ],
  RefusedPartNeedsReason: [
    422,
    'you have not said why you are refusing part of the load',
    'Give a reason, so the giver knows what was wrong.',
  ],
  NoOpenDifference: [
    409,
    'this handover has no difference waiting for an answer',
    'It may have been answered already. Reload to see.',
  ],
  NotTheGiver: [
    403,
    'only the giver of the load, or someone acting for them, can explain a difference',
    'Ask them to answer.',
  ],
  NotYourArrival: [403, 'only the receiver of a load can add photos, once it is accepted', 'Ask them to add yours.'],
  PhotoAttachedAlready: [409, 'this photo is already part of the handover', 'You do not need to do anything else.'],
  TooManyPhotos: [422, `a handover can have at most ${MAX_PHOTOS} photos`, 'Send the others to the giver directly.'],
  AskForLotOrMaterial: [
    422,
    'a request is either for a lot or for an amount of a material',
    'Leave out the lot, or the material and amount.',
  ],
  NotTheRequestedMaterial: [
    422,
    'the request is for a different material',
    'Choose a lot of the material that was requested.',
  ],
  OnlyKeepersAnswer: [403, 'only a keeper can answer a request made to the community', 'Ask a keeper to answer it.'],
});
