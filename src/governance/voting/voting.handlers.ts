// Command handlers for ballots, and for opening, closing and counting a vote.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, communityView, holdsRole, membership, memberStream, rollIn } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { secretOf } from '../disputes/draw-secrets.ts';
import { ConfirmAvailability, WatchAvailability } from './availability.commands.ts';
import { availability, AVAILABILITY_STREAM, confirming, missedIn } from './availability.ts';
import { CastBallot, WithdrawBallot } from './ballot.commands.ts';
import { mark, markedIn } from '../polling/marking.ts';
import { polling, stationsIn } from '../polling/polling.ts';
import { pollingStream } from '../polling/polling.events.ts';
import { ballot, ballotStream } from './ballot.ts';
import { count, tallyOf } from './counting.ts';
import { closingEarly, lastBallot, type LastBallot } from './early-close.ts';
import {
  CertifyProposal,
  CloseEarly,
  ClosePolls,
  CloseVoting,
  OpenVoting,
  SealRoll,
} from '../proposals/proposal.commands.ts';
import { electionIn, proposal, proposalStream, type PresentProposal, type Proposal } from '../proposals/proposal.ts';
import { presence, presenceStream } from '../sessions/present.ts';
import { presentIn } from '../sessions/presence.rows.ts';
import { tallied, voteKey } from '../proposals/ballots-on-record.ts';
import { protocolStatus } from '../proposals/protocol-status.view.ts';
import { corrected } from './on-roll.ts';
import { concealedIn } from '../privacy/concealing.ts';
import { BALLOTS_KEY } from '../privacy/secrecy.ts';
import { claims, claimsStream, settledIn } from '../polling/claim.ts';
import { claimsOn } from '../polling/on-record.ts';
import { areKeysComplete } from '../privacy/privacy.handlers.ts';
import { isComplete, unsealing, unsealingStream } from '../privacy/unsealing.ts';
import { LARGE_ROLL, rollSeal } from './roll-seal.ts';
import { sealOf } from './roll.ts';
import { voting, type Closing, type RollSummary, type Swing } from './voting.ts';
import type { Tally } from './result.ts';
import { wasExtended } from './vote.ts';
import { Ballots } from './ballots.ts';

/** Seals the roll: the members at the log position where the proposal was frozen. */
async function rollOf({ proposal: id, round, frozen }: PresentProposal, load: Load): Promise<RollSummary | undefined> {
  if (!frozen) return undefined;
  const { at } = frozen;
  const isLarge = await load.closedSet(communityView, at.position, ({ member }) => member.count() >= LARGE_ROLL);
  if (isLarge) return load.inquire(rollSeal, { proposal: id, key: load.key('roll') }, at.position);
  const { voters, ...eligible } = await votersOf(frozen, load);
  return { ...sealOf(load.key('roll'), voteKey(id, round), voters), ...eligible };
}

/** The people on the roll. In an emergency, `eligible` is how many could have voted had they been present. */
async function votersOf(
  frozen: NonNullable<PresentProposal['frozen']>,
  load: Load,
): Promise<{ readonly voters: readonly string[]; readonly eligible?: number }> {
  const { at, membershipBeforeFreeze } = frozen;
  const members = await load.closedSet(communityView, at.position, (tables) =>
    rollIn(tables, at, membershipBeforeFreeze),
  );
  const persons = corrected(members, frozen.corrections);
  if (!frozen.emergency) return { voters: persons };
  const { session } = frozen.emergency;
  const present = await load.closedSet(protocolStatus, at.position, (tables) =>
    presentIn(tables, session, at.position),
  );
  return { voters: persons.filter((person) => present.has(person)), eligible: persons.length };
}

/** Counts the current round's ballots from the log alone. Certificates rest on this count. */
const countAt = (position: number, { proposal: id, frozen }: PresentProposal, load: Load): Promise<Tally> =>
  load.inquire(
    count,
    { proposal: id, ...(frozen?.privacy === 'secret' ? { key: load.key(BALLOTS_KEY) } : {}) },
    position,
  );

/** The count of a vote in progress, from the running tally where possible. Undefined before the vote opened. */
function standingAt(position: number, state: PresentProposal, load: Load): Promise<Tally | undefined> {
  const { proposal: id, round, frozen } = state;
  if (electionIn(state) || frozen?.delegation) return countAt(position, state, load);
  return load.closedSet(protocolStatus, position, ({ tally }) => tallied(tally.get(voteKey(id, round))));
}

/** How many sealed ballots there were at the close. */
const sealedBallots = ({ proposal: id, round, pollsClosedAt }: PresentProposal, load: Load): Promise<number> =>
  load.closedSet(protocolStatus, pollsClosedAt as number, ({ tally }) => tally.get(voteKey(id, round))?.marked ?? 0);

/**
 * The tally of a sealed vote once all its ballots are open, or just their number if keys are missing. Undefined while
 * they are being opened.
 */
async function unsealedTally(state: PresentProposal, load: Load): Promise<Tally | undefined> {
  const { proposal: id, round } = state;
  const opened = load(unsealing, unsealingStream(id));
  if (isComplete(opened, round)) return countAt(Math.max(opened.at, state.canvassedAt ?? 0), state, load);
  if (areKeysComplete(state, load)) return undefined;
  return { unopened: await sealedBallots(state, load), stampedLater: [] };
}

/** Returns the function that encrypts a secret vote's choices for the log. Undefined for other votes. */
function concealing(voted: Proposal, load: Load, once: string): ((choice: string) => string) | undefined {
  return voted.status === 'absent' || voted.frozen?.privacy !== 'secret' ? undefined : concealedIn(voted, load, once);
}

