// Reads the community at earlier positions, and caches a vote's count until a ballot is cast.
import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { communityView, type CommunityTables } from '#community';
import { msOf, type Instant } from '#kernel';
import { LogReader, Views } from '#http';
import type { DelegationTables } from '#governance/delegation/delegation.queries.ts';
import { computeInterimTally, snapshotDelegations, type InterimTally } from '#governance/delegation/interim-tally.ts';
import {
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';

@Injectable()
export class Lookups {
  private readonly votes = new LRUCache<string, Promise<InterimTally | undefined>>({ max: 200 });

  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** The community as it was at an earlier moment, or at its founding if that came later. */
  async peopleAt(moment: Instant): Promise<CommunityTables> {
    const position = Math.max(1, this.log.positionAt(msOf(moment)));
    return (await this.views.read(communityView, { asOf: position, waitFor: position })).tables;
  }

  /** How open votes stand, delegates' votes among them. */
  async countsOf(
    rows: readonly ProposalRow[],
    governance: GovernanceTables,
    delegations: DelegationTables,
    present: CommunityTables,
  ): Promise<(row: ProposalRow) => InterimTally | undefined> {
    const all = rows.some((row) => row.delegation !== null) && snapshotDelegations(delegations, rows);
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
        const counted =
          this.votes.get(name) ??
          this.views
            .read(communityView, at)
            .then(({ tables: frozen }) => computeInterimTally(governance, row, all, { frozen, present }));
        this.votes.set(name, counted);
        return [row.key, await counted];
      }),
    );
    const known = new Map(counts);
    return ({ key }) => known.get(key);
  }
}
