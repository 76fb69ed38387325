// Lays out a lot's custody timeline: a bar with one segment per stay, plus its labels and axis ticks.
import type { Span } from '#custody';
import { msOf } from '#kernel';

/**
 * A period that a lot spent with one party. `at` (start) and `part` (length) are fractions of the timeline, from 0 to
 * 1.
 */
export interface Stay {
  readonly party: string;
  readonly from: number;
  readonly to: number;
  readonly at: number;
  readonly part: number;
}

/** Splits a custody chain into consecutive stays, by custodian or by owner. The last one ends at `until` (epoch ms). */
export function splitIntoStays(chain: readonly Span[], by: 'custodian' | 'owner', until: number): Stay[] {
  const changes = chain.filter((link, i) => i === 0 || link[by] !== chain[i - 1]?.[by]);
  const begins = changes[0] ? msOf(changes[0].from) : until;
  const whole = Math.max(1, until - begins);
  return changes.map((link, i) => {
    const next = changes[i + 1];
    const from = msOf(link.from);
    const to = next ? msOf(next.from) : begins + whole;
    return { party: link[by], from, to, at: (from - begins) / whole, part: (to - from) / whole };
  });
}

/**
 * The spans for a lot's own page. If it never changed hands, that is the time since it was last filled, and only if a
 * theft or a rule that has ended makes it differ from what the rest of the page says.
 */
export function listSpansWorthShowing(spans: readonly Span[]): readonly Span[] {
  const hands = new Set(spans.map(({ custodian, owner }) => `${custodian} ${owner}`));
  if (hands.size > 1) return spans;
  const latest = spans.slice(
    Math.max(
      0,
      spans.findLastIndex(({ how }) => how === 'refilled'),
    ),
  );
  const hasEndedRule = latest.some(({ rules }) => rules.some(({ until, isReplaced }) => until !== null && !isReplaced));
  return latest.length > 1 || hasEndedRule ? latest : [];
}

/** The assumed width of the bar, in px. */
const WIDTH = 900;
/** The width of one letter, in px. */
const LETTER = 9.2;
/** The padding of a label, in px. */
const PADDING = 10;
/** The maximum number of labels below each half of the bar. */
const MAX_BELOW = 4;

export interface LabelledStay extends Stay {
  readonly name: string;
  /** 'above' puts the label over its segment. A number is the label's row below the bar. */
  readonly label: 'above' | number;
}

/**
 * Puts each label above its segment if it fits, and otherwise below the bar with a leader line. Labels below run
 * towards the middle, in rows chosen so that no leader line crosses another label.
 * @returns undefined if there are too many labels; the page then shows a list instead
 */
export function placeLabels(
  stays: readonly Stay[],
  nameOf: (party: string) => string,
): readonly LabelledStay[] | undefined {
  const named = stays.map((stay) => ({ ...stay, name: nameOf(stay.party) }));
  const fitsAboveSegment = ({ part, name }: (typeof named)[number]): boolean =>
    part * WIDTH >= name.length * LETTER + PADDING;
  const below = named.filter((one) => !fitsAboveSegment(one));
  const left = below.filter(({ at }) => at < 0.5).toReversed();
  const right = below.filter(({ at }) => at >= 0.5);
  if (Math.max(left.length, right.length) > MAX_BELOW) return undefined;
  return named.map((one) => ({
    ...one,
    label: fitsAboveSegment(one) ? ('above' as const) : Math.max(left.indexOf(one), right.indexOf(one)),
  }));
}

const DAY = 86_400_000;

export interface Tick {
  readonly at: number;
  readonly ms: number;
  readonly by: 'day' | 'month' | 'year';
}

/** Axis ticks at the start of years, months or days, spaced widely enough to be readable. */
export function axisTicks(from: number, to: number): Tick[] {
  const days = (to - from) / DAY;
  const by = days > 800 ? 'year' : days > 45 ? 'month' : 'day';
  const step = Math.max(1, Math.ceil((by === 'year' ? days / 365 : by === 'month' ? days / 30 : days) / 14));
  const first = new Date(from);
  const year = first.getUTCFullYear();
  const month = first.getUTCMonth();
  const day = first.getUTCDate();
  const ticks: Tick[] = [];
  for (let n = 1; ; n += step) {
    const ms =
      by === 'year'
        ? Date.UTC(year + n, 0)
        : by === 'month'
          ? Date.UTC(year, month + n)
          : Date.UTC(year, month, day + n);
    if (ms >= to) return ticks;
    ticks.push({ at: (ms - from) / (to - from), ms, by });
  }
}
