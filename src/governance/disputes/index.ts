import type { Registered } from '#runtime';
import { disputeEvents } from './dispute.events.ts';
import { disputeProcesses } from './dispute.process.ts';
import { disputesView } from './dispute.view.ts';
import { undoEmergencyProcess } from './undo-emergency.ts';

export const disputesRegistry: Registered = {
  events: [disputeEvents],
  views: [disputesView],
  processes: [...disputeProcesses, undoEmergencyProcess],
};
