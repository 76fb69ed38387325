// What the record and My page say about this feature's events.

export const partiesEvents = {
  acts: {
    AffiliateDeclared: 'Added an affiliate',
    AffiliateStruckOff: 'Removed an affiliate',
    PartyNameKept: 'Kept a party’s name',
    PartyNameProposed: 'Proposed a new name for a party',
    PartyRegistered: 'Registered a party',
    PartyRenamed: 'Corrected a party’s name',
    PartyRetired: 'Retired a party',
    RepresentativeRemoved: 'Removed a party’s representative',
    PartyAllied: null,
    PartyExpelled: null,
    RepresentativeAppointed: null,
  },
  recordSentences: {
    RepresentativeAppointed: '{person} began to act for {party}.',
    AffiliateDeclared: '{actor} listed {affiliate} as an affiliate of {party}.',
    AffiliateStruckOff: '{actor} removed {affiliate} from the affiliates of {party}.',
    PartyNameKept: '{actor} decided that {party} keeps its name.',
    PartyNameProposed: '{by} proposed the name “{name}” for {party}.',
    'PartyRegistered proposal': 'A vote registered {name} as a party.',
    PartyRegistered: '{actor} registered {name} as a party.',
    PartyRenamed: '{actor} corrected a party’s name to “{name}”.',
    PartyRetired: '{actor} removed {party} from the list of parties.',
    PartyAllied: '{party} became an ally.',
    PartyExpelled: '{party} was expelled by a vote.',
    RepresentativeRemoved: '{person} stopped acting for {party}.',
  },
};
