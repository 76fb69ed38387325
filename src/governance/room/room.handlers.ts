// Command handlers for deciding in the room.
import { CommandHandler } from '@nestjs/cqrs';
import { loadCharterAndMembership, membership, memberStream, loadRestore } from '#community';
import { DeciderHandler } from '#http';
import { handles } from '#runtime';
import { delegationStream } from '../delegation/delegation.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { runoffStream } from '../proposal-state/runoff.events.ts';
import { loadFreezeContext } from '../proposals/proposal.context.ts';
import { SESSIONS_STREAM } from '../sessions/session.events.ts';
import { roomClosingDecider } from './closing.ts';
import { motionDecider } from './motion.ts';
import { proxyDecider } from './proxy.ts';
import {
  CloseOnceAllVoted,
  MoveMotion,
  NameProxy,
  RunAgain,
  VoteNow,
  WithdrawCandidacy,
  WithdrawMotion,
} from './room.commands.ts';
import { loadAnnouncement, loadBallotsInRoom, loadFirstRound, loadIsPresent, loadMeeting } from './room.context.ts';
import { candidacyDecider, runoffDecider, runoffFold } from './runoff.ts';
import { voteNowDecider } from './vote-now.ts';
import { motionWithdrawalDecider } from './withdrawal.ts';

/** Admits a proposal if it needs that, and freezes it for a vote that opens at once. */
@CommandHandler(VoteNow)
export class VoteNowHandler extends DeciderHandler(voteNowDecider, VoteNow, {
  stream: ({ proposal }) => proposalStream(proposal),
  context: async ({ session, proposal }, load, act, state) => ({
    ...loadFreezeContext(proposal, load, act, state),
    meeting: await loadMeeting(session, load),
    announcement: await loadAnnouncement(session, proposal, load),
    isProposerPresent: state.status !== 'absent' && loadIsPresent(session, state.proposer, load),
  }),
}) {}

@CommandHandler(MoveMotion)
export class MoveMotionHandler extends DeciderHandler(motionDecider, MoveMotion, {
  stream: () => SESSIONS_STREAM,
  context: async ({ session, proposal }, load, act) => ({
    ...loadCharterAndMembership(load, act),
    meeting: await loadMeeting(session, load),
    motion: load(proposalFold, proposalStream(proposal)),
    isPresent: loadIsPresent(session, act.actor, load),
  }),
}) {}

@CommandHandler(NameProxy)
export class NameProxyHandler extends DeciderHandler(proxyDecider, NameProxy, {
  stream: (_, { actor }) => delegationStream(actor),
  context: async ({ session, to }, load, act) => ({
    ...loadCharterAndMembership(load, act),
    delegate: load(membership, memberStream(to)),
    proposal: proposalFold.initial,
    meeting: await loadMeeting(session, load),
  }),
}) {}

@CommandHandler(WithdrawMotion)
export class WithdrawMotionHandler extends DeciderHandler(motionWithdrawalDecider, WithdrawMotion, {
  stream: ({ proposal }) => proposalStream(proposal),
  async context({ proposal }, load, _, state) {
    const session = state.status === 'absent' ? undefined : state.frozen?.room;
    return { announcement: session === undefined ? undefined : await loadAnnouncement(session, proposal, load) };
  },
}) {}

/** Drafts and freezes the second round. The inspection of the first round's roll holds for it too. */
@CommandHandler(RunAgain)
export class RunAgainHandler extends DeciderHandler(runoffDecider, RunAgain, {
  stream: (_, { newId }) => proposalStream(newId()),
  async context({ proposal }, load, act) {
    const { first, gone } = loadFirstRound(proposal, load);
    return {
      ...loadFreezeContext(proposal, load, act, first),
      first,
      gone,
      runoffState: load(runoffFold, runoffStream(proposal)),
      meeting: await loadMeeting(first.status === 'absent' ? undefined : first.frozen?.room, load),
    };
  },
}) {}

@CommandHandler(WithdrawCandidacy)
export class WithdrawCandidacyHandler extends DeciderHandler(candidacyDecider, WithdrawCandidacy, {
  stream: ({ proposal }) => runoffStream(proposal),
  context: ({ proposal }, load) => loadFirstRound(proposal, load),
}) {}

export const serviceCommands = [
  handles(roomClosingDecider, [CloseOnceAllVoted], {
    stream: ({ proposal }) => proposalStream(proposal),
    context: async (_, load, { now }, state) => ({
      restore: loadRestore(load),
      ...(await loadBallotsInRoom(state, load, now)),
    }),
  }),
];
