import type { Registered } from '#runtime';
import { ticketFileEvents } from './ticket-file.events.ts';
import { ticketFileResumeProcess } from './ticket-file.process.ts';
import { ticketFilesView } from './ticket-files.view.ts';

export const ticketsRegistry: Registered = {
  events: [ticketFileEvents],
  views: [ticketFilesView],
  processes: [ticketFileResumeProcess],
};
