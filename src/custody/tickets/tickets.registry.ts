// What worker threads need for taking in files of tickets.
import type { Registered } from '#runtime';
import { ticketFileEvents } from './ticket-file.events.ts';
import { resumingTicketFiles } from './ticket-file.process.ts';
import { ticketFilesView } from './ticket-files.view.ts';

export const ticketsRegistry: Registered = {
  events: [ticketFileEvents],
  views: [ticketFilesView],
  processes: [resumingTicketFiles],
  inquiries: [],
};
