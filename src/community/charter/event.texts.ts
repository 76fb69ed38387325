// What the record and My page say about this feature's events.

export const charterEvents = {
  acts: {
    CharterTextChanged: null,
    CommunityRenamed: null,
    EnactmentRefused: null,
    MeasureOrdered: null,
    ProtocolEnacted: null,
    ProtocolEnded: null,
    ProtocolRepealed: null,
    ResolutionAdopted: null,
    RulesChanged: null,
    SunsetAnnounced: null,
  },
  recordSentences: {
    ProtocolEnacted: 'The protocol {protocol} came into force.',
    'ProtocolEnacted proposal': 'The protocol {protocol} came into force, as decided in {proposal}.',
    'ProtocolEnacted + council': 'The council decided it.',
    'ProtocolRepealed + council': 'The council decided it.',
    ProtocolRepealed: 'The protocol {protocol} was repealed.',
    EnactmentRefused: '{proposal} could not take effect, because another decision had changed the same rules.',
    MeasureOrdered: 'Biolithic began to carry out {proposal}.',
    ProtocolEnded: 'The protocol {protocol} expired.',
    ResolutionAdopted: 'The resolution {proposal} was adopted.',
    'RulesChanged proposal': '{proposal} changed the charter settings.',
    RulesChanged: 'A vote changed the [charter settings](/charter).',
    CommunityRenamed: 'A vote changed the community’s name to “{name}”.',
    'CharterTextChanged proposal': '{proposal} changed the charter’s text.',
    CharterTextChanged: 'A vote changed the [charter’s text](/charter).',
    SunsetAnnounced: 'Members were reminded that the protocol {protocol} expires on {until}.',
  },
};
