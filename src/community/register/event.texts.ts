// What the record and My page say about this feature's events.

export const registerEvents = {
  recordLabels: {
    ImportBegun: 'The import of a register began',
    ImportConfirmed: 'The import of a register was confirmed',
    ImportProposed: 'The import of a register was proposed',
    ImportRejected: 'The import of a register was rejected',
    ImportSupported: 'The import of a register was supported',
    MembersEntered: 'Members were entered from a register',
  },
};
