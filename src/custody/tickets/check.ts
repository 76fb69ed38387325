// Checks a ticket file against the books: which tickets are new, and what the keeper must answer or correct first.
import { NO_MEMORY, type OpenedTable } from '#community';
import { defined, dimensionOf, instantOf, type Quantity } from '#kernel';
import { lastCountOf } from '../counts/counts.queries.ts';
import { findExceededLoadLimit, medianRecentLoad } from '../intake/improbable.ts';
import type { YardTables } from '../intake/yard.view.ts';
import type { CustodyTables } from '../material-custody/material-custody.queries.ts';
import { assignHeaps } from './heaps.ts';
import { LEFT_OUT, Matching, materialAndCodeText, splitAnswer } from './matching.ts';
import { localTimeConverter } from './local-time.ts';
import { Findings, type Question } from './reading/findings.ts';
import { readTickets, type Ticket } from './reading/read-tickets.ts';
import type { Knowledge } from './reading/rows.ts';
import { normaliseName } from './reading/vocabulary.ts';
import { isSameAmount, Recognition, type RecognitionContext, type RecordedLoad } from './recognition.ts';
import type { TicketFileOptions } from './ticket-file.commands.ts';
import type { TicketIntake } from './ticket-file.events.ts';
import { USUAL_METHOD } from '../lot-state/lot.events.ts';
import type { TicketTables } from './ticket-files.view.ts';

export interface Books {
  readonly community: string;
  readonly timeZone: string;
  /** In milliseconds since the epoch. */
  readonly now: number;
  readonly custody: CustodyTables;
  readonly files: TicketTables;
  readonly yard: YardTables;
  readonly counts: Parameters<typeof lastCountOf>[0];
}

export interface CheckedTicketFile {
  readonly intakes: readonly TicketIntake[];
  readonly findings: Findings;
  readonly matching: Matching;
}

type CheckContext = Books & RecognitionContext & { readonly findings: Findings };

function toIntake(
  ticket: Ticket,
  { now, findings, matching, clock }: CheckContext,
): Omit<TicketIntake, 'lot'> | undefined {
  const {
    lines,
    lines: [line],
    day,
    time,
    quantity,
  } = ticket;
  const weighedAt = clock(day, time);
  if (weighedAt > now && clock(day, '00:00') > now) return findings.addFault('future', line, day);
  const text = materialAndCodeText(ticket);
  const material =
    matching.matchMaterial(ticket) ?? findings.ask({ about: 'material', line, text }, normaliseName(text));
  if (material === LEFT_OUT) return findings.skipLines('left-out', ...lines);
  const provenance = matching.matchSource(ticket) ?? findings.ask({ about: 'source', line, text: '' });
  if (!material || !provenance) return undefined;
  const method = ticket.isEstimate ? 'estimated' : USUAL_METHOD[dimensionOf(quantity.unit)];
  const occurredAt = instantOf(Math.min(weighedAt, now));
  return {
    lines,
    ...defined({ ticket: ticket.ticket || undefined }),
    occurredAt,
    material,
    quantity,
    method,
    provenance,
  };
}

interface UnknownLoad {
  readonly ticket: Ticket;
  readonly load: Omit<TicketIntake, 'lot'>;
  readonly lookalike: RecordedLoad | undefined;
}

/** Skips the tickets that are definitely on record, and pairs each other one with a recorded load that it resembles. */
function* findUnknownLoads(
  tickets: readonly Ticket[],
  recognition: Recognition,
  checking: CheckContext,
): Generator<void, UnknownLoad[]> {
  const { findings, place } = checking;
  const unknown = yield* recognition.findUnknownTickets(tickets);
  const loads: UnknownLoad[] = [];
  for (const ticket of tickets.filter(({ state }) => state === 'incoming')) {
    yield;
    const load = unknown.has(ticket) ? toIntake(ticket, checking) : findings.skipLines('known', ...ticket.lines);
    if (load) loads.push({ ticket, load, lookalike: recognition.findLookalike(ticket, { ...load, place }) });
  }
  return loads;
}

function* findNewLoads(
  tickets: readonly Ticket[],
  { lookalikes, except }: TicketFileOptions,
  checking: CheckContext,
): Generator<void, TicketIntake[]> {
  const { findings, place } = checking;
  const recognition = new Recognition(checking);
  const exceptions = new Set(except?.map(Number));
  const intakes: TicketIntake[] = [];
  const doubts: Question[] = [];
  const otherLoads: string[] = [];
  for (const { ticket, load, lookalike } of yield* findUnknownLoads(tickets, recognition, checking)) {
    yield;
    const {
      lines,
      lines: [line],
    } = ticket;
    const inFile = { ...load, place };
    const onRecord = lookalike ?? recognition.findEditedLoad(ticket, inFile);
    if (onRecord && !lookalikes) {
      doubts.push({ about: 'lookalikes', line, text: ticket.ticket, loads: { inFile, onRecord } });
    } else if (onRecord && lookalikes === (exceptions.has(line) ? 'separate' : 'same')) {
      findings.skipLines(
        onRecord.material === load.material && isSameAmount(onRecord.quantity, load.quantity) ? 'known' : 'changed',
        ...lines,
      );
    } else {
      intakes.push({ ...load, lot: recognition.nextLotId(ticket) });
      if (onRecord) otherLoads.push(onRecord.lot);
    }
  }
  recognition.releaseLots(otherLoads);
  for (const ticket of tickets) {
    if (ticket.state !== 'incoming')
      findings.skipLines(recognition.cancelsLoad(ticket) ? 'cancelled-since' : ticket.state, ...ticket.lines);
  }
  // Ask about possible duplicates only once all names in the file are matched, or the list would be incomplete.
  if (findings.isClear) for (const doubt of doubts) findings.ask(doubt, doubt.line);
  return intakes;
}

