// Looks up a page of the record in the record's index.
// With one filter, the cost depends on the page size. With two filters, the worst case is reading every match of the
// rarer one.
import { defined, maySee, hasPrivatePast, type Viewer } from '#kernel';
import type { ReaderOf, Seek } from '#runtime';
import { actorTag, ALL_TAG, audienceTag, REACHES, type Reach, type recordView } from './record.view.ts';
import { intersectionOfSeeks, unionOfSeeks, type Direction } from './seeking.ts';

export type RecordTables = ReaderOf<typeof recordView.tables>;

export interface RecordQuery {
  /** Only entries about this subject: an id, or the result of `protocolSubjectKey` or `materialSubjectKey`. */
  readonly about?: string | undefined;
  /** Only entries for what the person with this id did. */
  readonly by?: string | undefined;
  /** Only positions after this one. */
  readonly after?: number | undefined;
  readonly upTo: number;
  /** The maximum number of entries to return. Values above 400 are treated as 400. */
  readonly limit: number;
  /** If true, each ballot is its own entry. Otherwise consecutive ballots are collapsed into one `BallotRun`. */
  readonly eachBallot?: boolean;
}

/** The ballots cast between two other entries. */
export interface BallotRun {
  /** The position of the last ballot. */
  readonly position: number;
  /** The position of the entry before the first ballot. */
  readonly after: number;
  readonly proposals: readonly string[];
  readonly count: number;
  /** True if the run has more ballots than `count`, which is capped. */
  readonly isCut: boolean;
}

export interface FoundPositions {
  /** The log positions of the matching entries, newest first. */
  readonly positions: readonly number[];
  /** The last of `positions`, if there are older matching entries that the viewer may see. */
  readonly before: number | undefined;
}

const MAX_ENTRIES = 400;
const MAX_COUNTED = 100;

const seesBallots = (viewer: Viewer): boolean => maySee(viewer, ['community']);

/** Somebody who is involved in a private decision finds its entries only by asking for that proposal. */
function maySeeWholeVisibilityLevel(viewer: Viewer, reach: Reach, tags: readonly string[]): boolean {
  if (reach === 'decision') return [ALL_TAG, ...tags].some((decision) => maySee(viewer, [{ decision }]));
  return maySee(viewer, reach === 'confidential' ? [] : [reach]);
}

/** Passes over the time before decisions were opened up, whose pages would otherwise be empty. */
function skipPrivatePast(seek: Seek, viewer: Viewer, tags: readonly string[], direction: Direction): Seek {
  if (!hasPrivatePast(viewer) || [ALL_TAG, ...tags].some((tag) => viewer.isInvolvedIn?.(tag))) return seek;
  const { decisionsOpenedAt: openedAt = 0 } = viewer;
  return (from) => {
    const at = seek(direction === 1 ? Math.max(from, openedAt) : from);
    return at !== undefined && at > openedAt ? at : undefined;
  };
}

/**
 * Returns a function that finds the next matching entry from a given log position. An entry matches if it has all the
 * tags and the viewer may see it.
 */
function seekEntries({ entry }: RecordTables, viewer: Viewer, tags: readonly string[], direction: Direction): Seek {
  const { person, roles, parties } = viewer;
  const names = [...roles, ...parties, ...(person === undefined ? [] : [person])].map(audienceTag);
  const byReach = REACHES.map((reach) => {
    const seekByTag = (tag: string): Seek => entry.seeker({ reach, tag }, direction === 1 ? 'oldest' : 'newest');
    const lists = [
      ...(maySeeWholeVisibilityLevel(viewer, reach, tags) ? [] : [unionOfSeeks(names.map(seekByTag), direction)]),
      ...tags.map(seekByTag),
    ];
    const seek = lists.length === 0 ? seekByTag(ALL_TAG) : intersectionOfSeeks(lists);
    return reach === 'decision' ? skipPrivatePast(seek, viewer, tags, direction) : seek;
  });
  return unionOfSeeks(byReach, direction);
}

function newestBallots({ ballot }: RecordTables, { about, by }: Pick<RecordQuery, 'about' | 'by'>, limit: number) {
  if (about === undefined || by === undefined)
    return ballot.list({ where: defined({ proposal: about, by }), order: 'newest', limit }).rows;
  return [...ballot.scan({ by })]
    .filter(({ proposal }) => proposal === about)
    .toReversed()
    .slice(0, limit);
}

/** Finds the log positions of one page of the record. `tables` must be read as of `asked.upTo`. */
export function findPositions(tables: RecordTables, viewer: Viewer, asked: RecordQuery): FoundPositions {
  const { about, by, after = 0, upTo, eachBallot = false } = asked;
  const limit = Math.min(asked.limit, MAX_ENTRIES);
  const tags = [about, by && actorTag(by)].filter((tag) => tag !== undefined);
  const seek = seekEntries(tables, viewer, tags, -1);
  const found: number[] = [];
  for (let at = seek(upTo); at !== undefined && at > after && found.length <= limit; at = seek(at - 1)) found.push(at);
  if (eachBallot && seesBallots(viewer))
    found.push(...newestBallots(tables, asked, limit + 1).map(({ since }) => since));
  const all = found.filter((position) => position > after);
  const positions = all.toSorted((a, b) => b - a).slice(0, limit);
  return { positions, before: all.length > limit ? positions.at(-1) : undefined };
}

/** Finds the groups of consecutive ballots that fall before, between and after a page's entries. */
export async function findBallotRuns(
  tablesAt: (position: number) => Promise<RecordTables>,
  viewer: Viewer,
  { about, by, after = 0, upTo, eachBallot = false }: RecordQuery,
  { positions, before: bottom = after }: FoundPositions,
): Promise<BallotRun[]> {
  if (eachBallot || !seesBallots(viewer)) return [];
  const runs: BallotRun[] = [];
  for (let top = upTo; top > bottom;) {
    const rows = newestBallots(await tablesAt(top), { about, by }, MAX_COUNTED + 1);
    const position = rows[0]?.since ?? 0;
    if (position <= bottom) break;
    const below = positions.find((one) => one < position) ?? bottom;
    const cast = rows.filter(({ since }) => since > below);
    runs.push({
      position,
      after: below,
      proposals: [...new Set(cast.map(({ proposal }) => proposal))],
      count: Math.min(cast.length, MAX_COUNTED),
      isCut: cast.length > MAX_COUNTED,
    });
    top = below;
  }
  return runs;
}

/** The first entry about a subject after `position` that the viewer may see. Ballots are skipped. */
export const findNextEntryPosition = (
  tables: RecordTables,
  viewer: Viewer,
  about: string,
  position: number,
): number | undefined => seekEntries(tables, viewer, [about], 1)(position + 1);
