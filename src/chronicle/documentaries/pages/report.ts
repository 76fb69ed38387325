// Gathers a period's decisions and tonnage, using only what the public may see.
import { setImmediate as turn } from 'node:timers/promises';
import { documentaryRejections, MOST_VOTES, totalsBetween, type Period } from '../index.ts';
import { decidedTextOf, protocolStatusView, type Certificate, type Measure, type ProposalRow } from '#governance';
import { runInSteps } from '#http';
import { boundsOfDay, type Instant } from '#kernel';
import { computeTotals, type Totals } from '../../stories/index.ts';
import { describeProposalState } from '#governance/proposals/pages/state.ts';
import type { Formats } from '#web/formats.ts';
import type { Visit } from '#web/visit.ts';
import type { Words } from '#web/words';

interface DecidedVote {
  readonly proposal: string;
  /** The log position of the vote's certificate. */
  readonly position: number;
  readonly at: Instant;
  readonly title: string;
  readonly result: string;
  /** What has happened to the proposal since. Undefined if it simply failed. */
  readonly fate: string | undefined;
}

/** A range of log positions: `start` is excluded and `end` is included. */
interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Report extends Span {
  readonly period: Period;
  readonly isOver: boolean;
  /** Undefined if the charter keeps decisions to members. */
  readonly votes: readonly DecidedVote[] | undefined;
  /** Undefined unless the charter makes totals public. */
  readonly totals: Totals | undefined;
}

const MILESTONES_PER_TURN = 200;

/** For example `31 December 2147`. The year is always included, because a download may be read years later. */
export const formatDateWithYear = (say: Formats, at: Instant | number): string => say.full(at).replace(/^\S+ /, '');

export function formatReportPeriod({ say, words }: Visit, { from, to }: Period): string {
  const formatDay = (day: string): string => formatDateWithYear(say, boundsOfDay(day, say.timeZone).start);
  return words.documentaries.period({ start: formatDay(from), end: formatDay(to) });
}

/**
 * Describes a vote's counts and outcome.
 * @param winner the title of the winning option, if known
 */
export function describeVoteResult(
  { say, words }: { say: Formats; words: Words },
  of: Certificate,
  winner?: string,
): string {
  const { outcome } = words.caseFiles;
  const formatCount = (count: number): string => say.number(count);
  const counts =
    'unopened' in of
      ? outcome.unopened({ ballots: formatCount(of.unopened) })
      : 'election' in of
        ? outcome.options({ ballots: formatCount(of.ballots), abstain: formatCount(of.abstain) })
        : outcome.yesAndNo({ yes: formatCount(of.yes), no: formatCount(of.no), abstain: formatCount(of.abstain) });
  const verdict = winner === undefined ? words.decisions.outcome[of.outcome] : outcome.elected({ option: winner });
  return `${words.documentaries.report.counts({ counts, roll: formatCount(of.roll) })} ${verdict}`;
}

const findWinningTitle = ({ title, prose, measure, elected }: ProposalRow): string | undefined =>
  elected === null ? undefined : decidedTextOf({ title, prose, measure: measure as Measure }, elected).title;

async function findDecidedVotes(visit: Visit, { start, end }: Span): Promise<DecidedVote[]> {
  const { report: words } = visit.words.documentaries;
  const tables = await visit.read(protocolStatusView);
  function* scanDecidedVotes() {
    const found = [];
    let seen = 0;
    for (const milestone of tables.milestone.scan({ what: 'vote-decided' })) {
      if (milestone.since > end) break;
      if (milestone.since > start && found.push(milestone) > MOST_VOTES) throw documentaryRejections.PeriodTooLong();
      if (++seen % MILESTONES_PER_TURN === 0) yield;
    }
    return found;
  }
  const votes: DecidedVote[] = [];
  for (const { about: proposal, since: position, at } of await runInSteps(scanDecidedVotes())) {
    // A proposal's row keeps only its latest certificate, so read the row as of this vote's position.
    const then = (await visit.atPosition(position).read(protocolStatusView)).proposal.get(proposal) as ProposalRow;
    const now = tables.proposal.get(proposal) as ProposalRow;
    const certificate = then.certificate as Certificate;
    const isLatest = (now.certificate as Certificate | null)?.pollsClosedAt === certificate.pollsClosedAt;
    const status =
      now.state === 'failed' ? undefined : words.status({ status: describeProposalState(visit, now, tables) });
    const result = describeVoteResult(visit, certificate, findWinningTitle(then));
    votes.push({
      proposal,
      position,
      at,
      title: then.title,
      result: certificate.override ? `${words.override} ${result}` : result,
      fate: now.certificate === null || isLatest ? status : words.votedAgain,
    });
    await turn();
  }
  return votes;
}

const computeTotalsAt = (visit: Visit, position: number): Promise<Totals> =>
  computeTotals((view) => visit.atPosition(position).read(view));

interface Sources {
  readonly positionAt: (time: number) => number;
  /** Whether today's charter makes totals public. Today's rule applies even when the reader views a past moment. */
  readonly areTotalsPublic: boolean;
}

/** @throws Rejection PeriodTooLong */
export async function buildPeriodReport(reader: Visit, period: Period, sources: Sources): Promise<Report> {
  const visit = reader.asVisitor();
  const { timeZone, now } = visit.say;
  const [from, until] = [boundsOfDay(period.from, timeZone).start, boundsOfDay(period.to, timeZone).end];
  const lastPositionBefore = (time: number): number => Math.min(sources.positionAt(time - 1), visit.position);
  const [start, end] = [lastPositionBefore(from), lastPositionBefore(until)];
  return {
    period,
    isOver: until <= now,
    start,
    end,
    votes: visit.viewer.decisionsArePublic ? await findDecidedVotes(visit, { start, end }) : undefined,
    totals: sources.areTotalsPublic
      ? totalsBetween(await computeTotalsAt(visit, start), await computeTotalsAt(visit, end))
      : undefined,
  };
}
