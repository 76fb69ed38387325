// Which materials a protocol or a barrier has kept here, and from when to when.
import { coversMaterial } from '#community';
import {
  courseKey,
  listInForce,
  materialsKeptBy,
  protocolTextKey,
  type CourseRef,
  type GovernanceTables,
  type Materials,
  type ProtocolTextRow,
  type TextTables,
} from '#governance';
import type { Instant } from '#kernel';
import { latestProtocolText } from '../adoption/index.ts';

/** A list of materials, and when it applied. */
export interface Cover {
  readonly materials: Materials;
  /** The proposal or order that brought them in. */
  readonly proposal: string;
  readonly start: Instant;
  readonly end: Instant | null;
}

const toCover = ({ clauses, proposal, enactedAt, endedAt }: ProtocolTextRow): Cover => ({
  materials: materialsKeptBy(clauses),
  proposal,
  start: enactedAt,
  end: endedAt,
});

const isSameList = (a: Materials, b: Materials): boolean =>
  a === 'all' || b === 'all' ? a === b : a.length === b.length && a.every((code) => b.includes(code));

/** The lists since the protocol last came into force, oldest first. A text that keeps the materials continues a list. */
export function listProtocolCovers(texts: TextTables, code: string): Cover[] {
  const covers: Cover[] = [];
  let text = latestProtocolText(texts, code);
  while (text && (!covers[0] || covers[0].start === text.endedAt)) {
    const cover = toCover(text);
    const [later] = covers;
    if (later && isSameList(later.materials, cover.materials))
      covers[0] = { ...later, proposal: cover.proposal, start: cover.start };
    else covers.unshift(cover);
    text = texts.protocolText.get(protocolTextKey(code, text.revision - 1));
  }
  return covers;
}

/** A barrier has one list at most. */
export function listBarrierCovers(governance: GovernanceTables, ref: CourseRef): Cover[] {
  const course = governance.course.get(courseKey(ref));
  const phases = course ? listInForce(course) : [];
  if (!course || !phases[0]) return [];
  const { materials, proposal } = course;
  return [{ materials, proposal, start: phases[0].start, end: phases.at(-1)?.end ?? null }];
}

/**
 * Groups the materials by the time for which the lists covered them without a gap. Those of the last list come first,
 * and those that were dropped follow. Each part has the oldest first.
 */
export function groupByTimeCovered(
  covers: readonly Cover[],
  addedAt: ReadonlyMap<string, Instant>,
): (Cover & { readonly isDropped: boolean })[] {
  if (covers.length === 1)
    return covers.flatMap((one) => (one.materials.length > 0 ? { ...one, isDropped: false } : []));
  const codes = new Set(covers.flatMap(({ materials }) => (materials === 'all' ? [...addedAt.keys()] : materials)));
  function isIn(at: number, code: string): boolean {
    const cover = covers[at];
    // A list of all materials never covered one that was added after it ended.
    return (
      cover !== undefined &&
      coversMaterial(cover, code) &&
      (cover.end === null || (addedAt.get(code) ?? '') <= cover.end)
    );
  }
  const groups = covers.flatMap((first, from) => {
    const added = [...codes].filter((code) => isIn(from, code) && !isIn(from - 1, code));
    const byLastList = Map.groupBy(added, (code) => covers.find((_, at) => at >= from && !isIn(at + 1, code)));
    return [...byLastList].map(([last, materials]) => ({
      ...first,
      materials,
      end: last?.end ?? null,
      isDropped: last !== covers.at(-1),
    }));
  });
  return groups.toSorted((a, b) => Number(a.isDropped) - Number(b.isDropped));
}
