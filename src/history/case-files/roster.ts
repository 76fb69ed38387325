// Fixes the order in which people get the letters that stand for their names.
import { subjectsMentionedIn } from '../record/index.ts';
import type { Recorded } from '#kernel';

/**
 * Every id that the entries mention, in order of first appearance. A history only grows at its end, so a later copy
 * keeps the order of an earlier one. The exception is a proposed correction, which joins it only once it is confirmed.
 */
export const listIdsInOrder = (history: readonly Recorded[]): string[] => [
  ...new Set(
    history
      .filter(({ type }) => type !== 'CorrectionProposed')
      .toSorted((a, b) => a.position - b.position)
      .flatMap(({ actor, data }) => [actor, ...subjectsMentionedIn(data)]),
  ),
];
