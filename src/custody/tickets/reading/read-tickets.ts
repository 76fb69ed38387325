// Reads the tickets in a file. Pairs of weighings become one load, cancelled tickets are removed, and each ticket gets
// an identity.
import { compare, inBaseUnit, massOf, subtract } from '#kernel';
import { NO_MEMORY, type ColumnAnswers } from '#community';
import { EntryReader, type Entry } from './entries.ts';
import type { Findings, Notation, OutgoingLoad } from './findings.ts';
import { readRows, type Knowledge, type Row } from './rows.ts';
import { findWrongLineTotals, findWrongSums } from './sums.ts';
import { normaliseName, normaliseTicketNumber } from './vocabulary.ts';

export interface Ticket extends Entry {
  /**
   * A key that is the same in every file that contains the ticket. Lot ids are derived from it, so its formula must
   * never change.
   */
  readonly identity: string;
}

const materialKeyOf = ({ material, wasteCode }: Entry): string => normaliseName(material || wasteCode);
const amountKeyOf = ({ quantity }: Entry): string => Object.values(inBaseUnit(quantity)).join(' ');
const loadKeyOf = (entry: Entry): string =>
  `${materialKeyOf(entry)}|${normaliseName(entry.source)}|${amountKeyOf(entry)}`;
const timeKeyOf = ({ day, time }: Entry): string => `${day} ${time}`;

/**
 * A cancellation removes the latest ticket with the same number and amount. A negative line without a number removes
 * the latest identical load.
 */
function applyCancellations(entries: readonly Entry[], findings: Findings): Entry[] {
  const incoming = entries
    .filter(({ state }) => state === 'incoming')
    .toSorted((a, b) => timeKeyOf(a).localeCompare(timeKeyOf(b)));
  if (incoming.length === entries.length) return [...entries];
  const byNumber = Map.groupBy(incoming, ({ ticket }) => normaliseTicketNumber(ticket));
  const byLoad = Map.groupBy(incoming, loadKeyOf);
  const removed = new Set<Entry>();
  const applied = new Set<Entry>();
  for (const entry of entries.filter(({ state }) => state !== 'incoming')) {
    const numbered = entry.ticket === '' ? undefined : byNumber.get(normaliseTicketNumber(entry.ticket));
    const candidates =
      numbered ?? (entry.state === 'negative' && entry.ticket === '' ? byLoad.get(loadKeyOf(entry)) : undefined);
    const hasAmount = (other: Entry): boolean =>
      entry.quantity.amount === '0' || amountKeyOf(other) === amountKeyOf(entry);
    const original = candidates?.findLast((other) => !removed.has(other) && other.day <= entry.day && hasAmount(other));
    if (original) {
      removed.add(original);
      applied.add(entry);
      findings.skipLines('cancelled', ...entry.lines);
    } else if (numbered && entry.state === 'negative') findings.addFault('conflict', entry.lines[0], entry.ticket);
  }
  return entries
    .filter((entry) => !applied.has(entry))
    .map((entry) => (removed.has(entry) ? { ...entry, state: 'cancelled' } : entry));
}

/**
 * Drops lines that repeat an earlier one. Lines without a ticket number are kept, because they may be separate loads
 * that look identical.
 */
function withoutRepeats(entries: readonly Entry[], findings: Findings): Entry[] {
  const seen = new Set<string>();
  return entries.filter((entry) => {
    if (entry.ticket === '') return true;
    const key = `${normaliseTicketNumber(entry.ticket)}|${timeKeyOf(entry)}|${loadKeyOf(entry)}`;
    return seen.has(key) ? findings.skipLines('repeated', ...entry.lines) : seen.add(key);
  });
}

/** Leaves out empty loads, repeated lines, and tickets that a line with the opposite sign reverses. */
function listRealOutgoing(loads: readonly OutgoingLoad[], weights: Notation['weights']): OutgoingLoad[] {
  const alike = Map.groupBy(loads, (load) =>
    load.ticket ? `${load.ticket}|${load.material}|${load.quantity?.amount}` : load,
  );
  return [...alike.values()].flatMap(([load, ...others]) => {
    if (!load || load.quantity?.amount === '0' || others.some(({ isNegative }) => isNegative !== load.isNegative))
      return [];
    // A single weighing includes the vehicle, so it says nothing about the load.
    return weights === 'net' ? load : { ...load, quantity: undefined };
  });
}

