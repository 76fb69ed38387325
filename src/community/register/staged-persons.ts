// Reads the people in an uploaded register, one part at a time, for the stewards who must confirm it.
import type { Inquiry } from '#runtime';
import {
  everybodyNamed,
  importStream,
  partStream,
  importStagingFold,
  REGISTER_STREAM,
  registerFold,
  type StagedRow,
} from './register.ts';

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

/** Answers undefined if the import does not exist, or added a member by name and has been followed by another. */
export const stagedPersonsInquiry: Inquiry<PartAsked, StagedPart | undefined> = {
  name: 'staged-persons',
  answer(log, { import: id, part }) {
    const { last } = log.fold(registerFold, REGISTER_STREAM);
    if (last?.import === id && last.named) return { rows: part === 0 ? everybodyNamed(last.named) : [], next: null };
    if (!log.fold(importStagingFold, importStream(id)).begun) return undefined;
    const rowsOf = (one: number) => log.fold(importStagingFold, partStream(id, one)).rows;
    return { rows: rowsOf(part), next: rowsOf(part + 1).length > 0 ? part + 1 : null };
  },
};
