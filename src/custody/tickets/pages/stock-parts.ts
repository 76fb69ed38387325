// What ticket files add to the stock page and to a lot's page.
import type { StockParts } from '../../lots/pages/custody-pages.ts';
import { mayUpload } from './start.page.tsx';

export const ticketsParts: StockParts = {
  links: (visit) => (mayUpload(visit) ? [{ href: '/ticket-files', text: visit.words.custody.tickets.title }] : []),
};