/** Works out whether a column headed just "weight" holds net loads, or vehicles weighed on their way in and out. */
function inferWeightKind(
  { heading, cell, line, namesVehicles }: Row,
  groups: readonly (readonly Entry[])[],
  findings: Findings,
): Notation['weights'] {
  if (!heading('net')?.isAnyWeight || heading('tare') || !heading('ticket')) return 'net';
  const pairs = groups.filter(({ length }) => length === 2);
  if (pairs.some((pair) => pair.filter(materialKeyOf).length === 1 && pair.every(({ time }) => time))) return 'vehicle';
  return pairs.length > 0 || namesVehicles ? findings.ask({ about: 'weights', line, text: cell('net') }) : 'net';
}

function combineWeighings(weighings: readonly Entry[], findings: Findings): Entry | undefined {
  const [first, second, third] = weighings.toSorted((a, b) => timeKeyOf(a).localeCompare(timeKeyOf(b)));
  if (!first || !second) return findings.skipLines('open', ...weighings.flatMap(({ lines }) => lines));
  const materials = new Set(weighings.map(materialKeyOf).filter(Boolean));
  if (third || materials.size > 1 || !weighings.every(({ quantity }) => massOf(quantity))) {
    return findings.addFault('conflict', (third ?? second).lines[0], first.ticket);
  }
  const lines = [...first.lines, ...second.lines] as const;
  const order = compare(first.quantity, second.quantity);
  if (order === 0) return findings.skipLines('zero', ...lines);
  const { material, wasteCode } = materialKeyOf(first) ? first : second;
  if (order < 0)
    return findings.skipOutgoing({
      lines,
      material,
      wasteCode,
      ticket: first.ticket,
      isNegative: false,
      quantity: subtract(second.quantity, first.quantity),
    });
  const quantity = subtract(first.quantity, second.quantity);
  const isEstimate = first.isEstimate || second.isEstimate;
  return { ...first, lines, material, wasteCode, source: first.source || second.source, quantity, isEstimate };
}

/** Reports a fault if a ticket lists the same material twice. Different materials on one ticket are fine. */
function findConflicts(loads: readonly Entry[], findings: Findings): void {
  const numbered = loads.filter(({ ticket }) => ticket !== '');
  for (const [, second] of Map.groupBy(
    numbered,
    (load) => `${normaliseTicketNumber(load.ticket)}|${load.day}|${materialKeyOf(load)}`,
  ).values()) {
    if (second) findings.addFault('conflict', second.lines[0], second.ticket);
  }
}

/**
 * A ticket is identified by its number and day, or by all its details if it has no number. Several loads can share an
 * identity.
 */
const withIdentity = (entry: Entry): Ticket => ({
  ...entry,
  identity:
    entry.ticket === ''
      ? `${timeKeyOf(entry)}|${loadKeyOf(entry)}`
      : `${entry.day}|${normaliseTicketNumber(entry.ticket)}`,
});

/**
 * Reads the tickets in a file. Cancelled and negative tickets are included at the end, because an earlier file may have
 * recorded the loads that they cancel. Yields regularly so that other requests can run.
 */
export function* readTickets(
  csv: Buffer,
  notation: Notation & ColumnAnswers,
  findings: Findings,
  knowledge: Knowledge = { layouts: NO_MEMORY, isMaterial: () => false, supplied: [] },
): Generator<void, Ticket[]> {
  const { rows, sums, lineTotals } = yield* readRows(csv, notation, knowledge, findings);
  const reader = new EntryReader(rows, notation, findings);
  const read: Entry[] = [];
  for (const row of rows) {
    const entry = reader.read(row);
    if (entry) read.push(entry);
    yield;
  }
  if (!rows[0] || !findings.isClear) return [];
  const entries = applyCancellations(read, findings);
  const incoming = withoutRepeats(
    entries.filter(({ state }) => state === 'incoming'),
    findings,
  );
  yield;
  const groups = [...Map.groupBy(incoming, (entry) => normaliseTicketNumber(entry.ticket) || entry).values()];
  const weights = notation.weights ?? inferWeightKind(rows[0], groups, findings);
  if (!weights) return [];
  findings.outgoing = listRealOutgoing(findings.outgoing, weights);
  const loads =
    weights === 'net' ? incoming : groups.flatMap((weighings) => combineWeighings(weighings, findings) ?? []);
  findConflicts(loads, findings);
  if (weights === 'net') findings.wrongSums.push(...(yield* findWrongSums(rows, sums, notation)));
  findings.wrongSums.push(...(yield* findWrongLineTotals({ rows, lineTotals }, notation)));
  yield;
  return [...loads, ...entries.filter(({ state }) => state !== 'incoming')].map(withIdentity);
}
