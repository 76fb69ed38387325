// Rejections for explaining a difference in a load, and for its photos.
import { defineRejections } from '#kernel';

/** The most photos that one handover can have. */
export const MAX_PHOTOS = 10;

export const handoverRejections = defineRejections({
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
});
