// What the record and My page say about this feature's events.

export const standingEvents = {
  acts: {
    MemberLeft: 'Left the community',
    RefusalAppealed: 'Appealed',
    SuspensionAppealed: 'Appealed',
    SuspensionMoved: 'Proposed a suspension',
  },
  recordSentences: {
    RoleGranted: '{person} was given the role of {role}.',
    OfficeEntered: '{person} took office as {role}.',
  },
  recordLabels: {
    IdentityReplaced: 'An account was recovered',
    JudgesDrawn: 'Judges were drawn for an appeal',
    MemberExpelled: 'A member was expelled',
    MemberReinstated: 'A member was reinstated',
    MemberSuspended: 'A member was suspended',
    OfficeVacated: 'An office fell vacant',
    PersonClaimed: 'Somebody asked to recover an account',
    RelinkingConfirmed: 'The recovery of an account was confirmed',
    RelinkingMoved: 'The recovery of an account began',
    RelinkingStopped: 'The recovery of an account was stopped',
    RoleEnded: 'A term of office ended',
    RoleRecalled: 'Somebody was recalled from a role',
    StrikingConfirmed: 'A removal from the register was confirmed',
    StrikingMoved: 'A removal from the register was proposed',
    StrikingStopped: 'A removal from the register was stopped',
    SuspensionConfirmed: 'A member’s suspension was confirmed',
    SuspensionJudged: 'An appeal against a suspension was judged',
  },
};

export const membershipEvents = {
  acts: {
    CalendarAddressGiven: 'Created a calendar link',
    CalendarAddressRevoked: 'Revoked a calendar link',
    MembershipApplied: 'Applied again',
    NameCorrected: 'Corrected a name',
    RoleLaidDown: 'Stepped down from a role',
  },
  recordSentences: {
    MembershipApplied: '{person} applied to join.',
  },
  recordLabels: {
    MatterDisclosed: 'An officer read confidential information',
  },
};
