// Loads the state that the decisions in dispute.handlers.ts need.
import type { Load } from '#runtime';
import { claimJudgesIn, claims, claimsStream } from '../paper-votes/claim.ts';
import { objections, objectionsStream } from '../paper-votes/objections.ts';
import { pollingStream } from '../paper-votes/paper-votes.events.ts';
import { polling, stationsInRound } from '../paper-votes/paper-votes.ts';
import { personsConcernedBy, runoffOf } from '../proposal-state/measure.ts';
import { proposalFold, proposalStream, type Proposal } from '../proposal-state/proposal.ts';
import { BALLOTS_KEY } from '../voting/secrecy.ts';
import { voteKey } from '../voting/vote-key.ts';
import { recountInquiry } from '../counting/recount.ts';
import { DrawArbiters, RecountVote } from './dispute.commands.ts';
import { tableVoteFold } from '../proposal-state/table-vote.ts';
import type { RecountOnRecord } from './dispute.events.ts';
import type { Disputes } from './dispute.ts';
import { drawSecretOf } from '../counting/draw-secrets.ts';

/**
 * The people who helped to run the disputed vote: the polling officers or tellers, the stewards who named them, whoever
 * recorded it at the council's table, and anyone who judged a provisional ballot or an objection to the roll.
 */
export function voteOfficialsOf(of: string, round: number, load: Load): readonly string[] {
  const stations = stationsInRound(load(polling, pollingStream(of)), round);
  const onRoll = load(objections, objectionsStream(of)).made.flatMap(({ findings }) => Object.keys(findings));
  const { table } = load(tableVoteFold, proposalStream(of));
  return [
    ...(table?.round === round && table.state === 'counted' ? [table.recordedBy] : []),
    ...stations.flatMap(({ officers, namedBy }) => [...officers, ...namedBy]),
    ...claimJudgesIn(load(claims, claimsStream(of)), round),
    ...onRoll,
  ];
}

/** The log position at which the vote was called. */
export const calledAt = (vote: Proposal): number => (vote.status === 'absent' ? 0 : (vote.frozen?.at.position ?? 0));

/** If the vote is a runoff, the first round's proposer and candidates. */
export function loadFirstRound(vote: Proposal, load: Load): readonly string[] {
  const runoff = vote.status === 'absent' ? undefined : runoffOf(vote.text.measure);
  const first = runoff && load(proposalFold, proposalStream(runoff.of));
  return !first || first.status === 'absent' ? [] : [first.proposer, ...personsConcernedBy(first.text.measure)];
}

/** Recounts the disputed vote's ballots and roll from the log alone. */
export async function recountDisputedVote(
  state: Disputes,
  command: RecountVote,
  load: Load,
): Promise<RecountOnRecord | undefined> {
  const dispute = state.find((one) => one.dispute === command.dispute);
  if (!dispute) return undefined;
  const { recounted, agrees } = await load.inquire(
    recountInquiry,
    { proposal: command.proposal, under: {}, key: load.key(BALLOTS_KEY) },
    dispute.opened.position,
  );
  // Leave out the ballots' hash. The recount is public, and with few voters the hash would reveal how each one voted.
  const { ballotsHash: _, ...publicResult } = recounted;
  return { recounted: publicResult, agrees };
}

/**
 * The service's secret for the random draw of a dispute's arbiters. The nth dispute about a vote gets the nth secret.
 */
export function drawSecretForDispute(state: Disputes, { proposal: of, dispute: id }: DrawArbiters, load: Load): string {
  const round = state.find((one) => one.dispute === id)?.round ?? 0;
  return drawSecretOf(
    load.key('lot'),
    voteKey(of, round),
    state.filter((one) => one.round === round).findIndex((one) => one.dispute === id) + 1,
  );
}
