import type { SheetLimit } from '#community';
import { defineRejections } from '#kernel';
import type { UploadLimit } from '#runtime';

export const ticketRejections = defineRejections({
  MayNotTakeInFile: [403, 'only keepers can take in a file', 'Give the file to a keeper.'],
  InvalidTicketFile: [
    422,
    'some lines of this file cannot be read',
    'Nothing was recorded. Correct those lines and upload it again.',
  ],
  TicketFileUnclear: [422, 'this file leaves questions open', 'Nothing was recorded. Send it again with your answers.'],
  TicketFileTooLarge: [
    413,
    'this file is too large',
    'A file can have up to 20,000 lines and 4 MiB. Export a shorter period.',
  ],
  TicketFileIncomplete: [400, 'only part of the file arrived', 'Nothing was recorded. Upload it again.'],
});

export const MAX_LINES = 20_000;

export const TICKET_UPLOAD: UploadLimit = {
  bytes: 4 * 1024 * 1024,
  tooLarge: ticketRejections.TicketFileTooLarge,
  incomplete: ticketRejections.TicketFileIncomplete,
};

/** A workbook is compressed, so it may hold more text than a CSV file. The extra rows are for titles and headings. */
export const TICKET_SHEET: SheetLimit = {
  rows: MAX_LINES + 100,
  bytes: 4 * TICKET_UPLOAD.bytes,
  tooLong: () => ticketRejections.TicketFileTooLarge({ lines: MAX_LINES }),
};
