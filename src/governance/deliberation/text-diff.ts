// How two texts differ, line by line: the title, with topic, requirements and privacy where they are said, the prose, and what the machine does as canonical JSON with a value a line.
import { diffWordsWithSpace, formatPatch, structuredPatch, type StructuredPatch } from 'diff';
import { canonicalJson } from '#kernel';

export interface Comparable {
  readonly title: string;
  readonly prose: string;
  /** A measure, or what a protocol does. */
  readonly does: unknown;
  /** Of a proposal: what delegations it goes by, and who is to be able to read ballots. */
  readonly topic?: string | null;
  /** Proposals that have to be enacted before it. */
  readonly requires?: readonly string[];
  readonly privacy?: string | null;
}

export interface Difference {
  /** Lines. */
  readonly added: number;
  readonly removed: number;
  /** In the unified format, with three lines around each change; empty where nothing differs. */
  readonly diff: string;
}

/** Two revisions of a text, by number. */
export type TextDiff = Difference & { readonly from: number; readonly to: number };

/**
 * Lines added and removed up to which the shortest difference is looked for (the cost grows with their square): texts that differ in
 * more are told as one taken out and one put in.
 */
const MOST_EDITS = 2_000;

const linesOf = ({ title, topic, requires = [], privacy, prose, does }: Comparable): string[] =>
  [
    title,
    ...(topic ? [`topic: ${topic}`] : []),
    ...requires.map((id) => `requires: ${id}`),
    ...(privacy ? [`privacy: ${privacy}`] : []),
    '',
    prose,
    '',
    JSON.stringify(JSON.parse(canonicalJson(does)), undefined, 2),
  ].flatMap((part) => part.split(/\r\n|\n|\r/));

function replacing(from: readonly string[], to: readonly string[], names: readonly [string, string]): StructuredPatch {
  const lines = [...from.map((line) => `-${line}`), ...to.map((line) => `+${line}`)];
  const hunk = { oldStart: 1, oldLines: from.length, newStart: 1, newLines: to.length, lines };
  return { oldFileName: names[0], newFileName: names[1], oldHeader: undefined, newHeader: undefined, hunks: [hunk] };
}

/** What has to change in one text to make it the other. */
export function difference(from: Comparable, to: Comparable, names: readonly [string, string]): Difference {
  const [before, after] = [linesOf(from), linesOf(to)];
  const [a, b] = [before, after].map((lines) => `${lines.join('\n')}\n`) as [string, string];
  const patch =
    structuredPatch(names[0], names[1], a, b, undefined, undefined, { context: 3, maxEditLength: MOST_EDITS }) ??
    replacing(before, after, names);
  const starting = (sign: string): number =>
    patch.hunks.flatMap(({ lines }) => lines).filter((line) => line.startsWith(sign)).length;
  return { added: starting('+'), removed: starting('-'), diff: patch.hunks.length === 0 ? '' : formatPatch(patch) };
}

export const textDiff = (
  from: Comparable & { readonly revision: number },
  to: Comparable & { readonly revision: number },
): TextDiff => ({
  from: from.revision,
  to: to.revision,
  ...difference(from, to, [`revision ${from.revision}`, `revision ${to.revision}`]),
});

/** Words in a row that a text has kept, lost or gained. */
export interface Passage {
  readonly text: string;
  readonly how: 'kept' | 'lost' | 'gained';
}

/** The same in words, which pages ask for while everybody else waits. */
const MOST_WORDS = 400;

/** How a text became another one, word by word. What was replaced in one go is told in one go: first what is gone, then what is new. */
export function passages(from: string, to: string): readonly Passage[] {
  const found: Passage[] = [];
  let [lost, gained] = ['', ''];
  const settle = (): void => {
    if (lost.trim() !== '') found.push({ text: lost, how: 'lost' });
    if (gained !== '') found.push({ text: gained, how: gained.trim() === '' ? 'kept' : 'gained' });
    [lost, gained] = ['', ''];
  };
  const parts = diffWordsWithSpace(from, to, { maxEditLength: MOST_WORDS }) ?? [
    { value: from, removed: true, added: false },
    { value: to, removed: false, added: true },
  ];
  for (const [i, { value, removed, added }] of parts.entries()) {
    const isBetween = !removed && !added && /^\s+$/.test(value) && i < parts.length - 1 && lost + gained !== '';
    if (removed || isBetween) lost += value;
    if (added || isBetween) gained += value;
    if (removed || added || isBetween) continue;
    settle();
    found.push({ text: value, how: 'kept' });
  }
  settle();
  return found;
}
