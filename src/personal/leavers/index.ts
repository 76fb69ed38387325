import type { Registered } from '#runtime';
import { listDutiesProcess, releaseDutiesProcess } from './duties.process.ts';
import { dutiesEvents } from './duties.ts';

export const leaversRegistry: Registered = {
  events: [dutiesEvents],
  processes: [listDutiesProcess, releaseDutiesProcess],
};
