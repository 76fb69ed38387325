// What the record and My page say about this feature's events.

export const signInEvents = {
  acts: {
    SignedIn: 'Signed in',
    SignedOut: 'Signed out',
  },
};

export const joiningEvents = {
  acts: {
    AdmissionSupported: 'Agreed to an admission',
    ApplicationRefused: 'Refused an application',
    ContactConfirmed: 'Confirmed an address',
    ContactEntered: 'Gave an address',
    ContactWithdrawn: 'Withdrew the address',
    InvitationAccepted: 'Accepted an invitation',
    InvitationIssued: 'Invited somebody',
    InvitationRevoked: 'Took back an invitation',
    MemberAdmitted: 'Let somebody in',
    NoticesChosen: 'Changed email settings',
    TokenMinted: 'Made a token',
  },
  recordSentences: {
    InvitationIssued: '{actor} created an invitation.',
    InvitationAccepted: '{person} accepted an invitation.',
    PersonLinked: '{person} got an account.',
    MemberAdmitted: '{person} became a member.',
  },
  recordLabels: {
    PostHeld: 'Outgoing mail was held back',
  },
};
