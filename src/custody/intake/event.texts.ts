// What the record and My page say about this feature's events.

export const intakeEvents = {
  acts: {
    LoadTakenIn: 'Entered a load',
    TareRecorded: 'Recorded an empty weight',
    TareRemoved: 'Removed an empty weight',
    MatterOpened: 'Recorded an open matter',
    MatterResolved: 'Resolved an open matter',
  },
};
