// Registers the correction events, view and process for worker threads.
import type { Registered } from '#runtime';
import { correctionEvents } from './correction.events.ts';
import { correctionsView } from './corrections.view.ts';
import { yieldRevisionProcess } from './shares.ts';

export const correctionsRegistry: Registered = {
  events: [correctionEvents],
  views: [correctionsView],
  processes: [yieldRevisionProcess],
  inquiries: [],
};
