// Command handlers for heartbeats, and for making up an outage.
import { handles, type Load } from '#runtime';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { disputesStream } from '../disputes/dispute.events.ts';
import { blockingDisputes, disputes, rulingPeriodOf } from '../disputes/dispute.ts';
import { hasEnoughKeys } from '../privacy/privacy.context.ts';
import { ConfirmAvailability, MakeUpForOutage, WatchAvailability } from '../outages/availability.commands.ts';
import { AVAILABILITY_STREAM, availabilityDecider } from '../outages/availability.ts';
import { loadDowntime, loadOutageRule } from '../outages/downtime.context.ts';
import { makingUpDecider } from '../outages/making-up.ts';
import { currentPeriodOf, type Period } from '../outages/periods.ts';

function loadWatchedPeriod({ proposal, dispute: id }: WatchAvailability, load: Load): Period | undefined {
  const vote = load(proposalFold, proposalStream(proposal));
  if (id === undefined) return currentPeriodOf(vote, loadOutageRule(load));
  const dispute = load(disputes, disputesStream(proposal)).find((one) => one.dispute === id);
  if (dispute?.status !== 'open' || vote.status === 'absent') return undefined;
  return rulingPeriodOf(dispute, vote, loadOutageRule(load));
}

export const serviceCommands = [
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
