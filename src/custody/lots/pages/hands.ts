// In whose hands a lot has been: its time as a bar, with a part for each stay, and marks for those that were too short to be seen.
import type { LinkRow } from '#custody';
import { msOf } from '#kernel';

/** A time with one party. `at` and `part` are shares of the whole time, 0 to 1. */
export interface Stay {
  readonly party: string;
  readonly from: number;
  readonly to: number;
  readonly at: number;
  readonly part: number;
}

/** Somebody's time with a lot, or as its owner, one after the other; the last one until a moment, ms. */
export function staysOf(chain: readonly LinkRow[], by: 'custodian' | 'owner', until: number): Stay[] {
  const changes = chain.filter((link, i) => i === 0 || link[by] !== chain[i - 1]?.[by]);
  const begins = changes[0] ? msOf(changes[0].at) : until;
  const whole = Math.max(1, until - begins);
  return changes.map((link, i) => {
    const next = changes[i + 1];
    const [from, to] = [msOf(link.at), next ? msOf(next.at) : begins + whole];
    return { party: link[by], from, to, at: (from - begins) / whole, part: (to - from) / whole };
  });
}

/** Width of the bar that labels have to find room on, px, and of a letter. */
const [WIDTH, LETTER, AIR] = [900, 9.2, 10];
/** Labels below the bar, on each side of its middle. */
const MOST_BELOW = 4;

export interface Placed extends Stay {
  readonly name: string;
  /** above: over its part of the bar; else in which line below it. */
  readonly label: 'above' | number;
}

/**
 * Where each label goes: above its part where that is wide enough, else below, with a line that leads to it. Labels below are turned away from
 * the nearer end, and in lines such that no lead crosses another label. undefined: there are too many; then a list tells them.
 */
export function placedLabels(stays: readonly Stay[], nameOf: (party: string) => string): readonly Placed[] | undefined {
  const named = stays.map((stay) => ({ ...stay, name: nameOf(stay.party) }));
  const fits = ({ part, name }: (typeof named)[number]): boolean => part * WIDTH >= name.length * LETTER + AIR;
  const below = named.filter((one) => !fits(one));
  const [left, right] = [below.filter(({ at }) => at < 0.5).toReversed(), below.filter(({ at }) => at >= 0.5)];
  if (Math.max(left.length, right.length) > MOST_BELOW) return undefined;
  return named.map((one) => ({
    ...one,
    label: fits(one) ? ('above' as const) : Math.max(left.indexOf(one), right.indexOf(one)),
  }));
}

const DAY = 86_400_000;

export interface Tick {
  readonly at: number;
  readonly ms: number;
  readonly by: 'day' | 'month' | 'year';
}

/** Beginnings of years, months or days, few enough to be read. */
export function ticksOf(from: number, to: number): Tick[] {
  const days = (to - from) / DAY;
  const by = days > 800 ? 'year' : days > 45 ? 'month' : 'day';
  const step = Math.max(1, Math.ceil((by === 'year' ? days / 365 : by === 'month' ? days / 30 : days) / 14));
  const first = new Date(from);
  const [year, month, day] = [first.getUTCFullYear(), first.getUTCMonth(), first.getUTCDate()];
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
