// Resumes an interrupted import. The keeper's request normally records every part; if it stops, the service records the
// rest.
import { instantOf, SYSTEM_ACTOR, type Recorded } from '#kernel';
import { owes, process, type Owed } from '#runtime';
import type { RecordTickets } from './ticket-file.commands.ts';
import type { TicketFileEvent } from './ticket-file.events.ts';

const TAKE_OVER_AFTER_MS = 5_000;

const nextPart = (file: string, { actor, time }: Recorded): Owed =>
  actor === SYSTEM_ACTOR ? { key: file } : { key: file, due: instantOf(time + TAKE_OVER_AFTER_MS) };

export const resumingTicketFiles = process<TicketFileEvent>()({
  name: 'resuming-ticket-files',
  version: 1,
  opens: {
    TicketFileAccepted: (event) => nextPart(event.data.file, event),
    TicketsRecorded: (event) => (event.data.partsLeft > 0 ? nextPart(event.data.file, event) : undefined),
  },
  discharges: { TicketsRecorded: ({ data }) => data.file },
  run: ({ key }) => owes<RecordTickets>('RecordTickets', { file: key }),
});
