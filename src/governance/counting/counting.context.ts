// Loads the state that the decisions in counting.handlers.ts need.
import { communityView } from '#community';
import type { Load } from '#runtime';
import { claims, claimsStream, countSettledClaims } from '../paper-votes/claim.ts';
import { countClaims } from '../paper-votes/counts-at-close.ts';
import { pollingStream } from '../paper-votes/paper-votes.events.ts';
import { polling, stationsInRound } from '../paper-votes/paper-votes.ts';
import { hasEnoughKeys } from '../privacy/privacy.context.ts';
import { BALLOTS_KEY } from '../voting/secrecy.ts';
import { isUnsealingComplete, unsealingDecider, unsealingStream } from '../privacy/unsealing.ts';
import { toTally } from '../voting/ballots.rows.ts';
import { voteKey } from '../voting/vote-key.ts';
import { replacedRoleOf, runoffOf } from '../proposal-state/measure.ts';
import {
  currentElectionOf,
  closingPositionOf,
  frozenTermsOf,
  type ExistingProposal,
  type RollSummary,
} from '../proposal-state/proposal.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { Ballots } from './ballots.ts';
import { ballotCountInquiry, tallyBallotBox } from './counting.ts';
import { wasExtended } from '../proposal-state/extensions.ts';
import type { Tally } from '../voting/result.ts';
import { LARGE_ROLL, rollSealInquiry } from '../voting/roll-seal.ts';
import { computeRollSeal } from '../voting/roll.ts';
import type { CloseVotingContext, Swing } from './certifying.ts';
import { loadVoters } from '../voting/voting.context.ts';

/** Seals the roll, and notes whom an election would replace, both at the log position of the freeze. */
export async function loadRollSeal(state: ExistingProposal, load: Load): Promise<RollSummary> {
  const seal = await sealVoters(state, load);
  const role = replacedRoleOf(state.text.measure);
  if (!role) return seal;
  const all = await load.closedSet(communityView, frozenTermsOf(state).at.position, (tables) =>
    [...tables.role.scan({ role })].map(({ person }) => person).toSorted(),
  );
  const holders = all.filter((person) => !runoffOf(state.text.measure)?.elected.includes(person));
  return { ...seal, holders, replacesDespiteLeavers: true, endsEarlierTerms: true };
}

async function sealVoters(state: ExistingProposal, load: Load): Promise<RollSummary> {
  const { proposal: id, round } = state;
  const frozen = frozenTermsOf(state);
  const { at } = frozen;
  const isLarge =
    !frozen.council && (await load.closedSet(communityView, at.position, ({ member }) => member.count() >= LARGE_ROLL));
  if (isLarge) return load.inquire(rollSealInquiry, { proposal: id, key: load.key('roll') }, at.position);
  const { voters, ...eligible } = await loadVoters(frozen, load);
  return { ...computeRollSeal(load.key('roll'), voteKey(id, round), voters), ...eligible };
}

/** Counts the current round's ballots from the log alone. Certificates rest on this count. */
export const countFromLog = (
  position: number,
  { proposal: id, frozen }: ExistingProposal,
  load: Load,
): Promise<Tally> =>
  load.inquire(
    ballotCountInquiry,
    { proposal: id, ...(frozen?.privacy === 'secret' ? { key: load.key(BALLOTS_KEY) } : {}) },
    position,
  );

/** The count of a vote in progress, from the running tally where possible. Undefined before the vote opened. */
function runningTallyAt(position: number, state: ExistingProposal, load: Load): Promise<Tally | undefined> {
  const { proposal: id, round, frozen } = state;
  if (currentElectionOf(state) || frozen?.delegation) return countFromLog(position, state, load);
  return load.closedSet(protocolStatusView, position, ({ tally }) => toTally(tally.get(voteKey(id, round))));
}

/** How many sealed ballots there were at the close. */
export const countSealedBallots = (state: ExistingProposal, load: Load): Promise<number> =>
  load.closedSet(
    protocolStatusView,
    closingPositionOf(state),
    ({ tally }) => tally.get(voteKey(state.proposal, state.round))?.marked ?? 0,
  );

/**
 * The tally of a sealed vote once all its ballots are opened. If too few keys have been released, gives only the number
 * of unopened ballots. Undefined while the ballots are being opened.
 */
export async function loadSealedVoteTally(state: ExistingProposal, load: Load): Promise<Tally | undefined> {
  const { proposal: id, round } = state;
  const opened = load(unsealingDecider, unsealingStream(id));
  if (isUnsealingComplete(opened, round)) return countFromLog(Math.max(opened.at, state.canvassedAt ?? 0), state, load);
  if (hasEnoughKeys(state, load)) return undefined;
  return { unopened: await countSealedBallots(state, load), stampedLater: [] };
}

/**
 * Whether the vote needs a canvass (time to count papers and decide provisional ballots), and whether any of that work
 * remains.
 */
export async function loadCanvassStatus(state: ExistingProposal, load: Load): Promise<CloseVotingContext['canvass']> {
  if (stationsInRound(load(polling, pollingStream(state.proposal)), state.round).length > 0) return 'open';
  const claimed = state.frozen?.canvass === undefined ? 0 : await countClaims(state, load);
  if (claimed === 0) return undefined;
  return countSettledClaims(load(claims, claimsStream(state.proposal)), state.round) < claimed ? 'open' : 'complete';
}

export async function loadSwingTallies(state: ExistingProposal, load: Load): Promise<Swing | undefined> {
  const { frozen, extended, closedEarly } = state;
  if (closedEarly || !frozen?.lateSwing || wasExtended(extended, 'LateSwing')) return undefined;
  const [before, now] = await Promise.all(
    [load.positionAt(frozen.lateSwing.from), closingPositionOf(state)].map((position) =>
      runningTallyAt(position, state, load),
    ),
  );
  // If the vote had not opened when the late-swing period began, compare with an empty tally.
  return now && { before: before ?? tallyBallotBox(currentElectionOf(state), { ballots: new Ballots() }), now };
}
