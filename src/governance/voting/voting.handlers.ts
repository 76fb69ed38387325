// Command handlers for ballots, reminders and closing a vote early.
import { CommandHandler } from '@nestjs/cqrs';
import { holdsRole, membership, memberStream, person, personStream, loadRestore } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { paperMarkFold, stationMarkedAt } from './paper-mark.ts';
import { CastBallot, CloseEarly, WithdrawBallot } from './ballot.commands.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { presence, presenceStream } from './presence.ts';
import { ballotStream } from './ballot.events.ts';
import { ballotDecider, type Ballot } from './ballot.ts';
import { earlyCloseDecider } from './early-close.ts';
import { RemindVoters } from './reminder.commands.ts';
import { reminderDecider, reminderStream } from './reminder.ts';
import { loadAllBallots, secretVoteConcealer } from './voting.context.ts';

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
  context: async (_, load, { actor, now }, state) => {
    const self = load(membership, memberStream(actor));
    return {
      membership: self,
      restore: loadRestore(load),
      ballots: holdsRole(self, 'steward') ? await loadAllBallots(state, load, now) : undefined,
    };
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
