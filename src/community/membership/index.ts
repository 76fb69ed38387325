import type { Registered } from '#runtime';
import { membershipEvents } from '../directory/membership.ts';
import { officeProcesses } from './office.process.ts';
import { officeEvents } from '../directory/office.ts';
import { standingProcesses } from './standing.process.ts';

export * from './admission.ts';
export * from './available-actions.ts';
export * from './leaving.ts';
export * from './office.process.ts';
export * from './officeholding.ts';
export * from './sortition.ts';
export * from './standing.process.ts';
export * from './standing.queries.ts';
export * from './striking.ts';
export * from './suspending.ts';

export const membershipRegistry: Registered = {
  events: [membershipEvents, officeEvents],
  processes: [...officeProcesses, ...standingProcesses],
};
