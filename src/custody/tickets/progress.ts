// Reads the progress of a file's import from the log, because the views may lag far behind after a large file.
import { readStreamHistory, type LogReader } from '#event-log';
import { groupByReason, type SkippedGroup, type WrongSum } from './reading/findings.ts';
import { fileStream, ticketFileEvents, type AcceptedFile, type TicketsRecorded } from './ticket-file.events.ts';

export interface Progress {
  readonly digest: string;
  readonly position: number;
  readonly tickets: number;
  readonly recorded: number;
  readonly keptApart: number;
  readonly partsLeft: number;
  readonly skipped: readonly SkippedGroup[];
  readonly wrongSums: readonly WrongSum[];
}

/** How many events to read before pausing for other work. */
const EVENTS_PER_TURN = 1_000;

export function* readImportProgress(
  log: Pick<LogReader, 'readStream'>,
  file: string,
): Generator<void, Progress | undefined> {
  let progress: Progress | undefined;
  for (const { type, data, position, revision, void: isVoid } of readStreamHistory(log, fileStream(file))) {
    if (revision % EVENTS_PER_TURN === 0) yield;
    if (isVoid) continue;
    if (type === ticketFileEvents.TicketFileAccepted.wire) {
      const { digest, tickets, parts, skipped, wrongSums = [] } = data as AcceptedFile;
      progress = { digest, position, tickets, recorded: 0, keptApart: 0, partsLeft: parts.length, skipped, wrongSums };
    } else if (progress && type === ticketFileEvents.TicketsRecorded.wire) {
      const { recorded, keptApart = 0, skipped, partsLeft } = data as TicketsRecorded['data'];
      progress = {
        ...progress,
        position,
        partsLeft,
        recorded: progress.recorded + recorded,
        keptApart: progress.keptApart + keptApart,
        skipped: skipped.length > 0 ? groupByReason([...progress.skipped, ...skipped]) : progress.skipped,
      };
    }
  }
  return progress;
}
