// Finds the cases about a lot, a handover or a refusal, so that its file can include them.
import { caseStream, docketStream, type CaseEvent } from '#custody';
import type { Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { lotEventsOf } from './material.ts';
import { filterEventsByType } from './partial-log.ts';
import type { Subject } from './subject.ts';

export type CaseOpening = Recorded<Extract<CaseEvent, { type: 'CaseOpened' }>>;

/** A lot's handovers include the offers of a part of it, which are in its stream too. */
const listHandovers = (log: WholeLog, lot: string): string[] =>
  filterEventsByType(lotEventsOf(log, lot), 'CustodyOffered').map(({ data }) => data.transfer);

/** The openings of the cases about any of these lots, transfers or refusals. Oldest first. */
export const readDockets = (log: WholeLog, subjects: Iterable<string>): CaseOpening[] =>
  [...subjects]
    .flatMap((subject) => [docketStream({ subject }), docketStream({ subject, isLoad: true })])
    .flatMap((docket) => filterEventsByType(readStreamEvents<CaseEvent>(log, docket), 'CaseOpened'))
    .toSorted((a, b) => a.position - b.position);

/** The openings of the cases about the subject and, if it is a lot, about its handovers. */
export const listCaseOpenings = (log: WholeLog, { kind, id }: Subject): CaseOpening[] =>
  readDockets(log, [id, ...(kind === 'lot' ? listHandovers(log, id) : [])]);

export const readCaseEvents = (log: WholeLog, cases: readonly CaseOpening[]): Recorded[] =>
  cases.flatMap(({ data }) => readStreamEvents(log, caseStream(data.case)));
