// Compares two texts line by line: title, how it is voted on, attachments, prose, and the measure as JSON.
import { diffWordsWithSpace, formatPatch, structuredPatch, type StructuredPatch } from 'diff';
import { canonicalJson } from '#kernel';
import type { Decided } from '#community';

export interface Comparable extends Decided {
  readonly title: string;
  readonly prose: string;
  /** A proposal's measure, or a protocol's clauses. */
  readonly does: unknown;
  /** A proposal's topic, which determines the delegations that apply. */
  readonly topic?: string | null;
  /** The proposals that must be enacted before this one. */
  readonly requires?: readonly string[];
  readonly privacy?: string | null;
  readonly attachments?: readonly string[];
}

export interface Difference {
  /** The number of lines added. */
  readonly added: number;
  readonly removed: number;
  /** A unified diff with three lines of context. Empty if the texts are the same. */
  readonly diff: string;
}

/** The difference between two numbered revisions of a text. */
export type TextDiff = Difference & { readonly from: number; readonly to: number };

/**
 * The maximum number of changed lines for which a minimal diff is computed, because the cost is quadratic. With more
 * changes, the diff shows the whole text as replaced.
 */
const MAX_LINE_EDITS = 2_000;

const toDiffLines = ({
  title,
  topic,
  requires = [],
  privacy,
  decidedBy,
  attachments = [],
  prose,
  does,
}: Comparable): string[] =>
  [
    title,
    ...(topic ? [`topic: ${topic}`] : []),
    ...requires.map((id) => `requires: ${id}`),
    ...(privacy ? [`privacy: ${privacy}`] : []),
    ...(decidedBy === 'council' ? ['decidedBy: council'] : []),
    ...attachments.map((id) => `attachment: ${id}`),
    '',
    prose,
    '',
    JSON.stringify(JSON.parse(canonicalJson(does)), undefined, 2),
  ].flatMap((part) => part.split(/\r\n|\n|\r/));

function wholeTextPatch(
  from: readonly string[],
  to: readonly string[],
  names: readonly [string, string],
): StructuredPatch {
  const lines = [...from.map((line) => `-${line}`), ...to.map((line) => `+${line}`)];
  const hunk = { oldStart: 1, oldLines: from.length, newStart: 1, newLines: to.length, lines };
  return { oldFileName: names[0], newFileName: names[1], oldHeader: undefined, newHeader: undefined, hunks: [hunk] };
}

export function diffTexts(from: Comparable, to: Comparable, names: readonly [string, string]): Difference {
  const before = toDiffLines(from);
  const after = toDiffLines(to);
  const a = `${before.join('\n')}\n`;
  const b = `${after.join('\n')}\n`;
  const patch =
    structuredPatch(names[0], names[1], a, b, undefined, undefined, { context: 3, maxEditLength: MAX_LINE_EDITS }) ??
    wholeTextPatch(before, after, names);
  const countLinesStartingWith = (sign: string): number =>
    patch.hunks.flatMap(({ lines }) => lines).filter((line) => line.startsWith(sign)).length;
  return {
    added: countLinesStartingWith('+'),
    removed: countLinesStartingWith('-'),
    diff: patch.hunks.length === 0 ? '' : formatPatch(patch),
  };
}

export const diffNumberedTexts = (
  from: Comparable & { readonly revision: number },
  to: Comparable & { readonly revision: number },
): TextDiff => ({
  from: from.revision,
  to: to.revision,
  ...diffTexts(from, to, [`revision ${from.revision}`, `revision ${to.revision}`]),
});

/** A run of words that was kept, removed or added. */
export interface Passage {
  readonly text: string;
  readonly how: 'kept' | 'lost' | 'gained';
}

/**
 * The maximum number of changed words for which a minimal diff is computed. It is lower than the limit for lines,
 * because word diffs are computed while rendering a page, which blocks other requests.
 */
const MAX_WORD_EDITS = 400;

/** Compares two texts word by word. Adjacent changes are merged into one removal followed by one addition. */
export function diffPassages(from: string, to: string): readonly Passage[] {
  const found: Passage[] = [];
  let lost = '';
  let gained = '';
  const flushChanges = (): void => {
    if (lost.trim() !== '') found.push({ text: lost, how: 'lost' });
    if (gained !== '') found.push({ text: gained, how: gained.trim() === '' ? 'kept' : 'gained' });
    [lost, gained] = ['', ''];
  };
  const parts = diffWordsWithSpace(from, to, { maxEditLength: MAX_WORD_EDITS }) ?? [
    { value: from, removed: true, added: false },
    { value: to, removed: false, added: true },
  ];
  for (const [i, { value, removed, added }] of parts.entries()) {
    const isBetween = !removed && !added && /^\s+$/.test(value) && i < parts.length - 1 && lost + gained !== '';
    if (removed || isBetween) lost += value;
    if (added || isBetween) gained += value;
    if (removed || added || isBetween) continue;
    flushChanges();
    found.push({ text: value, how: 'kept' });
  }
  flushChanges();
  return found;
}
