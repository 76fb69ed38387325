// What the record and My page say about this feature's events.

export const heapsEvents = {
  acts: {
    LotSplit: 'Split a lot',
    LotMerged: 'Merged lots',
    LotMoved: 'Moved a lot',
    QuantityBooked: 'Recorded a change in a lot’s amount',
    PlaceRegistered: 'Added a place',
  },
  recordSentences: {
    PlaceRegistered: '{actor} added the place {name}.',
    LotSplit: '{what} from lot {lot} became lot {part}.',
    'LotSplit wentTo': '{what} from lot {lot} became lot {part}, which went to {wentTo}.',
    LotMerged: 'Lot {lot} ({what}) was merged into lot {into}.',
    LotMoved: 'Lot {lot} was moved to {location}.',
    QuantityBooked: 'The amount in lot {lot} changed by {change}, to {left}.',
    'QuantityBooked corrects': 'A correction changed lot {lot} by {change}, to {left}.',
    'QuantityBooked partOf_kind=transfer cause=lost':
      'Lot {lot} was {unsignedChange} short on arrival, as reported by {actor}.',
    'QuantityBooked partOf_kind=transfer cause=found':
      'Lot {lot} was {unsignedChange} over on arrival, as reported by {actor}.',
    'QuantityBooked partOf_kind=count cause=lost': 'A count found lot {lot} {unsignedChange} short, leaving {left}.',
    'QuantityBooked partOf_kind=count cause=found': 'A count found lot {lot} {unsignedChange} over, making {left}.',
    'QuantityBooked cause=found': 'Found and added to lot {lot}: {what}, making {left}.',
    'QuantityBooked cause=recovered': 'Recovered and returned to lot {lot}: {what}, making {left}.',
    'QuantityBooked cause=used': 'Used from lot {lot}: {what}, leaving {left}.',
    'QuantityBooked cause=lost': 'Lost from lot {lot}: {what}, leaving {left}.',
    'QuantityBooked cause=taken': 'Taken from lot {lot} without permission: {what}, leaving {left}.',
    'QuantityBooked cause=disposed': 'Disposed of from lot {lot}: {what}, leaving {left}.',
  },
};
