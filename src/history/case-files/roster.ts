// Fixes the order in which people get the letters that stand for their names.
import { subjectsMentionedIn } from '../record/index.ts';
import { attemptStream, lotStream } from '#custody';
import { disputesStream, proposalStream } from '#governance';
import type { Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { readCaseEvents, readDockets } from './cases.ts';
import { lotEventsOf, withCorrections } from './material.ts';
import { readMeetingHistory } from './meeting.ts';
import { filterEventsByType } from './partial-log.ts';
import type { Subject } from './subject.ts';

/** The lot from which this one was split off in order to be offered. That offer is in the stream of the whole lot. */
function findSourceOfPart(log: WholeLog, part: string): string | undefined {
  const events = lotEventsOf(log, part);
  const [birth] = events;
  const [offer] = filterEventsByType(events, 'CustodyOffered');
  if (birth?.type !== 'LotSplit' || offer?.data.lot !== part) return undefined;
  return offer.stream === lotStream(birth.data.lot) ? birth.data.lot : undefined;
}

/** A lot's file tells the disputes over parts that were offered from it, so the lot and those parts share one history. */
function readFamilyHistory(log: WholeLog, lot: string): Recorded[] {
  let root = lot;
  for (let source = findSourceOfPart(log, root); source; source = findSourceOfPart(log, root)) root = source;
  const family = new Set([root]);
  const transfers = new Set<string>();
  const histories: Recorded[][] = [];
  for (const id of family) {
    const events = lotEventsOf(log, id);
    for (const { data } of filterEventsByType(events, 'CustodyOffered')) {
      family.add(data.lot);
      transfers.add(data.transfer);
    }
    histories.push(withCorrections(log, events));
  }
  return [...histories.flat(), ...readCaseEvents(log, readDockets(log, [...family, ...transfers]))];
}

function readHistory(log: WholeLog, { kind, id, lot = id }: Subject): Recorded[] {
  if (kind === 'vote')
    return [proposalStream(id), disputesStream(id)].flatMap((stream) => readStreamEvents(log, stream));
  if (kind === 'meeting') return readMeetingHistory(log, id);
  if (kind !== 'refusal') return readFamilyHistory(log, lot);
  return [...readStreamEvents(log, attemptStream(id)), ...readCaseEvents(log, readDockets(log, [id]))];
}

/**
 * Every id in the history of a matter, in order of first appearance. A history only grows at its end, so a later copy
 * keeps the order of an earlier one. The exception is a proposed correction, which joins it only once it is confirmed.
 * @param log what any member sees, so that the order neither depends on the reader nor hints at a confidential entry
 */
export function listRoster(log: WholeLog, matter: Subject): string[] {
  const ids = readHistory(log, matter)
    .filter(({ type }) => type !== 'CorrectionProposed')
    .toSorted((a, b) => a.position - b.position)
    .flatMap(({ actor, data }) => [actor, ...subjectsMentionedIn(data)]);
  return [...new Set(ids)];
}
