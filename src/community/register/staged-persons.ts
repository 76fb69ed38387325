// Reads the people in an uploaded register, one part at a time, for the stewards who must confirm it.
import type { Inquiry, WholeLog } from '#runtime';
import { importStream, partStream, importStagingFold, type RegisterEvent, type StagedRow } from './register.ts';

export interface PartAsked {
  readonly import: string;
  /** The part's number, starting at 0. */
  readonly part: number;
}

export interface StagedPart {
  readonly rows: readonly StagedRow[];
  /** Null if this is the last part. */
  readonly next: number | null;
}

function findPersonAddedByName(log: WholeLog, { import: id, part }: PartAsked): StagedPart | undefined {
  for (const { type, data } of log.events<RegisterEvent>(['ImportProposed'], 0, Infinity))
    if (type === 'ImportProposed' && data.import === id && data.named)
      return { rows: part === 0 ? [data.named] : [], next: null };
  return undefined;
}

/** Answers undefined if the import does not exist. */
export const stagedPersonsInquiry: Inquiry<PartAsked, StagedPart | undefined> = {
  name: 'staged-persons',
  answer(log, { import: id, part }) {
    if (!log.fold(importStagingFold, importStream(id)).begun) return findPersonAddedByName(log, { import: id, part });
    const rowsOf = (one: number) => log.fold(importStagingFold, partStream(id, one)).rows;
    return { rows: rowsOf(part), next: rowsOf(part + 1).length > 0 ? part + 1 : null };
  },
};
