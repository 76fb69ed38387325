import type { Registered } from '#runtime';
import { correctionEvents } from './correction.events.ts';
import { correctionsView } from './corrections.view.ts';
import { yieldRevisionProcess } from './shares.ts';
import { remedyEvents } from '../lot-state/remedy.ts';

export { correctionStream, type CorrectionEvent } from './correction.events.ts';
export { entryCauseOf } from './correction-effects.ts';
export * from './corrections.queries.ts';
export {
  listRemedyClosers,
  loadRoster,
  remediesFold,
  remediesStream,
  type Remedy,
  type RemedyEvent,
  type Roster,
} from '../lot-state/remedy.ts';
export { correctionsView } from './corrections.view.ts';

export const correctionsRegistry: Registered = {
  events: [correctionEvents, remedyEvents],
  views: [correctionsView],
  processes: [yieldRevisionProcess],
};
