// Loads log entries for a page, and turns each group of them into a line.
import { Injectable } from '@nestjs/common';
import { LogReader, createPositionTimeLookup } from '#http';
import { timingOf, type Timing } from '#custody';
import { defined, instantOf, type Recorded, type Instant } from '#kernel';
import type { Sentence } from '#messages';
import type { Replay } from '#web/pages.ts';
import type { BallotRun, RecordQuery } from '#history/record';
import { RecordReader } from '#history/record/record.service.ts';
import type { Visit } from '#web/visit.ts';
import { groupEntries, type EntryGroup } from './entry-groups.ts';
import { createEventDescriber, type DescribeEvent } from './sentences.ts';
import { RecordNames } from './record-names.ts';

/** One group of entries, or several consecutive ballots. */
export interface Line {
  /** The log position at which the group was complete. */
  readonly position: number;
  /** Milliseconds since the epoch. */
  readonly time: number;
  readonly sentence: Sentence;
  /** Undefined for collapsed ballots. */
  readonly event?: Recorded;
  /** When it happened and when it was recorded. Set only for a late entry or a correction. */
  readonly timing?: Timing | undefined;
  /** The group's entries, oldest first, if it has more than one. */
  readonly entries?: readonly { readonly position: number; readonly sentence: Sentence; readonly event: Recorded }[];
}

export interface HistoryLines {
  readonly about: string | undefined;
  /** Newest first. */
  readonly lines: readonly Line[];
  /** The cursor for older entries: the position of the last entry on this page. Undefined if there are no more. */
  readonly before?: number | undefined;
}

const LINES_PER_PAGE = 15;
/** Enough to fill a page even if most of its groups have several entries. */
const ENTRIES_PER_PAGE = 4 * LINES_PER_PAGE;

export const recordPath = (query: Readonly<Record<string, string | number | undefined>>): string => {
  const given = Object.entries(defined(query)).map(([name, value]): [string, string] => [name, String(value)]);
  return given.length === 0 ? '/record' : `/record?${new URLSearchParams(given).toString()}`;
};

function describeBallotRun(visit: Visit, things: RecordNames, about: string | undefined, run: BallotRun): Sentence {
  const { ballots } = visit.words.record;
  const { position, after, proposals, count, isCut } = run;
  const to = visit.to(recordPath({ about, after, before: position + 1, ballots: 'each' }));
  const titles = proposals.flatMap((proposal) => things.proposalLink(proposal, position)?.text ?? []);
  return ballots.cast({
    ballots: { text: ballots.count({ count, isCut }), to },
    count,
    titles: visit.say.list(titles),
  });
}

const entriesOf = ({ main, steps }: EntryGroup): Recorded[] =>
  [...main, ...steps].toSorted((a, b) => a.position - b.position);

/** When the entry at a log position happened. That is before it was recorded, if it was backdated. */
function readDateOfEntry(log: LogReader, position: number): Instant {
  const { data, time = 0 } = log.readAll(position - 1, 1)[0] ?? {};
  return (data as { readonly occurredAt?: Instant } | undefined)?.occurredAt ?? instantOf(time);
}

function describeGroup(
  visit: Visit,
  group: EntryGroup,
  tell: DescribeEvent,
  dateAt: (position: number) => Instant,
): Line {
  const [event] = group.main;
  const entries = entriesOf(group);
  const ofCommand = entries.filter(({ commandId }) => commandId === event.commandId);
  // The first sentence already says who acted.
  const signature = ` ${visit.words.record.enteredBy({ name: visit.name(event.actor) })}`;
  const rest = group.main.slice(1).flatMap((one) => [' ', ...tell(one).filter((part) => part !== signature)]);
  return {
    position: ofCommand.at(-1)?.position ?? event.position,
    time: event.time,
    sentence: [...tell(event), ...rest],
    event,
    timing: [event, ...ofCommand].map((one) => timingOf(one, dateAt)).find(Boolean),
    ...(entries.length > 1 && {
      entries: entries.map((one) => ({ position: one.position, sentence: tell(one), event: one })),
    }),
  };
}

/** The log position at which a page of `count` groups begins, without cutting through one. Undefined if all groups fit. */
function findPageStart(groups: readonly EntryGroup[], count: number): number | undefined {
  const spans = groups.map((group) => entriesOf(group).map(({ position }) => position));
  const newestFirst = spans.toSorted((a, b) => Math.max(...b) - Math.max(...a));
  let start = Infinity;
  for (const [index, span] of newestFirst.entries()) {
    if (index >= count && Math.max(...span) < start) return start;
    start = Math.min(start, ...span);
  }
  return undefined;
}

@Injectable()
export class Histories {
  constructor(
    private readonly record: RecordReader,
    private readonly log: LogReader,
  ) {}

  /**
   * The latest lines that the reader may see, by default up to the visit's position. Without a `limit` on the entries,
   * it loads one short page.
   */
  async load(visit: Visit, given: Partial<RecordQuery>): Promise<HistoryLines> {
    const asked = { limit: ENTRIES_PER_PAGE, ...given, upTo: Math.min(given.upTo ?? Infinity, visit.position) };
    const page = await this.record.readPage(visit.viewer, asked);
    const groups = groupEntries(page.entries);
    const start = findPageStart(groups, given.limit ?? LINES_PER_PAGE);
    const isOnPage = ({ position }: { readonly position: number }): boolean => position >= (start ?? 0);
    const tell = await createEventDescriber(visit);
    const things = await RecordNames.of(visit);
    const timeAt = createPositionTimeLookup(this.log);
    const lines: Line[] = [
      ...groups
        .filter(({ main }) => isOnPage(main[0]))
        .map((group) => describeGroup(visit, group, tell, (at) => readDateOfEntry(this.log, at))),
      ...page.runs.filter(isOnPage).map((run) => ({
        position: run.position,
        time: timeAt(run.position),
        sentence: describeBallotRun(visit, things, asked.about, run),
      })),
    ];
    return {
      about: asked.about,
      lines: lines.toSorted((a, b) => b.position - a.position),
      before: start ?? page.before,
    };
  }

  /**
   * The previous and next log entries about a subject, so that the reader can step through its history on its own page.
   * @param since the log position from which that page exists
   */
  async loadReplayControls(visit: Visit, about: string, since = 0): Promise<Replay> {
    const path = recordPath({ about });
    if (!visit.isPast) return { path };
    const asked = { about, after: Math.max(0, since - 1), upTo: visit.position, limit: 2 };
    const { entries, runs } = await this.record.readPage(visit.viewer, asked);
    const entry = entries[0];
    const run = runs[0];
    const latest =
      run && run.position > (entry?.position ?? 0)
        ? describeBallotRun(visit, await RecordNames.of(visit), about, run)
        : entry && (await createEventDescriber(visit))(entry);
    const previous = entries.find(({ position }) => position < visit.position)?.position;
    const next = await this.record.findNextPosition(visit.viewer, about, visit.position);
    return { path, latest, previous, next };
  }
}
