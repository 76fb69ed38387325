// Gathers a period's decisions and tonnage, using only what the public may see.
import { nextStep } from '#runtime';
import { documentaryRejections, MAX_VOTES, type Period } from '#chronicle/documentaries';
import {
  decidedTextOf,
  inMood,
  protocolStatusView,
  type Certificate,
  type ProposalRow,
  isVoidedAtTable,
} from '#governance';
import { runInSteps } from '#http';
import { boundsOfDay, isDecisionPublic, type Instant } from '#kernel';
import { describeProposalState } from '#web/pages/governance/proposals/state.ts';
import type { Formats } from '#web/formats.ts';
import type { Visit, Words } from '#web/visit.ts';
import { readFigures, type Figures, type Publication, type Span } from './figures.ts';
import { loadPublishedVotes, type WasPublic } from './published-votes.ts';
import { readRecordedFigures, toOlderFigures, type OlderFigures } from './older-figures.tsx';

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

export interface Report extends Span {
  readonly period: Period;
  readonly isOver: boolean;
  /** Undefined if the charter keeps decisions to members, and did so at its publication. */
  readonly votes: readonly DecidedVote[] | undefined;
  readonly figures: Figures | OlderFigures;
}

const MILESTONES_PER_TURN = 200;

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

/** A report names nobody, so several winners could not be told apart. */
const findWinningTitle = ({ title, prose, measure, elected, winners }: ProposalRow): string | undefined =>
  elected === null || winners?.length !== 1 ? undefined : decidedTextOf({ title, prose, measure }, elected).title;

async function findDecidedVotes(
  visit: Visit,
  { start, end }: Span,
  saysProposed: boolean,
  wasPublic?: WasPublic,
): Promise<DecidedVote[]> {
  const { report: words } = visit.words.documentaries;
  const tables = await visit.read(protocolStatusView);
  function* scanDecidedVotes() {
    const found = [];
    let seen = 0;
    for (const milestone of tables.milestone.scan({ what: 'vote-decided' })) {
      if (milestone.since > end) break;
      if (milestone.since > start && found.push(milestone) > MAX_VOTES) throw documentaryRejections.PeriodTooLong();
      if (++seen % MILESTONES_PER_TURN === 0) yield;
    }
    return found;
  }
  const votes: DecidedVote[] = [];
  for (const { about: proposal, since: position, at } of await runInSteps(scanDecidedVotes())) {
    if (!wasPublic?.(proposal, position) && !isDecisionPublic(visit.viewer, proposal)) continue;
    // A proposal's row keeps only its latest certificate, so read the row as of this vote's position.
    const then = (await visit.atPosition(position).read(protocolStatusView)).proposal.require(proposal);
    if (isVoidedAtTable(tables, then) || then.shown === 'involved') continue;
    const now = tables.proposal.require(proposal);
    const certificate = then.certificate as Certificate;
    const isLatest = now.certificate?.pollsClosedAt === certificate.pollsClosedAt;
    const status =
      now.state === 'failed' ? undefined : words.status({ status: describeProposalState(visit, now, tables) });
    const result = describeVoteResult(visit, certificate, findWinningTitle(then));
    votes.push({
      proposal,
      position,
      at,
      title: inMood(then, saysProposed && !(isLatest && now.state === 'enacted') ? 'proposed' : 'done').title,
      result: certificate.override ? `${words.override} ${result}` : result,
      fate: now.certificate === null || isLatest ? status : words.votedAgain,
    });
    await nextStep();
  }
  return votes;
}

interface Counting {
  /** Undefined for a report from before the dashboard. */
  readonly published: Publication | undefined;
  /** The log position of its publication. */
  readonly publishedAt: number;
  readonly isGross: boolean;
  readonly saysProposed: boolean;
}

/** @throws Rejection PeriodTooLong */
export async function buildPeriodReport(
  reader: Visit,
  period: Period,
  { published, publishedAt, isGross, saysProposed }: Counting,
): Promise<Report> {
  const visit = reader.asVisitor();
  const { timeZone, now } = visit.say;
  const from = boundsOfDay(period.from, timeZone).start;
  const until = boundsOfDay(period.to, timeZone).end;
  const span = { start: visit.positionBefore(from), end: visit.positionBefore(until) };
  const figures = published && (await readFigures(visit, period, published));
  const wasPublic = await loadPublishedVotes(visit, publishedAt, !saysProposed);
  const hasVotes = visit.viewer.decisionsArePublic || wasPublic;
  return {
    period,
    isOver: until <= now,
    ...span,
    votes: hasVotes ? await findDecidedVotes(visit, span, saysProposed, wasPublic) : undefined,
    figures: figures ? (isGross ? figures : toOlderFigures(figures)) : await readRecordedFigures(visit, span),
  };
}
