import type { Registered } from '#runtime';
import { membershipEvents } from './membership.ts';
import { officeProcesses } from './office.process.ts';
import { officeEvents } from './office.ts';
import { standingProcesses } from './standing.process.ts';

export * from './admission.ts';
export * from './available-actions.ts';
export * from './leaving.ts';
export * from './member-suspension.ts';
export * from './membership.ts';
export * from './office.process.ts';
export * from './office.ts';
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
