// The log as layers of sediment: how much was recorded in each span of time, and of what. Sampled, so that it costs the same however long the log is;
// spans that have passed are looked at once.
import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { LogReader, createPositionTimeLookup } from '#http';

export const KINDS = ['community', 'governance', 'custody', 'defence'] as const;
type Kind = (typeof KINDS)[number];

/** Entries of mostly one kind, from after one position to another. */
interface Layer {
  readonly kind: Kind;
  readonly from: number;
  readonly to: number;
}

/** A month, a week or a day, with the layers of its entries. */
export interface Span {
  /** ms */
  readonly begins: number;
  readonly ends: number;
  readonly from: number;
  readonly to: number;
  readonly layers: readonly Layer[];
}

export interface Strata {
  readonly by: 'day' | 'week' | 'month' | 'year';
  /** Oldest first; spans without entries are left out. */
  readonly spans: readonly Span[];
  readonly head: number;
}

const DAY = 86_400_000;
/** Position of the community's founding: the entry before it is the log's own. */
const FOUNDING = 2;
/** Entries looked at in each span. */
const SAMPLES = 8;
const MAX_KEPT = 500;

const byOf = (length: number): Strata['by'] =>
  length < 21 * DAY ? 'day' : length < 130 * DAY ? 'week' : length < 800 * DAY ? 'month' : 'year';

function beginningOf(ms: number, by: Strata['by']): number {
  const date = new Date(ms);
  const year = date.getUTCFullYear();
  const month = date.getUTCMonth();
  const day = date.getUTCDate();
  if (by === 'year') return Date.UTC(year, 0);
  if (by === 'month') return Date.UTC(year, month);
  return Date.UTC(year, month, by === 'week' ? day - ((date.getUTCDay() + 6) % 7) : day);
}

/** The next beginning lies less than so many days after the one before. */
const MAX_DAYS = { day: 1.5, week: 8, month: 32, year: 367 } as const;

const kindOf = (type: string): Kind => KINDS.find((kind) => type.startsWith(`${kind}.`)) ?? 'community';

@Injectable()
export class Core {
  private readonly kept = new LRUCache<string, Span>({ max: MAX_KEPT });
  /** Until something is recorded. */
  private last: Strata | undefined;

  constructor(private readonly log: LogReader) {}

  strata(): Strata {
    const head = this.log.head().position;
    if (this.last?.head === head) return this.last;
    if (head < FOUNDING) return { by: 'day', spans: [], head };
    const timeOf = createPositionTimeLookup(this.log);
    const first = timeOf(FOUNDING);
    const last = timeOf(head);
    const by = byOf(last - first);
    const spans: Span[] = [];
    let from = FOUNDING - 1;
    for (let begins = beginningOf(first, by); from < head; begins = beginningOf(begins + MAX_DAYS[by] * DAY, by)) {
      const ends = beginningOf(begins + MAX_DAYS[by] * DAY, by);
      const to = ends > last ? head : this.log.positionAt(ends - 1);
      if (to > from) spans.push(this.span(begins, ends, from, to));
      from = to;
    }
    this.last = { by, spans, head };
    return this.last;
  }

  private span(begins: number, ends: number, from: number, to: number): Span {
    const key = `${from} ${to}`;
    const known = this.kept.get(key);
    if (known) return known;
    const layers: Layer[] = [];
    const samples = Math.min(SAMPLES, to - from);
    for (let i = 0; i < samples; i += 1) {
      const start = from + Math.floor(((to - from) * i) / samples);
      const end = from + Math.floor(((to - from) * (i + 1)) / samples);
      const kind = kindOf(this.log.readAll(Math.floor((start + end) / 2), 1)[0]?.type ?? '');
      const before = layers.at(-1);
      if (before?.kind === kind) layers[layers.length - 1] = { ...before, to: end };
      else layers.push({ kind, from: start, to: end });
    }
    const span = { begins, ends, from, to, layers };
    this.kept.set(key, span);
    return span;
  }
}
