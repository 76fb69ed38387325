// What the record and My page say about this feature's events.

export const signInEvents = {
  acts: {
    SignedIn: 'Signed in',
    SignedOut: 'Signed out',
    SignInRenewed: null,
  },
};

export const joiningEvents = {
  acts: {
    AdmissionSupported: 'Agreed to an admission',
    ApplicationRefused: 'Refused an application',
    ContactConfirmed: 'Confirmed an email address',
    ContactEntered: 'Entered an email address',
    ContactWithdrawn: 'Removed an email address',
    InvitationAccepted: 'Accepted an invitation',
    InvitationIssued: 'Invited somebody',
    InvitationRevoked: 'Cancelled an invitation',
    MemberAdmitted: 'Admitted a member',
    NoticesChosen: 'Changed email settings',
    TokenMinted: 'Created a token',
    TokensEnded: 'Ended all tokens',
    NoticeFailed: null,
    NoticeServed: null,
    NoticesSent: null,
    PersonLinked: null,
    PostHeld: null,
  },
  recordSentences: {
    InvitationAccepted: '{person} accepted an invitation.',
    PersonLinked: '{person} got an account.',
    MemberAdmitted: '{person} became a member.',
    AdmissionSupported: '{by} agreed to admit {person}.',
    ApplicationRefused: '{by} refused the application of {person}.',
    ContactConfirmed: '{person} confirmed their email address.',
    ContactEntered: '{person} entered an email address.',
    ContactWithdrawn: '{person} removed their email address.',
    'InvitationIssued party': '{actor} invited somebody to act for {party}.',
    InvitationIssued: '{actor} created an invitation.',
    InvitationRevoked: '{actor} cancelled an invitation.',
    NoticesChosen: '{person} changed their email settings.',
    PostHeld: 'One of our servers took over sending email until {until}.',
  },
};