function* askAboutImprobableLoads(
  intakes: readonly TicketIntake[],
  { yard, findings }: CheckContext,
): Generator<void, void> {
  const usual = new Map<string, Quantity | undefined>();
  for (const {
    lines: [line = 0],
    material,
    quantity,
  } of intakes) {
    const key = `${material} ${quantity.unit}`;
    if (!usual.has(key)) usual.set(key, medianRecentLoad(yard, material, quantity.unit));
    if (findExceededLoadLimit(quantity, usual.get(key)))
      findings.ask({ about: 'confirmed', line, text: material, quantity }, line);
    yield;
  }
}

/**
 * For loads dated before their heap's last count, or else its opening stock, applies the keeper's answer on whether they
 * were included in that.
 */
function withCountAnswers(
  intakes: readonly TicketIntake[],
  answers: readonly string[],
  { counts, yard, findings }: CheckContext,
): TicketIntake[] {
  const said = new Map(answers.map(splitAnswer));
  const answered = new Map<TicketIntake, TicketIntake>();
  for (const [lot, loads] of Map.groupBy(intakes, ({ into }) => into)) {
    const counted = lot === undefined ? undefined : lastCountOf(counts, lot);
    const last = counted ?? yard.opening.get(lot ?? '');
    const early = loads.filter(({ occurredAt }) => last && occurredAt < last.at);
    if (!lot || !last || !early[0]) continue;
    const inCount = said.get(lot);
    const count = {
      lot,
      at: last.at,
      counted: last.counted,
      loads: early.length,
      ...(!counted && { isOpeningStock: true as const }),
    };
    if (inCount === 'yes' || inCount === 'no') for (const load of early) answered.set(load, { ...load, inCount });
    else if (answers.includes('ask'))
      findings.ask({ about: 'inCount', line: early[0].lines[0] ?? 0, text: early[0].material, count }, lot);
  }
  return intakes.map((intake) => answered.get(intake) ?? intake);
}

function* readTicketsFromTable(
  table: OpenedTable,
  options: TicketFileOptions,
  { files, findings, matching }: CheckContext,
): Generator<void, Ticket[]> {
  if ('fault' in table) findings.addFault(table.fault, 1);
  if ('notIn' in table) findings.ask({ about: 'charset', line: 1, text: table.notIn });
  if ('sheets' in table) findings.ask({ about: 'sheet', line: 1, text: '', sheets: table.sheets });
  if ('hiddenRows' in table)
    findings.ask({ about: 'hidden', line: table.hiddenRows.lines[0] ?? 1, text: '', ...table });
  if (!('csv' in table)) return [];
  for (const line of table.skippedRows) findings.skipLines('hidden', line);
  const knowledge: Knowledge = {
    // Remembered column layouts are looked up without a secret key, because ticket files hold nothing secret.
    layouts: { ...NO_MEMORY, recall: (key) => files.layout.get(key)?.layout },
    isMaterial: (name) => matching.isKnownMaterial(name),
    supplied: (['material', 'source'] as const).filter((kind) => matching.hasDefault(kind)),
  };
  return yield* readTickets(table.csv, options, findings, knowledge);
}

export function* checkTicketFile(
  table: OpenedTable,
  options: TicketFileOptions,
  books: Books,
): Generator<void, CheckedTicketFile> {
  const findings = new Findings();
  const matching = new Matching(options, [...books.custody.material.scan()], books.files.match);
  const checking = { ...books, findings, matching, place: options.place, clock: localTimeConverter(books.timeZone) };
  const intakes = yield* findNewLoads(yield* readTicketsFromTable(table, options, checking), options, checking);
  // Ask this last, so that the keeper's confirmation covers only the amounts they were shown.
  if (findings.isClear && options.confirmed !== 'true') yield* askAboutImprobableLoads(intakes, checking);
  findings.faults.sort((a, b) => a.line - b.line);
  const heaped = assignHeaps(intakes, options.heap ?? [], books.custody);
  return {
    intakes: findings.isClear ? withCountAnswers(heaped, options.inCount ?? [], checking) : heaped,
    findings,
    matching,
  };
}
