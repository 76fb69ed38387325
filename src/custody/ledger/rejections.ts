// Rejections for traces and exports that would be too large.
import { defineRejections } from '#kernel';

export const ledgerRejections = defineRejections({
  TraceTooLarge: [
    422,
    'this trace runs through more than 100,000 entries',
    'Read it as of an earlier moment, or follow the lot’s entries one by one.',
  ],
  HistoryTooLong: [
    422,
    'this history has more than 20,000 entries, too many for one document',
    'Download it in parts, using `after` and `asOf`.',
  ],
});
