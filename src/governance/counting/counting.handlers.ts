// Command handlers for opening, closing and certifying a vote, and for heartbeats.
import { charter, CHARTER_STREAM } from '#community';
import { handles, type Load } from '#runtime';
import { loadLeavers } from '../voting/voting.context.ts';
import { drawSecretOf } from './draw-secrets.ts';
import { voteKey } from '../voting/vote-key.ts';
import { CertifyProposal, ClosePolls, CloseVoting, OpenVoting, SealRoll } from './counting.commands.ts';
import { proposalFold, proposalStream, closingPositionOf, frozenTermsOf } from '../proposal-state/proposal.ts';
import { disputesStream } from '../disputes/dispute.events.ts';
import { blockingDisputes, disputes, rulingPeriodOf } from '../disputes/dispute.ts';
import { hasEnoughKeys } from '../privacy/privacy.context.ts';
import { ConfirmAvailability, MakeUpForOutage, WatchAvailability } from './availability.commands.ts';
import { AVAILABILITY_STREAM, availabilityDecider } from './availability.ts';
import { loadDowntime, loadOutageRule } from './downtime.context.ts';
import { makingUpDecider } from './making-up.ts';
import { currentPeriodOf, type Period } from './periods.ts';
import {
  countFromLog,
  countSealedBallots,
  loadCanvassStatus,
  loadRollSeal,
  loadSwingTallies,
  loadSealedVoteTally,
} from './counting.context.ts';
import { votingDecider } from './certifying.ts';

function loadWatchedPeriod({ proposal, dispute: id }: WatchAvailability, load: Load): Period | undefined {
  const vote = load(proposalFold, proposalStream(proposal));
  if (id === undefined) return currentPeriodOf(vote, loadOutageRule(load));
  const dispute = load(disputes, disputesStream(proposal)).find((one) => one.dispute === id);
  if (dispute?.status !== 'open' || vote.status === 'absent') return undefined;
  return rulingPeriodOf(dispute, vote, loadOutageRule(load));
}

export const serviceCommands = [
  handles(votingDecider, [SealRoll, OpenVoting, ClosePolls, CloseVoting, CertifyProposal], {
    stream: (command) => proposalStream(command.proposal),
    context: async (command, load, { now }, state) => {
      const none = {
        roll: undefined,
        tally: undefined,
        swing: undefined,
        lot: undefined,
        ...loadDowntime(load, now),
        charter: command instanceof OpenVoting ? load(charter, CHARTER_STREAM) : undefined,
      };
      if (state.status === 'polls-closed' && command instanceof CloseVoting) {
        return {
          ...none,
          swing: await loadSwingTallies(state, load),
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
        const tally = await countFromLog(state.canvassedAt ?? closingPositionOf(state), state, load);
        const { closesAt, atTable } = frozenTermsOf(state);
        const leavers = atTable ? [] : loadLeavers(state, load, closesAt < now ? closesAt : now);
        return { ...none, tally, lot, leavers: leavers.length };
      }
      return none;
    },
  }),
  handles(availabilityDecider, [WatchAvailability, ConfirmAvailability], {
    stream: () => AVAILABILITY_STREAM,
    context: (command, load) => ({
      period: command instanceof WatchAvailability ? loadWatchedPeriod(command, load) : undefined,
    }),
  }),
  handles(makingUpDecider, [MakeUpForOutage], {
    stream: ({ proposal }) => proposalStream(proposal),
    context: ({ proposal }, load, { now }, state) => ({
      ...loadDowntime(load, now),
      isDisputed:
        state.status !== 'absent' && blockingDisputes(load(disputes, disputesStream(proposal)), state.round).length > 0,
      hasKeys: state.status === 'unsealing' && hasEnoughKeys(state, load),
    }),
  }),
];
