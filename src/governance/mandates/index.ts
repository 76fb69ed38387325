import type { Registered } from '#runtime';
import { barrierEndProcess } from './barrier.ts';
import { mandatesView } from './mandates.view.ts';

export const mandatesRegistry: Registered = { views: [mandatesView], processes: [barrierEndProcess] };
