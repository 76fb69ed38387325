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
    'IdentityReplaced entered': '{person} started using their account.',
    IdentityReplaced: '{person} got their account back.',
    'JudgesDrawn judges_length=0': 'No impartial judge could be drawn for the appeal of {person}.',
    JudgesDrawn: 'A random draw chose {judges} to judge the appeal of {person}.',
    MemberExpelled: '{person} was expelled by a vote.',
    MemberReinstated: 'The suspension of {person} ended.',
    MemberSuspended: '{by} suspended {person} until {until}.',
    OfficeVacated: '{person} left office as {role}.',
    PersonClaimed: 'Somebody asked to recover the account of {person}.',
    RelinkingConfirmed: '{by} confirmed the recovery of the account of {person}.',
    RelinkingMoved: '{by} started the recovery of the account of {person}.',
    RelinkingStopped: '{by} stopped the recovery of the account of {person}.',
    RoleEnded: '{person} reached the end of their term as {role}.',
    RoleRecalled: 'A vote removed {person} from the role of {role}.',
    StrikingConfirmed: '{by} confirmed that {person} is to be removed from the register.',
    StrikingMoved: '{by} proposed removing {person} from the register.',
    StrikingStopped: '{by} stopped the removal of {person} from the register.',
    SuspensionConfirmed: 'The suspension of {person} became final.',
    'SuspensionJudged finding=upheld': '{judge} voted to uphold the suspension of {person}.',
    SuspensionJudged: '{judge} voted to overturn the suspension of {person}.',
    'MemberLeft because': '{person} was removed from the register.',
    MemberLeft: '{person} left the community.',
    RefusalAppealed: '{person} appealed against the refusal of their application.',
    SuspensionAppealed: '{person} appealed against their suspension.',
    SuspensionMoved: '{by} proposed suspending {person} until {until}.',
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
    CalendarAddressGiven: '{person} created a calendar link.',
    CalendarAddressRevoked: '{person} revoked a calendar link.',
    NameCorrected: 'The name of {person} was corrected.',
    RoleLaidDown: '{person} stepped down as {role}.',
    'MatterDisclosed persons_length=1': '{reader} read confidential information about {persons}.',
    MatterDisclosed: '{reader} read confidential information.',
  },
};