/** Whether the vote needs a canvass, and whether anything is left to do in it. */
async function canvassOf(state: PresentProposal, load: Load): Promise<Closing['canvass']> {
  if (stationsIn(load(polling, pollingStream(state.proposal)), state.round).length > 0) return 'open';
  const claimed = state.frozen?.canvass === undefined ? 0 : await claimsOn(state, load);
  if (claimed === 0) return undefined;
  return settledIn(load(claims, claimsStream(state.proposal)), state.round) < claimed ? 'open' : 'complete';
}

async function swingOf(state: PresentProposal, load: Load): Promise<Swing | undefined> {
  const { frozen, pollsClosedAt, extended, closedEarly } = state;
  if (closedEarly || !frozen?.lateSwing || wasExtended(extended, 'LateSwing')) return undefined;
  const [before, now] = await Promise.all(
    [load.positionAt(frozen.lateSwing.from), pollsClosedAt as number].map((position) =>
      standingAt(position, state, load),
    ),
  );
  // If the vote had not opened when the late-swing period began, compare with an empty tally.
  return now && { before: before ?? tallyOf(electionIn(state), { ballots: new Ballots() }), now };
}

/** Each voter has their own stream, so voters never wait for each other. */
const ownBallot = {
  stream: (command: CastBallot | WithdrawBallot, { actor }: Act) => ballotStream(command.proposal, actor),
  context: (command: CastBallot | WithdrawBallot, load: Load, { actor, commandId }: Act) => {
    const of = load(proposal, proposalStream(command.proposal));
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      presence:
        of.status === 'absent' || !of.frozen?.emergency
          ? undefined
          : load(presence, presenceStream(of.frozen.emergency.session, actor)),
      votedAt:
        of.status === 'absent' ? undefined : markedIn(load(mark, ballotStream(command.proposal, actor)), of.round),
      conceal: concealing(of, load, commandId),
    };
  },
};

/** Records a ballot, replacing the voter's earlier one. */
@CommandHandler(CastBallot)
export class CastBallotHandler extends DeciderHandler(ballot, CastBallot, ownBallot) {}

/** Takes a ballot back while the vote is open. */
@CommandHandler(WithdrawBallot)
export class WithdrawBallotHandler extends DeciderHandler(ballot, WithdrawBallot, ownBallot) {}

/**
 * Loads every voter's ballot, or undefined if one is missing. Reading each voter's stream guards it, so a last-moment
 * change makes the close retry.
 */
async function everyBallot(state: Proposal, load: Load): Promise<LastBallot[] | undefined> {
  if (state.status === 'absent' || !state.frozen?.earlyClose) return undefined;
  const ballots: LastBallot[] = [];
  for (const voter of (await votersOf(state.frozen, load)).voters) {
    const last = load(lastBallot, ballotStream(state.proposal, voter));
    if (last?.round !== state.round) return undefined;
    ballots.push(last);
  }
  return ballots;
}

/** Closes the polls before the deadline. */
@CommandHandler(CloseEarly)
export class CloseEarlyHandler extends DeciderHandler(closingEarly, CloseEarly, {
  stream: (command) => proposalStream(command.proposal),
  context: async (_, load, { actor }, state) => {
    const self = load(membership, memberStream(actor));
    return { membership: self, ballots: holdsRole(self, 'steward') ? await everyBallot(state, load) : undefined };
  },
}) {}

export const votingBindings: readonly CommandBinding[] = [
  handles(voting, [SealRoll, OpenVoting, ClosePolls, CloseVoting, CertifyProposal], {
    stream: (command) => proposalStream(command.proposal),
    context: async (command, load, _, state) => {
      const none = {
        roll: undefined,
        tally: undefined,
        swing: undefined,
        missed: undefined,
        lot: undefined,
        charter: command instanceof OpenVoting ? load(charter, CHARTER_STREAM) : undefined,
      };
      if (state.status === 'polls-closed' && command instanceof CloseVoting) {
        return {
          ...none,
          swing: await swingOf(state, load),
          missed: state.frozen?.outage && missedIn(state, load(availability, AVAILABILITY_STREAM)),
          canvass: await canvassOf(state, load),
        };
      }
      if (state.status === 'frozen' && command instanceof SealRoll) return { ...none, roll: await rollOf(state, load) };
      const lot =
        command instanceof CertifyProposal && state.status !== 'absent' && state.frozen?.aftermath?.disputes
          ? secretOf(load.key('lot'), voteKey(state.proposal, state.round), 0)
          : undefined;
      if (state.status === 'unsealing' && command instanceof CertifyProposal)
        return { ...none, tally: await unsealedTally(state, load), lot };
      if (state.status === 'voting-closed' && command instanceof CertifyProposal) {
        // Without ballots there is nothing to open, so the count does not wait for trustees.
        if (state.frozen?.sealing && (await sealedBallots(state, load)) > 0) return none;
        return {
          ...none,
          tally: await countAt(state.canvassedAt ?? (state.pollsClosedAt as number), state, load),
          lot,
        };
      }
      return none;
    },
  }),
  handles(confirming, [WatchAvailability, ConfirmAvailability], {
    stream: () => AVAILABILITY_STREAM,
    context: (command, load) => ({
      proposal:
        command instanceof WatchAvailability ? load(proposal, proposalStream(command.proposal)) : proposal.initial,
    }),
  }),
];
