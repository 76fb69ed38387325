// What the record and My page say about this feature's events.

export const correctionsEvents = {
  acts: {
    CorrectionProposed: 'Proposed a correction',
    CorrectionMade: 'Corrected an entry',
    CorrectionDropped: 'Declined or withdrew a correction',
    CorrectionAcknowledged: 'Acknowledged a correction',
    YieldsRevised: null,
  },
  recordSentences: {
    CorrectionProposed:
      '{proposedBy} proposed a [correction](/corrections/{correction}) in lot {lot}, from {was} to {quantity}.',
    CorrectionMade:
      '{proposedBy} [corrected](/corrections/{correction}) an entry of lot {lot} from {was} to {quantity}.',
    CorrectionDropped:
      '{actor} dropped a proposed [correction](/corrections/{correction}) in the books of {custodian}.',
    CorrectionAcknowledged: '{party} acknowledged a [correction](/corrections/{correction}).',
  },
};
