// The ticket file exports that pages use.
export type { CheckedTicketFile } from './check.ts';
export { candidateHeapsFor, NEW_HEAP, NO_HEAP } from './heaps.ts';
export { LEFT_OUT, splitAnswer } from './matching.ts';
export * from './reading/findings.ts';
export { TICKET_MEANINGS, type TicketMeaning } from './reading/guesses.ts';
export { SUBHEADINGS } from './reading/tables.ts';
export type { Progress } from './progress.ts';
export * from './rejections.ts';
export { TicketFileOptions } from './ticket-file.commands.ts';
export type { Intake, Match } from './ticket-file.events.ts';
export { ticketFilesView, type TicketTables } from './ticket-files.view.ts';
export * from './ticket-uploads.service.ts';
