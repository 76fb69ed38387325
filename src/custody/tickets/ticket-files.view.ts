// The view of imported files, their tickets, and the remembered name matches and layouts.
import { LAST_CHARSET, type ColumnLayout } from '#community';
import { instantOf, type Unit } from '#kernel';
import { json, oneOf, temporal, view, type ReaderOf } from '#runtime';
import type { LotEvent, Method } from '../lot-state/lot.events.ts';
import { groupByReason, type SkippedGroup } from './reading/findings.ts';
import { normaliseName, normaliseTicketNumber } from './reading/vocabulary.ts';
import type { RecordedLoad } from './recognition.ts';
import { fileIdOfStream, type TicketIntake, type NameMatch, type TicketFileEvent } from './ticket-file.events.ts';

const tables = {
  file: temporal({
    keeper: 'text',
    acceptedAt: 'instant',
    place: 'text',
    digest: 'text',
    tickets: 'integer',
    recorded: 'integer',
    keptApart: 'integer',
    partsLeft: 'integer',
    skipped: json<readonly SkippedGroup[]>(),
  }),
  /** Each ticket as it appeared in its file, keyed by lot id. */
  ticket: temporal(
    {
      file: 'text',
      ticket: 'text?',
      occurredAt: 'instant',
      material: 'text',
      amount: 'text',
      unit: oneOf<Unit>(),
      method: oneOf<Method>(),
      provenance: 'text',
    },
    [['file'], ['occurredAt', 'amount'], ['occurredAt', 'material', 'provenance']],
  ),
  /** Tickets that were entered by hand, keyed by `handEnteredTicketKey`. */
  typed: temporal({ load: json<RecordedLoad>() }),
  /** The material code or source that a name stands for, keyed by `matchKey`. */
  match: temporal({ means: 'text' }),
  /** The remembered column meanings for each set of headings. */
  layout: temporal({ layout: json<ColumnLayout>() }),
  charset: temporal({ name: 'text' }),
} as const;

export type TicketTables = ReaderOf<typeof tables>;

export const matchKey = (kind: NameMatch['kind'], written: string): string => `${kind} ${normaliseName(written)}`;

export const handEnteredTicketKey = ({ ticket = '', material }: Pick<TicketIntake, 'ticket' | 'material'>): string =>
  `${normaliseTicketNumber(ticket)}|${material}`;

export const ticketFilesView = view<TicketFileEvent | LotEvent>()({
  name: 'ticket-files',
  version: 6,
  tables,
  project: {
    TicketFileAccepted(
      { data: { file, keeper, place, digest, tickets, parts, skipped, matches, layout, charset }, time },
      rows,
    ) {
      const progress = { recorded: 0, keptApart: 0, partsLeft: parts.length, skipped };
      rows.file.open(file, { keeper, acceptedAt: instantOf(time), place, digest, tickets, ...progress });
      if (charset) rows.charset.put(LAST_CHARSET, { name: charset });
      if (layout) rows.layout.put(layout.key, { layout });
      for (const { kind, written, means } of matches) {
        rows.match.put(matchKey(kind, written), { means });
      }
    },

    TicketsRecorded({ data: { file, recorded, keptApart = 0, skipped, partsLeft } }, rows) {
      const before = rows.file.require(file);
      const allSkipped = groupByReason([...before.skipped, ...skipped]);
      rows.file.change(file, {
        recorded: before.recorded + recorded,
        keptApart: before.keptApart + keptApart,
        partsLeft,
        skipped: allSkipped,
      });
    },

    LotRegistered({ data, stream, time }, rows) {
      const {
        lot,
        ticket = null,
        occurredAt = instantOf(time),
        material,
        quantity,
        method,
        provenance,
        place = null,
        cause,
      } = data;
      if (cause !== undefined) return;
      const source = matchKey('source', provenance);
      if (!rows.match.current(source)) rows.match.open(source, { means: provenance });
      const file = fileIdOfStream(stream);
      if (file) return rows.ticket.open(lot, { file, ticket, occurredAt, material, ...quantity, method, provenance });
      if (ticket === null) return;
      const key = handEnteredTicketKey(data);
      rows.typed.put(key, {
        load: { lot, ticket, occurredAt, material, quantity, provenance, place },
      });
    },
  },
});
