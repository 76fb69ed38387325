// What the record and My page say about this feature's events.
export const tradeEvents = {
  acts: {
    SaleRecorded: 'Recorded a sale',
    SaleCorrectionProposed: 'Proposed a sale’s correction',
    SaleCancelled: 'Cancelled a sale',
    SaleCorrected: 'Corrected a sale',
    SaleCorrectionDropped: 'Declined or withdrew a sale’s correction',
    PriceSet: null,
  },
  recordSentences: {
    SaleRecorded: '{actor} recorded a [sale or gift](/sales/{sale}) of {goods} to {to}.',
    'SaleRecorded waits': '{actor} began a [sale or gift](/sales/{sale}) of {goods} to {to}.',
    'SaleRecorded proposedBy': '{proposedBy} recorded a [sale or gift](/sales/{sale}) of {goods} to {to}.',
    PriceSet: 'The price of {material} (lot {lot}) in a [sale](/sales/{sale}) to {to} was recorded: {price}.',
    'PriceSet proposedBy':
      '{proposedBy} changed the price of {material} (lot {lot}) in a [sale](/sales/{sale}) to {to}: {price}.',
    SaleCorrectionProposed: '{proposedBy} proposed new weights or prices for a [sale](/sales/{sale}) to {to}.',
    'SaleCorrectionProposed cancellation': '{proposedBy} proposed to cancel a [sale](/sales/{sale}) to {to}.',
    SaleCancelled: '{proposedBy} cancelled a [sale](/sales/{sale}) to {to}.',
    SaleCorrected: '{proposedBy} corrected the weights or prices of a [sale](/sales/{sale}) to {to}.',
    SaleCorrectionDropped: '{actor} dropped the proposed correction of a [sale](/sales/{sale}) to {to}.',
  },
};
