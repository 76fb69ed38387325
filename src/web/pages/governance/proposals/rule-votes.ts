// The votes behind a rule, in the same words on every page: which body adopted it, which changed it, and by what count.
import { bodyOf, type Body } from '#community';
import type { Instant } from '#kernel';
import type { RollTally } from '#web/kit/roll.tsx';
import type { Visit } from '#web/visit.ts';
import type { Mandates } from '../mandates/ratification.tsx';
import type { TableVote } from '#governance/proposal-state/table-vote.ts';
import { findTableVote } from '#governance/protocol-status/council.queries.ts';
import { listProtocolPhases, listRunsInForce } from '#governance/protocol-status/courses.queries.ts';
import type { Phase } from '#governance/protocol-status/courses.rows.ts';
import { findVisibleProposal, type GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { resultTallyOf } from './sources.ts';

export interface VoteSources {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly mandates: Mandates;
}

export type RuleAct =
  | 'adopted'
  | 'broughtBack'
  | 'amended'
  | 'renewed'
  | 'raised'
  | 'confirmed'
  | 'repealed'
  | 'lifted';

export interface RuleVote {
  readonly act: RuleAct;
  readonly proposal: string;
  readonly body: Body | 'emergency';
  readonly at: Instant;
  /** The proposal's path. Undefined if the reader may not see it. */
  readonly path: string | undefined;
  /** Undefined also for a vote between options. */
  readonly tally: RollTally | undefined;
  readonly isAnnulled: boolean;
  readonly table: TableVote | undefined;
  /** The ordinary vote that ratified an emergency decision. */
  readonly confirmation: RuleVote | undefined;
}

/** @param tookEffect a vote that ended early may still have its planned close, which is later than this */
export function readRuleVote(sources: VoteSources, act: RuleAct, proposal: string, tookEffect: Instant): RuleVote {
  const { visit, tables } = sources;
  const row = tables.proposal.get(proposal);
  const visible = findVisibleProposal(tables, visit.viewer, proposal);
  const table = row && findTableVote(tables, row);
  const closedAt = row?.closesAt && row.closesAt <= tookEffect ? row.closesAt : tookEffect;
  return {
    act,
    proposal,
    body: row?.emergency ? 'emergency' : bodyOf(row ?? {}),
    at: table?.heldAt ?? closedAt,
    path: visible && `/proposals/${proposal}`,
    tally: visible && resultTallyOf(tables, visible),
    isAnnulled: visible?.state === 'annulled',
    table,
    confirmation: readConfirmation(sources, proposal),
  };
}

function readConfirmation(sources: VoteSources, decision: string): RuleVote | undefined {
  const ratifiedBy = sources.mandates.decision.get(decision)?.ratifiedBy;
  return ratifiedBy ? readRuleVote(sources, 'confirmed', ratifiedBy, sources.visit.now) : undefined;
}

/** The vote of each version, oldest first, grouped by the times for which the protocol was in force without a gap. */
export const listProtocolVotes = (sources: VoteSources, phases: readonly Phase[]): RuleVote[][] =>
  listRunsInForce({ phases }).map((run, runIndex) =>
    run.map(({ proposal, start, isAmendment }, index) => {
      const beginning = runIndex === 0 ? 'adopted' : 'broughtBack';
      const change = isAmendment ? 'amended' : 'renewed';
      return readRuleVote(sources, index === 0 ? beginning : change, proposal, start);
    }),
  );

/** `80 to 21`, if the reader may know. */
export const describeCount = ({ words, say }: Visit, { tally, isAnnulled }: RuleVote): string | undefined =>
  tally && words.decisions.ruleVotes.count({ yes: say.number(tally.yes), no: say.number(tally.no), isAnnulled });

/** `Adopted by the members, 14 April 2147, 80 to 21`. It always has the year, because pages are printed. */
function describeRuleVote(visit: Visit, vote: RuleVote): string {
  const { act, by } = visit.words.decisions.ruleVotes;
  return [`${act[vote.act]} ${by[vote.body]}`, visit.say.dayAndYear(vote.at), describeCount(visit, vote)]
    .filter(Boolean)
    .join(', ');
}

export interface VoteLine {
  readonly text: string;
  readonly vote: RuleVote;
}

/**
 * The vote that a rule counts from, and the later ones on which its present text rests. Those name their body and year
 * only if they differ from the first's.
 * @param votes since it last came into force
 * @param isBrief leaves out the later counts
 */
export function listVoteLines(visit: Visit, votes: readonly RuleVote[], isBrief = false): VoteLine[] {
  const { say } = visit;
  const { act, by, on, thisVersion } = visit.words.decisions.ruleVotes;
  const [first, ...later] = votes;
  if (!first) return [];
  const changes = later.filter(
    (one) => one === later.at(-1) || one === later.findLast((vote) => vote.act === 'amended'),
  );
  function describeChange(vote: RuleVote, adoption: RuleVote): string {
    const day = say.year(vote.at) === say.year(adoption.at) ? say.dayAndMonth(vote.at) : say.dayAndYear(vote.at);
    const isVersion = vote.act === 'amended' && !isBrief;
    const label = isVersion ? thisVersion : act[vote.act];
    const said = vote.body === adoption.body ? on({ day }) : `${by[vote.body]}, ${day}`;
    return [`${label} ${said}`, !isBrief && describeCount(visit, vote)].filter(Boolean).join(', ');
  }
  return [first, ...changes].flatMap((vote) => [
    { vote, text: vote === first ? describeRuleVote(visit, vote) : describeChange(vote, first) },
    ...(vote.confirmation ? [{ vote: vote.confirmation, text: describeRuleVote(visit, vote.confirmation) }] : []),
  ]);
}

/** @param past the tables at an earlier moment, for the version that applied then */
export function listProtocolLines(
  sources: VoteSources,
  code: string,
  { past = sources.tables, isBrief = false } = {},
): VoteLine[] {
  const votes = listProtocolVotes(sources, listProtocolPhases(past, code)).at(-1) ?? [];
  return listVoteLines(sources.visit, votes, isBrief);
}

/** Who ordered a barrier, or which vote raised it, and which vote confirmed that. */
export function listBarrierLines(
  sources: VoteSources,
  { key, orderedBy, raisedAt }: { readonly key: string; readonly orderedBy: string | null; readonly raisedAt: Instant },
): VoteLine[] {
  const { visit } = sources;
  const lines = listVoteLines(visit, [readRuleVote(sources, 'raised', key, raisedAt)]);
  if (orderedBy === null) return lines;
  const order = visit.words.guardians.barriers.byGuardian({
    name: visit.name(orderedBy),
    when: `${visit.say.dayAndYear(raisedAt)}, ${visit.say.time(raisedAt)}`,
  });
  return lines.map((line) => (line.vote.proposal === key ? { ...line, text: order } : line));
}
