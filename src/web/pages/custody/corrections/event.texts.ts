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
    'CorrectionProposed cause=arrival':
      '{proposedBy} proposed to [correct](/corrections/{correction}) how much of lot {lot} arrived, from {was} to {quantity}.',
    'CorrectionProposed quantity_amount=0':
      '{proposedBy} proposed to [strike out](/corrections/{correction}) an entry of {was} in lot {lot}.',
    'CorrectionMade cause=arrival':
      '{proposedBy} [corrected](/corrections/{correction}) how much of lot {lot} arrived, from {was} to {quantity}.',
    'CorrectionMade quantity_amount=0':
      '{proposedBy} [struck out](/corrections/{correction}) an entry of {was} in lot {lot}.',
    'CorrectionProposed + cause=taken': 'The entry had recorded a theft.',
    'CorrectionProposed + cause=recovered': 'The entry had recorded a recovery.',
    'CorrectionMade + cause=taken': 'The entry had recorded a theft.',
    'CorrectionMade + cause=recovered': 'The entry had recorded a recovery.',
    CorrectionDropped:
      '{actor} dropped a proposed [correction](/corrections/{correction}) in the books of {custodian}.',
    CorrectionAcknowledged: '{party} acknowledged a [correction](/corrections/{correction}).',
  },
};
