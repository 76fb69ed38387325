// Reads pages and counts from a history tree (see history-tree.ts) as of any position, loading nodes from the file as
// needed.
import { FOREVER, toUint32Array } from './history-tree.ts';
import { withRowDamageDetection } from './rows-damaged.ts';

const LEAF_STRIDE = 4;
const INNER_STRIDE = 5;
const LIST = 0;
const ID = 1;
const FROM = 2;
const TO = 3;
const CHILD = 4;

export interface HistorySource {
  /** The tree's root at a position. */
  rootAt(position: number): number;
  node(no: number): Uint8Array;
}

/** One entry's key in the tree: the row with this `id` is a member of the list with this number. */
export interface Member {
  readonly list: number;
  readonly id: number;
}

/** Members from `low` to `high`, both inclusive. */
export interface HistoryRange {
  readonly position: number;
  readonly low: Member;
  readonly high: Member;
}

export const LAST_ID = FOREVER - 1;

const compareMembers = (a: Member, b: Member): number => a.list - b.list || a.id - b.id;

/** Returns up to `limit` members of the range, sorted by list and id. @throws RowsDamaged */
export function readMembersInRange(
  source: HistorySource,
  range: HistoryRange,
  limit: number,
  descending = false,
): Member[] {
  const found: Member[] = [];
  if (compareMembers(range.low, range.high) <= 0)
    withRowDamageDetection(() =>
      collectMembers(source, source.rootAt(range.position), range, limit, descending, found),
    );
  return found;
}

function collectMembers(
  source: HistorySource,
  no: number,
  range: HistoryRange,
  limit: number,
  descending: boolean,
  found: Member[],
): void {
  const words = toUint32Array(source.node(no));
  if (words[0] === 0) {
    const members: Member[] = [];
    for (let at = 1; at < words.length; at += LEAF_STRIDE) {
      if (isEntryInRange(words, at, range))
        members.push({ list: words[at + LIST] as number, id: words[at + ID] as number });
    }
    members.sort(descending ? (a, b) => compareMembers(b, a) : compareMembers);
    for (let i = 0; i < members.length && found.length < limit; i++) found.push(members[i] as Member);
    return;
  }
  const children = childrenInRange(words, range);
  if (descending) children.reverse();
  for (const child of children) {
    if (found.length >= limit) return;
    collectMembers(source, child, range, limit, descending, found);
  }
}

/** Counts the members of the range, which reads all its leaves. @throws RowsDamaged */
export const countMembersAt = (source: HistorySource, range: HistoryRange): number =>
  withRowDamageDetection(() => countMembersInSubtree(source, range, source.rootAt(range.position)));

function countMembersInSubtree(source: HistorySource, range: HistoryRange, no: number): number {
  const words = toUint32Array(source.node(no));
  let count = 0;
  if (words[0] === 0) {
    for (let at = 1; at < words.length; at += LEAF_STRIDE) if (isEntryInRange(words, at, range)) count++;
    return count;
  }
  for (const child of childrenInRange(words, range)) count += countMembersInSubtree(source, range, child);
  return count;
}

const isAlive = (words: Uint32Array, at: number, position: number): boolean =>
  (words[at + FROM] as number) <= position && (words[at + TO] as number) > position;

const isKeyAbove = (words: Uint32Array, at: number, list: number, id: number): boolean => {
  const own = words[at + LIST] as number;
  return own > list || (own === list && (words[at + ID] as number) > id);
};

function isEntryInRange(words: Uint32Array, at: number, { position, low, high }: HistoryRange): boolean {
  if (!isAlive(words, at, position) || isKeyAbove(words, at, high.list, high.id)) return false;
  const list = words[at + LIST] as number;
  return list > low.list || (list === low.list && (words[at + ID] as number) >= low.id);
}

/** The children that are alive at the position and overlap the range, in key order. */
function childrenInRange(words: Uint32Array, { position, low, high }: HistoryRange): number[] {
  const within: number[] = [];
  // The range begins in the child with the highest key that is not above `low`.
  let first = -1;
  for (let at = 1; at < words.length; at += INNER_STRIDE) {
    if (!isAlive(words, at, position)) continue;
    if (!isKeyAbove(words, at, low.list, low.id)) {
      if (first < 0 || isKeyAbove(words, at, words[first + LIST] as number, words[first + ID] as number)) first = at;
    } else if (!isKeyAbove(words, at, high.list, high.id)) within.push(at);
  }
  within.sort(
    (a, b) =>
      (words[a + LIST] as number) - (words[b + LIST] as number) ||
      (words[a + ID] as number) - (words[b + ID] as number),
  );
  if (first >= 0) within.unshift(first);
  return within.map((at) => words[at + CHILD] as number);
}
