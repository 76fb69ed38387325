// What the record and My page say about this feature's events.

export const registerEvents = {
  acts: {
    ImportConfirmed: 'Confirmed a change to the list of members',
    ImportProposed: 'Proposed a change to the list of members',
    ImportRejected: 'Rejected a change to the list of members',
    ImportSupported: 'Supported a change to the list of members',
    ImportBegun: null, // An upload ends in `ImportProposed`, which has the label.
    MemberReadmitted: null,
    MembersEntered: null,
    RowsStaged: null,
  },
  recordSentences: {
    ImportBegun: '{by} uploaded a register of members.',
    ImportConfirmed: '{by} confirmed a change to the list of members.',
    'ImportProposed named persons=1': '{by} proposed adding a member by name.',
    'ImportProposed named': '{by} proposed adding {persons} members by name.',
    'ImportProposed persons=1': '{by} proposed importing one person from the register.',
    ImportProposed: '{by} proposed importing {persons} people from the register.',
    ImportRejected: '{by} rejected a change to the list of members.',
    ImportSupported: '{by} supported a change to the list of members.',
    MemberReadmitted: '{person} became a member again.',
    'MembersEntered members_length=0': 'The list of members was brought up to date.',
    'MembersEntered members_length=1': '{members_0_person} was added as a member.',
    MembersEntered: '{members_length} members were added.',
  },
};
