// Handlers for commands on disputes.
import { communityView, holdsRole, membership, memberStream } from '#community';
import { handles, type CommandBinding, type Load } from '#runtime';
import { annulmentDecider } from './annulment.ts';
import {
  AnnulVote,
  CorrectDispute,
  DrawArbiters,
  GiveOpinion,
  LapseDispute,
  OpenDispute,
  RecountVote,
  ReplaceArbiter,
} from './dispute.commands.ts';
import { disputes, disputeDecider, type Disputes } from './dispute.ts';
import { disputesStream, type Bench, type RecountOnRecord } from './dispute.events.ts';
import { rulingDecider } from './ruling.ts';
import { overrideVoteSealing } from '../privacy/privacy.handlers.ts';
import { drawSecretOf } from './draw-secrets.ts';
import { voteKey } from '../proposals/ballots.rows.ts';
import { claims, claimsStream, claimJudgesIn } from '../polling/claim.ts';
import { objections, objectionsStream } from '../polling/objections.ts';
import { polling, stationsIn } from '../polling/polling.ts';
import { pollingStream } from '../polling/polling.events.ts';
import { provisionalBallotFold } from '../polling/provisional.ts';
import { ballotStream } from '../voting/ballot.ts';
import { proposalFold, proposalStream } from '../proposals/proposal.ts';
import { loadRepresentatives } from '../proposals/representatives.ts';
import { BALLOTS_KEY } from '../privacy/secrecy.ts';
import { recountInquiry } from '../voting/recount.ts';

const NOBODY = { arbiter: [], steward: [] };

/** The arbiters and stewards who were in good standing when the dispute was opened. */
function candidatesFor(
  state: Disputes,
  id: string,
  load: Load,
): Promise<Readonly<Record<Bench, string[]>>> | Readonly<Record<Bench, string[]>> {
  const dispute = state.find((one) => one.dispute === id);
  if (!dispute) return NOBODY;
  // Look them up by role: few people hold one, and scanning a whole town would block other requests.
  return load.closedSet(communityView, dispute.opened.position, ({ role: held }) => {
    const holding = (role: Bench): string[] =>
      [...held.scan({ role })].flatMap(({ person, resting }) => (resting ? [] : person));
    return { arbiter: holding('arbiter'), steward: holding('steward') };
  });
}

/**
 * The people who helped to run the disputed vote: polling officers, whoever named them, and judges of claims and
 * objections.
 */
function voteOfficialsOf(state: Disputes, { proposal: of, dispute: id }: DrawArbiters, load: Load): readonly string[] {
  const round = state.find((one) => one.dispute === id)?.round ?? 0;
  const stations = stationsIn(load(polling, pollingStream(of)), round);
  const onRoll = load(objections, objectionsStream(of)).made.flatMap(({ findings }) => Object.keys(findings));
  return [
    ...stations.flatMap(({ officers, namedBy }) => [...officers, ...namedBy]),
    ...claimJudgesIn(load(claims, claimsStream(of)), round),
    ...onRoll,
  ];
}

/** Recounts the disputed vote's ballots and roll from the log alone. */
async function recountDisputedVote(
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

/** The service's secret for a dispute's draw. The nth dispute about a vote gets the nth secret. */
function secretFor(state: Disputes, { proposal: of, dispute: id }: DrawArbiters, load: Load): string {
  const round = state.find((one) => one.dispute === id)?.round ?? 0;
  return drawSecretOf(
    load.key('lot'),
    voteKey(of, round),
    state.filter((one) => one.round === round).findIndex((one) => one.dispute === id) + 1,
  );
}

export const disputeBindings: readonly CommandBinding[] = [
  handles(disputeDecider, [OpenDispute, CorrectDispute, RecountVote], {
    stream: (command) => disputesStream(command.proposal),
    context: async (command, load, { actor, now }, state) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      const isOpening = command instanceof OpenDispute;
      return {
        proposal: of,
        representatives: isOpening ? loadRepresentatives(of, load, now) : [],
        membership: isOpening ? load(membership, memberStream(actor)) : membership.initial,
        provisional: isOpening ? load(provisionalBallotFold, ballotStream(command.proposal, actor)) : undefined,
        recount: command instanceof RecountVote ? await recountDisputedVote(state, command, load) : undefined,
      };
    },
  }),
  handles(rulingDecider, [DrawArbiters, ReplaceArbiter, GiveOpinion, LapseDispute], {
    stream: (command) => disputesStream(command.proposal),
    context: async (command, load, { actor, now }, state) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      const isDraw = command instanceof DrawArbiters;
      return {
        proposal: of,
        representatives: isDraw ? loadRepresentatives(of, load, now) : [],
        membership: command instanceof GiveOpinion ? load(membership, memberStream(actor)) : membership.initial,
        candidates: isDraw ? await candidatesFor(state, command.dispute, load) : NOBODY,
        hands: isDraw ? voteOfficialsOf(state, command, load) : [],
        secret: isDraw ? secretFor(state, command, load) : '',
        holds: (office, person) => holdsRole(load(membership, memberStream(person)), office),
      };
    },
  }),
  handles(annulmentDecider, [AnnulVote], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, _, state) => ({
      disputes: load(disputes, disputesStream(command.proposal)),
      sealedFor: () => overrideVoteSealing(state, load),
    }),
  }),
];
