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
  },
  recordSentences: {
    PartyRegistered: '{actor} registered {name} as a party.',
    RepresentativeAppointed: '{person} began to act for {party}.',
  },
  recordLabels: {
    PartyAllied: 'A party became an ally',
    PartyExpelled: 'A party was expelled',
    RepresentativeRemoved: 'Somebody stopped acting for a party',
  },
};
