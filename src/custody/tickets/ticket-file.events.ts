// Ticket file events. A file is staged in batches ("parts"), accepted as a whole, and then recorded one part at a time.
import type { ColumnLayout, PartyId } from '#community';
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import { membersAnd, type LotId, type Method } from '../lot-state/lot.events.ts';
import type { SkippedGroup, WrongSum } from './reading/findings.ts';

const FILE_STREAM = 'ticket-file-';

export const fileStream = (file: string): string => FILE_STREAM + file;
export const fileIdOfStream = (stream: string): string | undefined =>
  stream.startsWith(FILE_STREAM) ? stream.slice(FILE_STREAM.length) : undefined;
export const partStream = (part: string): string => `ticket-part-${part}`;

export interface TicketIntake {
  readonly lines: readonly number[];
  /** Derived from the ticket, so that no ticket can become two lots. */
  readonly lot: LotId;
  readonly ticket?: string;
  readonly occurredAt: Instant;
  readonly material: string;
  readonly quantity: Quantity;
  readonly method: Method;
  readonly provenance: string;
  /** The heap that the load should be merged into. */
  readonly into?: LotId;
  /** Whether a later count of that heap included this load. */
  readonly inCount?: 'yes' | 'no';
}

export interface Destination {
  readonly owner: PartyId;
  readonly custodian: PartyId;
  readonly place: string;
}

/** A name in a file, and the material code or provenance that it stands for. */
export interface NameMatch {
  readonly kind: 'material' | 'source';
  readonly written: string;
  readonly means: string;
}

export interface AcceptedFile extends Destination {
  /** A hash of the file and the keeper's answers. */
  readonly digest: string;
  readonly parts: readonly string[];
  readonly tickets: number;
  readonly skipped: readonly SkippedGroup[];
  /** The name matches to remember for later files. */
  readonly matches: readonly NameMatch[];
  readonly layout?: ColumnLayout;
  /** Unless it was UTF-8. */
  readonly charset?: string;
  readonly wrongSums?: readonly WrongSum[];
}

interface OnFile {
  readonly file: string;
  /** The keeper responsible for every part, including those that the service records after a crash. */
  readonly keeper: string;
}

export type TicketsRecorded = Event<
  'TicketsRecorded',
  OnFile & {
    readonly recorded: number;
    /** How many of the recorded loads could not be merged into their heap. */
    readonly keptApart?: number;
    readonly skipped: readonly SkippedGroup[];
    readonly partsLeft: number;
  }
>;

export type TicketFileEvent =
  | Event<'TicketsStaged', { readonly intakes: readonly TicketIntake[] }>
  | Event<'TicketFileAccepted', OnFile & AcceptedFile>
  | TicketsRecorded;

const visibleToMembers = () => membersAnd();

export const ticketFileEvents = describeEvents<TicketFileEvent>({
  TicketsStaged: { wire: 'custody.tickets-staged.v1', isBookkeeping: true, visibility: visibleToMembers },
  TicketFileAccepted: { wire: 'custody.ticket-file-accepted.v1', visibility: visibleToMembers },
  TicketsRecorded: { wire: 'custody.tickets-recorded.v1', visibility: visibleToMembers },
});
