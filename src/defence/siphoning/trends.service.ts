// Computes trends in refusals, by comparing the siphoning view's running totals at different log positions.
import { Injectable } from '@nestjs/common';
import { LogReader, Views } from '#http';
import type { SiphoningTables } from './patterns.queries.ts';
import { siphoningView } from './siphoning.view.ts';
import type { Group } from './summaries.queries.ts';

const WEEK = 7 * 86_400_000;
const WEEKS = 8;
const MONTH = 30 * 86_400_000;
const MONTHS = 12;

@Injectable()
export class Trends {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** Returns a function that gives a group's refusals in each of the eight weeks up to `now` (in ms), oldest first. */
  weeklyRefusals(position: number, now: number): Promise<(group: Group) => number[]> {
    return this.refusalsPerPeriod(position, now, WEEK, WEEKS);
  }

  /** Like `weeklyRefusals`, for twelve periods of 30 days. */
  monthlyRefusals(position: number, now: number): Promise<(group: Group) => number[]> {
    return this.refusalsPerPeriod(position, now, MONTH, MONTHS);
  }

  private async refusalsPerPeriod(position: number, now: number, period: number, length: number) {
    const begins = Array.from({ length }, (_, n) => this.positionAt(now - (length - n) * period, position));
    const moments = await Promise.all([...begins, position].map((at) => this.tablesAt(at)));
    return (group: Group): number[] => {
      const totals = moments.map((tables) =>
        group.reduce((all, party) => all + (tables?.outsider.get(party)?.refused ?? 0), 0),
      );
      return totals.slice(1).map((total, n) => total - (totals[n] ?? 0));
    };
  }

  private positionAt(time: number, latest: number): number {
    return Math.min(this.log.positionAt(time), latest);
  }

  /** Returns undefined for a position before the start of the log. */
  private async tablesAt(position: number): Promise<SiphoningTables | undefined> {
    if (position < 1) return undefined;
    return (await this.views.read(siphoningView, { asOf: position, waitFor: position })).tables;
  }
}
