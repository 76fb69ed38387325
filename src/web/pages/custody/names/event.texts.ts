// What the record and My page say about this feature's events.

export const namesEvents = {
  acts: {
    MaterialRenamed: 'Renamed a material',
    MaterialRenameProposed: 'Proposed a new name for a material',
    MaterialRenameDropped: 'Kept a material’s name',
    PlaceRenamed: 'Renamed a place',
    SourceCorrected: 'Corrected a load’s source',
  },
  recordSentences: {
    MaterialRenamed: '{actor} renamed a material to “{name}”.',
    MaterialRenameProposed: '{actor} proposed the name “{name}” for {material}.',
    MaterialRenameDropped: '{actor} decided that {material} keeps its name.',
    PlaceRenamed: '{actor} renamed a place to “{name}”.',
    'SourceCorrected former=': '{actor} entered “{provenance}” as the source of lot {lot}.',
    SourceCorrected: '{actor} corrected the source of lot {lot} from “{former}” to “{provenance}”.',
  },
};
