// What the record and My page say about this feature's events.

export const namesEvents = {
  acts: {
    MaterialRenamed: 'Renamed a material',
    MaterialRenameProposed: 'Proposed a new name for a material',
    MaterialRenameDropped: 'Kept a material’s name',
    PlaceRenamed: 'Renamed a place',
    SourceCorrected: 'Corrected a load’s source',
  },
};
