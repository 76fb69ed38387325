// What the record and My page say about this feature's events.

export const foundingEvents = {
  acts: {
    CharterAccepted: 'Agreed to the charter',
    CommunityFounded: 'Founded the community',
    FounderInvitationReplaced: 'Replaced an invitation',
    CommunityInForce: null,
  },
  recordSentences: {
    CommunityFounded: '{actor} founded {name}.',
    CharterAccepted: '{person} agreed to the charter.',
    CommunityInForce: 'The charter of {community} came into force.',
    FounderInvitationReplaced: '{actor} replaced a founder’s invitation.',
  },
};
