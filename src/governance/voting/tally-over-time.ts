// The tally over time: what the ballots of a vote added up to at moments from its opening to its close, from the rows as they were then.
import { instantOf, msOf, type Instant } from '#kernel';
import type { DecisionRule } from '#community';
import type { ChooseOne } from '../proposals/measure.ts';
import {
  countsCertified,
  countsIn,
  isBetweenOptions,
  presentVote,
  type BallotCounts,
  type GovernanceTables,
  type ProposalRow,
} from '../proposals/queries.ts';
import { elect, type Election } from './election.ts';
import type { EqualLinks } from './schulze.ts';
import type { Certificate } from './certificate.ts';
import type { Count } from './result.ts';

export interface TallyPoint {
  readonly at: Instant;
  /** The counts are as of this position of the log. */
  readonly position: number;
  readonly counts: BallotCounts;
  /** Between options: what it would have come to, with the votes that delegates carried. */
  readonly election?: Election;
}

export interface TallyOverTime {
  readonly proposal: string;
  readonly round: number;
  readonly closesAt: Instant;
  /** Evenly spread over time, the first at the opening and the last at the close, or now. */
  readonly points: readonly TallyPoint[];
}

/** Where the log is asked. */
export interface Moments {
  /** Log time of the event at a position, ms. */
  readonly timeOf: (position: number) => number;
  /** Last position whose log time is not later than an instant in ms. */
  readonly positionAt: (time: number) => number;
  readonly tablesAt: (position: number) => Promise<GovernanceTables>;
  /** What the ballots add up to at each of some positions: what options got, and what delegates carried, is in no row. */
  readonly growth: (positions: readonly number[]) => Promise<readonly Count[]>;
}

/** Each point of a vote between options has all their comparisons. */
const MOST_BETWEEN_OPTIONS = 20;

/** The row's vote as it went up to a position; undefined before it was opened. At most `asked` points, two or more. */
export async function tallyOverTime(
  tables: GovernanceTables,
  row: ProposalRow,
  upTo: number,
  asked: number,
  moments: Moments,
): Promise<TallyOverTime | undefined> {
  const most = isBetweenOptions(row) ? Math.min(asked, MOST_BETWEEN_OPTIONS) : asked;
  const vote = presentVote(row);
  if (row.opensAt === null || row.closesAt === null || !tables.tally.get(vote)) return undefined;
  const end = row.pollsClosedAt ?? upTo;
  const [from, to] = [Math.min(msOf(row.opensAt), moments.timeOf(end)), moments.timeOf(end)];
  const points: TallyPoint[] = [];
  for (let n = 0; n < most; n += 1) {
    const time = n === most - 1 ? to : Math.floor(from + ((to - from) * n) / (most - 1));
    const position = n === most - 1 ? end : Math.min(moments.positionAt(time), end);
    const tally = (await moments.tablesAt(position)).tally.get(vote);
    // A service that was down when the vote was to open has opened it later.
    if (tally) points.push({ at: instantOf(time), position, counts: countsIn(row, tally) });
  }
  const grown = isBetweenOptions(row) || row.delegation !== null ? await fromLog(row, points, moments) : points;
  const certificate = row.certificate as Certificate | null;
  return {
    proposal: row.key,
    round: row.round,
    closesAt: row.closesAt,
    points: certificate === null ? grown : [...grown.slice(0, -1), ending(instantOf(to), certificate)],
  };
}

/** What it came to in the end: papers are counted, and claims decided, after the close. */
const ending = (at: Instant, certificate: Certificate): TallyPoint => ({
  at,
  position: certificate.canvassedAt ?? certificate.pollsClosedAt,
  counts: countsCertified(certificate),
  ...('election' in certificate ? { election: certificate.election } : {}),
});

async function fromLog(
  { measure, rule, rollSize, rollRoot, equalLinks }: ProposalRow,
  points: readonly TallyPoint[],
  { growth }: Moments,
): Promise<TallyPoint[]> {
  const judged = {
    rule: rule as DecisionRule,
    roll: rollSize as number,
    rollRoot: rollRoot as string,
    equalLinks: (equalLinks ?? undefined) as EqualLinks | undefined,
  };
  const counts = await growth(points.map(({ position }) => position));
  return points.map((point, n) => {
    const count = counts[n];
    if (!count || 'unopened' in count) return point;
    if ('method' in count) return { ...point, election: elect(measure as ChooseOne, count, judged).election };
    return { ...point, counts: { yes: count.yes, no: count.no, abstain: count.abstain } };
  });
}
