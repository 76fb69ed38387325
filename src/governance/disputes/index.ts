import type { Registered } from '#runtime';
import { disputeEvents } from './dispute.events.ts';
import { disputeProcesses } from './dispute.process.ts';
import { disputesView } from './dispute.view.ts';
import { undoEmergencyProcess } from './undo-emergency.ts';

export * from './annulment.ts';
export * from './correction.ts';
export * from './dispute.events.ts';
export * from './dispute.process.ts';
export * from './dispute.ts';
export * from './dispute.view.ts';
export * from './draw-secrets.ts';
export * from './margin.ts';
export * from './panel.context.ts';
export * from './panel.ts';
export * from './rejections.ts';
export * from './ruling.ts';
export * from './undo-emergency.ts';

export const disputesRegistry: Registered = {
  events: [disputeEvents],
  views: [disputesView],
  processes: [...disputeProcesses, undoEmergencyProcess],
};
