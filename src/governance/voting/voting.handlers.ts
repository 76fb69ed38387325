// Command handlers for ballots, and for opening, closing and counting a vote.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, holdsRole, membership, memberStream, person, personStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { drawSecretOf } from '../disputes/draw-secrets.ts';
import { paperMarkFold, stationMarkedAt } from '../paper-votes/marking.ts';
import { voteKey } from '../proposals/ballots.rows.ts';
import {
  CertifyProposal,
  CloseEarly,
  ClosePolls,
  CloseVoting,
  OpenVoting,
  SealRoll,
} from '../proposals/proposal.commands.ts';
import { proposalFold, proposalStream } from '../proposals/proposal.ts';
import { presence, presenceStream } from '../sessions/presence.ts';
import { ConfirmAvailability, WatchAvailability } from './availability.commands.ts';
import { availability, AVAILABILITY_STREAM, availabilityDecider, outagesDuringVote } from './availability.ts';
import { CastBallot, WithdrawBallot } from './ballot.commands.ts';
import { ballotDecider, ballotStream, type Ballot } from './ballot.ts';
import { earlyCloseDecider } from './early-close.ts';
import { RemindVoters } from './reminder.commands.ts';
import { reminderDecider, reminderStream } from './reminder.ts';
import {
  countFromLog,
  countSealedBallots,
  loadAllBallots,
  loadCanvassStatus,
  loadRollSeal,
  loadSwingTallies,
  secretVoteConcealer,
  loadSealedVoteTally,
} from './voting.context.ts';
import { votingDecider } from './voting.ts';

/** Each voter has their own stream, so voters never wait for each other. */
const ballotBinding = {
  stream: (command: CastBallot | WithdrawBallot, { actor }: Act) => ballotStream(command.proposal, actor),
  context: (command: CastBallot | WithdrawBallot, load: Load, { actor, commandId }: Act, ballot: Ballot) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      presence:
        of.status === 'absent' || !of.frozen?.emergency
          ? undefined
          : load(presence, presenceStream(of.frozen.emergency.session, actor)),
      votedAt:
        of.status === 'absent'
          ? undefined
          : stationMarkedAt(load(paperMarkFold, ballotStream(command.proposal, actor)), of.round),
      conceal: secretVoteConcealer(of, load, commandId),
      ballotsFixedAt: ballot.status === 'cast' ? load(person, personStream(actor)).ballotsFixedAt : undefined,
    };
  },
};

/** Records a ballot, replacing the voter's earlier one. */
@CommandHandler(CastBallot)
export class CastBallotHandler extends DeciderHandler(ballotDecider, CastBallot, ballotBinding) {}

/** Takes a ballot back while the vote is open. */
@CommandHandler(WithdrawBallot)
export class WithdrawBallotHandler extends DeciderHandler(ballotDecider, WithdrawBallot, ballotBinding) {}

/** Closes the polls before the deadline. */
@CommandHandler(CloseEarly)
export class CloseEarlyHandler extends DeciderHandler(earlyCloseDecider, CloseEarly, {
  stream: (command) => proposalStream(command.proposal),
  context: async (_, load, { actor }, state) => {
    const self = load(membership, memberStream(actor));
    return { membership: self, ballots: holdsRole(self, 'steward') ? await loadAllBallots(state, load) : undefined };
  },
}) {}

@CommandHandler(RemindVoters)
export class RemindVotersHandler extends DeciderHandler(reminderDecider, RemindVoters, {
  stream: (command) => reminderStream(command.proposal),
  context: (command, load, { actor }) => ({
    proposal: load(proposalFold, proposalStream(command.proposal)),
    membership: load(membership, memberStream(actor)),
  }),
}) {}

export const serviceCommands = [
  handles(votingDecider, [SealRoll, OpenVoting, ClosePolls, CloseVoting, CertifyProposal], {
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
          swing: await loadSwingTallies(state, load),
          missed: state.frozen?.outage && outagesDuringVote(state, load(availability, AVAILABILITY_STREAM)),
          canvass: await loadCanvassStatus(state, load),
        };
      }
      if (state.status === 'frozen' && command instanceof SealRoll)
        return { ...none, roll: await loadRollSeal(state, load) };
      const lot =
        command instanceof CertifyProposal && state.status !== 'absent' && state.frozen?.aftermath?.disputes
          ? drawSecretOf(load.key('lot'), voteKey(state.proposal, state.round), 0)
          : undefined;
      if (state.status === 'unsealing' && command instanceof CertifyProposal)
        return { ...none, tally: await loadSealedVoteTally(state, load), lot };
      if (state.status === 'voting-closed' && command instanceof CertifyProposal) {
        // Without ballots there is nothing to open, so the count does not wait for trustees.
        if (state.frozen?.sealing && (await countSealedBallots(state, load)) > 0) return none;
        return {
          ...none,
          tally: await countFromLog(state.canvassedAt ?? (state.pollsClosedAt as number), state, load),
          lot,
        };
      }
      return none;
    },
  }),
  handles(availabilityDecider, [WatchAvailability, ConfirmAvailability], {
    stream: () => AVAILABILITY_STREAM,
    context: (command, load) => ({
      proposal:
        command instanceof WatchAvailability
          ? load(proposalFold, proposalStream(command.proposal))
          : proposalFold.initial,
    }),
  }),
];
