// A tour of every route and event for taking in files of tickets.
import { uploadTickets } from '../../support/ticket-file.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const tickets: YardTour = {
  sight: {
    TicketsStaged: MEMBERS,
    TicketFileAccepted: MEMBERS,
    TicketsRecorded: MEMBERS,
  },
  async walk({ service, kim, place, material, reads }) {
    const lines = ['Ticket;Date;Source;Material;Net kg', '70;2024-03-04;Mill Lane;Jars;420', 'Total;;;;420'];
    const query = `place=${place}&material=Jars=${await material()}`;
    await uploadTickets(service.url, kim.token, query, lines, { 'biolithic-dry-run': 'true' });
    const fromWindows = Buffer.from(lines.join('\r\n').replace('Mill', 'Mühle'), 'latin1');
    const { file } = await uploadTickets(service.url, kim.token, query, fromWindows, {
      'content-type': 'text/csv; charset=windows-1252',
    });
    await reads(kim, '/ticket-files');
    await reads(kim, `/ticket-files/${file as string}/tickets`);
  },
};
