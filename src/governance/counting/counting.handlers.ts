// Command handlers for opening, closing and certifying a vote.
import { charter, CHARTER_STREAM } from '#community';
import { handles } from '#runtime';
import { loadLeavers } from '../voting/voting.context.ts';
import { drawSecretOf } from './draw-secrets.ts';
import { voteKey } from '../voting/vote-key.ts';
import { CertifyProposal, ClosePolls, CloseVoting, OpenVoting, SealRoll } from './counting.commands.ts';
import { proposalStream, closingPositionOf, frozenTermsOf } from '../proposal-state/proposal.ts';
import { loadDowntime } from '../outages/downtime.context.ts';
import {
  countFromLog,
  countSealedBallots,
  loadCanvassStatus,
  loadRollSeal,
  loadSwingTallies,
  loadSealedVoteTally,
} from './counting.context.ts';
import { votingDecider } from './certifying.ts';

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
];
