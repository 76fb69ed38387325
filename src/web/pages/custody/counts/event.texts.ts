// What the record and My page say about this feature's events.

export const countsEvents = {
  acts: {
    PlaceCounted: 'Counted stock',
    CountedLotReviewed: 'Checked a stock count',
    LotCounted: null,
  },
  recordSentences: {
    LotCounted: 'Lot {lot} was [counted](/counts/{count}): {counted}, against {book} in the books.',
    PlaceCounted: '{countedBy} [counted the stock](/counts/{count}) at {location}.',
    CountedLotReviewed:
      '{actor} checked the [count](/counts/{count}) of lot {lot}: {counted}, against {book} in the books.',
    'LotCounted + outcome=waiting': 'The difference needed a second person, so it was not booked yet.',
    'LotCounted + outcome=superseded|gone|locked|forbidden': 'The difference was not booked.',
    'CountedLotReviewed + outcome=dismissed|superseded|gone|locked|forbidden': 'The difference was not booked.',
  },
};
