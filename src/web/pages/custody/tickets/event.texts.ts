// What the record and My page say about this feature's events.

export const ticketsEvents = {
  acts: {
    TicketsStaged: 'Uploaded tickets',
    TicketFileAccepted: 'Imported a file of tickets',
    TicketsRecorded: 'Recorded tickets',
  },
  recordSentences: {
    'TicketFileAccepted tickets=1': '{keeper} imported a file with one ticket for {place}.',
    TicketFileAccepted: '{keeper} imported a file of {tickets} tickets for {place}.',
    'TicketsRecorded recorded=1': '{keeper} took in one load from a file of tickets.',
    TicketsRecorded: '{keeper} took in {recorded} loads from a file of tickets.',
  },
};
