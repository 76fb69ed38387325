// Loads log entries for a page, and turns each into a sentence.
import { Injectable } from '@nestjs/common';
import { LogReader, createPositionTimeLookup } from '#http';
import { timingOf, type Timing } from '#custody';
import { defined, instantOf, type Recorded } from '#kernel';
import type { Sentence } from '#messages';
import type { BallotRun, RecordQuery } from '../index.ts';
import { RecordReader } from '../record.service.ts';
import type { Replay } from '#web/frame/past-bar.tsx';
import type { Visit } from '#web/visit.ts';
import { findRepeatedBookings } from './repeats.ts';
import { createEventDescriber } from './sentences.ts';
import { RecordNames } from './record-names.ts';

/** One entry, or several consecutive ballots collapsed into one line. */
export interface Line {
  readonly position: number;
  /** Milliseconds since the epoch. */
  readonly time: number;
  readonly sentence: Sentence;
  /** Undefined for collapsed ballots. */
  readonly event?: Recorded;
  /** When it happened and when it was recorded. Set only for a late entry or a correction. */
  readonly timing?: Timing | undefined;
}

export interface HistoryLines {
  readonly about: string | undefined;
  /** Newest first. */
  readonly lines: readonly Line[];
  /** The cursor for older entries: the position of the last entry on this page. Undefined if there are no more. */
  readonly before?: number | undefined;
}

const PAGE = 40;

export const recordPath = (query: Readonly<Record<string, string | number | undefined>>): string => {
  const given = Object.entries(defined(query)).map(([name, value]): [string, string] => [name, String(value)]);
  return given.length === 0 ? '/record' : `/record?${new URLSearchParams(given).toString()}`;
};

function describeBallotRun(visit: Visit, things: RecordNames, about: string | undefined, run: BallotRun): Sentence {
  const { ballots } = visit.words.record;
  const { position, after, proposals, count, isCut } = run;
  const to = visit.to(recordPath({ about, after, before: position + 1, ballots: 'each' }));
  const titles = proposals.flatMap((proposal) => things.proposalLink(proposal)?.text ?? []);
  return ballots.cast({
    ballots: { text: ballots.count({ count, isCut }), to },
    count,
    titles: visit.say.list(titles),
  });
}

/**
 * A correction is logged both as itself and as bookings on the lot. This hides those bookings, so that it is listed
 * once.
 * The correction takes the log position of its last booking, where the amount actually changed.
 */
function withoutRepeatedBookings(lines: readonly Line[]): Line[] {
  const repeated = findRepeatedBookings(lines.flatMap(({ event }) => event ?? []).toReversed());
  const bookedAt = new Map([...repeated].map(([booking, correction]) => [correction, booking]));
  return lines
    .filter(({ position }) => !repeated.has(position))
    .map((line) => ({ ...line, position: bookedAt.get(line.position) ?? line.position }));
}

@Injectable()
export class Histories {
  constructor(
    private readonly record: RecordReader,
    private readonly log: LogReader,
  ) {}

  /** The latest entries that the reader may see, by default up to the visit's position. */
  async load(visit: Visit, given: Partial<RecordQuery>): Promise<HistoryLines> {
    const told = await this.loadLines(visit, given);
    return { ...told, lines: withoutRepeatedBookings(told.lines) };
  }

  private async loadLines(visit: Visit, given: Partial<RecordQuery>): Promise<HistoryLines> {
    const asked = { limit: PAGE, ...given, upTo: Math.min(given.upTo ?? Infinity, visit.position) };
    const { entries, runs, before } = await this.record.readPage(visit.viewer, asked);
    const [tell, things] = [await createEventDescriber(visit), await RecordNames.of(visit)];
    const timeAt = createPositionTimeLookup(this.log);
    const lines: Line[] = [
      ...entries.map((event) => ({
        position: event.position,
        time: event.time,
        sentence: tell(event),
        event,
        timing: timingOf(event, (at) => instantOf(timeAt(at))),
      })),
      ...runs.map((run) => ({
        position: run.position,
        time: timeAt(run.position),
        sentence: describeBallotRun(visit, things, asked.about, run),
      })),
    ];
    return { about: asked.about, lines: lines.toSorted((a, b) => b.position - a.position), before };
  }

  /**
   * The previous and next log entries about a subject, so that the reader can step through its history on its own page.
   * @param since the log position from which that page exists
   */
  async loadReplayControls(visit: Visit, about: string, since = 0): Promise<Replay> {
    const path = recordPath({ about });
    if (!visit.isPast) return { path };
    const { lines } = await this.loadLines(visit, { about, after: Math.max(0, since - 1), limit: 2 });
    const previous = lines.find(({ position, event }) => event && position < visit.position)?.position;
    const next = await this.record.findNextPosition(visit.viewer, about, visit.position);
    return { path, latest: lines[0]?.sentence, previous, next };
  }
}
