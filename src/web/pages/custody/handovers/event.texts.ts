// What the record and My page say about this feature's events.

export const handoversEvents = {
  acts: {
    ArrivalPhotosAdded: 'Added a photo of a load',
    DifferenceExplained: 'Explained a difference in weight',
  },
  recordSentences: {
    'ArrivalPhotosAdded evidence_length=1':
      '{actor} added a photo to the [handover](/transfers/{transfer}) of lot {lot}.',
    ArrivalPhotosAdded: '{actor} added photos to the [handover](/transfers/{transfer}) of lot {lot}.',
    'DifferenceExplained agrees=true':
      '{actor} accepted the [difference in weight](/transfers/{transfer}) of lot {lot}.',
    DifferenceExplained: '{actor} disputed the [difference in weight](/transfers/{transfer}) of lot {lot}.',
  },
};
