// What the record and My page say about this feature's events.

export const handoversEvents = {
  acts: {
    ArrivalPhotosAdded: 'Added a photo of a load',
    DifferenceExplained: 'Answered for a difference',
  },
  recordSentences: {
    'DifferenceExplained agrees=true':
      '{actor} accepted the [difference in weight](/transfers/{transfer}) of lot {lot}.',
    'DifferenceExplained agrees=false':
      '{actor} disputed the [difference in weight](/transfers/{transfer}) of lot {lot}.',
  },
};
