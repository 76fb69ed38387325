// What the record and My page say about this feature's events.

export const intakeEvents = {
  acts: {
    LoadTakenIn: 'Entered a load',
    LoadBrought: 'Recorded who brought a load',
    TareRecorded: 'Recorded an empty weight',
    TareRemoved: 'Removed an empty weight',
    MatterOpened: 'Recorded an open matter',
    MatterResolved: 'Resolved an open matter',
  },
  recordSentences: {
    LoadBrought: '{member} brought lot {lot}.',
    TareRecorded: '{actor} saved {mass} as the empty weight of {name}.',
    TareRemoved: '{actor} removed a saved empty weight.',
    MatterOpened: '{actor} entered {what}, but the books refused it. It became an open matter.',
    MatterResolved: '{actor} resolved an open matter from the yard.',
  },
};
