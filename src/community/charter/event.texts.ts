// What the record and My page say about this feature's events.

export const foundingEvents = {
  acts: {
    CharterAccepted: 'Agreed to the charter',
    CommunityFounded: 'Founded the community',
    FounderInvitationReplaced: 'Replaced an invitation',
  },
  recordSentences: {
    CommunityFounded: '{actor} founded {name}.',
    CharterAccepted: '{person} agreed to the charter.',
  },
  recordLabels: {
    CommunityInForce: 'The charter came into force',
  },
};

export const charterEvents = {
  recordSentences: {
    ProtocolEnacted: 'The protocol {protocol} came into force through {proposal}.',
    ProtocolRepealed: 'The protocol {protocol} was repealed by {proposal}.',
  },
  recordLabels: {
    EnactmentRefused: 'A decision no longer fitted the rules in force',
    MeasureOrdered: 'A decision was passed on to be carried out',
    ProtocolEnded: 'A protocol ran out',
    ResolutionAdopted: 'A resolution was adopted',
    RulesChanged: 'The charter’s rules changed',
    SunsetAnnounced: 'The end of a protocol was announced',
  },
};
