// What the record and My page say about this feature's events.

export const ticketsEvents = {
  acts: {
    TicketsStaged: 'Uploaded tickets',
    TicketFileAccepted: 'Took in a file of tickets',
    TicketsRecorded: 'Recorded tickets',
  },
};
