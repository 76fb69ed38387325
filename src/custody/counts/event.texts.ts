// What the record and My page say about this feature's events.

export const countsEvents = {
  acts: { PlaceCounted: 'Counted stock', CountedLotReviewed: 'Checked a stock count' },
  recordSentences: {
    LotCounted: 'Lot {lot} was [counted](/counts/{count}): {counted}, against {book} in the books.',
  },
  recordLabels: {
    CountedLotReviewed: 'A difference in a count was reviewed',
    PlaceCounted: 'The stock at a place was counted',
  },
};
