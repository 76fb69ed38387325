// Caches what rarely changes between two visits: past days' refusals, the stock until a lot moves, and a vote's count
// until a ballot is cast.
import { Injectable } from '@nestjs/common';
import { communityView, type CommunityTables } from '#community';
import { maySee, msOf, type Instant } from '#kernel';
import { stockFlows, lastStockChange, type CustodyTables } from '#custody';
import { listVisibleAttemptCounts, defenceLogView, type AttemptCounts, type DefenceTables } from '#defence/defence-log';
import {
  snapshotDelegations,
  currentVoteKey,
  computeInterimTally,
  type DelegationTables,
  type GovernanceTables,
  type ProposalRow,
  type InterimTally,
} from '#governance';
import { LogReader, Views } from '#http';
import { latestRefusals, type LatestRefusals } from '#governance/proposals/pages/recent-refusals.ts';
import { parseLocalTime } from '../formats.ts';
import type { Visit } from '../visit.ts';
import type { CountedBy } from './gate.ts';
import { Remembered } from './remembered.ts';
import { streamOf, type Stream } from './stream.ts';

const DAY = 86_400_000;
/** Parties whose holdings are told by name, what others have counts as with persons; and materials with a name. */
const MOST = 500;

export interface StockShown {
  readonly stock: Stream;
  /** Names of materials, by code. */
  readonly materials: ReadonlyMap<string, string>;
}

@Injectable()
export class Lookups {
  private readonly beginnings = new Remembered<{ readonly begins: number; readonly position: number }>(200);
  private readonly counts = new Remembered<Promise<readonly AttemptCounts[]>>(200);
  private readonly refusals = new Remembered<LatestRefusals>(2);
  private readonly streams = new Remembered<StockShown>(8);
  private readonly votes = new Remembered<Promise<InterimTally | undefined>>(200);

  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** The last days up to the visit's, in the community's time, with what the reader may know of refusals before each. */
  lastDays({ say, viewer }: Visit, days: number): Promise<readonly CountedBy[]> {
    const today = Date.parse(`${say.local(say.now).slice(0, 10)}T00:00:00Z`);
    const dates = Array.from({ length: days }, (_, i) =>
      new Date(today - (days - 1 - i) * DAY).toISOString().slice(0, 10),
    );
    return Promise.all(
      dates.map(async (date) => {
        const { begins, position } = this.beginningOf(date, say.timeZone);
        return { begins, before: await this.refusedBefore(position, viewer) };
      }),
    );
  }

  /** The community as it was at an earlier moment, or at its founding if that came later. */
  async peopleAt(moment: Instant): Promise<CommunityTables> {
    const position = Math.max(1, this.log.positionAt(msOf(moment)));
    return (await this.views.read(communityView, { asOf: position, waitFor: position })).tables;
  }

  /** Refused requests up to a position, as far as the reader may know of them. */
  async refusedBefore(position: number, viewer: Visit['viewer']): Promise<readonly AttemptCounts[]> {
    if (position < 1) return [];
    const find = async (): Promise<readonly AttemptCounts[]> =>
      listVisibleAttemptCounts(
        (await this.views.read(defenceLogView, { asOf: position, waitFor: position })).tables,
        viewer,
      );
    // Members all see the same; others see only their own.
    return maySee(viewer, ['community']) ? this.counts.get(String(position), find) : find();
  }

  /** Refusals never change, so the latest stay the same until there is a new one. */
  latestRefusals(defence: DefenceTables): LatestRefusals {
    const newest = [defence.attempt, defence.deniedOffer].map(
      (table) => table.list({ order: 'newest', limit: 1 }).rows[0]?.since,
    );
    return this.refusals.get(newest.join(), () => latestRefusals(defence));
  }

  /** For members. */
  stock(
    custody: CustodyTables,
    people: CommunityTables,
    viewer: Visit['viewer'],
    community: string,
  ): StockShown | undefined {
    if (!maySee(viewer, ['community'])) return undefined;
    return this.streams.get(String(lastStockChange(custody)), () => {
      const parties = people.party.list({ limit: MOST }).rows;
      const outside = new Set(parties.filter(({ kind }) => kind === 'external').map(({ key }) => key));
      const flowing = stockFlows(custody, [community, ...parties.map(({ key }) => key)]);
      const materials = new Map(custody.material.list({ limit: MOST }).rows.map(({ key, name }) => [key, name]));
      return { stock: streamOf(flowing, (party) => outside.has(party)), materials };
    });
  }

  /** How open votes stand, delegates' votes among them. */
  async countsOf(
    rows: readonly ProposalRow[],
    governance: GovernanceTables,
    delegations: DelegationTables,
    present: CommunityTables,
  ): Promise<(row: ProposalRow) => InterimTally | undefined> {
    const all = snapshotDelegations(delegations);
    const counts = await Promise.all(
      rows.map(async (row): Promise<readonly [string, InterimTally | undefined]> => {
        const vote = currentVoteKey(row);
        const tally = governance.tally.get(vote);
        if (!tally) return [row.key, undefined];
        if (row.delegation === null)
          return [row.key, { yes: tally.yes, no: tally.no, abstain: tally.abstain, carried: 0 }];
        if (!all || row.frozenAt === null) return [row.key, undefined];
        const at = { asOf: row.frozenAt, waitFor: row.frozenAt };
        const name = `${vote} ${tally.since} ${all.mark} ${governance.onPaper.count({ vote })}`;
        return [
          row.key,
          await this.votes.get(name, async () =>
            computeInterimTally(governance, row, all, {
              frozen: (await this.views.read(communityView, at)).tables,
              present,
            }),
          ),
        ];
      }),
    );
    const known = new Map(counts);
    return ({ key }) => known.get(key);
  }

  /** When a day began, and after which entry. Only for days that have begun: their place in the log stays. */
  private beginningOf(date: string, timeZone: string): { readonly begins: number; readonly position: number } {
    return this.beginnings.get(`${date} ${timeZone}`, () => {
      const begins = parseLocalTime(`${date}T00:00`, timeZone) ?? 0;
      return { begins, position: this.log.positionAt(begins - 1) };
    });
  }
}
