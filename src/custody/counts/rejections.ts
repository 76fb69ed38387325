import { defineRejections } from '#kernel';

export const countRejections = defineRejections({
  NothingCounted: [
    422,
    'no lot was counted',
    'Enter an amount for at least one lot. Enter 0 if nothing is left of it.',
  ],
  NotAtCountedPlace: [
    422,
    'the books do not have this lot at this place at the time of the count',
    'Check the place and the time, or leave the lot out.',
  ],
  CountBeforeLot: [
    422,
    'this count is older than the lot’s first load',
    'Enter the load that came before it, with its day. If the count has the wrong time, dismiss it.',
  ],
  CountTooOld: [422, 'this lot has changed too often since the count to compare the two', 'Count it again.'],
  CountStillStands: [
    409,
    'a late entry has put this count in doubt, but the counted amount still holds',
    'If that entry is wrong, correct it. Then confirm the count.',
  ],
  NoDifferenceWaiting: [409, 'this difference is not waiting to be confirmed', 'Reload to see what became of it.'],
  MayNotReviewCount: [
    403,
    'this difference must be checked by a second keeper',
    'Ask another keeper, or a steward if there is none.',
  ],
});
