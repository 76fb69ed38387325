import type { Registered } from '#runtime';
import { proposalEvents } from '../proposal-state/proposal.events.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { undertakingEvents } from '../proposal-state/undertaking.events.ts';
import { proposalProcesses } from './proposal.process.ts';

export const proposalsRegistry: Registered = {
  events: [proposalEvents, undertakingEvents],
  views: [protocolStatusView],
  processes: proposalProcesses,
};
