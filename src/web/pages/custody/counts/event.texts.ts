// What the record and My page say about this feature's events.

export const countsEvents = {
  acts: {
    PlaceCounted: 'Counted stock',
    CountedLotReviewed: 'Checked a stock count',
    LotCounted: null,
    CountReopened: null,
  },
  recordSentences: {
    LotCounted: 'Lot {lot} was [counted](/counts/{count}): {counted}, against {book} in the books.',
    PlaceCounted: '{countedBy} [counted the stock](/counts/{count}) at {location}.',
    CountedLotReviewed:
      '{actor} checked the [count](/counts/{count}) of lot {lot}: {counted}, against {book} in the books.',
    'LotCounted + outcome=waiting': 'The difference was not booked yet.',
    'LotCounted + replaces': 'It was entered in place of [an earlier count](/counts/{replaces}).',
    CountReopened:
      'A late entry made the difference in the [count](/counts/{count}) of lot {lot} much larger, so it needed a second person.',
    'LotCounted + outcome=superseded|gone|locked|forbidden': 'The difference was not booked.',
    'CountedLotReviewed + outcome=dismissed|superseded|gone|locked|forbidden': 'The difference was not booked.',
  },
};
