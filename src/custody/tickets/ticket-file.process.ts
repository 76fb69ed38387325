// Resumes an interrupted import. The keeper's request normally records every part; if it stops, the service records the
// rest.
import { instantOf, SYSTEM_ACTOR, type Recorded } from '#kernel';
import { commandToRun, process, type NewObligation } from '#runtime';
import type { RecordTickets } from './ticket-file.commands.ts';
import type { TicketFileEvent } from './ticket-file.events.ts';

const TAKE_OVER_AFTER_MS = 5_000;

const nextPartTask = (file: string, { actor, time }: Recorded): NewObligation =>
  actor === SYSTEM_ACTOR ? { key: file } : { key: file, due: instantOf(time + TAKE_OVER_AFTER_MS) };

export const ticketFileResumeProcess = process<TicketFileEvent>()({
  name: 'resuming-ticket-files',
  version: 1,
  opens: {
    TicketFileAccepted: (event) => nextPartTask(event.data.file, event),
    TicketsRecorded: (event) => (event.data.partsLeft > 0 ? nextPartTask(event.data.file, event) : undefined),
  },
  discharges: { TicketsRecorded: ({ data }) => data.file },
  run: ({ key }) => commandToRun<RecordTickets>('RecordTickets', { file: key }),
});
