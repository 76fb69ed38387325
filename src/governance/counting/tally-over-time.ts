// Samples a vote's tally from opening to close, by reading the view as of past positions.
import { instantOf, msOf, type Instant } from '#kernel';
import { isElection } from '../proposal-state/measure.ts';
import {
  certifiedCountsOf,
  runningCountsOf,
  isElectionVote,
  currentVoteKey,
  outcomeTermsIn,
  type BallotCounts,
  type GovernanceTables,
  type ProposalRow,
} from '../protocol-status/protocol-status.queries.ts';
import { decideElection, type Election } from '../voting/election.ts';
import type { Certificate } from '../proposal-state/certificate.ts';
import type { Count } from '../voting/result.ts';

export interface TallyPoint {
  readonly at: Instant;
  /** The log position at which the counts were taken. */
  readonly position: number;
  readonly counts: BallotCounts;
  /** In an election, the result at that time, including delegated votes. */
  readonly election?: Election;
}

export interface TallyOverTime {
  readonly proposal: string;
  readonly round: number;
  readonly closesAt: Instant;
  /** Evenly spaced in time, from the opening to the close, or to now if the vote is still open. */
  readonly points: readonly TallyPoint[];
}

/** Functions for reading the log and the view at past positions. */
export interface TallyHistorySource {
  /** The log time of the event at a position, in milliseconds. */
  readonly timeOf: (position: number) => number;
  /** The last log position at or before a time in milliseconds. */
  readonly positionAt: (time: number) => number;
  readonly tablesAt: (position: number) => Promise<GovernanceTables>;
  /**
   * Tallies the ballots at each position from the log, since the view holds neither per-option counts nor delegated
   * votes.
   */
  readonly growth: (positions: readonly number[]) => Promise<readonly Count[]>;
}

/** An election gets fewer points, because each point holds all its pairwise comparisons. */
const MAX_ELECTION_POINTS = 20;

/**
 * Samples the current vote's tally at evenly spaced times, up to the log position `upTo`. Returns at most `asked`
 * points, which must be two or more. Undefined if the vote has not opened.
 */
export async function sampleTallyOverTime(
  tables: GovernanceTables,
  row: ProposalRow,
  upTo: number,
  asked: number,
  moments: TallyHistorySource,
): Promise<TallyOverTime | undefined> {
  const most = isElectionVote(row) ? Math.min(asked, MAX_ELECTION_POINTS) : asked;
  const vote = currentVoteKey(row);
  if (row.opensAt === null || row.closesAt === null || !tables.tally.get(vote)) return undefined;
  const end = row.pollsClosedAt ?? upTo;
  const from = Math.min(msOf(row.opensAt), moments.timeOf(end));
  const to = moments.timeOf(end);
  const points: TallyPoint[] = [];
  for (let n = 0; n < most; n += 1) {
    const time = n === most - 1 ? to : Math.floor(from + ((to - from) * n) / (most - 1));
    const position = n === most - 1 ? end : Math.min(moments.positionAt(time), end);
    const tally = (await moments.tablesAt(position)).tally.get(vote);
    // There is no tally yet if an outage made the vote open late.
    if (tally) points.push({ at: instantOf(time), position, counts: runningCountsOf(row, tally) });
  }
  const grown = isElectionVote(row) || row.delegation !== null ? await withCountsFromLog(row, points, moments) : points;
  const { certificate } = row;
  return {
    proposal: row.key,
    round: row.round,
    closesAt: row.closesAt,
    points: certificate === null ? grown : [...grown.slice(0, -1), finalPointOf(instantOf(to), certificate)],
  };
}

/** The last point comes from the certificate, because papers are counted and claims decided after the close. */
const finalPointOf = (at: Instant, certificate: Certificate): TallyPoint => ({
  at,
  position: certificate.canvassedAt ?? certificate.pollsClosedAt,
  counts: certifiedCountsOf(certificate),
  ...('election' in certificate ? { election: certificate.election } : {}),
});

async function withCountsFromLog(
  row: ProposalRow,
  points: readonly TallyPoint[],
  { growth }: TallyHistorySource,
): Promise<TallyPoint[]> {
  const { measure } = row;
  const terms = outcomeTermsIn(row);
  const counts = await growth(points.map(({ position }) => position));
  return points.map((point, n) => {
    const count = counts[n];
    if (!count || 'unopened' in count) return point;
    if ('method' in count)
      return terms && isElection(measure)
        ? { ...point, election: decideElection(measure, count, terms).election }
        : point;
    return { ...point, counts: { yes: count.yes, no: count.no, abstain: count.abstain } };
  });
}
