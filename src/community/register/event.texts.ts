// What the record and My page say about this feature's events.

export const registerEvents = {
  recordSentences: {
    ImportBegun: '{by} uploaded a register of members.',
    ImportConfirmed: '{by} confirmed the import of the register.',
    'ImportProposed persons=1': '{by} proposed importing one person from the register.',
    ImportProposed: '{by} proposed importing {persons} people from the register.',
    ImportRejected: '{by} rejected the import of the register.',
    ImportSupported: '{by} supported the import of the register.',
    'MembersEntered members_length=1': 'One member was imported from the register.',
    MembersEntered: '{members_length} members were imported from the register.',
  },
};
