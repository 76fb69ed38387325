// Response schemas for the ticket file routes.
import { READ_COLUMNS } from '#community/sheets/table.schemas.ts';
import type { ReadColumn } from '#community';
import { objectOf, rowOf, text } from '#http';
import { UNITS, type Quantity } from '#kernel';
import { METHODS } from '../lot-state/lot.events.ts';
import { SKIP_REASONS, type SkippedGroup, type WrongSum } from './reading/findings.ts';
import type { TicketIntake } from './ticket-file.events.ts';
import { ticketFilesView } from './ticket-files.view.ts';
import type { TakenIn } from './ticket-uploads.service.ts';

const lines = {
  type: 'array',
  items: { type: 'integer' },
  description: 'Line numbers, counted from 1 at the top of the file.',
};
const recorded = { type: 'integer', description: 'How many tickets have become lots.' };
const keptApart = {
  type: 'integer',
  description:
    'How many loads stayed separate lots because their heap was on offer, packed, elsewhere, in other hands or in another kind of unit.',
};
const ticket = text('The ticket’s number.');
const measure = {
  amount: text('The net amount, as a decimal.'),
  unit: { ...text('UN/CEFACT code of the unit.'), enum: UNITS },
};
const load = {
  occurredAt: text('When the load came. Noon in the community’s time zone if the ticket has no time.'),
  material: text('The material’s code.'),
  method: { ...text('How the amount was determined.'), enum: METHODS },
  provenance: text('Who brought the load.'),
};

const REASON =
  'Why they were skipped. `known`: already on record. `changed`, `cancelled-since`: on record, but the file now says otherwise. ' +
  '`overtaken`: another file recorded that number meanwhile; send this one again. ' +
  '`refused`: a protocol or the keeper’s rights changed during recording. `negative`: cancels no ticket in this file. ' +
  '`filtered`: a `filter` column says that the line does not count. `hidden`: a hidden row of a workbook. ' +
  '`no-load`: it has a date, but no ticket, material or amount. `no-amount`: left out by `remarks=skip`.';

const skipped = {
  type: 'array',
  description: 'Lines that add nothing, by reason.',
  items: objectOf<SkippedGroup>({ reason: { ...text(REASON), enum: SKIP_REASONS }, lines }),
};

const INTAKE = objectOf<TicketIntake, 'ticket' | 'into' | 'inCount'>(
  {
    lines,
    lot: text('The id that the lot will get.'),
    quantity: { ...objectOf<Quantity>(measure), description: 'The net load.' },
    ...load,
  },
  {
    ticket,
    into: text('Id of the heap that it is meant for.'),
    inCount: { ...text('Whether it was in that heap at a later count.'), enum: ['yes', 'no'] },
  },
);

const partsLeft = 'How many parts are still to be recorded.';

const wrongSums = {
  type: 'array',
  description: 'A warning: totals in the file that do not match the sum of the lines above them.',
  items: objectOf<WrongSum, 'isOfColumns'>(
    {
      line: { type: 'integer', description: 'The line that has the total.' },
      stated: { ...objectOf<Quantity>(measure), description: 'What the file says.' },
      added: { ...objectOf<Quantity>(measure), description: 'What the lines add up to.' },
    },
    {
      isOfColumns: {
        const: true,
        description: 'Set if the total is that of the line’s own columns, one for each material.',
      },
    },
  ),
};

export type UploadAnswer = Omit<TakenIn, 'file'> & {
  readonly file: string | null;
  readonly intakes?: readonly TicketIntake[];
  readonly columns?: readonly ReadColumn[];
  readonly unnumbered?: readonly number[];
};

export const UPLOAD_ANSWER = objectOf<UploadAnswer, 'intakes' | 'columns' | 'unnumbered'>(
  {
    file: { type: ['string', 'null'], description: 'The file’s id. Null in a dry run, or if it has no new tickets.' },
    position: { type: 'integer', description: 'Pass this log position as `waitFor` to read the result.' },
    recorded,
    keptApart,
    partsLeft: {
      type: 'integer',
      description: `${partsLeft} If there are any, the service records them automatically.`,
    },
    skipped,
    wrongSums,
  },
  {
    intakes: { type: 'array', items: INTAKE, description: 'In a dry run: what would be recorded.' },
    columns: READ_COLUMNS,
    unnumbered: { ...lines, description: 'In a dry run: the lines whose ticket, such as “000”, counts as no number.' },
  },
);

export const FILE_ROW = rowOf(ticketFilesView.tables.file, {
  key: 'The file’s id.',
  keeper: 'Id of the keeper who took it in.',
  acceptedAt: 'When it was taken in.',
  place: 'Id of the place where the loads went.',
  digest: 'SHA-256 hash of the upload’s options and content.',
  tickets: 'How many of its tickets were new when it was checked.',
  recorded,
  keptApart,
  partsLeft,
  skipped,
});

export const TICKET_ROW = rowOf(ticketFilesView.tables.ticket, {
  key: 'The lot’s id.',
  file: 'The file’s id.',
  ticket,
  ...measure,
  ...load,
});
