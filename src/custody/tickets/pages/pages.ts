// The pages for importing files of weighbridge tickets.
import type { CustodyPages } from '../../lots/pages/custody-pages.ts';
import { mayUpload } from './start.page.tsx';
import { TicketFilePages } from './tickets.controller.ts';

export const ticketsPages: CustodyPages = {
  routes: [TicketFilePages],
  links: (visit) => (mayUpload(visit) ? [{ href: '/ticket-files', text: visit.words.custody.tickets.title }] : []),
};
