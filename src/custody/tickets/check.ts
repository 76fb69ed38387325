// Checks a whole file against the books: which tickets are new, and what has to be asked or corrected first.
import { defined, derivedId, dimensionOf, inBaseUnit, instantOf, msOf, type Quantity, type Unit } from '../../kernel/index.ts';
import { improbable, usualLoad } from '../intake/improbable.ts';
import type { YardTables } from '../intake/yard.view.ts';
import type { CustodyTables } from '../material-custody.queries.ts';
import { LEFT_OUT, Matching, materialText } from './matching.ts';
import { clockIn } from './reading/dates.ts';
import { Findings, type SkipReason } from './reading/findings.ts';
import { readTickets, type Ticket } from './reading/read-tickets.ts';
import { nameKey } from './reading/vocabulary.ts';
import type { TicketFileOptions } from './ticket-file.commands.ts';
import type { Intake } from './ticket-file.events.ts';
import { USUAL_METHOD } from '../lots/lot.events.ts';
import { typedKey, type TicketTables } from './ticket-files.view.ts';

export interface Books {
  readonly community: string;
  readonly timeZone: string;
  /** ms */
  readonly now: number;
  readonly custody: CustodyTables;
  readonly files: TicketTables;
  readonly yard: YardTables;
}

export interface Checked {
  readonly intakes: readonly Intake[];
  readonly findings: Findings;
  readonly matching: Matching;
}

interface Checking extends Books, Omit<Checked, 'intakes'> {
  readonly clock: ReturnType<typeof clockIn>;
}

/** A ticket may be typed in days after the weighing. Beyond this, its number is taken to have come round again. */
const TYPED_WITHIN_MS = 31 * 86_400_000;

function reasonToSkip(ticket: Ticket, lot: string, { files, matching }: Checking): SkipReason | undefined {
  const recorded = files.ticket.get(lot);
  if (ticket.state !== 'incoming') return recorded ? 'cancelled-since' : ticket.state;
  if (!recorded) return undefined;
  const [before, now] = [inBaseUnit({ amount: recorded.amount, unit: recorded.unit as Unit }), inBaseUnit(ticket.quantity)];
  const isSameMaterial = [recorded.material, LEFT_OUT, undefined].includes(matching.material(ticket));
  return isSameMaterial && before.amount === now.amount && before.unit === now.unit ? 'known' : 'changed';
}

function intakeOf(ticket: Ticket, checking: Checking): Intake | undefined {
  const { community, now, files, findings, matching, clock } = checking;
  const { lines, lines: [line], day, time, quantity } = ticket;
  const lot = derivedId(community, `ticket ${ticket.identity}`);
  const reason = reasonToSkip(ticket, lot, checking);
  if (reason) return findings.skip(reason, ...lines);
  const weighedAt = clock(day, time);
  if (weighedAt > now && clock(day, '00:00') > now) return findings.fault('future', line, day);
  const text = materialText(ticket);
  const material = matching.material(ticket) ?? findings.ask({ about: 'material', line, text }, nameKey(text));
  if (material === LEFT_OUT) return findings.skip('left-out', ...lines);
  const provenance = matching.source(ticket) ?? findings.ask({ about: 'source', line, text: '' });
  if (!material || !provenance) return undefined;
  const typed = ticket.ticket === '' ? undefined : files.typed.get(typedKey({ ...ticket, material }));
  if (typed && Math.abs(msOf(typed.occurredAt) - weighedAt) <= TYPED_WITHIN_MS) {
    return findings.skip(typed.amount === inBaseUnit(quantity).amount ? 'known' : 'changed', ...lines);
  }
  const method = ticket.isEstimate ? 'estimated' : USUAL_METHOD[dimensionOf(quantity.unit)];
  const occurredAt = instantOf(Math.min(weighedAt, now));
  return { lines, lot, ...defined({ ticket: ticket.ticket || undefined }), occurredAt, material, quantity, method, provenance };
}

function* askAboutImprobable(intakes: readonly Intake[], { yard, findings }: Checking): Generator<void, void> {
  const usual = new Map<string, Quantity | undefined>();
  for (const { lines: [line = 0], material, quantity } of intakes) {
    const key = `${material} ${quantity.unit}`;
    if (!usual.has(key)) usual.set(key, usualLoad(yard, material, quantity.unit));
    if (improbable(quantity, usual.get(key))) findings.ask({ about: 'confirmed', line, text: material, quantity }, line);
    yield;
  }
}

export function* check(bytes: Buffer, options: TicketFileOptions, books: Books): Generator<void, Checked> {
  const findings = new Findings();
  const matching = new Matching(options, [...books.custody.material.scan()], books.files.match);
  const checking = { ...books, findings, matching, clock: clockIn(books.timeZone) };
  const intakes: Intake[] = [];
  for (const ticket of yield* readTickets(bytes, options, findings)) {
    const intake = intakeOf(ticket, checking);
    if (intake) intakes.push(intake);
    yield;
  }
  // Asked last, so that the confirmation covers only amounts that the keeper was told about.
  if (findings.isClear && options.confirmed !== 'true') yield* askAboutImprobable(intakes, checking);
  findings.faults.sort((a, b) => a.line - b.line);
  return { intakes, findings, matching };
}
